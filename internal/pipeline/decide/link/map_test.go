package link

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/input/record"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

// drawMap lists the elements and then the connections of a map, with their errors in parentheses. "!" marks those
// that failed, "~" those that are affected and "+" those that work.
func drawMap(m *diagnosis.IncidentMap) string {
	if m == nil {
		return "none"
	}
	marks := map[diagnosis.MapState]string{diagnosis.MapFailed: "!", diagnosis.MapAffected: "~", diagnosis.MapWorking: "+"}
	var out []string
	for _, e := range m.Elements {
		out = append(out, e.Name+marks[e.State]+when(e.Error != "", "("+e.Error+")"))
	}
	for _, c := range m.Connections {
		out = append(out, m.Elements[c.From].Name+">"+m.Elements[c.To].Name+marks[c.State]+when(c.Error != "", "("+c.Error+")"))
	}
	return strings.Join(out, " ")
}

func mapped(s *scenario) any {
	g := s.incident()
	g.Place = s.net.findPlace(g)
	m, _ := s.net.mapOf(g)
	return drawMap(m)
}

func TestMap_Failures(t *testing.T) {
	check(t, mapped, []row{
		{"a lone node needs no map", "a process 10 r1>", "none"},
		{"a crash among other nodes", "a process 10 r1> eof; c1 logs 0", "r1!"},
		{"a resource error is shown at its node", "a host 10 r1> memory; c1 logs 0", "r1!(memory)"},
		{"a fault with a reason", "a host 10 r1> disk-full; c1 logs 0", "r1!(disk-full)"},
		{"an inferred fault", "a control 10 r1,r2>c1 refused", "r1~ r2~ c1! r1>c1!(refused) r2>c1!(refused)"},
		{"a blocked port is not the node's fault", "a edge 10-30 t1>r1 silence; r1 logs 0,20", "t1~ r1(edge port unreachable) t1>r1!(silence)"},
		{"a closed connection confirms a blocked port", "a control 10-30 c1>c2 silence; z raft 10 c3>c2; c2 logs 0,20",
			"c1~ c2(control port unreachable) c3~ c1>c2!(silence) c3>c2!"},
		{"an observation blames no node", "a link 10-30 r1>r2 silence; t1 logs 0", "r1~ r2 r1>r2!(silence)"},
		{"a controller witnesses a lost router", "a control 10 c1>r1 eof", "r1 c1 r1>c1!"},
		{"a controller witnesses a lost link", "a link 10 c1>; r1 logs 0", "c1"},
		{"relays witness a failed bind", "a bind 10 t1,r1,c1>", "t1~ r1 c1"},
		{"a host witnesses its backend", "a backend 10 t1>b1 refused", "t1 b1 t1>b1!(refused)"},
		{"an identity provider", "a api 10 c1>i1 dns", "c1~ i1 c1>i1!(dns)"},
		{"information shows no failing backend", "a backend 10 t1>b1 info; c1 logs 0", "t1"},
		{"a router does not connect to an identity provider", "a api 10 r1>i1 dns; c1 logs 0", "r1~"},
		{"both ends report one link", "a link 10 r2>r1; z link 11 r1>r2", "r1~ r2~ r2>r1!"},
		{"a warning at the core", "a process 10 r1>; z link 10 r2>r1 warning", "r1! r2~ r2>r1!"},
		{"information at the core", "a process 10 r1>; z link 10 r2>r1 info", "r1! r2~"},
		{"a warning away from the core", "a process 10 r1>; z link 10 r2>r3", "r1! r2~"},
		{"the most frequent error", "a process 10 r1>; y link 10 r2>r3 dns; z link 10,11 r2>r3 tls", "r1! r2~ r3 r2>r3!(tls)"},
		{"the lead's error outweighs others", "a link 10 r1>r2 tls; z link 11-15 r1>r2 dns", "r1~ r2 r1>r2!(tls)"},
		{"the fault's error outweighs the lead's", "a link 10 r1>r2 tls; z link 11-15 r1>r2 dns; t1 logs 0", "r1~ r2! r1>r2!(dns)"},
		{"a certificate rule blames its node", "a trust 10 r1> rule expired; c1 logs 0", "r1!(expired)"},
		{"a certificate signature does not", "a trust 10 r1> expired; c1 logs 0", "r1~"},
		{"either side of a rejected controller may be at fault", "a trust 10 r1>c1 rule", "r1~ c1 r1>c1!"},
		{"unless the history has decided", "a trust 10 c2>c1 history", "c1 c2! c2>c1!"},
		{"a router that a client kept", "a edge 10-20 t1>r1; t1 starts 0; t1 connects 1 r2; r2 logs 0", "t1~ r1 r2 t1>r1! t1>r2+"},
	})
}

