package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Limits of a Markdown report. GitHub accepts 65,536 characters in a comment.
const (
	mdMaxDiagnoses = 12
	mdMaxEvidence  = 8
	mdMaxSymptoms  = 2 // lines of evidence for a consequence or a note
	mdMaxEvents    = 25
	mdMaxMessages  = 10
	mdMaxLineBytes = 1200
	mdMaxFactBytes = 240    // about a type of message
	mdMaxRows      = 20     // of nodes or sources
	mdMaxNames     = 8      // of nodes in one line
	mdMaxBytes     = 64_000 // leaves room for the note about what was omitted
)

// Markdown writes the report for an issue. Log text can never become markup, or end a code block, a table or a
// collapsed section.
func Markdown(w io.Writer, p Page) error {
	_, err := io.WriteString(w, buildMarkdown(sanitizeResult(p.Result)).renderWithinLimit())
	return err
}

// buildMarkdown returns all sections of the report on r, which must be sanitized.
func buildMarkdown(r *diagnosis.Result) *markdownBuilder {
	a := summary.ForResult(r)
	m := &markdownBuilder{cite: summary.NewCiter(r)}
	m.quoted = m.writeOpening(r)
	m.endSection("the summary")
	m.writePlan(r, a)
	m.writeObservations(r, m.quoted)
	m.endSection("the observations")

	m.printf("<details><summary>Full report</summary>\n\n")
	m.foldedFrom = m.b.Len()
	m.writeAnswer(a)
	m.endSection("the full answer")

	all := summary.AllDiagnoses(r)
	if i := slices.Index(all, a.Finding); i > 0 { // its details continue the summary
		all = slices.Insert(slices.Delete(all, i, i+1), 0, a.Finding)
	}
	for _, d := range all[:min(len(all), mdMaxDiagnoses)] {
		about := summary.ForFinding(r, d)
		if d != a.Finding {
			m.writeIntro(about)
		}

		needsNoPlan := d.Role == diagnosis.Consequence || d.Severity == diagnosis.Info
		if needsNoPlan && d != a.Finding {
			m.writeEvidence(d, mdMaxSymptoms)
		} else {
			if d != a.Finding {
				m.writeSections(about.RecommendedPlan(otherPlans))
			}
			m.writeSections(summary.Causes(d), summary.Background(d))
			lines, _ := m.selectEvidence(d, mdMaxEvidence)
			quoted := slices.Concat(m.quoted, m.cite.FullEvidence(lines))
			if reasoning := m.cite.Reasoning(d, quoted...); len(reasoning) > 0 {
				m.writeCollapsed("How zlog reached this answer", func() { m.writeSections(reasoning) })
			}
			m.writeEvidence(d, mdMaxEvidence)
		}
		m.endSection(escapeMarkdown(d.Title))
	}

	m.writeParagraphs(summary.TruncationNote(len(all), mdMaxDiagnoses, "findings"))
	m.writeAppendices(r, a.Finding)
	m.printf("</details>\n")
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
	quoted   []summary.Quote // by the opening

	foldedFrom  int    // where the fold begins that lasts to the end of the report
	lastNote    string // of a section; it is not repeated
	lastPreface string // likewise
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
// their names. The summary and the plan are always kept.
func (m *markdownBuilder) renderWithinLimit() string {
	out := m.b.String()
	if len(out) <= mdMaxBytes {
		return out
	}

	at := 0
	var missing []string
	for _, s := range m.sections {
		if s.end < max(mdMaxBytes, m.foldedFrom) && len(missing) == 0 {
			at = s.end
		} else {
			missing = append(missing, summary.ElideMiddleBytes(s.name, 120))
		}
	}
	if n := len(missing); n > 6 {
		missing = append(missing[:5], fmt.Sprintf("%d more", n-5))
	}

	out = out[:at]
	if at >= m.foldedFrom {
		out += "</details>\n"
	}
	return out + "\nThis report was shortened to fit into a comment. Omitted: " + textutil.And(missing) +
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

// writeLogText is like writeParagraphs for texts in which backticks do not mark code.
func (m *markdownBuilder) writeLogText(texts ...string) {
	for _, s := range texts {
		s = strings.TrimSpace(s)
		if s != "" {
			m.printf("%s\n\n", escapeMarkdown(s))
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
		m.printf("**%s**", escapeMarkdown(a.Subtitle))
		if a.Finding != nil {
			m.printf(" · `%s`", a.Finding.Label())
		}
		m.printf("\n\n")
	}
	m.writeParagraphs(slices.Concat(a.Alerts, a.Suppressed)...)
}

// writeAnswer writes in full what the opening shortens: the incidents, the cause, the main evidence and the notes.
func (m *markdownBuilder) writeAnswer(a *summary.Answer) {
	if a.CountsIncidents() {
		m.printf("### %s\n\n", escapeMarkdown(a.Headline))
	}
	for _, row := range a.Rows {
		m.printf("- %s %s: %s\n", statusEmoji[row.Status], escapeMarkdown(row.When), escapeMarkdown(row.Title))
	}
	if len(a.Rows) > 0 {
		m.printf("\n")
	}

	if a.CountsIncidents() {
		m.printf("### %s\n\n", escapeMarkdown(summary.Title(a.Finding)))
	}
	if len(a.Explanation) > maxOpeningProse {
		m.writeParagraphs(a.Explanation)
	}
	m.writeKeyEvidence(a)
	m.writeParagraphs(slices.Concat(a.Notes, a.Details, a.Limitations[min(len(a.Limitations), maxOpeningItems):])...)
}

// writeKeyEvidence writes, as a table, the main evidence and the unrecognized errors that the opening has no room for.
func (m *markdownBuilder) writeKeyEvidence(a *summary.Answer) {
	unknown := m.cite.UnknownErrors(a)
	quotes := append(m.cite.KeyEvidence(a), unknown[:min(len(unknown), mdMaxMessages)]...)
	quotes = slices.DeleteFunc(quotes, func(q summary.Quote) bool { return m.isQuoted(q.Evidence) })
	if len(quotes) == 0 {
		return
	}

	m.printf("| Line | Time | Message |\n| --- | --- | --- |\n")
	for _, q := range quotes {
		m.writeRow(q.Location, q.At, q.String())
	}
	m.printf("\n")
}

// isQuoted reports whether the opening quotes e.
func (m *markdownBuilder) isQuoted(e diagnosis.Evidence) bool {
	return slices.ContainsFunc(m.quoted, func(q summary.Quote) bool {
		return q.Source == e.Source && q.Line == e.Line && q.Label == e.Label
	})
}

func (m *markdownBuilder) writeRow(cells ...string) {
	for _, cell := range cells {
		m.printf("| %s ", escapeCell(cell))
	}
	m.printf("|\n")
}

// writeTable writes t and its notes as a collapsed section.
func (m *markdownBuilder) writeTable(t summary.Table) {
	names, alignments := "|", "|"
	for _, c := range t.Columns {
		names += " " + c.Name + " |"
		if c.Numeric {
			alignments += " ---: |"
		} else {
			alignments += " --- |"
		}
	}

	m.writeCollapsed(t.Title, func() {
		m.writeLogText(t.Caption)
		if len(t.Rows) > 0 {
			m.printf("%s\n%s\n", names, alignments)
		}
		for _, row := range t.Rows {
			m.writeRow(row.Cells...)
		}
		m.printf("\n")

		for _, row := range t.Rows {
			m.writeLogText(row.Warnings...)
			m.writeLogText(row.Detail)
		}
		m.writeLogText(t.Notes...)
	})
}

func (m *markdownBuilder) writeEvents() {
	events := m.cite.Events()
	if len(events) == 0 {
		return
	}

	m.writeCollapsed("Events", func() {
		m.printf("| Time | Node | Event | Line |\n| --- | --- | --- | --- |\n")
		left := len(events) - mdMaxEvents
		for i, s := range events {
			if left > 0 && i >= mdMaxEvents/2 && i < mdMaxEvents/2+left { // keep the first and last events
				if i == mdMaxEvents/2 {
					m.printf("| … | | %d more in the JSON report | |\n", left)
				}
				continue
			}
			nodes := textutil.AndAtMost(strings.Split(s.Node, ", "), mdMaxNames, "more")
			m.writeRow(s.At, nodes, s.What, s.Location)
		}
		m.printf("\n")
		m.writeParagraphs(m.cite.EventsNote(len(events)))
	})
}

// writeIntro writes the heading, status and cause of a diagnosis.
func (m *markdownBuilder) writeIntro(a *summary.Answer) {
	d := a.Finding
	m.printf("### %s\n\n", escapeMarkdown(a.Headline))

	facts := []string{escapeMarkdown(summary.DescribeRule(d))}
	if len(d.Nodes) > 0 {
		facts = append(facts, escapeMarkdown(textutil.AndAtMost(d.Nodes, mdMaxNames, "more")))
	}
	if when := m.cite.WhenInZone(d); when != "" {
		facts = append(facts, escapeMarkdown(when))
	}
	m.printf("%s\n\n", strings.Join(facts, " · "))

	m.writeParagraphs(a.Cause, a.Impact, ownDialPath(d).String())
	m.writeMembers(a.Members)
}

// writeTurns writes the account of an outage, if there is one.
func (m *markdownBuilder) writeTurns(rows []summary.TurnRow) {
	if len(rows) == 0 {
		return
	}

	m.printf("**%s**\n\n", summary.TurnsTitle)
	for _, row := range rows {
		m.printf("- %s %s\n", escapeMarkdown(row.At), escapeMarkdown(row.What))
	}
	m.printf("\n")
}

// writeMembers writes the member table of a cluster, if there is one.
func (m *markdownBuilder) writeMembers(list *summary.MemberList) {
	if list == nil {
		return
	}

	m.printf("| %s | Suffrage | State |\n| --- | --- | --- |\n", list.Title)
	for _, row := range list.Rows {
		m.writeRow(row.Name, row.Suffrage, row.State)
	}
	m.printf("\n")
}

// writeSections writes each section under its title.
func (m *markdownBuilder) writeSections(groups ...[]summary.Section) {
	for _, s := range slices.Concat(groups...) {
		m.printf("**%s**\n\n", s.Title)
		m.writePreface(s)
		m.writeItems(s)
		m.writeSectionNote(s)
	}
}

func (m *markdownBuilder) writePreface(s summary.Section) {
	if s.Preface != "" && s.Preface != m.lastPreface {
		m.lastPreface = s.Preface
		m.writeParagraphs(s.Preface)
	}
}

func (m *markdownBuilder) writeSectionNote(s summary.Section) {
	if s.Note != "" && s.Note != m.lastNote {
		m.lastNote = s.Note
		m.writeParagraphs(s.Note)
	}
}

func (m *markdownBuilder) writeItems(s summary.Section) {
	for i, item := range s.Items {
		switch s.Kind {
		case summary.KindSteps:
			m.writeStep(item)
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
			m.printf("- %s\n", escapeMarkdown(item.LabeledText()))
		}
	}

	if !strings.HasSuffix(m.b.String(), "\n\n") { // ends a list
		m.printf("\n")
	}
}

// selectEvidence returns at most limit lines of d. Those that the opening shortens are the first to get a place.
func (m *markdownBuilder) selectEvidence(d *diagnosis.Diagnosis, limit int) (lines []diagnosis.Evidence, note string) {
	others := slices.DeleteFunc(slices.Clone(d.Evidence), m.isQuoted)
	return summary.Limit(append(generic.Filter(d.Evidence, m.isQuoted), others...), limit, "lines of evidence")
}

// writeEvidence writes whole records of d.
func (m *markdownBuilder) writeEvidence(d *diagnosis.Diagnosis, limit int) {
	lines, note := m.selectEvidence(d, limit)
	if len(lines) == 0 {
		return
	}

	m.writeCollapsed("Evidence ("+textutil.Count(len(d.Evidence), "line", "lines")+")", func() {
		for _, q := range m.cite.FullEvidence(lines) {
			m.writeLogText(q.At + " " + q.Annotate(q.Location))
			m.writeCodeBlock(clipText(q.Text), "", "text")
		}
		m.writeParagraphs(note)
	})
}

// writeAppendices writes what follows the findings. The known messages are last, so that they are the first to be cut.
func (m *markdownBuilder) writeAppendices(r *diagnosis.Result, lead *diagnosis.Diagnosis) {
	nodes := diagnosis.WithoutOutputs(r.Nodes)
	total := len(nodes)
	if len(nodes) > mdMaxRows && lead != nil {
		nodes = centralNodes(r, lead)
	}

	for _, t := range OverviewTables(r, r.Overview, maxGlanceRows) {
		m.writeTable(t)
	}
	m.writeTable(summary.NodeTable(nodes).Limit(mdMaxRows, total))
	m.writeEvents()
	m.writeMessages(m.cite.UnrecognizedMessages())
	if missing := summary.MissingData(r); len(missing) > 0 {
		m.writeCollapsed("Missing data", func() { m.writeSections(missing) })
	}
	m.writeTable(m.cite.SourceTable().Limit(mdMaxRows, len(r.Sources)))
	for _, s := range summary.Redaction(r, mdMaxRows) {
		m.writeCollapsed(s.Title, func() { m.writeItems(s) })
	}
	for _, list := range m.cite.KnownMessages() {
		m.writeMessages(list)
	}
}

// writeMessages writes a list as a collapsed section. The record of an example takes the place of its message.
func (m *markdownBuilder) writeMessages(list summary.MessageList) {
	if len(list.Types) == 0 {
		return
	}

	m.writeCollapsed(fmt.Sprintf("%s (%d)", list.Title, len(list.Types)), func() {
		list = list.Limit(mdMaxMessages)
		for _, t := range list.Types {
			facts := summary.ElideMiddleBytes(t.Facts, mdMaxFactBytes)
			if t.Record != "" {
				m.writeLogText(facts)
				m.writeCodeBlock(clipText(t.Record), "", "text")
			} else {
				m.printf("- %s\n\n", strings.TrimSpace(escapeMarkdown(t.Text+" "+facts)+". "+escapeProse(t.Note)))
			}
		}
		m.writeParagraphs(list.Note)
	})
}

func (m *markdownBuilder) writeCollapsed(title string, body func()) {
	m.printf("<details><summary>%s</summary>\n\n", title)
	body()
	m.printf("</details>\n\n")
	m.endSection(strings.ToLower(title[:1]) + title[1:])
}
