package report

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"sync"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/netmap"
	"zlog/internal/report/summary"
)

//go:embed page/*.html
var pageTemplates embed.FS

//go:embed page/style.css
var pageCSS string

//go:embed page/script.js
var pageJS string

// pageTemplate is parsed on first use, to keep startup fast.
var pageTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("page.html").Funcs(template.FuncMap{
		"iso":        func(t diagnosis.Time) string { return formatTime(t, "2006-01-02T15:04:05.000Z") },
		"dated":      func(t diagnosis.Time) bool { return !t.IsZero() && summary.HasDate(t) },
		"split":      splitAtBackticks,
		"options":    splitAtOptions,
		"odd":        func(n int) bool { return n%2 == 1 },
		"join":       func(s []string) string { return strings.Join(s, ", ") },
		"build":      summary.DescribeBuild,
		"hops":       HopLabels,
		"items":      summary.StepItems,
		"procedures": summary.Procedures,
		"assumed":    summary.Assumption,
		"explained":  summary.CommandNote,
	}).ParseFS(pageTemplates, "page/*.html"))
})

// splitAtBackticks splits rule text at its backticks, so that every second part is code. Text with an unmatched
// backtick is returned whole.
func splitAtBackticks(s string) []string {
	parts := strings.Split(s, "`")
	if len(parts)%2 == 0 {
		return []string{s}
	}
	return parts
}

var commandOption = textutil.LazyRegexp(`\s(-[\w-]{1,24})`)

// splitAtOptions splits a command so that every second part is an option. A browser would break a line at its hyphens.
func splitAtOptions(command string) []string {
	var parts []string
	end := 0
	for _, at := range commandOption().FindAllStringSubmatchIndex(command, -1) {
		parts = append(parts, command[end:at[2]], command[at[2]:at[3]])
		end = at[3]
	}
	return append(parts, command[end:])
}

func formatTime(t diagnosis.Time, layout string) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(layout)
}

// htmlPage is the data of the page template.
type htmlPage struct {
	R *diagnosis.Result
	A *summary.Answer

	CSP string
	CSS template.CSS
	JS  template.JS

	Class, Symbol string // of the overall status
	CreatedAt     string
	TimeRange     string
	Versions      []string
	FindingRef    string // anchor of the finding that the header describes

	Lead               *pageDiagnosis // the finding that the header describes, if it is a problem
	StepsTitle         string
	TopSteps           []diagnosis.Step
	Rows               []pageRow
	RowsImpact         string // whom the logs cannot show to be affected by any of them
	KeyEvidence        []pageKeyEvidence
	Observed           []observedList
	AddressOwners      string
	Timelines          []pageTimeline
	Findings, Others   []pageDiagnosis
	UnknownErrors      []summary.Quote
	Events             []summary.Event
	Tables             []summary.Table
	Unknown            summary.MessageList
	Known              []summary.MessageList
	Missing, Redaction []summary.Section

	// Notes that are shown only if they are not empty.
	Unredacted, AliasNote, DiagnosesNote, EventsNote string
}

// pageRow is an entry in the list of findings. Ref is the anchor of its details.
type pageRow struct {
	summary.FindingRow
	Class, Symbol, Ref string
	Number             int
	Impact             string
}

// pageDiagnosis is a diagnosis with its evidence, split into visible and collapsed lines.
type pageDiagnosis struct {
	diagnosis.Diagnosis
	Ref, Heading, When, Rule, EvidenceNote string
	Number                                 int // among several findings, from 1
	Shown, More                            []pageEvidence

	Actions    []summary.Section // above the evidence
	Details    []summary.Section // below the evidence
	Why        string
	ImpactText string
	Picture    *netmap.Picture
	Path       *dialPath
}

type pageEvidence struct {
	summary.Quote
	Ref     string
	Context []diagnosis.ContextLine
}

