package nodes_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestIdentify_Routers(t *testing.T) {
	const (
		linkCloses = "connection-type=link state=down instance=l1 remote="
		noAnswer   = "dial@a 20 at=ingress-router went=failed why=controller~no-answer;"
		routerLost = "dial-name@ctrl 0 connection-type=router state=down remote=lost;"
		rerouted   = "dial@ctrl 1 at=controller went=failed why=server~refused circuit=c1 egress=ra;"
		knownByID  = "dial-name@a 0 self=router router-id=ra; dial@a 1 at=ingress-router went=failed peer=anna;"
		annaUses   = "dial-name@t 0 self=client client=anna ingress=edge1 connection-type=edge-router state=up remote=edge1;"
	)
	for name, c := range map[string]struct{ log, want string }{
		"by a failed circuit":        {"dial@a 1 at=egress-router went=failed circuit=c1;" + rerouted, "a=ra ctrl="},
		"not by a retry's success":   {"dial@a 1 at=egress-router went=ok circuit=c1;" + rerouted, "a= ctrl="},
		"by the two ends of a link":  {"dial-name@a 0 " + linkCloses + "rb; dial-name@b 0 " + linkCloses + "ra", "a=ra b=rb"},
		"by elimination":             {"dial-name@a 0 " + linkCloses + "other;" + noAnswer + routerLost, "a=lost ctrl="},
		"not as its own peer":        {"dial-name@a 0 " + linkCloses + "lost;" + noAnswer + routerLost, "a= ctrl="},
		"named by its client":        {knownByID + annaUses, "edge1=ra anna="},
		"not if the client has more": {knownByID + annaUses + strings.ReplaceAll(annaUses, "edge1", "edge2"), "a=ra anna="},
	} {
		var got []string
		for _, n := range logtest.Build(strings.TrimSuffix(c.log, ";")).Nodes {
			got = append(got, n.Name+"="+n.RouterID)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
