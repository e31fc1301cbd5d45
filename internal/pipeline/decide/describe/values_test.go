package describe

import (
	"testing"

	"zlog/internal/base/logic"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

func TestValuesForSteps(t *testing.T) {
	inferred := func(name, log string) any {
		c := linked(log, incident())
		c.Incident.Services = entities("s8", "s9")
		return inferredValues(c)(name)
	}
	answered := func(log string, options ...option) any {
		return sharedCauses(linked(log, options...))(rules.PeerErrorUnknown, nil) == logic.No
	}
	mixed := []diagnosis.Node{{Name: "c1", Installation: "docker"}, {Name: "c10"}}
	check(t, []row{
		{"the time", inferred("time", "failed 5"), "2026-11-22 19:04 UTC"},
		{"the lead's service", inferred("service", "failed 0 peer=s1"), "s1"},
		{"or any affected one", inferred("service", "failed 0"), "s8"},
		{"the only router", inferred("router", "failed 0 peer=r1"), "r1"},
		{"not one of two", inferred("router", "failed 0 peer=r1; failed 0 peer=r2"), ""},
		{"the only address", inferred("host", "failed 0 1 1 peer=r1 port=1; failed 2 peer=r2"), "r1"},
		{"the peer logged its error", answered("failed 0 peer=r1; notice@r1 0", incident("notice")), true},
		{"or the host did", answered("failed 0 at=host error=x", incident()), true},
		{"a symptom is no reason", answered("failed 0 peer=r1 at=host; vague@r1 0", incident("vague")), false},
		{"a common installation", commonInstallation(mixed, "c1"), "docker"},
		{"none in common", commonInstallation(mixed, "c1", "c10"), ""},
	})
}

func TestOwnValue(t *testing.T) {
	const own = "; started 0 id=c1; storage-opened 0 | dbPath=/data/a.db"
	dataDir := func(log string) string { return inferredValues(linked(log, inNetwork(log+own)))("datadir") }
	routerID := func(hasController bool) string {
		c := linked("failed@r1 0", withHistory("up@r1 0"))
		n := c.Scope.History.Node("r1")
		n.RouterID, n.StatesRouterID, n.HasController = "abc", true, hasController
		return statedRouterID(ownNode(c))
	}
	check(t, []row{
		{"the directory of the only node", dataDir("failed 1"), "/data"},
		{"of one of two", dataDir("failed 1; failed@c2 1"), ""},
		{"a dial's error may be another host's", dataDir("no-host 1"), ""},
		{"a router's own ID", routerID(false), "abc"},
		{"a controller logs the IDs of all routers", routerID(true), ""},
	})
}

func TestFirstOfPair(t *testing.T) {
	isPair := func(log string) bool { return firstOfPair(linked(log).Lines) != nil }
	check(t, []row{
		{"a caller repeats the failure without its values", isPair("failed 0 peer=r1; failed 0"), true},
		{"it has values of its own", isPair("failed 0 peer=r1; failed 0 peer=r2"), false},
		{"a line lies in between", isPair("failed 0 peer=r1; up 0; failed 0"), false},
		{"minutes lie in between", isPair("failed 0 peer=r1; failed 5"), false},
	})
}

func TestIncidentNodes_PeersThatAreStillDown(t *testing.T) {
	peers := func(status diagnosis.Status, reconnected ...string) []string {
		log := "named@t1 1 peer=r1; named@t1 1 peer=r2"
		for _, peer := range reconnected {
			log += "; dial-name@t1 2 connection-type=edge-router state=up remote=" + peer
		}
		c := linked(log, inNetwork(log), incident())
		c.Incident.Status = status
		return incidentPeers(c).Names()
	}
	check(t, []row{
		{"one is back", peers(diagnosis.Ongoing, "r1"), "[r2]"},
		{"both are", peers(diagnosis.Ongoing, "r1", "r2"), "[r1 r2]"},
		{"a past incident names them all", peers(diagnosis.Resolved, "r1"), "[r1 r2]"},
	})
}

func TestOwnCapture(t *testing.T) {
	captured := func(log string) string { return ownCapture(linked(log, inNetwork(log)), "peer") }
	check(t, []row{
		{"the lines agree", captured("failed 0 peer=r1; failed 5; failed 9 peer=r1"), "r1"},
		{"they differ", captured("failed 0 peer=r1; failed 5 peer=r2"), ""},
		{"none has the value", captured("failed 0"), ""},
		{"two nodes fail", captured("failed 0 peer=r1; failed@c2 5 peer=r1"), ""},
	})
}

func TestAdvertiser(t *testing.T) {
	advertisers := func(log, place string) string {
		found := linked(log, fault("cut-off", place))
		c := faultContext{Linked: found, fault: found.Incident.Fault}
		return show(c.advertiser() != "", c.linkAdvertiser() != "")
	}
	const refused = " | connection refused"
	check(t, []row{
		{"a link fails", advertisers("failed@r2 0 peer=r1 layer=link"+refused, "r1"), show(true, true)},
		{"a client fails", advertisers("failed@t1 0 peer=r1 layer=edge"+refused, "r1"), show(true, false)},
		{"a controller is the target", advertisers("failed@r2 0 peer=c1 layer=control"+refused, "c1"), show(false, false)},
	})
}
