package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Limits of a Markdown report. Discourse accepts 32,000 characters in a post.
const (
	mdMaxDiagnoses    = 12
	mdMaxEvidence     = 8
	mdMaxSymptoms     = 2 // lines of evidence for a consequence
	mdMaxEvents       = 25
	mdMaxUnrecognized = 10
	mdMaxLineBytes    = 1200
	mdMaxRows         = 20     // of nodes or sources
	mdMaxNames        = 8      // of nodes in one line
	mdMaxBytes        = 29_000 // leaves room for the note about what was omitted
)

// Markdown writes the report for an issue or a forum post. Log text can never become markup, or end a code block, a
// table or a collapsed section.
func Markdown(w io.Writer, p Page) error {
	_, err := io.WriteString(w, buildMarkdown(sanitizeResult(p.Result)).renderWithinLimit())
	return err
}

// buildMarkdown returns all sections of the report on r, which must be sanitized.
func buildMarkdown(r *diagnosis.Result) *markdownBuilder {
	a := summary.ForResult(r)
	m := &markdownBuilder{cite: summary.NewCiter(r)}
	m.writeSummary(r, a)
	m.endSection("the summary")
	all := summary.AllDiagnoses(r)
	if i := slices.Index(all, a.Finding); i > 0 { // its details continue the summary
		all = slices.Insert(slices.Delete(all, i, i+1), 0, a.Finding)
	}
	for _, d := range all[:min(len(all), mdMaxDiagnoses)] {
		if d != a.Finding {
			m.writeIntro(d)
		}
		if d.Role == diagnosis.Consequence && d != a.Finding { // the steps of its cause apply
			m.writeEvidence(d, mdMaxSymptoms)
		} else {
			m.writeSections(summary.Actions(r, d), summary.Causes(d), m.cite.Reasoning(d), summary.Background(d))
			m.writeEvidence(d, mdMaxEvidence)
		}
		m.endSection(escapeMarkdown(d.Title))
	}
	m.writeParagraphs(summary.TruncationNote(len(all), mdMaxDiagnoses, "findings"))
	if len(r.Nodes) > 0 {
		m.writeCollapsed("Nodes", func() { m.writeNodes(r, a.Finding) })
	}
	m.writeEvents(r.Events, r.OmittedEvents)
	m.writeAppendices(r)
	return m
}

// provenanceLine returns a line with the time range, the zlog version and the redaction level.
func provenanceLine(r *diagnosis.Result) string {
	var out []string
	if s := summary.LogRange(r); s != "" {
		out = append(out, "Logs: "+s)
	}
	out = append(out, "zlog "+escapeMarkdown(r.Zlog.Version))
	if r.Redaction != nil {
		out = append(out, "redaction: "+r.Redaction.Mode)
	}
	return strings.Join(out, " · ")
}

type markdownBuilder struct {
	b        strings.Builder
	cite     *summary.Citer
	sections []mdSection
}

// mdSection marks a point at which the report may be cut.
type mdSection struct {
	name string
	end  int
}

func (m *markdownBuilder) printf(s string, args ...any) { fmt.Fprintf(&m.b, s, args...) }

func (m *markdownBuilder) endSection(name string) {
	m.sections = append(m.sections, mdSection{name, m.b.Len()})
}

// renderWithinLimit returns the report. If it is too long for a comment, its last sections are replaced by a list of
// their names.
func (m *markdownBuilder) renderWithinLimit() string {
	out := m.b.String()
	if len(out) <= mdMaxBytes {
		return out
	}
	at := 0
	var missing []string
	for _, s := range m.sections {
		if s.end < mdMaxBytes && len(missing) == 0 {
			at = s.end
		} else {
			missing = append(missing, summary.ElideMiddleBytes(s.name, 120))
		}
	}
	if n := len(missing); n > 6 {
		missing = append(missing[:5], fmt.Sprintf("%d more", n-5))
	}
	return out[:at] + "\nThis report was shortened to fit into a comment. Omitted: " + textutil.And(missing) +
		". The HTML and JSON reports are complete.\n"
}

