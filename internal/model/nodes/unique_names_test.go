package nodes_test

import (
	"fmt"
	"testing"

	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
	"zlog/internal/pipeline/logtest"
)

func TestGroup_DisambiguatesByPath(t *testing.T) {
	for _, x := range []struct {
		id                   string
		sources, names, want []string
	}{
		{"ctrl1", []string{"/logs/host1/ziti.log", "/logs/host2/ziti.log"}, nil, []string{"ctrl1 (host1/ziti.log)", "ctrl1 (host2/ziti.log)"}},
		{"ctrl1", []string{"a.log", "b.log"}, nil, []string{"ctrl1 (a.log)", "ctrl1 (b.log)"}},
		{"ctrl1", []string{"ziti.log", "/var/ziti.log"}, nil, []string{"ctrl1 (ziti.log)", "ctrl1 (var/ziti.log)"}},
		{"ctrl1", []string{`C:\one\x\ziti.log`, `C:\two\x\ziti.log`}, nil, []string{"ctrl1 (one/x/ziti.log)", "ctrl1 (two/x/ziti.log)"}},
		{"", []string{"/logs/host1/ziti.log.2.gz", "/logs/host2/ziti.log"}, nil, []string{"host1/ziti", "host2/ziti"}},
		{"ctrl1", []string{"a.log", "a.log"}, []string{"ziti-1", "ziti-2"}, []string{"ctrl1 (ziti-1)", "ctrl1 (ziti-2)"}},
		{"", []string{"/logs/host1/ziti.log", "/logs/host2/ctrl.log"}, nil, []string{"ziti", "ctrl"}},
	} {
		c := logtest.NewCollector()
		for i, source := range x.sources {
			for _, m := range logtest.ParseLog(fmt.Sprintf("started 0 effect=started id=%s; other 30 effect=became-follower", x.id)) {
				m.Source = source
				if x.names != nil {
					m.Stream = x.names[i]
				}
				c.Add(m)
			}
		}
		ns := nodes.Group(c.Arrange(streams.Overlaps{}).Streams)
		if len(ns) != len(x.want) {
			t.Fatalf("%q: %d nodes", x.sources, len(ns))
		}
		for i, n := range ns {
			if n.Name != x.want[i] {
				t.Errorf("%q: %s, want %s", x.sources[i], n.Name, x.want[i])
			}
		}
	}
}
