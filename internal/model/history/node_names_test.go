package history_test

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/logtest"
)

func TestBuild_MarksNamesThatCouldBeWords(t *testing.T) {
	const mark = diagnosis.NameMark
	for _, c := range []struct {
		name, log  string
		identities []string
		want       string
	}{
		{"a file", "started@before 0 effect=started", nil, "before" + mark},
		{"a file that says its role", "started@ctrl1 0 effect=started", nil, "ctrl1"},
		{"a file named after an identity", "started@anna 0 effect=started", []string{"anna"}, "anna"},
		{"a chosen ID", "started@before 0 effect=started id=east", nil, "east"},
		{"the default ID", "started@before 0 effect=started id=client", nil, "client" + mark},
		{"a member with that ID", "started@before 0 effect=started id=client address=tls:a:1280", nil, "client"},
	} {
		collector := logtest.NewCollector()
		logtest.Add(collector.Add, c.log)

		hist := history.BuildWith(collector, history.Input{Identities: c.identities, MarksNames: true})

		if got := hist.Nodes[0].Name; got != c.want || hist.Matches[0].Node != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
		if found := hist.Inventory.NodeName(diagnosis.Unmarked(c.want)); found != c.want {
			t.Errorf("%s: its name selects %q", c.name, found)
		}
	}
}