// statusEmoji differ in shape as well as color.
var statusEmoji = map[summary.Status]string{
	summary.StatusProblem: "❌", summary.StatusResolved: "🟡", summary.StatusInconclusive: "❔",
	summary.StatusHealthy: "✅",
}

// writeParagraphs writes each non-empty text as a paragraph of prose.
func (m *markdownBuilder) writeParagraphs(texts ...string) {
	for _, s := range texts {
		if s != "" {
			m.printf("%s\n\n", escapeProse(s))
		}
	}
}

// writeHeadline writes the headline, the status and what must be read before the answer.
func (m *markdownBuilder) writeHeadline(r *diagnosis.Result, a *summary.Answer) {
	m.printf("## %s %s\n\n", statusEmoji[a.Status], escapeMarkdown(a.Headline))
	if warning := summary.UnredactedWarning(r); warning != "" {
		m.printf("> **Not redacted.** %s\n\n", escapeProse(warning))
	}
	if a.Subtitle != "" {
		m.printf("**%s**", escapeMarkdown(a.Subtitle+utcSuffix(a.Subtitle)))
		if a.Finding != nil {
			m.printf(" · `%s`", a.Finding.Label())
		}
		m.printf("\n\n")
	}
	m.writeParagraphs(slices.Concat(a.Alerts, a.Suppressed)...)
}

// writeLeadTitle names the leading incident, unless the headline does.
func (m *markdownBuilder) writeLeadTitle(a *summary.Answer) {
	if len(a.Rows) > 0 && a.Status == summary.StatusResolved { // the headline is about all incidents
		m.printf("### %s\n\n", escapeMarkdown(summary.Title(a.Finding)))
	}
}

// writeSummary writes the headline, the cause and the main evidence.
func (m *markdownBuilder) writeSummary(r *diagnosis.Result, a *summary.Answer) {
	m.writeHeadline(r, a)
	for _, row := range a.Rows {
		m.printf("- %s %s: %s\n", statusEmoji[row.Status], escapeMarkdown(row.When), escapeMarkdown(row.Title))
	}
	if len(a.Rows) > 0 {
		m.printf("\n")
	}
	m.writeLeadTitle(a)
	m.writeParagraphs(a.Explanation, failingDial(r, a.Finding).String())
	m.writeKeyEvidence(a)
	m.writeParagraphs(slices.Concat(a.Notes, a.Details, a.Limitations)...)
	m.printf("%s\n\n", provenanceLine(r))
	m.writeParagraphs(summary.AliasNote(r))
	if a.Finding == nil {
		m.writeSections(summary.StepList("Next steps", a.Steps))
	}
}

// writeKeyEvidence writes the main evidence and the unrecognized errors as a table.
func (m *markdownBuilder) writeKeyEvidence(a *summary.Answer) {
	if len(a.Evidence)+len(a.Unrecognized) == 0 {
		return
	}
	m.printf("| Line | Time (UTC) | Message |\n| --- | --- | --- |\n")
	for _, l := range a.Evidence {
		at := ""
		if l.Source != "" {
			at = m.cite.Location(l.Source, l.Line)
		}
		m.printf("| %s | %s | %s |\n", escapeCell(at), escapeCell(l.Qualify(a.Clock.At(l.Time))),
			escapeCell(m.cite.Quote(&l)))
	}
	for _, u := range a.Unrecognized[:min(len(a.Unrecognized), mdMaxUnrecognized)] {
		m.printf("| %s | %s | %s ×%s |\n",
			escapeCell(m.cite.Location(u.Source, u.Line)), escapeCell(a.Clock.At(u.First)),
			escapeCell(summary.ReadableMessage(u.Text)),
			textutil.Thousands(u.Count))
	}
	m.printf("\n")
}

// utcSuffix returns a time zone suffix if text contains a time.
func utcSuffix(text string) string {
	if strings.Contains(text, ":") {
		return " · UTC"
	}
	return ""
}

