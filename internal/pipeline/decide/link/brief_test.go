package link

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

func TestInterruptions_LeaveOutPartsOfIncidents(t *testing.T) {
	at := func(minute int) diagnosis.Time {
		return diagnosis.Time{Time: time.Date(2026, 6, 12, 21, minute, 0, 0, time.UTC)}
	}
	burst := func(node string, from, last int) health.Outage {
		return health.Outage{From: at(from).Time, Last: at(last).Time, End: health.Silence, Lines: []*event.Match{{Node: node}}}
	}
	c := &finding.Linked{Incident: &finding.Incident{}}
	c.Nodes = []string{"host"}
	c.Occurrences = []diagnosis.Occurrence{{From: at(10), Last: at(30), Until: at(30), Status: diagnosis.Resolved}}
	brief := BriefFailures{burst("host", 1, 2), burst("host", 12, 16), burst("other", 20, 22)}
	if got := brief.Summarize([]*finding.Linked{c}); got.Count != 2 || got.Longest() != 2*time.Minute {
		t.Errorf("got %+v, want 2 interruptions, the longest 2m", got)
	}
}

func TestInterruptions_SuccessiveMessagesOfANodeAreOneBurst(t *testing.T) {
	at := func(second int) time.Time { return time.Date(2026, 6, 12, 21, 0, second, 0, time.UTC) }
	failed := func(node string, from, to int) health.Outage {
		return health.Outage{From: at(from), Last: at(to), End: health.Silence, Lines: []*event.Match{{Node: node}}}
	}
	got := BriefFailures{failed("a", 0, 20), failed("a", 25, 90), failed("b", 100, 110)}.Summarize(nil)
	if got.Count != 2 || got.Longest() != 90*time.Second {
		t.Errorf("got %+v, want 2 interruptions, the longest 90s", got)
	}
}

func TestInterruptions_Length(t *testing.T) {
	from, later := minute("0"), minute("1")
	for name, c := range map[string]struct {
		outage health.Outage
		want   time.Duration // 0 if it is no interruption
	}{
		"an isolated line":       {health.Outage{Last: from, End: health.Open}, 0},
		"less than a second":     {health.Outage{Last: from.Add(time.Millisecond), End: health.Silence}, 0},
		"an open burst":          {health.Outage{Last: later, End: health.Open}, time.Minute},
		"a line with a recovery": {health.Outage{Last: from, Until: later, End: health.Success}, time.Minute},
	} {
		c.outage.From, c.outage.Lines = from, []*event.Match{{Node: "r1"}}
		got := BriefFailures{c.outage}.Summarize([]*finding.Linked{{}}) // a finding that leads no incident
		if (got == nil) != (c.want == 0) || got != nil && got.Longest() != c.want {
			t.Errorf("%s: got %+v, want %v", name, got, c.want)
		}
	}
}

func TestRun_Interruptions(t *testing.T) {
	check(t, func(s *scenario) any {
		r := Run(s.judged)
		if brief := r.Brief[s.Scope].Summarize(r.Found); brief != nil {
			return words(list(r.Found, links), labeled("brief", brief.Signatures), brief.Longest().Minutes())
		}
		return list(r.Found, links)
	}, []row{
		{"another log shows the recovery", "a dial 10 t1>s1 op=dial provisional; t2 dials 12 s1", "brief=a 2"},
		{"a confirmed failure stays", "a dial 10 t1>s1 op=dial; t2 dials 12 s1", "a"},
		{"its own recovery has been judged", "a dial 10 t1>s1 op=dial provisional resolved", "a"},
		{"a stray failure alone", "a edge 10 t1> provisional stray", "brief=a 0"},
		{"not with others", "a edge 10 t1>r1 provisional stray; z dial 10 t1>s1 op=dial provisional", "a explains=z; z<a"},
		{"other logs only continue", "a edge 10 t1> provisional; r9 logs 30", "a"},
	})
}
