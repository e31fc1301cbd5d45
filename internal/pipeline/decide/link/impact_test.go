package link

import (
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Impact(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any {
		i := c.Impact
		if i == nil {
			return "none"
		}
		return words(labeled("services", i.Services), labeled("clients", i.Clients), labeled("routers", i.Routers),
			labeled("operations", i.Operations), when(i.Redundant, "redundant"),
			list(i.Dials, func(d diagnosis.DialTally) string { return words(d.Failed, "failed") }),
			when(i.UntracedDials > 0, words(i.UntracedDials, "untraced")))
	}), []row{
		{"nothing beyond the lead", "a link 10-20 r1>r2", "none"},
		{"a service and its client", "a dial 10-20 t1>s1 op=dial", "services=s1 clients=t1 operations=dial"},
		{"each operation once, unless vague", "a api 10 r1> op=sync; y api 11 r1> op=sync; z edge 12 r1> op=bind symptom", "operations=sync"},
		{"dials keep working", "a link 10-20 r1>r2; t2 dials 15 s1", "redundant"},
		{"too brief to tell", "a link 10,11 r1>r2; t2 dials 11 s1", "none"},
		{"a dial fails", "a link 10-20 r1>r2; t2 dials 15 s1; t2 fails 17 s1 server", "none"},
		{"requests fail", "a api 10-20 c1> op=login; t2 dials 15 s1", "none"},
		{"another service works", "a bind 10-20 t1>s1; t2 dials 15 s2", "services=s1"},
		{"lost links leave no path", "a link 10-20 r1>r2; c1 fails 12-14 s1 path", "services=s1 3 failed"},
		{"another node has no path", "a api 10-20 r1>; c1 fails 12-14 s1 path", "none"},
		{"an observer has no path", "a api 10-20 r1>; r1 fails 12-14 s1 path", "services=s1 3 failed"},
		{"a backend cuts no path", "a backend 10-20 r1>; r1 fails 12-14 s1 path", "none"},
		{"a router names no service", "a dial 10-20 r1> op=dial; r1 fails 12-14 - path", "operations=dial 3 untraced"},
		{"another log names it for some", "a dial 10-20 r1>s1; r1 fails 12-14 - path; t2 fails 18 s1 server", "services=s1 1 failed 3 untraced"},
		{"a node outside the incident", "a dial 10-20 r1> op=dial; r2 fails 12-14 - path", "operations=dial"},
		{"a client has no router", "a edge 10-20 t1>r1; t1 starts 0; t1 loses 10 r1", "clients=t1"},
		{"a client keeps a router", "a edge 10-20 t1>r1; t1 starts 0; t1 connects 1 r2", "routers=r2"},
	})
}

func TestFindRemainingRouters(t *testing.T) {
	const outage = "a edge 10-20 t1,t2>r1; t1 starts 0; t2 starts 0; "
	check(t, func(s *scenario) any {
		g := s.incident()
		return words(labeled("stranded", g.Stranded.Names()), labeled("connected", g.Connected.Names()), labeled("to", g.Routers))
	}, []row{
		{"one is stranded", outage + "t1 loses 10 r1; t2 connects 1 r2", "stranded=t1 connected=t2 to=r2"},
		{"both keep the same router", outage + "t1 connects 1 r2; t2 connects 1 r2", "connected=t1,t2 to=r2"},
		{"each keeps another", outage + "t1 connects 1 r2; t2 connects 1 r3", "connected=t1,t2"},
		{"one gains a router", outage + "t1 connects 1 r2; t1 connects 15 r3", "connected=t1"},
		{"one has a router part of the time", outage + "t1 loses 10 r1; t1 connects 15 r2", ""},
		{"the log has no startup", "a edge 10-20 t1>r1; t1 loses 10 r1", ""},
		{"too brief to tell", "a edge 10 t1>r1; t1 starts 0; t1 loses 10 r1", ""},
	})
}
