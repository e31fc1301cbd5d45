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
		"iso":      func(t diagnosis.Time) string { return timeText(t, "2006-01-02T15:04:05.000Z") },
		"stamp":    dateTime,
		"dated":    func(t diagnosis.Time) bool { return !t.IsZero() && summary.Dated(t) },
		"num":      textutil.Thousands[int],
		"plural":   textutil.Plural,
		"sentence": summary.Sentence,
		"split":    codeParts,
		"odd":      func(n int) bool { return n%2 == 1 },
		"join":     func(s []string) string { return strings.Join(s, ", ") },
	}).Parse(pageHTML))
})

// codeParts splits rule text at its backticks, so that every second part is code. Text with an unmatched backtick is
// returned whole.
func codeParts(s string) []string {
	parts := strings.Split(s, "`")
	if len(parts)%2 == 0 {
		return []string{s}
	}
	return parts
}

func timeText(t diagnosis.Time, layout string) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(layout)
}

// htmlPage is the data of the page template.
type htmlPage struct {
	R                                              *diagnosis.Result
	A                                              *summary.Answer
	CSP, Class, Mark, Made, Span, Zones, StandIns  string
	CSS                                            template.CSS
	JS                                             template.JS
	List                                           []pageRow
	Proof                                          []pageProof
	Charts                                         []chart
	Findings, Others                               []pageDiagnosis
	Story                                          []pageMoment
	Sources                                        []diagnosis.Source
	Unknown                                        []pageUnknown
	Signatures                                     []diagnosis.Signature
	Unclear                                        []diagnosis.Unassessed
	StoryCap, SourcesCap, UnknownCap, SignatureCap string
	DiagnosesCap                                   string
	FindingRef                                     string // anchor of the finding that the header describes
	Unredacted                                     string
}

// pageRow is an entry in the list of findings. Ref is the anchor of its details.
type pageRow struct {
	summary.Row
	Class, Mark, Ref string
	Number           int
}

// pageProof is a line of evidence in the header. To is the anchor of the same line in the details.
type pageProof struct {
	Ref, To, At, Time, Says string
}

type pageMoment struct{ Time, Node, What, At string }

type pageUnknown struct {
	diagnosis.Unknown
	At, Says string
}

// pageDiagnosis is a diagnosis with its evidence, split into visible and collapsed lines.
type pageDiagnosis struct {
	diagnosis.Diagnosis
	Ref, Head, When, RoleSays, EvidenceCap string
	Number                                 int // among several findings, from 1
	Shown, More                            []pageEvidence
}

type pageEvidence struct {
	diagnosis.Evidence
	Ref, At, Clock string
	Text           string // the readable part of the record
	Context        []diagnosis.ContextLine
}

// expandedEvidence is the number of evidence lines that are visible without a click.
const expandedEvidence = 8

// HTML writes the report as a self-contained page that needs no network and is readable without JavaScript. Log text is
// escaped by html/template, and a content security policy allows only the page's own script and style.
func HTML(w io.Writer, p Page) error {
	r, err := clean(p.Result)
	if err != nil {
		return err
	}
	a, pl := summary.Of(r), newPlaces(r)
	v := htmlPage{
		R: r, A: a, Span: logSpan(r), Zones: zones(r), Unclear: unclear(r), FindingRef: refOf(r, a.Finding),
		StandIns: aliasNote(r), Unredacted: unredactedWarning(r),
		CSS: template.CSS(pageCSS), JS: template.JS(pageJS), //nolint:gosec // embedded at build time
	}
	v.CSP = fmt.Sprintf("default-src 'none'; style-src '%s'; script-src '%s'; base-uri 'none'; form-action 'none'",
		hashOf(pageCSS), hashOf(pageJS))
	v.Class, v.Mark = markOf(a.Mark)
	if made := p.Made; made.IsZero() {
		v.Made = dateTime(diagnosis.Time{Time: logEnd(r)})
	} else {
		v.Made = made.UTC().Format(time.DateTime)
	}
	for i, row := range a.List {
		class, mark := markOf(row.Mark)
		v.List = append(v.List, pageRow{row, class, mark, refOf(r, row.Finding), i + 1})
	}
	v.diagnoses(p, r, a, pl)
	v.proof(a, pl)
	if wide := draw(r, a, wideChart); len(wide.Lanes) > 0 {
		v.Charts = []chart{wide, draw(r, a, middleChart), draw(r, a, narrowChart)}
	}
	v.rest(r, pl)
	return pageTemplate().Execute(w, v)
}

func markOf(m summary.Mark) (class, mark string) {
	classes := map[summary.Mark]string{
		summary.Wrong: "wrong", summary.Over: "over", summary.Unclear: "unclear", summary.Well: "well",
	}
	return classes[m], strings.TrimSpace(marks[m].text)
}

// refOf returns the anchor of d's details.
func refOf(r *diagnosis.Result, d *diagnosis.Diagnosis) string {
	if i := slices.Index(allDiagnoses(r), d); i >= 0 {
		return fmt.Sprintf("d%d", i+1)
	}
	return "diagnoses"
}

