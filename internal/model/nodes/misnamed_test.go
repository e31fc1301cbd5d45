package nodes_test

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/logtest"
)

func TestInferIDs_NameOfAPeer(t *testing.T) {
	const missesC2 = " 0s 60s 10s peer=c2;"
	for _, x := range []struct{ name, log, want string }{
		{"it names that member as its peer", "unreachable@c2" + missesC2, "c2="},
		{"a log of the same name does", "unreachable@west/c2" + missesC2 + "applied@east/c2 30s index=40 type=x", "east/c2= west/c2="},
		{"it is a replica of that service", "unreachable@ziti-c2-1 0s peer=ziti-c2", "ziti-c2-1="},
		{"a log of another name does", "unreachable@west" + missesC2 + "noise@c2 30s", "c2=c2 west="},
	} {
		log := strings.TrimSuffix(x.log, ";")
		if got := describeNodes(log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
		for _, n := range logtest.Build(log).Nodes {
			if name := diagnosis.ShortName(n.Name); (name == "c2" || name == "ziti-c2") && n.ID != name {
				t.Errorf("%s: %s has the name of another member", x.name, n.Sources)
			}
		}
	}
}
