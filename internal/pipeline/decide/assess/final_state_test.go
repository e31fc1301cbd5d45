package assess

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules/solve"
)

var testRules = logtest.LoadRules(`
version: 1
reasons:
  - {id: no-host, summary: unknown host, meaning: Text., class: dns, texts: [no such host]}
  - {id: refusal, summary: refused, meaning: Text., class: refused, passing: true, texts: [connection refused]}
signatures:
  - {id: accepted, INFO}
  - {id: dial, INFO}
  - {id: notice, INFO, layer: api, retried: {success: [accepted]}}
  - {id: login, FAILURE, layer: api, retried: {success: [accepted]}}
  - {id: control, FAILURE, layer: control, retried: {success: [accepted]}}
  - {id: link, FAILURE, layer: link, retried: {success: [accepted]}}
  - {id: request, FAILURE, layer: api}
  - {id: echo, FAILURE, layer: api, symptom: true}
  - {id: no-circuit, FAILURE}
`)

// shorthand stands for the entries and captures that the history reads.
var shorthand = strings.NewReplacer(
	"START", "router-starting",
	"FAILED", "dial+no-circuit@t1 at=client went=failed service=wiki why=controller~no-terminators",
	"WORKED", "dial@t1 at=client went=ok service=wiki",
	"UP", "connection-type=control-channel state=up effect=dial-name",
	"CTRL1", "started@c1 0 id=c1", "CTRL2", "started@c2 0 id=c2",
)

// An ending is a log, and what the verdict adds about its end. Times are in minutes.
type ending struct {
	name, log string
	edit      func(*result, *Open)
	want      string // the signatures that it is too early to judge, then "failing:SERVICE" and "short:SIGNATURE"
}

var minute = logtest.Minute

func stamp(n float64) diagnosis.Time { return diagnosis.Time{Time: minute(n)} }

// newOpen returns what a log leaves open. Lines with the same value for "episode" form one unsettled episode, which
// has that ending, and those with "burst" form one interruption.
func newOpen(log string) Open {
	hist := logtest.Build(shorthand.Replace(log))
	view := hist.View()
	s := finding.NewScope(testRules(), solve.Input{
		Matches: view.Matches, Nodes: view.Nodes, End: hist.ObservedUntil(), NodeName: func(name string) string { return name },
	})
	s.History, s.Dials = hist, hist.Dials.Conclude()
	return Open{
		Scope: s, Unsettled: episodes(view.Matches, "episode"), Bursts: episodes(view.Matches, "burst"),
		Describe: func(lines []*event.Match) (diagnosis.Diagnosis, bool) {
			return diagnosis.Diagnosis{ID: lines[0].Signature}, lines[0].Capture("skipped") == ""
		},
	}
}

func episodes(lines []*event.Match, capture string) (all []health.Outage) {
	for _, kind := range []struct {
		name string
		end  health.Ending
	}{{"open", health.Open}, {"other", health.Open}, {"recovered", health.Success}, {"unobserved", health.Unobserved}} {
		own := slices.DeleteFunc(slices.Clone(lines), func(m *event.Match) bool { return m.Capture(capture) != kind.name })
		if len(own) > 0 {
			e := health.Merge(health.Failures(own))
			e.End = kind.end
			all = append(all, e)
		}
	}
	return all
}

func TestRun_VoterThatIsCutOff(t *testing.T) {
	const cluster = "started@c1 0 id=ctrl1; configured@c1 0 servers=[" + logtest.ThreeVoters + "]; became-leader@c1 0; "
	const missed = cluster + "link@c1 10 effect=contact-missed peer=ctrl3; "
	checkEndings(t, []ending{
		{"the logs end during the cut", missed + "notice@c1 10.1", nil, "link"},
		{"the leader reaches it again", missed + "replicating@c1 10.1 peer=ctrl3", nil, ""},
	})
}

func checkEndings(t *testing.T, cases []ending) {
	t.Helper()
	for _, tc := range cases {
		r, open := &result{Sources: readableLog()}, newOpen(tc.log)
		if tc.edit != nil {
			tc.edit(r, &open)
		}
		Run(r, []Open{open}, nil)
		var got []string
		for _, d := range r.Inconclusive {
			got = append(got, d.ID)
		}
		for _, tally := range r.Unrecovered {
			got = append(got, "failing:"+tally.Service)
		}
		for _, o := range r.ShortOutages {
			got = append(got, "short:"+o.Signature)
		}
		if strings.Join(got, " ") != tc.want || (r.Reason == diagnosis.EndsFailing) != (len(r.Inconclusive) > 0) {
			t.Errorf("%s: got %q (%s), want %q", tc.name, got, r.Reason, tc.want)
		}
	}
}

func since(n float64) func(*result, *Open) {
	return func(_ *result, c *Open) { c.Scope.Since = minute(n) }
}

func withLimit(id string) func(*result, *Open) { return func(r *result, _ *Open) { limited(id)(r) } }

