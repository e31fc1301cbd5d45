package link

import (
	"fmt"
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
	for spec := range strings.SplitSeq(text, ";") {
		words := strings.Fields(spec)
		from, to, _ := strings.Cut(words[2], "-")
		observer, target, _ := strings.Cut(words[3], ">")
		c := &finding.Linked{}
		c.Kind, c.Signature = finding.Signature, &rules.Signature{Layer: rules.Layer(words[1])}
		c.ID, c.Severity, c.Scope = words[0], diagnosis.Error, &finding.Scope{}
		f := &finding.Failure{
			Of: c, Layer: rules.Layer(words[1]), Start: minute(from), Last: minute(to),
			Observers: entities(observer), Targets: entities(target), Lines: []*event.Match{{At: minute(from)}},
			Occurrences: []diagnosis.Occurrence{{Status: diagnosis.Resolved, Last: diagnosis.Time{Time: minute(to)}}},
		}
		for _, trait := range words[4:] {
			switch trait {
			case "own":
				f.Own = true
			case "on-demand":
				f.OnDemand = true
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
		{"overlap alone", "a control 0-90 r1>c1; z link 30-90 r2>r3", "a z"},
		{"an effect before its cause", "a control 30-90 r1>c1; z link 0-90 r2>r1", "a z"},
		{"a cause that shows on demand", "a api 30-90 t1>c1 on-demand; z edge 0-90 t1>r1", "a+z"},
		{"the API and links", "a api 0-90 r1>c1; z link 30-90 r2>r1", "a z"},
		{"sessions expire without the API", "a api 0-90 t1>c1; z edge 30-90 t2>r1", "a+z"},
		{"an edge failure outlasts that of the API", "a api 0-90 t1>c1; z edge 30-120 t2>r1", "a z"},
		{"a dial's timeout and what preceded it", "z dial 0-90 r1>s1; a dial 1-90 t1>s1 silence", "z+a"},
		{"dials and the channel that they need", "z control 1-90 r1>c1 rule; a control 0-90 r1>s1 rule on-demand", "z+a"},
		{"a router notices a dead channel late", "z control 15-90 r1>c1 silence; a control 0-90 c1>r1", "z+a"},
		{"a restart into an outage", "z control 0-90 r1>c1 silence; a process 4-90 r1> own symptom", "z+a"},
		{"routers reject expired sessions", "a api 0-90 t1>c1 silence; z edge 30-60 r1>", "a+z"},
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
		{"another rejected certificate", "a trust 0-90 r1> own; z trust 30-60 t1>", "a+z"},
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

func TestNewGroup_LateFailureDoesNotLead(t *testing.T) {
	g := newGroup(parseFailures("a link 0-90 r1>r2; z link 60-90 r1>r2 rule")...)
	if got := describeGroups([]*group{g}); got != "a+z" {
		t.Errorf("got %q", got)
	}
}

func TestDropStrayLines(t *testing.T) {
	for _, tc := range []struct {
		first, attempts int // before the steady retries from minute 60
		want            string
	}{{0, 1, "60"}, {0, 3, "60"}, {55, 1, "55"}, {0, 5, "0"}} {
		f := parseFailures(fmt.Sprintf("a edge %d-90 t1>r1", tc.first))[0]
		f.Lines[0].LastAt = f.Start
		for m := tc.first + 1; m <= 90; m++ {
			if at := minute(strconv.Itoa(m)); m < tc.first+tc.attempts || m >= 60 {
				f.Lines = append(f.Lines, &event.Match{At: at, LastAt: at})
			}
		}
		if dropStrayLines(f); !f.Start.Equal(minute(tc.want)) {
			t.Errorf("%+v: starts at %v", tc, f.Start)
		}
	}
}