// writeNodes writes a table of the nodes. If there are too many, it has only those that are central to lead.
func (m *markdownBuilder) writeNodes(r *diagnosis.Result, lead *diagnosis.Diagnosis) {
	nodes := r.Nodes
	if len(nodes) > mdMaxRows && lead != nil {
		nodes = centralNodes(r, lead)
	}
	nodes = nodes[:min(len(nodes), mdMaxRows)]
	m.printf("| Node | Last logged state | Address | Version | Starts | Clock offset |\n")
	m.printf("| --- | --- | --- | --- | ---: | ---: |\n")
	for _, n := range nodes {
		state, offset := n.LastState, "not compared"
		if state == "unknown" {
			state = "none"
		}
		if n.ClockCompared() {
			offset = fmt.Sprintf("%d ms", n.ClockOffsetMS)
		}
		m.printf("| %s | %s | %s | %s | %d | %s |\n",
			escapeCell(n.Name), escapeCell(state), escapeCell(n.Address), escapeCell(n.Version), n.Starts, offset)
	}
	m.printf("\n")
	m.writeParagraphs(summary.TruncationNote(len(r.Nodes), len(nodes), "nodes"))
}

func (m *markdownBuilder) writeEvents(events []diagnosis.Moment, omitted int) {
	if len(events) == 0 {
		return
	}
	m.writeCollapsed("Events", func() {
		m.printf("| Time (UTC) | Node | Event |\n| --- | --- | --- |\n")
		left := len(events) - mdMaxEvents
		for i, s := range events {
			if left > 0 && i >= mdMaxEvents/2 && i < mdMaxEvents/2+left { // keep the first and last events
				if i == mdMaxEvents/2 {
					m.printf("| … | | %d more in the JSON report |\n", left)
				}
				continue
			}
			nodes := textutil.AndAtMost(strings.Split(s.Node, ", "), mdMaxNames, "more")
			m.printf("| %s | %s | %s |\n", escapeCell(m.cite.Clock.At(s.Time)), escapeCell(nodes),
				escapeCell(summary.DescribeEvent(&s)))
		}
		m.printf("\n")
		if omitted > 0 {
			m.writeParagraphs(omittedEventsNote(omitted))
		}
	})
}

// writeIntro writes the heading, status and cause of a diagnosis.
func (m *markdownBuilder) writeIntro(d *diagnosis.Diagnosis) {
	m.printf("### %s\n\n", escapeMarkdown(summary.Title(d)))
	facts := []string{string(d.Severity), summary.Words(d.Role), string(d.Confidence)}
	if len(d.Nodes) > 0 {
		facts = append(facts, escapeMarkdown(textutil.AndAtMost(d.Nodes, mdMaxNames, "more")))
	}
	if when := m.cite.Clock.When(d); when != "" {
		facts = append(facts, escapeMarkdown(when+utcSuffix(when)))
	}
	m.printf("%s · `%s`\n\n", strings.Join(facts, " · "), d.Label())
	m.writeParagraphs(slices.Compact([]string{
		summary.EnsurePeriod(m.cite.Clock.RewriteTimestamps(d.Summary)), summary.EnsurePeriod(d.Cause),
		summary.ImpactStatement(d), d.Caveat, ownDialPath(d).String(),
	})...)
}

// writeSections writes each section under its title.
func (m *markdownBuilder) writeSections(groups ...[]summary.Section) {
	for _, s := range slices.Concat(groups...) {
		m.printf("**%s**\n\n", s.Title)
		for i, item := range s.Items {
			switch s.Kind {
			case summary.KindSteps:
				m.writeStep(fmt.Sprintf("%d. ", i+1), item)
			case summary.KindCommands:
				m.writeCodeBlock(item.Command, "", "sh")
				m.writeParagraphs(item.Check)
			case summary.KindCauses:
				m.printf("%d. %s\n", i+1, strings.TrimSpace(escapeProse(item.Text)+" "+escapeProse(item.Check)))
			case summary.KindProse:
				m.writeParagraphs(item.Text)
			case summary.KindLinks:
				m.printf("- %s\n", formatLink(item.Text))
			case summary.KindList:
				m.printf("- %s\n", escapeProse(item.Text))
			default:
				m.printf("- %s\n", escapeMarkdown(item.Text))
			}
		}
		if !strings.HasSuffix(m.b.String(), "\n\n") { // ends a list
			m.printf("\n")
		}
	}
}

