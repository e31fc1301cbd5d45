package divide

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testcase"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
)

// refusing returns the lines in which the backend of the nth service refuses connections at a port.
func refusing(n, port int, times string) string {
	return fmt.Sprintf("backend@t2 %s REFUSED service=s%d server=10.0.0.1:%d | to s%[2]d;", times, n, port)
}

// unhosted returns the lines in which t1 finds no terminator for the nth service.
func unhosted(n int, times string) string {
	return fmt.Sprintf("dial@t1 %s UNHOSTED service=s%d | to s%[2]d;", times, n)
}

func TestSubjects_Services(t *testing.T) {
	backends := func(n int) (log string) {
		for i := 1; i <= n; i++ {
			log += refusing(i, 80+i, fmt.Sprint("0 ", 10+i, " 1"))
		}
		return log
	}
	const served = "ok@t2 12 18 1 SERVED service=s1; ok@t2 0 30 30;"
	phases, relapse := unhosted(1, "0 10 1")+refusing(1, 80, "11 20 1"), unhosted(1, "0 10 1")+served+unhosted(1, "20 30 1")
	const channel = "control@r1 0 30 30 service=s1;"
	staggered := unhosted(2, "0 29 1") + served + unhosted(1, "20 30 1")
	onSchedule := func(inc *finding.Incident) { inc.Schedule = &finding.Schedule{} }
	check(t, []row{
		{"two backends refuse connections", subjects(backends(2), "backend"), "s1: 0-11"},
		{"two services share a backend", subjects(refusing(1, 80, "0 10 1")+refusing(2, 80, "0 12 1"), "backend"), ""},
		{"of eight, all but the last are set apart", strings.Count(subjects(backends(8), "backend"), ":"), 7},
		{"nine have a common cause", subjects(backends(9), "backend"), ""},
		{"one service worked well into the outage of the other", subjects(staggered, "dial"), "s2: 0-29"},
		{"a network fault reaches each in its own time", subjects(channel+staggered, "control dial"), ""},
		{"a deeper incident accounts for one of them", subjects(channel+staggered, "dial; control"), ""},
		{"it was over by then", subjects("control@r1 -90 service=s1;"+staggered, "control; dial", isResolved), "s2: 0-29"},
		{"no terminators, and then a refusing backend", subjects(phases, "backend dial"), "s1 from 19:00: 0-10 ended 11"},
		{"the next phase ends an open incident", subjects(phases, "dial"), "s1 from 19:00: 0-10 ended 11"},
		{"a resolved incident needs no such end", subjects(phases, "dial", isResolved), ""},
		{"two incidents share their phases", subjects(channel+phases, "control; backend dial"), "s1 from 19:00: 0-10 ended 11"},
		{"a proven recovery divides a network fault", subjects(channel+relapse, "control dial"), "s1 from 19:00: 0-10 ended 12"},
		{"a mere pause does not", subjects(channel+unhosted(1, "0 10 1")+unhosted(1, "20 30 1"), "control dial"), ""},
		{"a fault on a schedule stays whole", subjects(channel+relapse, "control dial", onSchedule), ""},
		{"so does one with a wrong clock", subjects(channel+relapse, "control dial", isDisplaced), ""},
	})
}

// outage returns an outage of a service that depends on some nodes.
func outage(service string, from, last float64, nodes ...string) dial.Outage {
	return dial.Outage{
		Services: []string{service}, From: minute(from), Last: minute(last), Failures: []time.Time{minute(from), minute(last)}, Nodes: nodes,
	}
}

func atBackend(o dial.Outage) dial.Outage { o.AtBackend = true; return o }

func afterLossOf(node string, o dial.Outage) dial.Outage { o.Down = node; return o }

