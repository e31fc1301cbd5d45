package nodes_test

import (
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

// systemd names a stream after the host, and Docker after the container. With several nodes, only that name links the
// stream to one of them.
func TestSupervisorLogs_AttachToTheirNode(t *testing.T) {
	for _, c := range []struct{ logs, stream, want string }{
		{"ctrl1", "host7", "ctrl1"},
		{"ctrl1 ctrl2", "ziti-ctrl2-1", "ctrl1 ctrl2"},
		{"ctrl1 ctrl2", "host7", "ctrl1 ctrl2 host7"},
		{"ctrl1 ctrl12", "ctrl12-0", "ctrl1 ctrl12"},
	} {
		b := logtest.NewCollector()
		at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
		add := func(source, stream string, events int, what effect.Effect, id string) {
			b.AddSource(diagnosis.Source{Name: source, Events: events})
			b.Add(&event.Match{Signature: string(what), Effect: what, Source: source, Stream: stream, Line: 1, LoggedAt: at, LastLoggedAt: at, Count: 1, Captures: []event.Field{{Key: "id", Value: id}}})
		}
		for id := range strings.FieldsSeq(c.logs) {
			add(id+".log", "", 9, effect.Started, id)
		}
		add("status.txt", c.stream, 0, "", "")
		var names []string
		for _, n := range history.Build(b).Nodes {
			names = append(names, n.Name)
		}
		if got := strings.Join(names, " "); got != c.want {
			t.Errorf("%s with %s: nodes %q, want %q", c.stream, c.logs, got, c.want)
		}
	}
}
