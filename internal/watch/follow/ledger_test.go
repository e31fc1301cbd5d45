package follow

import (
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

// at returns a time that is the given number of seconds into the test.
func at(seconds int) time.Time { return time.Date(2026, 11, 22, 19, 0, seconds, 0, time.UTC) }

// diagnosisAt returns a diagnosis whose latest evidence is at the given second.
func diagnosisAt(id string, second int, nodes ...string) diagnosis.Diagnosis {
	return diagnosis.Diagnosis{ID: id, Role: diagnosis.RootCause, Severity: diagnosis.Error, Confidence: diagnosis.Likely, Nodes: nodes, Count: 1,
		Evidence: []diagnosis.Evidence{{Source: "a.log", Line: second, Time: diagnosis.Time{Time: at(second)}, Last: diagnosis.Time{Time: at(second)}}}}
}

// evaluation is the input to one call of Observe and the events that it should produce.
type evaluation struct {
	ds       []diagnosis.Diagnosis
	resolved string // ID of the diagnosis that is resolved
	now      int    // milliseconds
	want     string
}

func TestLedger_Observe(t *testing.T) {
	ctrl1, both := diagnosisAt("a", 1, "ctrl1"), diagnosisAt("a", 2, "ctrl1", "ctrl2")
	sure := both
	sure.Confidence = diagnosis.Certain
	often := sure
	often.Count = 10
	folded := diagnosisAt("b", 3)
	folded.Role, folded.ExplainedBy = diagnosis.Consequence, "a"
	turned := diagnosisAt("b", 3)
	healed := diagnosisAt("a", 1)
	healed.Role = diagnosis.Transient
	back, twice := healed, diagnosisAt("a", 9)
	back.Evidence = append(slices.Clone(back.Evidence), diagnosisAt("a", 5).Evidence...)
	back.Evidence[1].Signature = "node-is-back"
	twice.Role = diagnosis.Transient
	for name, evaluations := range map[string][]evaluation{
		"repeats produce no event":        {{ds: one(ctrl1), want: "open a"}, {ds: one(ctrl1)}, {ds: one(diagnosisAt("a", 2, "ctrl1"))}},
		"significant changes are updates": {{ds: one(ctrl1), want: "open a"}, {ds: one(both), want: "update a"}, {ds: one(sure), want: "update a"}, {ds: one(often), want: "update a"}, {ds: one(often)}},
		"a node is named only once":       {{ds: one(ctrl1), want: "open a"}, {ds: one(diagnosisAt("a", 2, "ctrl2")), want: "update a"}, {ds: one(ctrl1)}, {ds: one(both)}},
		"resolved only once":              {{ds: one(ctrl1), want: "open a"}, {ds: one(ctrl1), resolved: "a", want: "resolved a"}, {ds: one(ctrl1), resolved: "a"}, {ds: one(ctrl1)}},
		"resolved when first seen":        {{ds: one(ctrl1), resolved: "a", want: "open a, resolved a"}, {ds: one(ctrl1), resolved: "a"}},
		"a new line reopens it":           {{ds: one(ctrl1), resolved: "a", want: "open a, resolved a"}, {ds: one(diagnosisAt("a", 9)), want: "open a"}},
		"follow-up lines are not a recurrence": {{ds: one(healed), resolved: "a", want: "open a, resolved a"}, {ds: one(back), resolved: "a"},
			{ds: one(twice), resolved: "a", want: "open a, resolved a"}},
		"retracted after a delay":         {{ds: one(ctrl1), want: "open a"}, {now: 10}, {ds: one(ctrl1), now: 20}, {now: 30}, {now: 279}, {now: 280, want: "resolved a"}, {now: 900}},
		"a consequence is not reported":   {{ds: []diagnosis.Diagnosis{ctrl1, folded}, want: "open a"}, {ds: []diagnosis.Diagnosis{ctrl1, folded}}},
		"a finding becomes a consequence": {{ds: one(turned), want: "open b"}, {ds: []diagnosis.Diagnosis{ctrl1, folded}, want: "update a"}},
		"a consequence without its cause": {{ds: one(folded), want: "open b"}},
	} {
		t.Run(name, func(t *testing.T) {
			l := NewLedger()
			for i, k := range evaluations {
				events, again := l.Observe(k.ds, func(d *diagnosis.Diagnosis) string {
					if d.ID == k.resolved {
						return "because"
					}
					return ""
				}, at(0).Add(time.Duration(k.now)*time.Millisecond))
				var got []string
				for _, e := range events {
					got = append(got, e.Event+" "+e.Rule)
				}
				if s := strings.Join(got, ", "); s != k.want {
					t.Errorf("evaluation %d: %q, want %q", i, s, k.want)
				}
				if again > 0 && !l.AnyOpen() {
					t.Errorf("evaluation %d: recheck requested with no open incident", i)
				}
			}
		})
	}
}

// A backend refuses connections until second 60, and then resets them. The finding keeps quoting the refusals.
func TestLedger_ReopensIncidentThatFailsAgain(t *testing.T) {
	for lastFailure, wantOpen := range map[int]bool{60: false, 400: true} {
		l, d := NewLedger(), diagnosisAt("a", 60)
		d.Status, d.Last.Time, d.Until.Time = diagnosis.Resolved, at(60), at(60)
		l.Observe(one(d), func(*diagnosis.Diagnosis) string { return "recovered" }, at(70))
		d.Status, d.Last.Time, d.Until.Time = diagnosis.Ongoing, at(lastFailure), time.Time{}
		l.Observe(one(d), func(*diagnosis.Diagnosis) string { return "" }, at(400))
		if l.AnyOpen() != wantOpen {
			t.Errorf("last failure at second %d: open=%v, want %v", lastFailure, l.AnyOpen(), wantOpen)
		}
	}
}

func one(d diagnosis.Diagnosis) []diagnosis.Diagnosis { return []diagnosis.Diagnosis{d} }

func TestLedger_CitedLines(t *testing.T) {
	l := NewLedger()
	none := func(*diagnosis.Diagnosis) string { return "" }
	l.Observe(one(diagnosisAt("a", 7)), none, at(0))
	if !l.CitedLines()("a.log", 7) || l.CitedLines()("a.log", 8) || l.CitedLines()("b.log", 7) {
		t.Error("cited lines differ from the evidence of the open incident")
	}
	l.Observe(one(diagnosisAt("a", 7)), func(*diagnosis.Diagnosis) string { return "over" }, at(1))
	if l.CitedLines()("a.log", 7) {
		t.Error("the evidence of a resolved incident is still cited")
	}
}

// An incident that was open under a former rule ID must not be reported again.
func TestLedger_RenameKeepsIncidentOpen(t *testing.T) {
	l := NewLedger()
	unresolved := func(*diagnosis.Diagnosis) string { return "" }
	l.Observe([]diagnosis.Diagnosis{diagnosisAt("old", 1)}, unresolved, at(1))
	l.migrate(func(string) string { return "new" })
	events, _ := l.Observe([]diagnosis.Diagnosis{diagnosisAt("new", 1)}, unresolved, at(2))
	if len(events) > 0 || len(l.Incidents) != 1 {
		t.Errorf("unexpected events: %+v", events)
	}
}

func TestLedger_IncidentOutlivesItsExplanation(t *testing.T) {
	l := NewLedger()
	var got []string
	for i, id := range []string{"disconnected", "offline", "disconnected"} {
		d := diagnosisAt(id, i)
		d.Place = []string{"er1"}
		events, _ := l.Observe(one(d), func(*diagnosis.Diagnosis) string { return []string{"", "", "recovered"}[i] }, at(i))
		for _, e := range events {
			if got = append(got, e.Event); e.Incident != "disconnected" || e.Diagnosis.ID != e.Incident || e.Rule != id {
				t.Errorf("%s of incident %q, diagnosis %q, rule %q", e.Event, e.Incident, e.Diagnosis.ID, e.Rule)
			}
		}
	}
	if want := []string{Open, Update, Update, Resolved}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLedger_OutageIsAnnouncedOnce(t *testing.T) {
	outage := func(id, service string, quoted, until int) diagnosis.Diagnosis {
		d := diagnosisAt(id, quoted)
		d.From.Time, d.Impact = at(0), &diagnosis.Impact{Services: []string{service}}
		if until > 0 {
			d.Status, d.Last.Time, d.Until.Time = diagnosis.Resolved, at(until), at(until)
		}
		return d
	}
	over := outage("a", "crm", 50, 60)
	killed, down := outage("a", "crm", 50, 0), outage("b", "wiki", 55, 60)
	early, late := outage("a", "crm", 3000, 0), outage("b", "crm", 3500, 3600)
	early.Last.Time, late.From.Time = at(3000), at(2400)
	killed.Nodes, down.Place = []string{"ctrl1"}, []string{"ctrl1"}
	for _, c := range []struct {
		name        string
		first, then diagnosis.Diagnosis
		want        string
	}{
		{"another rule about its service", outage("a", "crm", 50, 0), outage("b", "crm", 55, 60), "open update resolved"},
		{"another rule about its node", killed, down, "open update resolved"},
		{"another rule dates it later", early, late, "open update resolved"},
		{"a later line is quoted after its end", over, outage("a", "crm", 55, 60), "open resolved"},
		{"another rule after its end", over, outage("b", "crm", 55, 60), "open resolved"},
		{"another service", over, outage("b", "wiki", 55, 60), "open resolved open resolved"},
		{"it failed again", over, outage("b", "crm", 200, 200), "open resolved open resolved"},
		{"it fails again", over, outage("a", "crm", 61, 0), "open resolved open"},
	} {
		l := NewLedger()
		var got []string
		for i, d := range []diagnosis.Diagnosis{c.first, c.then, c.then} {
			events, _ := l.Observe(one(d), func(d *diagnosis.Diagnosis) string { return string(d.Status) }, at(i))
			for _, e := range events {
				got = append(got, e.Event)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestLedger_SymptomThatIsOverWaitsForItsCause(t *testing.T) {
	cause, symptom := diagnosisAt("cause", 1), diagnosisAt("symptom", 1)
	cause.ProvisionalAt = at(2)
	symptom.Role, symptom.ExplainedBy, symptom.Status = diagnosis.Consequence, "cause", diagnosis.Resolved
	if events, _ := NewLedger().Observe([]diagnosis.Diagnosis{cause, symptom}, whenOver, at(2)); len(events) > 0 {
		t.Errorf("unexpected events: %+v", events)
	}
}

// backendDown returns a finding about the backend of a service that has failed since the given second.
func backendDown(id, service string, since int) diagnosis.Diagnosis {
	d := diagnosisAt(id, since)
	d.Layer, d.From.Time, d.Impact = "backend", at(since), &diagnosis.Impact{Services: []string{service}}
	return d
}

func whenOver(d *diagnosis.Diagnosis) string { return string(d.Status) }

func TestLedger_HookThatMatchesByIDKeepsItsAlert(t *testing.T) {
	crm, wiki := backendDown("refuses", "crm", 0), backendDown("refuses", "wiki", 100)
	over := backendDown("unreachable", "crm", 0)
	over.Status = diagnosis.Resolved
	l := NewLedger()
	var got []string
	for i, ds := range [][]diagnosis.Diagnosis{{crm}, {wiki, crm}, {wiki, over}} {
		events, _ := l.Observe(ds, whenOver, at(i))
		for _, e := range events {
			if e = e.forHook(); e.Event != Update {
				got = append(got, e.Event+" "+e.Diagnosis.ID+" "+e.Incident)
			}
		}
	}
	want := []string{"open refuses refuses", "open refuses refuses:2", "resolved refuses refuses", "open refuses refuses:2"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLedger_TwoIncidentsThatAreOneEndTogether(t *testing.T) {
	first, second := backendDown("a", "crm", 0), backendDown("b", "crm", 10)
	l := NewLedger()
	l.Incidents = map[string]*Incident{ // as an earlier version saved them
		"a": {Last: first, Open: true, CountDigits: 1}, "b": {Last: second, OpenedAs: "a", Open: true, CountDigits: 1},
	}
	l.migrate(func(id string) string { return id })
	for second := range 2 {
		if events, _ := l.Observe(one(first), whenOver, at(second)); len(events) > 0 {
			t.Errorf("during the outage: %+v", events)
		}
	}
	first.Status = diagnosis.Resolved
	events, _ := l.Observe(one(first), whenOver, at(3))
	if len(events) != 2 || events[0].Incident != "a" || events[1].Incident != "a:2" || l.AnyOpen() {
		t.Errorf("after it: %+v", events)
	}
}

func TestLedger_RuleMovesOnToAnotherPlace(t *testing.T) {
	first, second := diagnosisAt("down", 0), diagnosisAt("down", 9000)
	first.Place, first.From.Time = []string{"er1"}, at(0)
	second.Place, second.From.Time = []string{"er2"}, at(9000)
	second.Occurrences = []diagnosis.Occurrence{
		{From: first.From, Until: diagnosis.Time{Time: at(600)}, Status: diagnosis.Resolved},
		{From: second.From, Status: diagnosis.Ongoing},
	}
	l := NewLedger()
	var got []string
	for i, d := range []diagnosis.Diagnosis{first, second, second} {
		events, _ := l.Observe(one(d), whenOver, at(i))
		for _, e := range events {
			got = append(got, strings.TrimSpace(e.Event+" "+e.Diagnosis.Place[0]+" "+e.Why))
		}
	}
	want := []string{"open er1", "open er2", "resolved er1 recovered at 19:10:00", "update er2 still ongoing"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Hooks page by the ID and the severity of an opening.
func TestLedger_MoreSevereProblemIsOpened(t *testing.T) {
	finding := func(id string, severity diagnosis.Severity, second int) diagnosis.Diagnosis {
		d := diagnosisAt(id, second)
		d.Severity, d.Place, d.From.Time = severity, []string{"ctrl4"}, at(second)
		return d
	}
	down, lost := finding("down", diagnosis.Warning, 0), finding("lost", diagnosis.Critical, 60)
	restored, unsure, symptom, worse, worseSoFar := lost, lost, down, down, down
	restored.Status, unsure.ProvisionalAt = diagnosis.Resolved, at(60)
	symptom.Role, symptom.ExplainedBy = diagnosis.Consequence, "lost"
	worse.ID, worseSoFar.Severity = "off", diagnosis.Critical
	type all = []diagnosis.Diagnosis
	for name, c := range map[string]struct {
		then []all
		want string
	}{
		"it takes the place of the first": {[]all{{lost}, {lost}, {restored}}, "open lost, resolved lost, resolved down"},
		"the first outlasts it":           {[]all{{lost}, {restored, down}, {restored, down}}, "open lost, resolved lost"},
		"it explains the first":           {[]all{{lost, symptom}, {lost, symptom}}, "open lost, update down"},
		"it is over when first seen":      {[]all{{restored}, {restored}}, "open lost, resolved lost, resolved down"},
		"it is provisional at first":      {[]all{{unsure}, {unsure}, {lost}}, "open lost"},
		"it proves harmless":              {[]all{{unsure}, {unsure}, {down}}, ""},
		"the first had grown as severe":   {[]all{{worseSoFar}, {lost}}, "update down, open lost"},
		"another rule is no more severe":  {[]all{{worse}}, "update down"},
	} {
		l := NewLedger()
		l.Observe(one(down), whenOver, at(0))
		var got []string
		for i, ds := range c.then {
			events, _ := l.Observe(ds, whenOver, at(60+i))
			for _, e := range events {
				got = append(got, e.Event+" "+e.Diagnosis.ID)
			}
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestLedger_RulesThatTakeTurnsAreNoNews(t *testing.T) {
	for headline, want := range map[string]int{"The certificate has expired": 2, "The port is closed": 19} {
		a, b := diagnosisAt("a", 1), diagnosisAt("b", 1)
		a.Place, a.Headline = []string{"ctrl1"}, "The certificate has expired"
		b.Place, b.Headline = a.Place, headline
		events := replay(NewLedger(), slices.Repeat([][]diagnosis.Diagnosis{{a}, {b}}, 10)...)
		if strings.Count(events, Update) != want {
			t.Errorf("%s: got %s, want %d updates", headline, events, want)
		}
	}
}
