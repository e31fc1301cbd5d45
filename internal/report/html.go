package report

import (
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

//go:embed page/page.html
var pageHTML string

//go:embed page/style.css
var pageCSS string

//go:embed page/script.js
var pageJS string

// pageTemplate is parsed on first use, to keep startup fast.
var pageTemplate = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("page").Funcs(template.FuncMap{
		"iso":      func(t diagnosis.Time) string { return formatTime(t, "2006-01-02T15:04:05.000Z") },
		"stamp":    dateTime,
		"dated":    func(t diagnosis.Time) bool { return !t.IsZero() && summary.HasDate(t) },
		"num":      textutil.Thousands[int],
		"plural":   textutil.Plural,
		"sentence": summary.EnsurePeriod,
		"split":    splitAtBackticks,
		"odd":      func(n int) bool { return n%2 == 1 },
		"join":     func(s []string) string { return strings.Join(s, ", ") },
	}).Parse(pageHTML))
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
	FindingRef    string // anchor of the finding that the header describes

	Rows             []pageRow
	KeyEvidence      []pageKeyEvidence
	Charts           []chart
	Findings, Others []pageDiagnosis
	Events           []pageEvent
	Sources          []diagnosis.Source
	Unknown          []pageUnknown
	Signatures       []diagnosis.Signature
	Undecided        []diagnosis.Unassessed

	// Notes that are shown only if they are not empty.
	Unredacted, AliasNote, TimeZoneNote                                 string
	DiagnosesNote, EventsNote, SourcesNote, UnknownNote, SignaturesNote string
}

// pageRow is an entry in the list of findings. Ref is the anchor of its details.
type pageRow struct {
	summary.FindingRow
	Class, Symbol, Ref string
	Number             int
}

// pageKeyEvidence is a line of evidence in the header. To is the anchor of the same line in the details.
type pageKeyEvidence struct {
	Ref, To, At, Time, Label string
}

type pageEvent struct{ Time, Node, What, At string }

type pageUnknown struct {
	diagnosis.Unknown
	At, Label string
}

// pageDiagnosis is a diagnosis with its evidence, split into visible and collapsed lines.
type pageDiagnosis struct {
	diagnosis.Diagnosis
	Ref, Heading, When, RoleLabel, EvidenceNote string
	Number                                      int // among several findings, from 1
	Shown, More                                 []pageEvidence
}

type pageEvidence struct {
	diagnosis.Evidence
	Ref, At, Clock string
	Text           string // the readable part of the record
	Context        []diagnosis.ContextLine
}

// maxVisibleEvidence is the number of evidence lines that are visible without a click.
const maxVisibleEvidence = 8

// HTML writes the report as a self-contained page that needs no network and is readable without JavaScript. Log text is
// escaped by html/template, and a content security policy allows only the page's own script and style.
func HTML(w io.Writer, p Page) error {
	r, err := sanitizeResult(p.Result)
	if err != nil {
		return err
	}
	a, pl := summary.ForResult(r), newCitationFormatter(r)
	v := htmlPage{
		R: r, A: a, TimeRange: formatLogRange(r), TimeZoneNote: timeZoneNote(r), Undecided: undecidedDiagnoses(r),
		FindingRef: anchorOf(r, a.Finding),
		AliasNote:  aliasNote(r), Unredacted: unredactedWarning(r),
		CSS: template.CSS(pageCSS), JS: template.JS(pageJS), //nolint:gosec // embedded at build time
	}
	v.CSP = fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'; base-uri 'none'; form-action 'none'",
		cspHash(pageCSS), cspHash(pageJS))
	v.Class, v.Symbol = statusClassAndSymbol(a.Status)
	if made := p.CreatedAt; made.IsZero() {
		v.CreatedAt = dateTime(diagnosis.Time{Time: logEnd(r)})
	} else {
		v.CreatedAt = made.UTC().Format(time.DateTime)
	}
	for i, row := range a.Rows {
		class, mark := statusClassAndSymbol(row.Status)
		v.Rows = append(v.Rows, pageRow{row, class, mark, anchorOf(r, row.Finding), i + 1})
	}
	v.addDiagnoses(p, r, a, pl)
	v.addKeyEvidence(a, pl)
	if wide := layoutChart(r, a, wideChartWidth); len(wide.Lanes) > 0 {
		v.Charts = []chart{wide, layoutChart(r, a, mediumChartWidth), layoutChart(r, a, narrowChartWidth)}
	}
	v.addAppendices(r, pl)
	return pageTemplate().Execute(w, v)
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
	if i := slices.Index(allDiagnoses(r), d); i >= 0 {
		return fmt.Sprintf("d%d", i+1)
	}
	return "diagnoses"
}