func TestMap_DialPaths(t *testing.T) {
	const path = "a dial 10 t1> rule path="
	check(t, mapped, []row{
		{"the backend fails", "a backend 10 t1> rule refused path=t1,r1,c1,r2,t2,b1!",
			"t1~ r1 r2 c1 t2 s1~ b1!(refused) t1>r1+ r1>r2+ r1>c1+ t2>r2+ t2>s1 t2>b1!"},
		{"the host is unknown", path + "t1,r1,t?,b1!", "t1~ r1 s1~ b1! t1>r1+ s1>b1!"},
		{"the controller is unknown", path + "t1,r1,c?,r2,t2!", "t1~ r1 r2 t2! s1~ t1>r1+ r1>r2+ t2>s1"},
		{"the terminating router fails", path + "t1,r1,r2!", "t1~ r1 r2! s1~ t1>r1+"},
		{"the initiating router enforces a policy", path + "t1,r1!", "t1~ r1~ s1~"},
		{"the controller enforces a policy", path + "t1,r1,c1!", "t1~ r1 c1~ s1~ t1>r1+"},
		{"the client fails", path + "t1!,r1", "t1! r1 s1~"},
		{"a link fails", path + "t1,r1,link!,r2", "t1~ r1 r2 s1~ t1>r1+ r1>r2!"},
		{"an effect's path places no fault", path + "t1,t2!; z api 10 t1>", "t1~ t2~ s1~ t2>s1"},
		{"a path replaces the direct line to the service", "a dial 10 t1>s1 rule path=t1,r1!", "t1~ r1~ s1~"},
		{"a node off the path is related", "a dial 10 t1,r3> blames=t1", "t1~ r3"},
	})
}

func TestMap_Dependencies(t *testing.T) {
	const service, twoRouters = "a bind 10 c1>s1; ", "s1 needs t2; t2 needs r1; t2 needs r2; "
	check(t, mapped, []row{
		{"a host rather than a router", service + "s1 needs t2; s1 needs r1", "c1 t2 s1~ t2>s1"},
		{"a router if no host is known", service + "s1 needs r1", "r1 c1 s1~ r1>s1"},
		{"the host's only router", service + "s1 needs t2; t2 needs r1", "r1 c1 t2 s1~ t2>r1 t2>s1"},
		{"not one of several routers", service + twoRouters + "z bind 10 r1>", "r1 c1 t2 s1~ t2>s1"},
		{"the router that failed", service + twoRouters + "z process 10 r1>", "r1! c1 t2 s1~ t2>r1 t2>s1"},
		{"the router with the terminator", service + twoRouters + "z bind 10 r1>; s1 needs r1", "r1 c1 t2 s1~ t2>r1 t2>s1"},
		{"a client without a path", "a dial 10 t1>s1", "t1~ s1~ t1>s1!"},
	})
}

func TestMap_Dialers(t *testing.T) {
	const outage = "a bind 10-20 t2>s1 resolved; s1 needs t2; "
	check(t, onFirst(func(c *finding.Linked) any { return joined(c.Incident.Dialers) }), []row{
		{"a client whose failure is no finding", outage + "z dial 15 t1>s1 conditional", "t1"},
		{"a client that only a router names", outage + "r1 rejects 15 s1 t3", "t3"},
		{"not before or after", outage + "z dial 5,25 t1>s1 conditional", ""},
		{"not another service", outage + "z dial 15 t1>s2 conditional", ""},
		{"not the host or a router", outage + "z dial 15 t2,r1>s1 conditional", ""},
		{"not another layer", outage + "z bind 15 t1>s1 conditional", ""},
		{"not information", outage + "z dial 15 t1>s1 conditional info", ""},
		{"the client of a path", "a dial 10 r1> rule path=t1,r1!", "t1"},
		{"not the path of a later run", "a dial 10 r1> rule unclear; a dial 200 r1> resolved path=t1,r1!", ""},
	})
}