func TestPhasesOf(t *testing.T) {
	phases := func(all ...dial.Outage) []any {
		return testcase.Each(phasesOf([]string{"s1", "s2"}, all), func(o dial.Outage) any { return o.Services })
	}
	const joined, apart = "[[s1 s2]]", "[[s1] [s2]]"
	first, second := outage("s1", 0, 20, "r1", "r3"), outage("s2", 10, 30, "r1", "r2")
	check(t, []row{
		{"overlapping outages are one fault", phases(first, second), joined},
		{"so are those that begin together", phases(outage("s1", 0, 3), outage("s2", 4, 9)), joined},
		{"one follows the other", phases(first, outage("s2", 20, 30)), apart},
		{"one is at a backend", phases(first, atBackend(second)), apart},
		{"both use the lost node", phases(afterLossOf("r1", first), second), joined},
		{"both began with its loss", phases(afterLossOf("r1", first), afterLossOf("r1", second)), joined},
		{"the second does not use the lost node", phases(afterLossOf("r3", first), second), apart},
		{"the second lost another node", phases(afterLossOf("r1", first), afterLossOf("r2", second)), apart},
		{"a service outside the incident", phases(first, outage("s3", 0, 20)), "[[s1]]"},
	})
}

func TestBelongsTo_BackendOutage(t *testing.T) {
	belongs := func(lead, service string) bool {
		return belongsTo(atBackend(outage(service, 0, 10)), incident(newScope(lead+" 0 10 5 service=s1"), lead), nil)
	}
	check(t, []row{
		{"a service of the incident", belongs("bind", "s1"), true},
		{"another service", belongs("bind", "s2"), false},
		{"a finding about backends holds the lines of them all", belongs("backend", "s2"), true},
	})
}

func TestAssignLines(t *testing.T) {
	first, second := outage("s1", 30, 50, "r1", "r3"), outage("s2", 40, 70, "r2", "r3")
	owner := func(line string, phases ...dial.Outage) string {
		for i, lines := range assignLines(newScope(line), phases) {
			if len(lines) > 0 {
				return phases[i].Services[0]
			}
		}
		return ""
	}
	bounded := first
	bounded.Opens, bounded.Closes = minute(28), minute(52)
	check(t, []row{
		{"its service decides first", owner("edge@r1 50 | to s2", first, second), "s2"},
		{"another service", owner("edge@r1 50 | to s3", first, second), ""},
		{"then the node that logs it", owner("edge@r2 50", first, second), "s2"},
		{"or that it names", owner("edge 50 | to r2", first, second), "s2"},
		{"a lost node outranks a shared one", owner("edge@r3 50", first, afterLossOf("r3", second)), "s2"},
		{"then a failed dial at the same time", owner("edge 40", first, atBackend(second)), "s2"},
		{"a network fault takes any line of its time", owner("edge 55", first, second), "s2"},
		{"but no earlier line", owner("edge 25", first, second), ""},
		{"a backend's fault takes neither", owner("edge 55", first, atBackend(second)), ""},
		{"a cause 20 minutes before", owner("edge@r1 10", first), "s1"},
		{"earlier", owner("edge@r1 9", first), ""},
		{"an effect within ten minutes", owner("edge@r1 59", first), "s1"},
		{"later", owner("edge@r1 61", first), ""},
		{"a line of the previous phase", owner("edge@r1 27", bounded), ""},
		{"a line of the next", owner("edge@r1 52", bounded), ""},
		{"a routine line", owner("ok@r1 45 | to s1", first), ""},
	})
}

func TestSubjects_ClientGetsFurther(t *testing.T) {
	const timeouts, rejections = "dial@t1 0 4 1 UNANSWERED;", "dial@t1 5 10 1 REJECTED;"
	const ended = "t1 until 19:05: 0-4 ended 5"
	check(t, []row{
		{"timeouts end once dials reach a host", subjects(timeouts+rejections, "dial"), ended},
		{"a host that dies causes both errors", subjects(timeouts+"dial@t1 5 10 1 UNHOSTED", "dial"), ""},
		{"another service proves no end", subjects("dial@t1 0 4 1 UNANSWERED service=s1; dial@t1 5 10 1 REJECTED service=s2", "dial"), "t1 until 19:05: 0-4"},
		{"the client's other early lines go with them", subjects(timeouts+rejections+"edge@t1 4.5 8.5 2", "dial edge"), "t1 until 19:05: 0-4.5 ended 5"},
		{"those of other nodes do not", subjects(timeouts+rejections+"edge@t2 4.5; api@t2 4.5 UNANSWERED", "dial edge"), ended},
		{"nor do timeouts before the incident", subjects("api@t1 -60 UNANSWERED;"+timeouts+rejections, "dial"), ended},
		{"a resolved incident", subjects(timeouts+rejections, "dial", isResolved), ""},
		{"a deeper cause", subjects(timeouts+rejections+"edge@t1 0", "edge dial"), ""},
		{"several clients", subjects(timeouts+rejections+"dial@t2 3 UNANSWERED", "dial"), ""},
	})
}

