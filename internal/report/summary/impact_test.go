package summary

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestLimitedImpact_SaysWhatTheLogsCannotShow(t *testing.T) {
	ctrl1, ctrl2 := diagnosis.Node{Name: "ctrl1", Kind: diagnosis.Controller}, diagnosis.Node{Name: "ctrl2", Kind: diagnosis.Controller}
	for name, c := range map[string]struct {
		nodes []diagnosis.Node
		want  string
	}{
		"one log":          {[]diagnosis.Node{ctrl1}, "The failures were logged by ctrl1, the only node with a log."},
		"only controllers": {[]diagnosis.Node{ctrl1, ctrl2}, "The problem involves ctrl1. There is no log from a router"},
		"with a router":    {[]diagnosis.Node{ctrl1, {Name: "er1", Kind: diagnosis.Router}}, ""},
	} {
		got := limitedImpact(&diagnosis.Result{Nodes: c.nodes}, &diagnosis.Diagnosis{Nodes: []string{"ctrl1"}})
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