func incident(status diagnosis.Status, until float64) diagnosis.Diagnosis {
	return diagnosis.Diagnosis{
		Severity: diagnosis.Error, Role: diagnosis.RootCause, Status: status, Last: stamp(until), Until: stamp(until),
	}
}

func after(incidents ...diagnosis.Diagnosis) func(*result, *Open) {
	return func(r *result, _ *Open) { r.Diagnoses = incidents }
}

func TestFinalState_OpenEpisodes(t *testing.T) {
	const three = "link@r1 8 10 1 episode=open"
	checkEndings(t, []ending{
		{"three attempts", three, nil, "link"},
		{"two attempts", "link@r1 9 10 1 episode=open", nil, ""},
		{"two with a cause", "link@r1 9 10 1 episode=open | no such host", nil, "link"},
		{"one with a cause", "link@r1 10 episode=open | no such host", nil, ""},
		{"two that a restart may explain", "link@r1 8 10 2 episode=open | connection refused", nil, ""},
		{"two too far apart for that", "link@r1 7 10 3 episode=open | connection refused", nil, "link"},
		{"the same without a network error", "link@r1 7 10 3 episode=open", nil, ""},
		{"recovered", "link@r1 8 10 1 episode=recovered", nil, ""},
		{"the retry is due", three + "; line@r1 12", nil, "link"},
		{"the retry is overdue", three + "; line@r1 12.1", nil, ""},
		{"before the time range", three, since(11), ""},
		{"an excluded signature", three + " skipped=yes", nil, ""},
		{"no signature", "line@r1 8 10 1 episode=open", nil, ""},
		{"a file was skipped", three, withLimit(diagnosis.NotChecked), "link"},
		{"the verdict is open anyway", three, withLimit(diagnosis.LinesMixed), ""},
		{"one request in two logs", "request@t1 10 episode=unobserved; line@r1 10", nil, "request"},
		{"one request in three logs", "request@t1 10 episode=unobserved; START@r1 10; START@r2 10", nil, ""},
		{"a new process works", three + "; START@r1 10.1; accepted@r1 10.2 UP; line@r1 12", nil, ""},
		{"its node was stopped", "CTRL1; link@c1 8 10 1 episode=open; stopping@c1 10.1; stopped@c1 10.1", nil, ""},
	})
}

func TestFinalState_Controllers(t *testing.T) {
	const (
		twice  = "CTRL1; CTRL2; line@c2 20; request@c1 19 20 1 episode=open"
		toPeer = "CTRL1; CTRL2; link@c1 18 20 1 episode=open peer=c2"
	)
	checkEndings(t, []ending{
		{"a peer has the third attempt", twice + "; request@c2 10 episode=other", nil, "request"},
		{"too long before", twice + "; request@c2 9 episode=other", nil, ""},
		{"it recovered", twice + "; request@c2 15 episode=recovered", nil, ""},
		{"another message", twice + "; login@c2 15 episode=other", nil, ""},
		{"an earlier episode of its own", twice + "; request@c1 15 episode=other", nil, ""},
		{"a router has it", twice + "; START@r1 0; request@r1 15 episode=other; line@r1 20", nil, ""},
		{"connections are not pooled", twice + " peer=c3; request@c2 15 episode=other", nil, ""},
		{"an unreachable peer", toPeer + "; line@c2 20.5", nil, "link"},
		{"the peer has caught up", toPeer + "; applied@c2 20.5 index=7 type=Update", nil, ""},
		{"the peer was stopped", toPeer + "; stopping@c2 17; stopped@c2 17", nil, ""},
	})
}

func TestFinalState_Order(t *testing.T) {
	const thrice = "@t1 8 10 1 episode=open"
	checkEndings(t, []ending{
		{"the lower layer", "link" + thrice + "; login" + thrice, nil, "login link"},
		{"a specific error", "link" + thrice + " | no such host; login" + thrice, nil, "link login"},
		{"not one that restarts cause", "link" + thrice + " | connection refused; login" + thrice, nil, "login link"},
		{"a cause before a symptom", "echo" + thrice + "; login" + thrice, nil, "login echo"},
		{"the more frequent", "login" + thrice + "; request@t1 7 10 1 episode=open", nil, "request login"},
	})
}

func TestFinalState_FailedStart(t *testing.T) {
	const rejected = "START@t1 5; login@t1 6"
	checkEndings(t, []ending{
		{"one rejection", rejected, nil, "login"},
		{"a router", "START@r1 5; control@r1 6", nil, "control"},
		{"only an earlier process worked", "START@t1 0; accepted@t1 1 UP; " + rejected, nil, "login"},
		{"only another node works", rejected + "; accepted@t2 7 UP", nil, "login"},
		{"a long backoff", rejected + "; line@t1 16", nil, "login"},
		{"the retries have stopped", rejected + "; line@t1 17", nil, ""},
		{"no attempt yet", "START@t1 0; login@t1 1; START@t1 5", nil, ""},
		{"the start is not logged", "login@t1 6", nil, ""},
		{"a later success", rejected + "; accepted@t1 7", nil, ""},
		{"an earlier success", "START@t1 5; accepted@t1 5.5; login@t1 6", nil, ""},
		{"a connection", rejected + "; line@t1 7 UP", nil, ""},
		{"stopped", rejected + "; stopping@t1 7", nil, ""},
		{"before the time range", rejected, since(7), ""},
		{"only warnings are logged", rejected, func(_ *result, c *Open) { c.Scope.History.Node("t1").Quiet = true }, ""},
		{"a controller logs the failures of others", "CTRL1; login@c1 1", nil, ""},
		{"another layer", "START@r1 5; link@r1 6", nil, ""},
		{"no line would show a success", "START@t1 5; request@t1 6", nil, ""},
		{"no failure", "START@t1 5; notice@t1 6", nil, ""},
	})
}

