package decide

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// diagnoseErrors returns the finding for the signature refused. The peer in each spec is used as its error instead.
func diagnoseErrors(t *testing.T, specs ...string) *diagnosis.Diagnosis {
	t.Helper()
	lines := logLines(t, append(specs, "other 99h")...)
	for _, m := range lines {
		m.LoggedAt, m.LastLoggedAt = m.At, m.LastAt
		failure := m.Capture("peer")
		level := map[string]string{"ETIMEDOUT": "error", "EAI_AGAIN": "warning"}[failure]
		m.Text, m.Captures = `{"level":"`+level+`","msg":"refused","error":"`+failure+`"}`, nil
	}
	r := diagnoseLines(t, lines, nil, rules.File{Name: "b.yaml", Text: `
reasons:
  - {id: slow, summary: timed out, owner: network, texts: [ETIMEDOUT], meaning: It was slow.}
  - {id: dns, summary: lookup failed, owner: network, texts: [EAI_AGAIN], meaning: It was not found.}
`})
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "refused" })
	if i < 0 {
		t.Fatalf("no such finding in %q", describeFindings(r))
	}
	return &r.Diagnoses[i]
}

func TestOccurrences_HaveTheirOwnErrors(t *testing.T) {
	for _, test := range []struct{ first, all, each string }{
		{"ETIMEDOUT", "Failure: timed out", "Failure: timed out, Failure: timed out"},
		{"EAI_AGAIN", "Failure", "Failure: lookup failed, Failure: timed out"},
	} {
		d := diagnoseErrors(t, "refused/"+test.first+" 1h 2h 1m", "refused/ETIMEDOUT 50h 51h 1m")
		var each []string
		for i := range d.Occurrences {
			each = append(each, d.TitleOf(&d.Occurrences[i]))
		}
		if got := strings.Join(each, ", "); got != test.each || d.TitleOfAll() != test.all {
			t.Errorf("got %q for %q, want %q for %q", d.TitleOfAll(), got, test.all, test.each)
		}
	}
}

func TestOccurrences_EvidenceCountsStayWithinOne(t *testing.T) {
	d := diagnoseErrors(t, "refused/ETIMEDOUT 1h 2h 1m", "refused/ETIMEDOUT 50h 50h30m 1m")
	count := 0
	for _, e := range d.Evidence {
		if !e.Time.Before(d.From.Time) {
			count += e.Count
		}
	}
	if count != 31 {
		t.Errorf("the evidence of the last occurrence stands for %d lines, want 31", count)
	}
}

func TestQuotation_HasTheErrorOfTheTitle(t *testing.T) {
	d := diagnoseErrors(t, "refused/ETIMEDOUT 1h 2h 1m", "refused/EAI_AGAIN 2h1m")
	if d.Title != "Failure: lookup failed" || !strings.Contains(d.Error, "EAI_AGAIN") {
		t.Errorf("%q quotes %q", d.Title, d.Error)
	}
}