func TestSubjects_ClientReconnects(t *testing.T) {
	const lost, rejected = "edge@t1 0 EDGE remote=r1 state=down; edge@t1 4;", "api@t1 6 9 1;"
	back := func(at string) string { return "ok@t1 " + at + " EDGE remote=r1 state=up;" }
	const ended = "t1 until 19:06: 0-4 ended 5"
	check(t, []row{
		{"a reconnect ends what failed before the API did", subjects(lost+back("5")+rejected, "api edge"), ended},
		{"other nodes and earlier lines stay out", subjects("bind@t1 -9; bind@t2 4.5;"+lost+back("5")+rejected, "api edge"), ended},
		{"no reconnect", subjects(lost+rejected, "api edge"), ""},
		{"a reconnect after the API failed", subjects(lost+back("7")+rejected, "api edge"), ""},
		{"the earlier failure continues", subjects(lost+back("5")+rejected+"edge@t1 8", "api edge"), ""},
		{"several clients", subjects(lost+back("5")+rejected+"api@t2 7", "api edge"), ""},
		{"a reconnect says nothing about a bind", subjects(lost+back("5")+"bind@t1 6 9 1", "bind edge"), ""},
	})
}

func TestSubjects_OfflineClient(t *testing.T) {
	const offline = "edge@t1 4 9 1;"
	answered := unhosted(1, "0 3 1") + offline
	check(t, []row{
		{"it does not explain missing terminators", subjects(answered, "edge dial", blames("t1")), "dials of t1: 0-3"},
		{"nor a host's rejections", subjects("dial@t1 0 3 1 REJECTED;"+offline, "edge dial", blames("t1")), "dials of t1: 0-3"},
		{"it explains timeouts", subjects("dial@t1 0 3 1 UNANSWERED;"+offline, "edge dial", blames("t1")), ""},
		{"it hosts the service", subjects("ok@t1 -9 SERVED service=s1;"+answered, "edge dial", blames("t1")), ""},
		{"it is not at fault alone", subjects(answered, "edge dial", blames("t1 t2")), ""},
		{"no node is blamed", subjects(answered, "edge dial"), ""},
		{"its fault is not in a connection", subjects(answered+"bind@t1 5", "bind dial", blames("t1")), ""},
	})
}

func TestSubjects_Routers(t *testing.T) {
	lose := func(layer, second, captures string, options ...option) string {
		return subjects(fmt.Sprintf("%[1]s@r1 0 50 25 %[3]s; %[1]s@r2 %[2]s %[3]s; ok 60", layer, second, captures), layer, options...)
	}
	refuse := func(class, more string, options ...option) string {
		return subjects(fmt.Sprintf("edge@t1 0 peer=r1 class=%s | to r1; edge@t1 30 peer=r2 class=%[1]s | to r2; ok 60;%s", class, more), "edge", options...)
	}
	const two = "control@r1 0 peer=c1; control@r2 30 peer=c1; ok 60;"
	check(t, []row{
		{"over 20 minutes apart", lose("control", "21", "peer=c1"), "r1: 0-50"},
		{"closer together", lose("control", "20", "peer=c1"), ""},
		{"the second may only be restarting", lose("control", "59.5", "peer=c1"), ""},
		{"a name fails each router when it next connects", lose("control", "30", "peer=c1 class=dns"), ""},
		{"so does a certificate", subjects(two+"trust 0", "trust control"), ""},
		{"routers that fail together stay together", subjects(two+"control@r3 5 peer=c1", "control"), "r1, r3: 0-5"},
		{"a tunneler joins the routers of its time", subjects(two+"api@t1 31 peer=c1; api@t2 2 peer=c1", "control api"), "r1: 0-2"},
		{"routers that refuse a client", refuse("refused", ""), "r1: 0-0"},
		{"timeouts may be the client's fault", refuse("silence", ""), ""},
		{"unless the routers are blamed", refuse("silence", "", blames("r1 r2")), "r1: 0-0"},
		{"the first was back within ten minutes", refuse("refused", "ok@t1 9 EDGE remote=r1 state=up"), ""},
		{"it took longer", refuse("refused", "ok@t1 11 EDGE remote=r1 state=up"), "r1: 0-0"},
	})
}

