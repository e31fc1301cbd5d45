package diagnosis

import (
	"strings"
	"testing"
	"time"
)

func sampleResult() *Result {
	return &Result{
		Diagnoses: []Diagnosis{{ID: "quorum-loss", Role: RootCause, Nodes: []string{"ctrl1"}, Explains: []string{"killed", "noise"}},
			{ID: "killed", Severity: Critical, Role: Consequence, ExplainedBy: "quorum-loss", Nodes: []string{"ctrl2"}}, {ID: "noise", Role: Consequence, ExplainedBy: "quorum-loss"}},
		Signatures:   []Signature{{ID: "peer-lost"}, {ID: "disk-full"}},
		Unrecognized: []Unknown{{Level: "error", Template: "probe from <addr> refused [x]"}, {Level: "error", Template: "other"}},
	}
}

func remainingIDs(r *Result) string {
	var out []string
	for _, d := range r.Diagnoses {
		out = append(out, d.ID)
	}
	for _, s := range r.Signatures {
		out = append(out, s.ID)
	}
	for _, u := range r.Unrecognized {
		out = append(out, u.Template)
	}
	return strings.Join(out, ",")
}

func TestIgnore_HidesAndCountsMatches(t *testing.T) {
	a := &Accepted{}
	if err := a.AddIgnoreFile(".zlogignore", "# known\n\nquorum-* # since May\npeer-lost\nunrecognised:probe from <addr> * [x]\r\n", nil); err != nil {
		t.Fatal(err)
	}
	r := sampleResult()
	a.Hide(r)
	if got := remainingIDs(r); got != "killed,disk-full,other" {
		t.Errorf("left: %s", got)
	}
	if h := r.Hidden; h.Diagnoses != 2 || h.Signatures != 1 || h.Unrecognized != 1 || strings.Join(h.Files, " ") != ".zlogignore" {
		t.Errorf("%+v", h)
	}
	if d := r.Diagnoses[0]; d.ExplainedBy != "" || d.Role != RootCause {
		t.Errorf("a symptom that is more severe than its accepted cause must become a root cause: %+v", d)
	}
}

func TestHide_RemovesConsequenceFromItsCause(t *testing.T) {
	a := &Accepted{}
	if err := a.AddIgnoreFile("x", "noise", nil); err != nil {
		t.Fatal(err)
	}
	r := sampleResult()
	a.Hide(r)
	if got := strings.Join(r.Diagnoses[0].Explains, " "); got != "killed" {
		t.Errorf("explains %q", got)
	}
}

func TestBaseline_HidesOnlyOnSameNodes(t *testing.T) {
	a := &Accepted{}
	a.AddBaseline("base.json", sampleResult())
	r := sampleResult()
	r.Diagnoses[1].Nodes = []string{"ctrl2", "ctrl3"}
	r.Unrecognized = append(r.Unrecognized, Unknown{Level: "warning", Template: "other"})
	a.Hide(r)
	if got := remainingIDs(r); got != "killed,peer-lost,disk-full,other" {
		t.Errorf("left: %s", got)
	}
	if h := r.Hidden; h.Diagnoses != 2 || h.Unrecognized != 2 || strings.Join(h.Files, " ") != "base.json" {
		t.Errorf("%+v", h)
	}
}

func TestHide_NothingAccepted(t *testing.T) {
	r := sampleResult()
	(&Accepted{}).Hide(r)
	if remainingIDs(r) != remainingIDs(sampleResult()) || r.Hidden.Files == nil {
		t.Errorf("left: %s, files %v", remainingIDs(r), r.Hidden.Files)
	}
}

func TestIgnore_ReportsEveryInvalidLine(t *testing.T) {
	err := (&Accepted{}).AddIgnoreFile("f", "two words\nok\n[bad\nunknown:x\n", nil)
	want := `f:1: "two words" is not a rule ID; to ignore an unrecognized message, write "unrecognized:TEMPLATE"
f:3: "[bad" is not a valid pattern
f:4: "unknown:x" is not a rule ID; to ignore an unrecognized message, write "unrecognized:TEMPLATE"`
	if err == nil || err.Error() != want {
		t.Error(err)
	}
}

func TestIgnore_TemplateWildcards(t *testing.T) {
	for _, c := range []struct {
		pattern, text string
		want          bool
	}{
		{"a", "a", true}, {"a", "ab", false}, {"a*", "a/b]", true}, {"*b", "a/b", true}, {"a*c*e", "abcde", true}, {"a*e*c", "abcde", false}, {"*", "", true}, {"a*a", "a", false},
	} {
		a, r := &Accepted{}, &Result{Unrecognized: []Unknown{{Template: c.text}}}
		if err := a.AddIgnoreFile("f", unrecognizedPatternPrefix+c.pattern, nil); err != nil {
			t.Fatal(err)
		}
		if a.Hide(r); (len(r.Unrecognized) == 0) != c.want {
			t.Errorf("%q hides %q: %v", c.pattern, c.text, !c.want)
		}
	}
}