func TestMap_Roles(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any {
		return words(list(c.Map.Elements, func(e diagnosis.MapElement) string { return words(e.Name, e.Role) }), c.Map.Others)
	}), []row{
		{"uninvolved nodes are counted", "a api 10 t1>; r1 logs 0; r2 logs 0; t2 logs 0; s1 needs t2", "t1 client [{router 2} {host 1} {service 1}]"},
		{"a tunneler with a backend is a host", "a backend 10 t1>b1", "t1 host; b1 backend []"},
		{"a host that dials is a client", "a dial 10 t1> rule path=t1,t2!; s2 needs t1", "t1 client; t2 host; s1 service [{service 1}]"},
		{"a node of unknown kind", "a api 10 x1>; c1 logs 0", "x1 node [{controller 1}]"},
	})
}

func TestMap_Cluster(t *testing.T) {
	// c1 and c2 stay connected, and c3 stops in the first minute. The history has a date of its own.
	b := intake.NewCollector(record.New(nil, record.BatchBudget))
	for _, node := range []string{"c1", "c2", "c3"} {
		logtest.Add(b.Add, fmt.Sprintf("started@%s 0s id=%[1]s", node), "storage-opened@"+node+" 1s", "became-follower@"+node+" 1s")
	}
	logtest.Add(b.Add, "peer-connected@c1 2s peer=c2 address=tls:b:1", "peer-connected@c2 2s peer=c1 address=tls:a:1",
		"stopping@c3 30s", "became-follower@c1 900s", "became-follower@c2 900s")
	history := history.Build(b)
	check(t, func(s *scenario) any {
		g := s.incident()
		s.History, g.start, g.last = history, history.Begin(), history.End()
		g.Place = s.net.findPlace(g)
		m, _ := s.net.mapOf(g)
		return drawMap(m)
	}, []row{
		{"a stopped peer is at fault", "a raft 10 c1>c3 history critical; c2 logs 0", "c1~ c2 c3! c1>c2 c1>c3!"},
		{"a stopped observer is at fault", "a raft 10 c3>c1 history; c2 logs 0", "c1 c3! c3>c1!"},
		{"a partition blames no controller", "a raft 10 c1>c2 history critical; c3 logs 0", "c1~ c2 c1>c2!"},
		{"a critical finding blames its node", "a raft 10 c1> history critical; c2 logs 0; c3 logs 0", "c1! c2 c1>c2"},
		{"a router's failure does not change that", "a raft 10 c1> history critical; z control 10 r1>c1", "r1~ c1! r1>c1!"},
		{"a lone observer may only be a witness", "a raft 10 c1> history; c2 logs 0", "c1~ c2 c1>c2"},
		{"several observers are at fault", "a raft 10 c1,c2> history", "c1! c2! c1>c2"},
		{"not for a finding at another layer", "a api 10 c1,c2> history", "c1~ c2~ c1>c2"},
	})
}

func TestIsLoss(t *testing.T) {
	for state, want := range map[string]bool{"down": true, "failed": true, "up": false, "": false} {
		if isLoss(finding.Edge{Line: &event.Match{Captures: []event.Field{{Key: "state", Value: state}}}}) != want {
			t.Errorf("state %q: want %v", state, want)
		}
	}
}

func TestMapBuilder_KeepsWorstStateAndIgnoresUnnamed(t *testing.T) {
	s := newScenario(t, "t1 logs 0; r1 logs 0")
	client, router, unnamed := s.entity("t1"), s.entity("r1"), &inventory.Entity{Kind: inventory.Router}
	m := newMapBuilder(s.Inventory, "")
	for _, state := range []diagnosis.MapState{diagnosis.MapRelated, diagnosis.MapFailed, diagnosis.MapWorking} {
		m.connect(client, router, state)
	}
	m.add(unnamed, diagnosis.MapFailed)
	for _, other := range []*inventory.Entity{unnamed, nil, router} {
		m.fail(router, other, nil, 1)
		m.fail(other, router, nil, 1)
	}
	if got, want := drawMap(m.build()), "t1 r1 t1>r1!"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