// maxVisibleEvidence is the number of evidence lines that are visible without a click.
const maxVisibleEvidence = 8

// maxPageMaps is the number of findings that are shown with their maps.
const maxPageMaps = 8

// HTML writes the report as a self-contained page that needs no network and is readable without JavaScript. Log text is
// escaped by html/template, and a content security policy allows only the page's own script and style.
func HTML(w io.Writer, p Page) error {
	r := sanitizeResult(p.Result)
	a := summary.ForResult(r)
	cite := summary.NewCiter(r)
	page := htmlPage{
		R: r, A: a, TimeRange: summary.LogRange(r), FindingRef: anchorOf(r, a.Finding),
		AliasNote: summary.AliasNote(r), Unredacted: summary.UnredactedWarning(r), Versions: versionGroups(r.Nodes),
		CSS: template.CSS(pageCSS), JS: template.JS(pageJS), //nolint:gosec // embedded at build time
	}
	page.CSP = fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'; base-uri 'none'; form-action 'none'",
		cspHash(pageCSS), cspHash(pageJS))

	page.addTopSteps(a)
	page.Class, page.Symbol = statusClassAndSymbol(a.Status)
	if made := p.CreatedAt; made.IsZero() {
		page.CreatedAt = a.Clock.Timestamp(diagnosis.Time{Time: summary.LogEnd(r)})
	} else {
		page.CreatedAt = timefmt.UTC.Format(made, timefmt.DateSecond)
	}

	page.addRows(r, a)
	page.addDiagnoses(p, r, a, cite)
	page.addKeyEvidence(a, cite)
	page.addObservations(r, a, cite)
	page.Timelines = pageTimelines(r, a, cite)
	page.addAppendices(r, cite)

	return pageTemplate().Execute(w, page)
}

// CountsLines reports whether a quoted line stands for several.
func (h htmlPage) CountsLines() bool {
	return slices.ContainsFunc(h.KeyEvidence, func(e pageKeyEvidence) bool { return e.Count > 1 })
}

// addRows adds the list of incidents. If the page opens with that list, it also says what the logs cannot show of them.
func (h *htmlPage) addRows(r *diagnosis.Result, a *summary.Answer) {
	for i, row := range a.Rows {
		class, mark := statusClassAndSymbol(row.Status)
		impact := summary.ImpactStatement(row.Finding)
		if row.Finding == a.Finding { // its impact follows the list
			impact = ""
		}
		h.Rows = append(h.Rows, pageRow{row, class, mark, anchorOf(r, row.Finding), i + 1, impact})
	}
	h.RowsImpact = a.ImpactOfAll(r)
}

// addTopSteps adds the plan of the finding that the header describes.
func (h *htmlPage) addTopSteps(a *summary.Answer) {
	h.TopSteps = a.Steps
	if len(h.TopSteps) > 0 {
		h.StepsTitle = summary.StepsTitle(a.Finding)
	}
}

func statusClassAndSymbol(m summary.Status) (class, mark string) {
	classes := map[summary.Status]string{
		summary.StatusProblem: "wrong", summary.StatusResolved: "over", summary.StatusInconclusive: "unclear",
		summary.StatusHealthy: "well",
	}
	return classes[m], strings.TrimSpace(statusSymbols[m].text)
}

// anchorOf returns the anchor of d's details.
func anchorOf(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	if i := slices.Index(summary.AllDiagnoses(r), d); i >= 0 {
		return fmt.Sprintf("d%d", i+1)
	}
	return "diagnoses"
}

