package intake_test

import (
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/pipeline/logtest"
)

func TestCollector_CommandsLoseTheirPackages(t *testing.T) {
	for kind, want := range map[string]string{
		"*command.UpdateEntityCommand[*example.com/ziti/controller/model.Controller]":    "UpdateEntityCommand[Controller]",
		"*command.UpdateEntityCommand[*example.com/ziti/v2/controller/model.Controller]": "UpdateEntityCommand[Controller]",
		"*command.SyncSnapshotCommand": "SyncSnapshotCommand",
		"*cmds.Pair[*a/b.X,*c/d.Y]":    "Pair[X,Y]",
		"plain":                        "plain",
		"":                             "",
	} {
		c := logtest.NewCollector()
		c.Add(&event.Match{Effect: effect.Applied, Source: "a.log", Captures: []event.Field{{Key: "type", Value: kind}}})

		names := c.Arrange(streams.Overlaps{}).Commands
		if got := names[len(names)-1]; got != want {
			t.Errorf("%q becomes %q, want %q", kind, got, want)
		}
	}
}
