package link

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
	"zlog/rules/solve"
)

func minute(s string) time.Time {
	n, _ := strconv.Atoi(s)
	return time.Date(2026, 3, 2, 8, n, 0, 0, time.UTC)
}

// parseFailures parses "ID LAYER FROM-TO OBSERVER>TARGET TRAIT...", separated by semicolons. The first letter of an
// entity gives its kind. A trait is a class, or one of the words below.
func parseFailures(text string) []*finding.Failure {
	inv := inventory.New()
	kinds := map[byte]inventory.Kind{
		'c': inventory.Controller, 'r': inventory.Router, 't': inventory.Tunneler, 's': inventory.Service,
		'b': inventory.Backend,
	}
	entities := func(name string) inventory.Set {
		if name == "" {
			return inventory.Set{}
		}
		return inventory.NewSet(inv.AddNode(kinds[name[0]], name))
	}
	var all []*finding.Failure
	refusal := &rules.Reason{}
	for spec := range strings.SplitSeq(text, ";") {
		words := strings.Fields(spec)
		from, to, _ := strings.Cut(words[2], "-")
		observer, target, _ := strings.Cut(words[3], ">")
		c := &finding.Linked{}
		c.Kind, c.Signature = finding.Signature, &rules.Signature{Layer: diagnosis.Layer(words[1])}
		c.ID, c.Severity, c.Scope = words[0], diagnosis.Error, &finding.Scope{Logs: &solve.Logs{}}
		f := &finding.Failure{
			Of: c, Layer: diagnosis.Layer(words[1]), Start: minute(from), Last: minute(to),
			Observers: entities(observer), Targets: entities(target), Lines: []*event.Match{{At: minute(from)}},
			Occurrences: []diagnosis.Occurrence{{Status: diagnosis.Resolved, Last: diagnosis.Time{Time: minute(to)}}},
		}
		f.Occurrences[0].Until = f.Occurrences[0].Last
		for _, trait := range words[4:] {
			switch trait {
			case "own":
				f.Own = true
			case "on-demand":
				f.OnDemand = true
			case "ongoing":
				f.Occurrences[0].Status, f.Occurrences[0].Until = diagnosis.Ongoing, diagnosis.Time{}
			case "recovered":
				f.Occurrences[0].From.Time, f.Occurrences[0].Until.Time = f.Start, f.Last.Add(time.Minute)
			case "retried":
				c.Retried, f.Edges = true, []finding.Edge{{}}
			case "same-error":
				f.Reason = refusal
			case "other-error":
				f.Reason = &rules.Reason{}
			case "critical":
				c.Severity = diagnosis.Critical
			case "unconfirmed":
				c.Unconfirmed = true
			case "symptom":
				c.Symptom, c.Kind = true, finding.Unknown // not a signature, which would need a rule set
			case "explains":
				c.Explains = []string{"other"}
			case "rule":
				c.Kind, c.Rule = finding.Rule, &rules.Diagnosis{Program: "any"}
			case "history":
				c.Kind, c.Rule = finding.Rule, &rules.Diagnosis{}
			case "bug":
				c.Signature.Bug = &rules.Bug{}
			default:
				f.Class = rules.Class(trait)
			}
		}
		all = append(all, f)
	}
	return all
}