func TestFinalState_Dials(t *testing.T) {
	over := incident(diagnosis.Resolved, 8)
	checkEndings(t, []ending{
		{"three at the end", "FAILED 8 10 1", nil, "no-circuit failing:wiki"},
		{"an unrelated error is not quoted", "link@t1 1; FAILED 8 10 1", nil, "no-circuit failing:wiki"},
		{"two", "FAILED 9 10 1", nil, "failing:wiki"},
		{"three, far apart", "FAILED 4 10 3", nil, "failing:wiki"},
		{"then a success", "FAILED 8 10 1; WORKED 11", nil, ""},
		{"before the time range", "FAILED 8 10 1", since(11), ""},
		{"an hour ago", "FAILED 8 10 1; line@t1 70", nil, "failing:wiki"},
		{"longer ago", "FAILED 8 10 1; line@t1 71", nil, ""},
		{"long ago, but for minutes", "FAILED 2 10 2; line@t1 71", nil, "failing:wiki"},
		{"too few for that", "FAILED 4 10 2; line@t1 71", nil, ""},
		{"only two bursts", "FAILED 4 5 0.5; FAILED 9 10 0.5; line@t1 71", nil, ""},
		{"after a resolved incident", "FAILED 8 10 1", after(over), "failing:wiki"},
		{"too few after it", "FAILED 9 10 1", after(over), ""},
		{"its late effect", "FAILED 7 9 1", after(over), ""},
		{"beside an ongoing incident", "FAILED 8 10 1", after(over, incident(diagnosis.Ongoing, 1)), ""},
	})
}

func TestFinalState_ShortOutages(t *testing.T) {
	const outage = "FAILED 1 2 0.5 burst=recovered; WORKED 5"
	beside := func(layer diagnosis.Layer, service string, from float64) func(*result, *Open) {
		return func(r *result, _ *Open) {
			r.Diagnoses = []diagnosis.Diagnosis{{
				Severity: diagnosis.Error, Role: diagnosis.RootCause, Status: diagnosis.Ongoing, Layer: layer,
				Impact:      &diagnosis.Impact{Services: []string{service}},
				Occurrences: []diagnosis.Occurrence{{From: stamp(from), Last: stamp(5), Status: diagnosis.Ongoing}},
			}}
		}
	}
	checkEndings(t, []ending{
		{"three dials in a minute", outage, nil, "short:no-circuit"},
		{"named after its cause", "link@r1 1 2 0.5 burst=recovered; " + outage, nil, "short:link"},
		{"not after a coincidence", "link@r1 1 2 1 burst=recovered; " + outage, nil, "short:no-circuit"},
		{"nor after an error that had ended", "link@r1 0 0.5 0.25 burst=recovered; " + outage, nil, "short:no-circuit"},
		{"before a finding", outage, beside("control", "wiki", 4), "short:no-circuit"},
		{"during the fault of another backend", outage, beside("backend", "crm", 0), "short:no-circuit"},
		{"during that of its own", outage, beside("backend", "wiki", 0), ""},
		{"during a fault of the network", outage, beside("control", "crm", 0), ""},
		{"two dials", "link@r1 1 2 0.5 burst=recovered; FAILED 1 2 1; WORKED 5", nil, ""},
		{"under a minute", "link@r1 1 2 0.5 burst=recovered; FAILED 1 1.5 0.25; WORKED 5", nil, ""},
		{"half succeeded", "link@r1 1 2 0.5 burst=recovered; FAILED 1; WORKED 1.1 1.3 0.1; FAILED 1.5 2 0.5; WORKED 5", nil, ""},
		{"no message repeated", "link@r1 1 2 1 burst=recovered; FAILED 1 2 0.5; WORKED 5", nil, ""},
	})
}

func TestFinalState_RecheckTime(t *testing.T) {
	for log, want := range map[string]float64{
		"link@r1 9 10 0.5 episode=open": 15, // it would be an outage
		"link@r1 6 10 2 episode=open":   13, // its retry would be overdue
	} {
		r := &result{Sources: readableLog()}
		Run(r, []Open{newOpen(log)}, &diagnosis.Diagnosis{ID: "unknown"})
		if !r.RecheckAt.Equal(minute(want)) || len(r.Inconclusive) != 1 {
			t.Errorf("%s: recheck at %s with %d questions, want minute %v and 1", log, r.RecheckAt, len(r.Inconclusive), want)
		}
	}
}