// diagnoses fills in the main findings and the other diagnoses, each with its evidence.
func (v *htmlPage) diagnoses(p Page, r *diagnosis.Result, a *summary.Answer, pl *places) {
	contexts := map[string][]diagnosis.ContextLine{}
	for _, c := range p.Contexts {
		contexts[place(show(c.Source), c.Line)] = c.Lines
	}
	found := mainFindings(r, a)
	page := func(d *diagnosis.Diagnosis) pageDiagnosis {
		pd := pageDiagnosis{
			Diagnosis: *d, Ref: refOf(r, d), Head: summary.Title(d), When: a.Clock.When(d), RoleSays: roleName(d.Role),
		}
		evidence := slices.Clone(d.Evidence[:min(len(d.Evidence), mostEvidence)])
		slices.SortStableFunc(evidence, func(a, b diagnosis.Evidence) int {
			return pl.common(a.Node, a.Time).Compare(pl.common(b.Node, b.Time))
		})
		for j, e := range evidence {
			pe := pageEvidence{
				Evidence: e, Text: cmp.Or(Message(e.Text), e.Says), Ref: fmt.Sprintf("%se%d", pd.Ref, j+1),
				At: pl.at(e.Source, e.Line), Clock: pl.time(e.Time),
			}
			for _, l := range contexts[place(e.Source, e.Line)] {
				pe.Context = append(pe.Context, diagnosis.ContextLine{Number: l.Number, Text: show(l.Text)})
			}
			if j < expandedEvidence {
				pd.Shown = append(pd.Shown, pe)
			} else {
				pd.More = append(pd.More, pe)
			}
		}
		pd.EvidenceCap = capped(len(d.Evidence), len(evidence), "lines of evidence")
		return pd
	}
	for i, d := range found[:min(len(found), mostDiagnoses)] {
		pd := page(d)
		if len(found) > 1 {
			pd.Number = i + 1
		}
		v.Findings = append(v.Findings, pd)
	}
	for _, d := range allDiagnoses(r) {
		if !slices.Contains(found, d) && len(v.Findings)+len(v.Others) < mostDiagnoses {
			v.Others = append(v.Others, page(d))
		}
	}
	v.DiagnosesCap = capped(len(allDiagnoses(r)), len(v.Findings)+len(v.Others), "findings")
}

// proof fills in the header's evidence, linking each line to its details.
func (v *htmlPage) proof(a *summary.Answer, pl *places) {
	to := map[string]string{}
	if len(v.Findings) > 0 {
		for _, e := range slices.Concat(v.Findings[0].Shown, v.Findings[0].More) {
			to[place(e.Source, e.Line)] = e.Ref
		}
	}
	for i := range a.Proof {
		l := &a.Proof[i]
		row := pageProof{Ref: fmt.Sprintf("p%d", i+1), Time: a.Clock.At(l.Time), Says: pl.proof(l)}
		if l.Source != "" {
			row.At, row.To = pl.at(l.Source, l.Line), to[place(l.Source, l.Line)]
		}
		v.Proof = append(v.Proof, row)
	}
}

// rest fills in the sections that follow the findings.
func (v *htmlPage) rest(r *diagnosis.Result, pl *places) {
	for _, m := range r.Story[:min(len(r.Story), mostMoments)] {
		at := ""
		if m.Source != "" {
			at = pl.at(m.Source, m.Line)
		}
		if m.Count > 1 {
			m.What += fmt.Sprintf(" ×%d", m.Count)
		}
		v.Story = append(v.Story, pageMoment{pl.time(m.Time), m.Node, m.What, at})
	}
	for _, u := range r.Unrecognised[:min(len(r.Unrecognised), mostUnknown)] {
		v.Unknown = append(v.Unknown, pageUnknown{u, pl.at(u.Source, u.Line), Message(u.Text)})
	}
	v.Sources = r.Sources[:min(len(r.Sources), mostSources)]
	signatures := slices.DeleteFunc(slices.Clone(r.Signatures), func(s diagnosis.Signature) bool { return s.AliasOf != "" })
	v.Signatures = signatures[:min(len(signatures), mostSignatures)]
	v.StoryCap = capped(len(r.Story), len(v.Story), "events")
	if r.Untold > 0 {
		v.StoryCap = strings.TrimSpace(v.StoryCap + " " + omittedEvents(r.Untold))
	}
	v.SourcesCap = capped(len(r.Sources), len(v.Sources), "sources")
	v.UnknownCap = capped(len(r.Unrecognised), len(v.Unknown), "message types")
	v.SignatureCap = capped(len(signatures), len(v.Signatures), "message types")
}

func place(source string, line int) string { return fmt.Sprintf("%s\x00%d", source, line) }

// hashOf returns the CSP source expression that allows exactly s.
func hashOf(s string) string {
	sum := sha256.Sum256([]byte(s))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// correctClockOffset returns t, a time from node's log, corrected for that node's clock offset.
func align(t diagnosis.Time, node string, r *diagnosis.Result) time.Time {
	for _, n := range r.Nodes {
		if n.Name == node {
			return t.Add(-time.Duration(n.ClockOffsetMS) * time.Millisecond)
		}
	}
	return t.Time
}