// describeGroups lists the groups as "LEAD+MEMBER", in order of their leads' IDs.
func describeGroups(groups []*group) string {
	var out []string
	for _, g := range groups {
		var ids []string
		for _, f := range g.Members {
			ids = append(ids, f.Of.ID)
		}
		out = append(out, strings.Join(ids, "+"))
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

// In every case z starts first, so it would lead if nothing preferred a.
func TestPrecedence(t *testing.T) {
	for name, failures := range map[string]string{
		"an earlier layer":                  "a control 1-9 r1>; z link 0-9 r1>",
		"a conclusive bug":                  "a dial 1-9 c1> bug; z process 0-9 c1>",
		"the history over a process":        "a raft 1-9 c1> history; z process 0-9 c1>",
		"the host over the history":         "a host 1-9 c1> resource; z raft 0-9 c1> history",
		"a confirmed failure":               "a bind 1-9 t1>; z api 0-9 t1> unconfirmed",
		"an unconfirmed cause":              "a api 1-9 t1> unconfirmed; z api 0-9 t1> unconfirmed symptom",
		"an error about the node itself":    "a trust 1-9 c1> own; z trust 0-9 c2>",
		"the more severe end of a process":  "a process 1-9 c1> critical; z process 0-9 c1>",
		"the controller's reason":           "a api 1-9 c1> explains; z api 0-9 t1> rule",
		"a rule over one of its signatures": "a link 1-9 r1> rule; z link 0-9 r1>",
		"a target and an error":             "a api 1-9 t1>c1 refused; z api 0-9 t1>",
	} {
		if f := parseFailures(failures); precedence(f[0], f[1]) >= 0 || precedence(f[1], f[0]) <= 0 {
			t.Errorf("%s does not come first: %s", name, failures)
		}
	}
}

func TestGroupFailures(t *testing.T) {
	for _, c := range []struct{ name, failures, want string }{
		{"a shared entity", "a control 0-90 r1>c1; z link 30-90 r2>r1", "a+z"},
		{"a common onset", "a control 0-90 r1>c1; z link 2-90 r2>r3", "a+z"},
		{"requests that fail alike, hours apart", "z backend 0-60 t1>b1 same-error on-demand ongoing; a backend 200-260 t1>b1 same-error on-demand rule", "a+z"},
		{"and after a recovery", "z backend 0-60 t1>b1 same-error on-demand; a backend 200-260 t1>b1 same-error on-demand rule", "a z"},
		{"another defect of a certificate", "a trust 40-50 c1>c1 trust same-error rule; z trust 0-39 c1>c1 trust own other-error", "a z"},
		{"two sides of one defect", "a trust 1-50 c1>c1 trust same-error rule; z trust 0-39 c1>c1 trust own other-error", "a+z"},
		{"the same defect, much later", "a trust 15-50 c1>c1 trust same-error rule; z trust 0-39 c1>c1 trust own same-error", "a+z"},
		{"a defect after a failure that names none", "a trust 15-50 c1>c1 trust same-error rule; z trust 0-39 c1>c1 trust own", "a+z"},
		{"a failure that names none after a defect", "a trust 15-50 c1>c1 trust rule; z trust 0-39 c1>c1 trust own other-error", "a+z"},
		{"one backend error after another", "a backend 0-10 t1>b1; z backend 11-20 t1>b1 ongoing", "a z"},
		{"two backend errors at once", "a backend 0-10 t1>b1; z backend 9-20 t1>b1 ongoing", "a+z"},
		{"overlap alone", "a control 0-90 r1>c1; z link 30-90 r2>r3", "a z"},
		{"an effect before its cause", "a control 30-90 r1>c1; z link 0-90 r2>r1", "a z"},
		{"a cause that shows on demand", "a api 30-90 t1>c1 on-demand; z edge 0-90 t1>r1", "a+z"},
		{"the API and links", "a api 0-90 r1>c1; z link 30-90 r2>r1", "a z"},
		{"an edge failure outlasts that of the API", "a api 0-90 t1>c1; z edge 30-120 t2>r1", "a z"},
		{"a dial's timeout and what preceded it", "z dial 0-90 r1>s1; a dial 1-90 t1>s1 silence", "z+a"},
		{"dials and the channel that they need", "z control 1-90 r1>c1 rule; a control 0-90 r1>s1 rule on-demand", "z+a"},
		{"a router notices a dead channel late", "z control 15-90 r1>c1 silence; a control 0-90 c1>r1", "z+a"},
		{"a restart into an outage", "z control 0-90 r1>c1 silence; a process 4-90 r1> own symptom", "z+a"},
		{"the API and links at once", "a api 0-90 r1>c1; z link 1-90 r2>r1", "a+z"},
		{"the API and links with one error", "a api 0-90 r1>c1 dns; z link 30-90 r1>r2 dns", "a+z"},
		{"a tunneler and another's connection", "a process 0-90 t1> own; z edge 1-90 t2>r1", "a z"},
		{"a backend and the network", "a edge 0-90 t1>r1 refused; z backend 0-90 t1>b1 refused", "a z"},
		{"a backend and its host's resolver", "a api 0-90 t1>c1 dns; z backend 30-90 t1>b1 dns", "a+z"},
		{"dials during any outage", "a control 0-90 r1>c1; z dial 30-60 t1>s1 on-demand", "a+z"},
		{"dials during another's backend outage", "a backend 0-90 t1>b1; z dial 30-60 t2>s2 on-demand", "a z"},
		{"binds without a controller", "a process 0-90 c1> own; z bind 30-60 t1>s1 on-demand", "a+z"},
		{"binds without some router", "a process 0-90 r1> own; z bind 30-60 t1>s1 on-demand", "a z"},
		{"API errors without a controller", "a process 0-90 c1> own; z api 30-60 t1>", "a+z"},
		{"a connection outlasts the cluster's outage", "a raft 0-10 c1> history; z control 0-90 r1>c1 ongoing retried", "a z"},
		{"dials soon after a proven recovery", "a control 0-20 r1>c1 recovered; z dial 30-60 t1>s1 on-demand", "a z"},
		{"and after a mere pause", "a control 0-20 r1>c1; z dial 30-60 t1>s1 on-demand", "a+z"},
		{"a rule lists its consequence", "a api 0-90 t1>c1 explains; other backend 30-60 t2>b1", "a+other"},
		{"a bug is its own cause", "a host 0-90 c1> own bug; z link 1-90 c1> bug", "a z"},
		{"an hour in the middle of days", "a control 0-4000 r1>c1; z dial 2000-2060 t1> on-demand", "a z"},
		{"routers reject expired sessions", "a api 0-90 t1>c1 silence; z edge 30-60 r1>", "a+z"},
		{"simultaneous conclusions", "a raft 0-90 c1> history critical; z raft 0-90 c1> history", "a+z"},
		{"separate conclusions", "a raft 0-90 c1> history critical; z raft 5-90 c1> history", "a z"},
	} {
		t.Run(c.name, func(t *testing.T) {
			failures := parseFailures(c.failures)
			for range 2 {
				if got := describeGroups(groupFailures(failures)); got != c.want {
					t.Errorf("%s: got %q, want %q", c.failures, got, c.want)
				}
				slices.Reverse(failures)
			}
		})
	}
}

func TestHandOver(t *testing.T) {
	const first = "a control 10 r1> resolved=20; z dial 10,19,30,40 t1> symptom op=dial"
	check(t, func(s *scenario) any {
		return list(s.net.reassignDials(groupFailures(s.failures())), func(g *group) string {
			return words(describeGroups([]*group{g}), period(g.start, g.last))
		})
	}, []row{
		{"to a fault that lasts", first + "; b backend 28-40 t2>b1", "a+z 10-19; b+z 28-40"},
		{"not without one", first, "a+z 10-40"},
	})
}

func TestDropBystanders(t *testing.T) {
	inv := inventory.New()
	service, host, router := inv.AddNode(inventory.Service, "wiki"), inv.AddNode(inventory.Tunneler, "t1"), inv.AddNode(inventory.Router, "r1")
	service.Needs(host)
	at := func(place *inventory.Entity) *group {
		g := &group{core: inventory.NewSet(place), start: minute("0"), last: minute("20")}
		g.Services = inventory.NewSet(service)
		return g
	}
	alone, elsewhere, atHost := at(router), at(router), at(host)
	dropUnrelatedServices([]*group{alone})
	dropUnrelatedServices([]*group{elsewhere, atHost})
	if len(alone.Services) != 1 || len(elsewhere.Services) != 0 || len(atHost.Services) != 1 {
		t.Errorf("services: %v alone, %v elsewhere, %v at the host", alone.Services.Names(), elsewhere.Services.Names(), atHost.Services.Names())
	}
}

func TestSplitAtRelapses(t *testing.T) {
	const relapse = "a control 10 r1> resolved=20; a control 35 r1>; "
	check(t, func(s *scenario) any {
		return list(s.net.cutter().AtRelapses(s.failures()), func(f *finding.Failure) string {
			return words(f.Of.ID, period(f.Start, f.Last))
		})
	}, []row{
		{"a failure that pauses with it", relapse + "z dial 10,20,35,40 t1>", "a 10-10; a 35-35; z 10-20; z 35-40"},
		{"one that goes on", relapse + "z dial 10,20,28,40 t1>", "a 10-10; a 35-35; z 10-40"},
	})
}

func TestNewGroup_LateFailureDoesNotLead(t *testing.T) {
	g := newGroup(parseFailures("a link 0-90 r1>r2; z link 60-90 r1>r2 rule")...)
	if got := describeGroups([]*group{g}); got != "a+z" {
		t.Errorf("got %q", got)
	}
}

func TestNewGroup_Lead(t *testing.T) {
	check(t, func(s *scenario) any {
		g := newGroup(s.failures()...)
		return words(g.Lead().Of.ID, "from", clock(g.start))
	}, []row{
		{"a late connection failure does not lead", "a control 40 r1>; z link 10 r1>", "z from 10"},
		{"a late Raft failure does", "a raft 40 c1>; z link 10 r1>", "a from 10"},
		{"a late request does", "a api 40 t1> op=login; z link 10 r1>", "a from 10"},
		{"a late error about the node itself does", "a api 40 t1> rule own-cert; z link 10 r1>", "a from 10"},
		{"a displaced failure does", "a api 900 t1>; z link 10 r1>" + threeLogs, "a from 10"},
		{"an early vague line is not the onset", "a control 40 r1>; z link 10 t1> symptom", "a from 40"},
		{"a recent vague line is", "a control 20 r1>; z link 10 t1> symptom", "a from 10"},
		{"a late fatal symptom does not lead", "a control 15 r1> symptom critical; z link 10 r2>", "z from 10"},
		{"a prompt one does", "a control 11 r1> symptom critical; z link 10 r2>", "a from 10"},
		{"a late ordinary symptom does", "a control 15 r1> symptom; z link 10 r2>", "a from 10"},
		{"the reason for a symptom leads", "a control 10 r1> symptom; z link 10 r1>", "z from 10"},
		{"not a later reason", "a control 10 r1> symptom; z link 12 r1>", "a from 10"},
		{"not a request", "a control 10 r1> symptom; z api 10 r1> op=login", "a from 10"},
		{"not if the symptom has an error", "a control 10 r1> symptom dns; z link 10 r1>", "a from 10"},
		{"unless the reason has no layer", "a control 10 r1> symptom dns; z - 10 r1>", "z from 10"},
		{"several control channels say more than dials", "a control 11 r1,r2>; z control 10 t1> rule path=t1,r1!", "a from 10"},
		{"one control channel says less", "a control 10 r1>; z control 11 t1> rule path=t1,r1!", "z from 10"},
		{"several links say no more than one", "a link 11 r1,r2>; z link 10 r1>", "z from 10"},
		{"a timeout of a connection names the error", "a link 11 r1>r2 silence; z link 10 r1>r2", "a from 10"},
		{"a refused dial names the error", "a dial 11 t1>s1 refused; z dial 10 t1> refused", "a from 10"},
		{"severity does not order connections", "a link 11 r1> critical; z link 10 r1>", "z from 10"},
		{"severity orders unconfirmed failures", "a link 11 r1> critical unconfirmed; z link 10 r1> unconfirmed", "a from 10"},
		{"an unconfirmed certificate error keeps its layer", "a api 11 t1> unconfirmed trust; z control 10 r1>", "a from 10"},
		{"an unconfirmed crash keeps its layer", "a process 11 t1> unconfirmed; z control 10 r1>", "a from 10"},
		{"a controller that explains nothing has no priority", "a api 11 c1>; z api 10 t1>", "z from 10"},
	})
}

func TestNewGroup_Core(t *testing.T) {
	check(t, func(s *scenario) any { return joined(newGroup(s.failures()...).core) }, []row{
		{"both ends of a Raft connection", "a raft 10 c1>c2", "c1,c2"},
		{"a controller is otherwise a witness", "a control 10 c1,r2>r1", "r1,r2"},
		{"unless it names no target", "a api 10 c1>", "c1"},
		{"a client without a router", "a edge 10 t1,r1> rule", "t1"},
		{"a router that rejects clients", "a edge 10 r1>", "r1"},
		{"a dial is about its service", "a dial 10 t1>s1", "s1"},
		{"a rule is about its service", "a bind 10 t1>s1 rule", "s1"},
		{"a bind is about its host too", "a bind 10 t1>s1", "s1,t1"},
		{"later layers count only up to trust", "a process 10 r1>; y trust 10 r2>; z link 10 r3>", "r1,r2"},
	})
}

func TestGroup_Explains(t *testing.T) {
	reasons := map[strength]string{
		0: "no", byFit: "fit", byOnset: "onset", byEntity: "entity", byEntity + byOnset: "entity and onset", byOrigin: "origin",
	}
	check(t, func(s *scenario) any { // whether the last failure is an effect of the others
		related(s)
		f := s.failures()
		why, _ := newGroup(f[:len(f)-1]...).explains(newGroup(f[len(f)-1]))
		return reasons[why]
	}, []row{
		{"both reasons add up", "a control 10 r1>; z link 11 r1>", "entity and onset"},
		{"a relation", "a control 10 r1> rule explains=z; z link 15 r2> rule", "origin"},
		{"a reversed relation", "a control 10 r1> rule; z link 15 r2> rule explains=a", "origin"},
		{"a service depends on its host's router", "a control 10 r1>; z dial 30 t1>s1; s1 needs t2; t2 needs r1", "entity"},
		{"soon after the recovery", "a control 10 r1> resolved=30; z link 34 r1>", "entity"},
		{"a crash loop that someone stopped", "a process 10 r1> resolved=30; z dial 32 r1>; r1 starts 30; r1 stops 31", "no"},
		{"one that runs again", "a process 10 r1> resolved=30; z dial 32 r1>; r1 starts 30; r1 logs 40", "entity"},
		{"later after it", "a control 10 r1> resolved=30; z link 45 r1>", "no"},
		{"long after the recovery", "a control 10 r1> resolved=30; z link 55 r1>", "no"},
		{"over before the cause", "a control 20 r1> silence; z link 10 r1>", "no"},
		{"a displaced cause", "a api 900 t1>; z edge 10 t1>" + threeLogs, "entity"},
		{"a displaced cause on another node", "a api 900 t1>; z edge 10 t2>" + threeLogs, "no"},
		{"a vague effect is noticed first", "a control 40 r1>; z link 10-40 r1> symptom", "entity"},
		{"a crash is noticed first", "a host 40 r1>; z process 10-40 r1>", "entity"},
		{"a bug has no other cause", "a host 10 r1>; z link 10 r1> bug", "no"},
		{"a controller's host explains a conclusion", "a host 10 c1>; z raft 20 c1> history", "entity"},
		{"another host does not", "a host 10 c2>; z raft 10 c1> history", "no"},
		{"a connection does not", "a trust 10 c1>; z raft 10 c1> history", "no"},
		{"conclusions about different nodes", "a raft 10 c2> history; z raft 10 c1> history", "no"},
		{"a failed command causes no other error", "a api 10 t1> category=commands; z edge 20 t1>", "no"},
		{"a failed command causes a vague one", "a api 10 t1> category=commands; z edge 20 t1> symptom", "entity"},
		{"came and went a day later", "a api 10,3000 t1>; z edge 2000 t1> resolved", "no"},
		{"came and went the same day", "a api 10,3000 t1>; z edge 1000 t1> resolved", "entity"},
		{"came and stayed", "a api 10,3000 t1>; z edge 2000 t1>", "entity"},
		{"came and went with a target", "a api 10,3000 t1>; z edge 2000 t1>r1 resolved", "entity"},
		{"links carry no edge connections", "a link 10 r1>; z edge 30 t1>r1", "no"},
		{"one packet loss breaks both", "a link 10 r1> silence; z edge 30 t1>r1 silence", "entity"},
		{"a host breaks its backend connections", "a host 10 t1>; z backend 30 t1>b1", "entity"},
		{"two messages about one backend", "a backend 10 t1>b1; z backend 30 t2>b1", "entity"},
		{"another node's resolver and a backend", "a api 10 t1> dns; z backend 10 t2>b1 dns", "no"},
		{"a tunneler breaks another's dials", "a process 10 t1>; z dial 11 t2>", "onset"},
		{"the onset of an effect counts", "a control 10 r1>; y api 30 r1>; z link 30 r2>", "onset"},
		{"the onset of a dial does not", "a control 10 r1>; y dial 30 r1>; z link 30 r2>", "no"},
		{"unless the dial leads", "a dial 10 t1>s1; z dial 11 t2>s2", "onset"},
		{"the end of the logs is no common end", "a control 10-40 r1>; z bind 20-40 t1>", "no"},
		{"a brief failure at the end", "a control 10-40 r1> resolved; z bind 39-40 t1>", "no"},
		{"a vague dial fits any outage", "a control 10 r1>; z dial 30 t1> symptom", "fit"},
		{"a specific error does not", "a control 10 r1>; z dial 30 t1>", "no"},
		{"a rejection of another certificate", "a trust 10 r1>; z trust 30 t1>r2", "no"},
		{"another node's own certificate", "a trust 10 r1>; z trust 30 t1> own-cert", "no"},
		{"a crash rejects no certificate", "a process 10 r1>; z trust 30 t1>", "no"},
		{"an API error with its own cause", "a process 10 c1>; z api 30 t1> dns", "no"},
		{"sessions outlive an unclassified error", "a api 10 t1>c1; z edge 30 r1>", "no"},
		{"only routers reject expired sessions", "a api 10 t1>c1 silence; z edge 30 t2>", "no"},
	})
}

func TestGroupFailures_Order(t *testing.T) {
	check(t, func(s *scenario) any { return describeGroups(groupFailures(s.failures())) }, []row{
		{"the stronger reason wins", "a control 10 r1>; b control 30 r2>; z dial 50 r2> op=dial", "a b+z"},
		{"a merge makes a group explain more", "a control 10 r1>; b api 30 r2>; z link 30 r1>", "a+b+z"},
		{"requests end with their cause", "a control 10 r1> resolved=20; b dial 10-20 r1> op=dial; z dial 70 t1> op=dial", "a+b z"},
		{"a displaced failure joins any period", "a api 900 t1>; z edge 10 t1> resolved" + threeLogs, "a+z"},
	})
}

func TestNewGroup_ProcessThatExitsDuringAnOutage(t *testing.T) {
	const dials = "a dial 10-20 r1> symptom op=dial; b dial 19-21 c1>s1 op=dial; "
	check(t, func(s *scenario) any { return s.incident().Lead().Of.ID == "z" }, []row{
		{"at its start", dials + "z process 10-19 r2> symptom", "true"},
		{"after dials began to fail", dials + "z process 15-19 r2> symptom", "false"},
	})
}