func TestBaseline_AcceptsReattributedIncidentUnlessItContinues(t *testing.T) {
	at := Time{time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)}
	report := func(node, text string, last Time) *Result {
		d := Diagnosis{ID: "expired", Nodes: []string{node}, Last: last, Evidence: []Evidence{{Time: at, Text: text}}}
		return &Result{Sources: []Source{{Last: last}}, Diagnoses: []Diagnosis{d}}
	}
	a := &Accepted{}
	a.AddBaseline("base.json", report("ctrl1", "x509", at))
	for name, c := range map[string]struct {
		r    *Result
		want string
	}{
		"same lines":  {report("ctrl3", "x509", at), ""},
		"other lines": {report("ctrl3", "tls", at), "expired"},
		"newer lines": {report("ctrl3", "x509", Time{at.Add(time.Second)}), "expired"},
	} {
		if a.Hide(c.r); remainingIDs(c.r) != c.want {
			t.Errorf("%s: left %q, want %q", name, remainingIDs(c.r), c.want)
		}
	}
}

func TestBaseline_ResolvedFindingAcceptsNoRelapse(t *testing.T) {
	day := func(n int) Time { return Time{time.Date(2026, 11, n, 9, 0, 0, 0, time.UTC)} }
	finding := func(last Time, status Status, nodes ...string) Diagnosis {
		return Diagnosis{ID: "disk-full", Last: last, Status: status, Nodes: nodes}
	}
	partly := finding(day(2), Ongoing, "a", "b")
	partly.Occurrences = []Occurrence{{Status: Resolved, Nodes: []string{"a"}}, {Status: Ongoing, Nodes: []string{"b"}}}
	about := func(service string, d Diagnosis) Diagnosis {
		d.Impact = &Impact{Services: []string{service}}
		return d
	}
	ended, open := finding(day(2), Resolved, "a"), finding(day(2), Ongoing, "a")
	services := []Diagnosis{about("wiki", ended), about("crm", open)}

	for name, tc := range map[string]struct {
		baseline []Diagnosis
		later    Diagnosis
		isHidden bool
	}{
		"relapse":                {[]Diagnosis{ended}, finding(day(9), Ongoing, "a"), false},
		"of unknown status":      {[]Diagnosis{ended}, finding(day(9), UnknownStatus, "a"), false},
		"in an undated log":      {[]Diagnosis{ended}, finding(Time{time.Unix(60, 0)}, Ongoing, "a"), false},
		"resolved again":         {[]Diagnosis{ended}, finding(day(9), Resolved, "a"), false},
		"resolved at last":       {[]Diagnosis{open}, finding(day(9), Resolved, "a"), true},
		"same period":            {[]Diagnosis{ended}, open, true},
		"still open":             {[]Diagnosis{open}, finding(day(9), Ongoing, "a"), true},
		"on the recovered node":  {[]Diagnosis{partly}, finding(day(9), Ongoing, "a"), false},
		"on the failing node":    {[]Diagnosis{partly}, finding(day(9), Ongoing, "b"), true},
		"for a repaired service": {services, about("wiki", finding(day(9), Ongoing, "a")), false},
		"for a failing service":  {services, about("crm", finding(day(9), Ongoing, "a")), true},
	} {
		a := &Accepted{}
		a.AddBaseline("old.json", &Result{Sources: []Source{{Last: day(3)}}, Diagnoses: tc.baseline})
		r := &Result{Diagnoses: []Diagnosis{tc.later}}

		a.ForNodes(nil, func(string) string { return "" }).Hide(r)

		if isHidden := len(r.Diagnoses) == 0; isHidden != tc.isHidden {
			t.Errorf("%s: hidden is %t", name, isHidden)
		}
	}
}

func TestBaseline_AcceptsOnlyAKnownRecurrence(t *testing.T) {
	at := func(minute int) Time { return Time{time.Date(2026, 11, 2, 0, minute, 0, 0, time.UTC)} }
	over := func(from, until int) Occurrence {
		return Occurrence{From: at(from), Last: at(until - 1), Until: at(until), Status: Resolved}
	}
	open := func(from, last int) Occurrence { return Occurrence{From: at(from), Last: at(last), Status: Ongoing} }
	report := func(end int, all []Occurrence) *Result {
		last := all[len(all)-1]
		d := Diagnosis{ID: "down", Severity: Error, Last: last.Last, Status: last.Status, Occurrences: all}
		return &Result{Sources: []Source{{Last: at(end)}}, Diagnoses: []Diagnosis{d}}
	}
	once, twice := []Occurrence{open(10, 100)}, []Occurrence{over(10, 20), over(50, 60)}

	for name, tc := range map[string]struct {
		baseline, later []Occurrence
		isHidden        bool
	}{
		"goes on":            {once, []Occurrence{open(10, 300)}, true},
		"is repaired":        {once, []Occurrence{over(10, 150)}, true},
		"returns":            {once, []Occurrence{over(10, 150), open(290, 300)}, false},
		"returned and ended": {once, []Occurrence{over(10, 150), over(200, 210)}, false},
		"recurs":             {twice, []Occurrence{over(200, 212), open(290, 300)}, true},
		"recurs, and stays":  {twice, []Occurrence{open(200, 201)}, false},
	} {
		a, r := &Accepted{}, report(300, tc.later)
		a.AddBaseline("old.json", report(100, tc.baseline))

		a.Hide(r)

		if isHidden := len(r.Diagnoses) == 0; isHidden != tc.isHidden {
			t.Errorf("%s: hidden is %t", name, isHidden)
		}
	}
}
