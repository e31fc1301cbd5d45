package report

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

func renderHTML(t testing.TB, p Page) string {
	t.Helper()
	var b bytes.Buffer
	if err := HTML(&b, p); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestHTML_EscapesHostileText(t *testing.T) {
	out := renderHTML(t, hostilePage())
	if n := strings.Count(out, "<script"); n != 1 {
		t.Errorf("%d scripts, want one", n)
	}
	if n := strings.Count(out, "<style"); n != 1 {
		t.Errorf("%d styles, want one", n)
	}
	for _, bad := range []string{"<img", "<iframe", "<link", "onerror=\"", "<svg/onload", "href=\"javascript", "href=\"http://example.invalid", "\x1b", "\u202e", "\u2028", "\x00"} {
		if strings.Contains(out, bad) {
			t.Errorf("%q is in the page", bad)
		}
	}
	if m := regexp.MustCompile(`(?i)<[a-z][a-z0-9]*(?:\s+[a-z:-]+(?:="[^"]*")?)*\s+(on[a-z]+|style)=`).FindString(out); m != "" {
		t.Errorf("event handler or style attribute: %.120s", m)
	}
	if m := regexp.MustCompile(`(?i)(src|href|action|data|xlink:href)="(?:https?:)?//`).FindAllString(out, -1); len(m) != strings.Count(out, `href="https://openziti.io/docs"`) {
		t.Errorf("external references: %q", m)
	}
}

func TestHTML_CSPAllowsOnlyOwnAssets(t *testing.T) {
	out := renderHTML(t, Page{Result: hostileResult()})
	i := strings.Index(out, "Content-Security-Policy")
	if i < 0 || i > strings.Index(out, "<style") {
		t.Fatal("no policy before the style")
	}
	policy := strings.ReplaceAll(out[i:i+400], "&#39;", "'")
	policy = strings.ReplaceAll(policy, "&#43;", "+")
	for _, want := range []string{"default-src 'none'", "'" + cspHash(pageCSS) + "'", "'" + cspHash(pageJS) + "'", "base-uri 'none'", "form-action 'none'"} {
		if !strings.Contains(policy, want) {
			t.Errorf("policy lacks %s", want)
		}
	}
	if strings.Contains(policy, "unsafe") {
		t.Error("policy has an unsafe source")
	}
	if !strings.Contains(out, "<style>"+pageCSS+"</style>") || !strings.Contains(out, "<script>"+pageJS+"</script>") {
		t.Error("the page's script or style does not match the policy's hash")
	}
}

func TestHTML_Deterministic(t *testing.T) {
	if renderHTML(t, hostilePage()) != renderHTML(t, hostilePage()) {
		t.Error("two runs differ")
	}
}

func TestHTML_ReportsTruncatedLists(t *testing.T) {
	p := Page{Result: hostileResult()}
	for len(p.Result.Unrecognized) <= maxPageUnrecognized {
		p.Result.Unrecognized = append(p.Result.Unrecognized, p.Result.Unrecognized[0])
	}
	d := &p.Result.Diagnoses[0]
	for len(d.Evidence) < 40 {
		d.Evidence = append(d.Evidence, d.Evidence[0])
	}
	out := renderHTML(t, p)
	for _, want := range []string{"Showing 60 of 61 message types", "Showing 25 of 40 lines of evidence", "Showing 1 of 20 nodes"} {
		if !strings.Contains(out, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
}

// TestHTML_AccessibleMarkup checks what screen readers and keyboards need: a language, one h1, no skipped heading
// levels, named controls and regions, table scopes, valid references and unique IDs.
func TestHTML_AccessibleMarkup(t *testing.T) {
	out := renderHTML(t, hostilePage())
	body := strings.ReplaceAll(strings.ReplaceAll(out, pageJS, ""), pageCSS, "")
	if !strings.Contains(out, `<html lang="en">`) || strings.Count(body, "<h1") != 1 || strings.Count(body, "<main>") != 1 {
		t.Error("language, h1 or main is missing")
	}
	last := 1
	for _, h := range regexp.MustCompile(`<h([1-6])`).FindAllStringSubmatch(body, -1) {
		level := int(h[1][0] - '0')
		if level > last+1 {
			t.Errorf("h%d after h%d", level, last)
		}
		last = level
	}
	ids := map[string]int{}
	for _, m := range regexp.MustCompile(` id="([^"]+)"`).FindAllStringSubmatch(body, -1) {
		ids[m[1]]++
	}
	for id, n := range ids {
		if n > 1 {
			t.Errorf("id %s is there %d times", id, n)
		}
	}
	for _, m := range regexp.MustCompile(`(?:for|aria-labelledby)="([^"]+)"`).FindAllStringSubmatch(body, -1) {
		if ids[m[1]] == 0 {
			t.Errorf("a label points to %s, which is not there", m[1])
		}
	}
	for _, m := range regexp.MustCompile(`href="#([^"]+)"`).FindAllStringSubmatch(body, -1) {
		if ids[m[1]] == 0 {
			t.Errorf("a link points to %s, which is not there", m[1])
		}
	}
	for _, m := range regexp.MustCompile(`<th[ >][^>]*>`).FindAllString(body, -1) {
		if !strings.Contains(m, "scope=") {
			t.Errorf("table header without scope: %s", m)
		}
	}
	for _, m := range regexp.MustCompile(`<(?:select|input)[^>]*>`).FindAllString(body, -1) {
		id := regexp.MustCompile(`id="([^"]+)"`).FindStringSubmatch(m)
		if id == nil || !strings.Contains(body, `for="`+id[1]+`"`) {
			t.Errorf("a control without label: %s", m)
		}
	}
	for _, m := range regexp.MustCompile(`<[^>]*role="region"[^>]*>`).FindAllString(body, -1) {
		if !strings.Contains(m, "aria-label") || !strings.Contains(m, `tabindex="0"`) {
			t.Errorf("region without a label or tabindex: %s", m)
		}
	}
}

func TestHTML_EventWithoutLineHasNoLocation(t *testing.T) {
	r := hostileResult()
	r.Events = []diagnosis.Moment{{Node: "ctrl1", What: "its log ends", Count: 1}, {Node: "ctrl1", What: "started", Source: "ctrl1.log", Line: 2, Count: 1}}
	out := renderHTML(t, Page{Result: r})
	if strings.Contains(out, ">:0<") || !strings.Contains(out, ">ctrl1.log:2<") {
		t.Error("want a location only for the event that has a line")
	}
}

func TestSplitAtOptions_KeepsEveryCharacter(t *testing.T) {
	got := splitAtOptions("nsenter --mount -- ziti-controller -p x")
	if want := []string{"nsenter ", "--mount", " ", "--", " ziti-controller ", "-p", " x"}; !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestHTML_ListOfEarlierIncidentsSaysWhoWasAffected(t *testing.T) {
	earlier := func(id string, impact *diagnosis.Impact) diagnosis.Diagnosis {
		return diagnosis.Diagnosis{ID: id, Title: "Client cannot dial", Role: diagnosis.RootCause, Impact: impact,
			Severity: diagnosis.Error, Status: diagnosis.Resolved, Nodes: []string{"laptop"}}
	}
	out := renderHTML(t, Page{Result: &diagnosis.Result{
		Verdict: diagnosis.Problem, Nodes: []diagnosis.Node{{Name: "laptop"}},
		Diagnoses: []diagnosis.Diagnosis{earlier("a", nil), earlier("b", &diagnosis.Impact{Statement: "Dials to wiki failed."})},
		Unrecognized: []diagnosis.Unknown{
			{Level: "error", Count: 1, Source: "a.log", Line: 10, Disposition: diagnosis.Unexplained},
			{Level: "warning", Count: 1, Source: "a.log", Line: 20},
			{Level: "error", Count: 1, Source: "a.log", Line: 30, Because: "timeout", Disposition: diagnosis.Unexplained},
		},
		Sources: []diagnosis.Source{{Name: "a.log", Last: diagnosis.Time{Time: secondsAfterMidnight(0)}}},
	}})
	list, _, _ := strings.Cut(out, `<div class="answer">`)
	for _, want := range []string{"logged by laptop, the only node", "Client could not dial", "Dials to wiki failed."} {
		if !strings.Contains(list, want) {
			t.Errorf("the list lacks %q", want)
		}
	}
	if strings.Count(out, "the only node") != 1 || !strings.Contains(out, "2 other types of error match no rule.") {
		t.Errorf("want the limit once, and a count of all unrecognized errors:\n%s", out)
	}
}

func TestHTML_StepThatMentionsItsCommandShowsIt(t *testing.T) {
	h := &htmlPage{R: &diagnosis.Result{}}
	h.addTopSteps(&summary.Answer{Finding: &diagnosis.Diagnosis{}, Steps: []diagnosis.Step{
		{Do: "Check the host."},
		{Do: "Test the route. Stop the command with Ctrl-C.", Command: "ping host-4"},
	}})
	if got := h.TopSteps[1].Command; got != "ping host-4" {
		t.Errorf("got the command %q", got)
	}
}

func TestHTML_NoMapWithoutProblem(t *testing.T) {
	if out := renderHTML(t, Page{Result: loadResult(t, "healthy")}); strings.Contains(out, `<svg class="map`) {
		t.Error("a healthy report has a map")
	}
}