// solved returns the finding of a diagnosis that holds in s.
func solved(s *finding.Scope, id string) *finding.Linked {
	c := &finding.Linked{}
	for _, e := range s.Evaluate() {
		if e.Rule.ID == id {
			rule := *e.Rule
			c.Scope, c.Rule, c.Subjects, c.Best = s, &rule, e.Subjects, e.Subjects[0].Solutions[0]
		}
	}
	return c
}

func TestSubjects_Members(t *testing.T) {
	away := func(member string, from, to int) string {
		return fmt.Sprintf("unreachable %d %d 1 peer=%s why=refused; peer-connected %[2]d.5 peer=%[3]s;", from, to, member)
	}
	divided := func(log string, others ...func(*finding.Linked)) string {
		s := newScope("started 0 id=c1; configured 1s servers=[" + strings.ReplaceAll(logtest.ThreeVoters, "ctrl", "c") + "]; became-leader 2s; waiting 90;" + log)
		found := []*finding.Linked{solved(s, "away")}
		for _, change := range others {
			other := solved(s, "away")
			other.Subjects = nil
			change(other)
			found = append(found, other)
		}
		return showSubjects(Subjects(s, found))
	}
	quotesRaftAt := func(at float64) func(*finding.Linked) {
		return func(c *finding.Linked) {
			c.Rule.Evidence, c.Occurrences = []string{"raft"}, []diagnosis.Occurrence{resolved(at, at, at+1)}
		}
	}
	inTurn := away("c2", 10, 20) + away("c3", 50, 60) + "raft 5 55 10;"
	check(t, []row{
		{"each absence has the lines of its time", divided(inTurn), "c2 from 19:10: 10-15"},
		{"except those that another trouble explains", divided(inTurn, quotesRaftAt(15)), "c2 from 19:10: 10-10"},
		{"that trouble came later", divided(inTurn, quotesRaftAt(35)), "c2 from 19:10: 10-15"},
		{"one member is away twice", divided(away("c2", 10, 20) + away("c2", 50, 60)), ""},
	})
}

func TestSubjects_CrashedControllers(t *testing.T) {
	divided := func(id, recoveries string) string {
		s := newScope("down@c2 10; down@c3 11; ok 60;" + recoveries)
		return showSubjects(Subjects(s, []*finding.Linked{solved(s, id)}))
	}
	check(t, []row{
		{"one has come back", divided("crash", "up@c2 20"), "c2: 10-10"},
		{"neither has", divided("crash", ""), ""},
		{"both have", divided("crash", "up@c2 20; up@c3 20"), ""},
		{"the rule is not about crashes", divided("stall", "up@c2 20"), ""},
		{"or not about controllers", divided("any-crash", "up@c2 20"), ""},
	})
}

func TestRepeatsFault(t *testing.T) {
	whole := newScope("ok 0")
	part := whole.Part("s1", func(*event.Match) bool { return true })
	fault := func(s *finding.Scope, place string, o diagnosis.Occurrence) *finding.Linked {
		c := &finding.Linked{Incident: &finding.Incident{Fault: &finding.Fault{ID: "down", Place: logtest.Entities(whole, place)}}}
		c.Scope, c.Incident.Occurrence = s, o
		return c
	}
	repeats := func(found ...*finding.Linked) bool { return RepeatsFault(found) }
	first := fault(part, "r1", resolved(0, 10, 10))
	check(t, []row{
		{"the same fault without a break", repeats(first, fault(whole, "r1", ongoing(11, 20))), true},
		{"after a break", repeats(first, fault(whole, "r1", ongoing(12, 20))), false},
		{"in another place", repeats(first, fault(whole, "r2", ongoing(11, 20))), false},
		{"within one subject", repeats(first, fault(part, "r1", ongoing(11, 20))), false},
		{"in another cluster", repeats(first, fault(newScope("ok 0"), "r1", ongoing(11, 20))), false},
		{"in no known place", repeats(fault(part, "", ongoing(0, 10)), fault(whole, "", ongoing(5, 20))), false},
		{"findings without a fault", repeats(first, &finding.Linked{}, &finding.Linked{Incident: &finding.Incident{}}), false},
	})
}