// addDiagnoses fills in the main findings and the other diagnoses, each with its evidence.
func (h *htmlPage) addDiagnoses(p Page, r *diagnosis.Result, a *summary.Answer, cite *summary.Citer) {
	contexts := map[string][]diagnosis.ContextLine{}
	for _, c := range p.Contexts {
		contexts[lineKey(sanitize(c.Source), c.Line)] = c.Lines
	}

	found := mainFindings(r, a)
	inHeader := cite.KeyEvidence(a)
	page := func(d *diagnosis.Diagnosis) pageDiagnosis {
		finding := pageDiagnosis{
			Diagnosis: *d, Ref: anchorOf(r, d), Heading: summary.Title(d), When: summary.WhenInZone(r, a.Clock, d),
			Why: summary.ForFinding(r, d).Cause, ImpactText: a.FullImpact(r, d),
			Rule: summary.DescribeRule(d), Actions: summary.Actions(d),
		}
		if d.ExplainedBy != "" {
			finding.Nodes = summary.NodesWithLines(d)
		}

		evidence, note := summary.Limit(d.Evidence, maxPageEvidence, "lines of evidence")
		if d == a.Finding {
			evidence, note = withKeyEvidence(evidence, a)
			isInHeader := func(s summary.Section) bool { return s.Kind == summary.KindSteps && len(a.Steps) > 0 }
			finding.Actions = slices.DeleteFunc(finding.Actions, isInHeader)
		}

		quotes := cite.FullEvidence(evidence)
		reasoning := cite.Reasoning(d, slices.Concat(inHeader, quotes)...)
		finding.Details = slices.Concat(summary.Causes(d), reasoning, summary.Background(d))
		for j, e := range quotes {
			pe := pageEvidence{Quote: e, Ref: fmt.Sprintf("%se%d", finding.Ref, j+1)}
			for _, l := range contexts[lineKey(e.Source, e.Line)] {
				pe.Context = append(pe.Context, diagnosis.ContextLine{Number: l.Number, Text: sanitize(l.Text)})
			}
			if j < maxVisibleEvidence {
				finding.Shown = append(finding.Shown, pe)
			} else {
				finding.More = append(finding.More, pe)
			}
		}
		finding.EvidenceNote = note
		return finding
	}

	for i, d := range found[:min(len(found), maxPageDiagnoses)] {
		finding := page(d)
		if len(found) > 1 {
			finding.Number = i + 1
		}
		if i < maxPageMaps && d.Alarming() {
			finding.Picture = newPageMap(r, d)
			finding.Path = failingDial(r, d)
		}
		h.Findings = append(h.Findings, finding)
	}

	if a.Status == summary.StatusProblem || a.Status == summary.StatusResolved {
		h.Lead = &h.Findings[0]
	}

	for _, d := range summary.AllDiagnoses(r) {
		if !slices.Contains(found, d) && len(h.Findings)+len(h.Others) < maxPageDiagnoses {
			h.Others = append(h.Others, page(d))
		}
	}
	h.DiagnosesNote = summary.TruncationNote(len(summary.AllDiagnoses(r)), len(h.Findings)+len(h.Others), "findings")
}

// addAppendices fills in the sections that follow the findings.
func (h *htmlPage) addAppendices(r *diagnosis.Result, cite *summary.Citer) {
	h.Events = cite.Events()[:min(len(r.Events), maxPageEvents)]
	h.EventsNote = cite.EventsNote(len(h.Events))
	h.Tables = append(OverviewTables(r, r.Overview, maxPageServices), summary.NodeTable(r.Nodes),
		cite.SourceTable().Limit(maxPageSources, len(r.Sources)))
	h.Missing = summary.MissingData(r)
	h.Redaction = summary.Redaction(r, maxPageSources)
	h.Unknown = cite.UnrecognizedMessages().Limit(maxPageUnrecognized)
	for _, list := range append(cite.KnownMessages(), cite.AccountedMessages()) {
		if len(list.Types) > 0 {
			h.Known = append(h.Known, list.Limit(maxPageSignatures))
		}
	}
}

func lineKey(source string, line int) string { return fmt.Sprintf("%s\x00%d", source, line) }

// cspHash returns the CSP source expression that allows exactly s.
func cspHash(s string) string {
	sum := sha256.Sum256([]byte(s))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