// addDiagnoses fills in the main findings and the other diagnoses, each with its evidence.
func (h *htmlPage) addDiagnoses(p Page, r *diagnosis.Result, a *summary.Answer, pl *citationFormatter) {
	contexts := map[string][]diagnosis.ContextLine{}
	for _, c := range p.Contexts {
		contexts[lineKey(sanitize(c.Source), c.Line)] = c.Lines
	}
	found := mainFindings(r, a)
	page := func(d *diagnosis.Diagnosis) pageDiagnosis {
		pd := pageDiagnosis{
			Diagnosis: *d, Ref: anchorOf(r, d), Heading: summary.Title(d), When: a.Clock.When(d),
			RoleLabel: roleName(d.Role),
		}
		evidence := slices.Clone(d.Evidence[:min(len(d.Evidence), maxPageEvidence)])
		slices.SortStableFunc(evidence, func(a, b diagnosis.Evidence) int {
			return pl.correctedTime(a.Node, a.Time).Compare(pl.correctedTime(b.Node, b.Time))
		})
		for j, e := range evidence {
			pe := pageEvidence{
				Evidence: e, Text: cmp.Or(ReadableMessage(e.Text), e.Label), Ref: fmt.Sprintf("%se%d", pd.Ref, j+1),
				At: pl.location(e.Source, e.Line), Clock: pl.time(e.Time),
			}
			for _, l := range contexts[lineKey(e.Source, e.Line)] {
				pe.Context = append(pe.Context, diagnosis.ContextLine{Number: l.Number, Text: sanitize(l.Text)})
			}
			if j < maxVisibleEvidence {
				pd.Shown = append(pd.Shown, pe)
			} else {
				pd.More = append(pd.More, pe)
			}
		}
		pd.EvidenceNote = truncationNote(len(d.Evidence), len(evidence), "lines of evidence")
		return pd
	}
	for i, d := range found[:min(len(found), maxPageDiagnoses)] {
		pd := page(d)
		if len(found) > 1 {
			pd.Number = i + 1
		}
		h.Findings = append(h.Findings, pd)
	}
	for _, d := range allDiagnoses(r) {
		if !slices.Contains(found, d) && len(h.Findings)+len(h.Others) < maxPageDiagnoses {
			h.Others = append(h.Others, page(d))
		}
	}
	h.DiagnosesNote = truncationNote(len(allDiagnoses(r)), len(h.Findings)+len(h.Others), "findings")
}

// addKeyEvidence fills in the header's evidence, linking each line to its details.
func (h *htmlPage) addKeyEvidence(a *summary.Answer, pl *citationFormatter) {
	to := map[string]string{}
	if len(h.Findings) > 0 {
		for _, e := range slices.Concat(h.Findings[0].Shown, h.Findings[0].More) {
			to[lineKey(e.Source, e.Line)] = e.Ref
		}
	}
	for i := range a.Evidence {
		l := &a.Evidence[i]
		row := pageKeyEvidence{Ref: fmt.Sprintf("p%d", i+1), Time: a.Clock.At(l.Time), Label: pl.quote(l)}
		if l.Source != "" {
			row.At, row.To = pl.location(l.Source, l.Line), to[lineKey(l.Source, l.Line)]
		}
		h.KeyEvidence = append(h.KeyEvidence, row)
	}
}

// addAppendices fills in the sections that follow the findings.
func (h *htmlPage) addAppendices(r *diagnosis.Result, pl *citationFormatter) {
	for _, m := range r.Events[:min(len(r.Events), maxPageEvents)] {
		at := ""
		if m.Source != "" {
			at = pl.location(m.Source, m.Line)
		}
		if m.Count > 1 {
			m.What += fmt.Sprintf(" ×%d", m.Count)
		}
		h.Events = append(h.Events, pageEvent{pl.time(m.Time), m.Node, m.What, at})
	}
	for _, u := range r.Unrecognized[:min(len(r.Unrecognized), maxPageUnrecognized)] {
		h.Unknown = append(h.Unknown, pageUnknown{u, pl.location(u.Source, u.Line), ReadableMessage(u.Text)})
	}
	h.Sources = r.Sources[:min(len(r.Sources), maxPageSources)]
	signatures := slices.DeleteFunc(slices.Clone(r.Signatures),
		func(s diagnosis.Signature) bool { return s.AliasOf != "" })
	h.Signatures = signatures[:min(len(signatures), maxPageSignatures)]
	h.EventsNote = truncationNote(len(r.Events), len(h.Events), "events")
	if r.OmittedEvents > 0 {
		h.EventsNote = strings.TrimSpace(h.EventsNote + " " + omittedEventsNote(r.OmittedEvents))
	}
	h.SourcesNote = truncationNote(len(r.Sources), len(h.Sources), "sources")
	h.UnknownNote = truncationNote(len(r.Unrecognized), len(h.Unknown), "message types")
	h.SignaturesNote = truncationNote(len(signatures), len(h.Signatures), "message types")
}

func lineKey(source string, line int) string { return fmt.Sprintf("%s\x00%d", source, line) }

// cspHash returns the CSP source expression that allows exactly s.
func cspHash(s string) string {
	sum := sha256.Sum256([]byte(s))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// correctClockOffset returns t, a time from node's log, corrected for that node's clock offset.
func correctClockOffset(t diagnosis.Time, node string, r *diagnosis.Result) time.Time {
	for _, n := range r.Nodes {
		if n.Name == node {
			return t.Add(-time.Duration(n.ClockOffsetMS) * time.Millisecond)
		}
	}
	return t.Time
}