func (m *markdownBuilder) writeStep(marker string, s summary.Item) {
	indent := strings.Repeat(" ", len(marker)) // anything less would end the list item
	m.printf("%s%s\n\n", marker, escapeProse(s.Text))
	if s.Warning != "" {
		m.printf("%s**Warning:** %s\n\n", indent, escapeProse(s.Warning))
	}
	if s.Command != "" {
		m.writeCodeBlock(s.Command, indent, "sh")
	}
}

func (m *markdownBuilder) writeEvidence(d *diagnosis.Diagnosis, limit int) {
	if len(d.Evidence) > 0 {
		m.writeCollapsed("Evidence ("+textutil.Count(len(d.Evidence), "line", "lines")+")", func() {
			for _, e := range d.Evidence[:min(len(d.Evidence), limit)] {
				m.printf("%s %s, %s", escapeMarkdown(e.Qualify(m.cite.Time(e.Time))), escapeMarkdown(e.Node),
					escapeMarkdown(m.cite.Location(e.Source, e.Line)))
				if e.Count > 1 {
					m.printf(" ×%s%s", textutil.Thousands(e.Count), m.cite.Clock.LastRepeat(&e))
				}
				m.printf("\n\n")
				m.writeCodeBlock(clipText(e.Text), "", "text")
			}
			m.writeParagraphs(summary.TruncationNote(len(d.Evidence), limit, "lines of evidence"))
		})
	}
}

// writeAppendices writes the unrecognized messages, the missing data and the sources.
func (m *markdownBuilder) writeAppendices(r *diagnosis.Result) {
	if n := len(r.Unrecognized); n > 0 {
		m.writeCollapsed(fmt.Sprintf("Unrecognized warnings and errors (%d)", n), func() {
			for _, u := range r.Unrecognized[:min(n, mdMaxUnrecognized)] {
				m.printf("%d × %s, %s\n\n", u.Count, u.Level, escapeMarkdown(m.cite.Location(u.Source, u.Line)))
				m.writeCodeBlock(clipText(u.Text), "", "text")
			}
			m.writeParagraphs(summary.TruncationNote(n, mdMaxUnrecognized, "message types"))
		})
	}
	if missing := summary.MissingData(r); len(missing) > 0 {
		m.writeCollapsed("Missing data", func() { m.writeSections(missing) })
	}
	m.writeCollapsed("Sources", func() {
		m.printf("| Source | Node | Format | Lines | Unparsed | From | To |\n")
		m.printf("| --- | --- | --- | ---: | ---: | --- | --- |\n")
		for _, s := range r.Sources[:min(len(r.Sources), mdMaxRows)] {
			form := summary.SourceFormat(&s)
			if s.Error != "" {
				form = "read error: " + s.Error
			}
			m.printf("| %s | %s | %s | %d | %d | %s | %s |\n", escapeCell(s.Name), escapeCell(s.Node), escapeCell(form),
				s.Lines, s.Unparsed,
				escapeCell(summary.Timestamp(s.First)), escapeCell(summary.Timestamp(s.Last)))
		}
		m.printf("\n")
		m.writeParagraphs(summary.TruncationNote(len(r.Sources), mdMaxRows, "sources"))
		m.writeParagraphs(summary.TimeZoneNote(r))
		if all, by := summary.RedactionSummary(r.Redaction); all != "" {
			m.printf("%s\n\n", escapeMarkdown(all))
			for _, s := range by {
				m.printf("- %s\n", escapeMarkdown(s))
			}
			m.printf("\n")
		}
	})
}

func (m *markdownBuilder) writeCollapsed(title string, body func()) {
	m.printf("<details><summary>%s</summary>\n\n", title)
	body()
	m.printf("</details>\n\n")
	m.endSection(strings.ToLower(title[:1]) + title[1:])
}
