package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// Limits of a Markdown report. GitHub accepts 65,536 characters in a comment.
const (
	mdDiagnoses = 12
	mdEvidence  = 8
	mdMoments   = 25
	mdUnknown   = 10
	mdLine      = 1200
	mdMost      = 60_000
)

// Markdown writes the report for an issue or a forum post. Log text can never become markup, or end a code block, a
// table or a collapsed section.
func Markdown(w io.Writer, p Page) error {
	r, err := clean(p.Result)
	if err != nil {
		return err
	}
	a := summary.Of(r)
	m := &markdown{pl: newPlaces(r)}
	m.answer(r, a)
	m.end("the summary")
	all := allDiagnoses(r)
	if i := slices.Index(all, a.Finding); i > 0 { // its details continue the summary
		all = slices.Insert(slices.Delete(all, i, i+1), 0, a.Finding)
	}
	for _, d := range all[:min(len(all), mdDiagnoses)] {
		if d != a.Finding {
			m.introduce(d)
		}
		m.details(d)
	}
	m.paragraph(capped(len(all), mdDiagnoses, "findings"))
	m.nodes(r.Nodes)
	m.story(r.Story, r.Untold)
	m.rest(r)
	_, err = io.WriteString(w, m.cut())
	return err
}

// madeFrom returns a line with the time range, the zlog version and the redaction level.
func madeFrom(r *diagnosis.Result) string {
	var out []string
	if s := logSpan(r); s != "" {
		out = append(out, "Logs: "+s)
	}
	out = append(out, "zlog "+inline(r.Zlog.Version))
	if r.Redaction != nil {
		out = append(out, "redaction: "+r.Redaction.Mode)
	}
	return strings.Join(out, " · ")
}

type markdown struct {
	b        strings.Builder
	pl       *places
	sections []mdSection
}

// mdSection marks a point at which the report may be cut.
type mdSection struct {
	name string
	end  int
}

func (m *markdown) f(s string, args ...any) { fmt.Fprintf(&m.b, s, args...) }

func (m *markdown) end(name string) { m.sections = append(m.sections, mdSection{name, m.b.Len()}) }

// cut returns the report. If it is too long for a comment, its last sections are replaced by a list of their names.
func (m *markdown) cut() string {
	out := m.b.String()
	if len(out) <= mdMost {
		return out
	}
	at := 0
	var missing []string
	for _, s := range m.sections {
		if s.end < mdMost && len(missing) == 0 {
			at = s.end
		} else {
			missing = append(missing, s.name)
		}
	}
	if n := len(missing); n > 6 {
		missing = append(missing[:5], fmt.Sprintf("%d more", n-5))
	}
	return out[:at] + "\nThis report was shortened to fit into a comment. Omitted: " + list(missing) +
		". The HTML and JSON reports are complete.\n"
}

// marksInText differ in shape as well as color.
var marksInText = map[summary.Mark]string{
	summary.Wrong: "❌", summary.Over: "🟡", summary.Unclear: "❔", summary.Well: "✅",
}

// paragraph writes each non-empty text as a paragraph of prose.
func (m *markdown) paragraph(texts ...string) {
	for _, s := range texts {
		if s != "" {
			m.f("%s\n\n", prose(s))
		}
	}
}

// answer writes the headline, the cause and the main evidence.
func (m *markdown) answer(r *diagnosis.Result, a *summary.Answer) {
	m.f("## %s %s\n\n", marksInText[a.Mark], inline(a.Head))
	if warning := unredactedWarning(r); warning != "" {
		m.f("> **Not redacted.** %s\n\n", prose(warning))
	}
	if a.Aside != "" {
		m.f("**%s**", inline(a.Aside+utc(a.Aside)))
		if a.Finding != nil {
			m.f(" · `%s`", a.Finding.ID)
		}
		m.f("\n\n")
	}
	m.paragraph(slices.Concat(a.Alerts, a.Hidden)...)
	for _, row := range a.List {
		m.f("- %s %s: %s\n", marksInText[row.Mark], inline(row.When), inline(row.Says))
	}
	if len(a.List) > 0 {
		m.f("\n")
	}
	m.paragraph(a.Why)
	m.proof(a)
	m.paragraph(slices.Concat(a.Notes, a.Doubts)...)
	m.f("%s\n\n", madeFrom(r))
	m.paragraph(aliasNote(r))
	if a.Finding == nil {
		m.steps(a.Steps)
	}
}

// proof writes the main evidence and the unrecognized errors as a table.
func (m *markdown) proof(a *summary.Answer) {
	if len(a.Proof)+len(a.Unknown) == 0 {
		return
	}
	m.f("| Line | Time (UTC) | Message |\n| --- | --- | --- |\n")
	for _, l := range a.Proof {
		at := ""
		if l.Source != "" {
			at = m.pl.at(l.Source, l.Line)
		}
		m.f("| %s | %s | %s |\n", cell(at), cell(a.Clock.At(l.Time)), cell(m.pl.proof(&l)))
	}
	for _, u := range a.Unknown[:min(len(a.Unknown), mdUnknown)] {
		m.f("| %s | %s | %s ×%s |\n",
			cell(m.pl.at(u.Source, u.Line)), cell(a.Clock.At(u.First)), cell(Message(u.Text)), textutil.Thousands(u.Count))
	}
	m.f("\n")
}

// utc returns a time zone suffix if text contains a time.
func utc(text string) string {
	if strings.Contains(text, ":") {
		return " · UTC"
	}
	return ""
}

func (m *markdown) nodes(nodes []diagnosis.Node) {
	if len(nodes) == 0 {
		return
	}
	m.f("| Node | Last state | Address | Version | Starts | Clock offset |\n")
	m.f("| --- | --- | --- | --- | ---: | ---: |\n")
	for _, n := range nodes {
		m.f("| %s | %s | %s | %s | %d | %d ms |\n",
			cell(n.Name), cell(n.LastState), cell(n.Address), cell(n.Version), n.Starts, n.ClockOffsetMS)
	}
	m.f("\n")
	m.end("the nodes")
}

func (m *markdown) story(story []diagnosis.Moment, untold int) {
	if len(story) == 0 {
		return
	}
	m.fold("Events", func() {
		m.f("| Time (UTC) | Node | Event |\n| --- | --- | --- |\n")
		left := len(story) - mdMoments
		for i, s := range story {
			if left > 0 && i >= mdMoments/2 && i < mdMoments/2+left { // keep the first and last events
				if i == mdMoments/2 {
					m.f("| … | | %d more in the JSON report |\n", left)
				}
				continue
			}
			m.f("| %s | %s | %s |\n", cell(m.pl.clock.At(s.Time)), cell(s.Node), cell(s.What))
		}
		m.f("\n")
		if untold > 0 {
			m.paragraph(omittedEvents(untold))
		}
	})
}

// introduce writes the heading, status and cause of a diagnosis.
func (m *markdown) introduce(d *diagnosis.Diagnosis) {
	m.f("### %s\n\n", inline(summary.Title(d)))
	facts := []string{string(d.Severity), roleName(d.Role), string(d.Confidence)}
	if len(d.Nodes) > 0 {
		facts = append(facts, inline(strings.Join(d.Nodes, ", ")))
	}
	if when := m.pl.clock.When(d); when != "" {
		facts = append(facts, inline(when+utc(when)))
	}
	m.f("%s · `%s`\n\n", strings.Join(facts, " · "), d.ID)
	m.paragraph(slices.Compact([]string{sentence(d.Summary), sentence(d.Cause), d.Caveat})...)
}

// details writes the steps, alternatives and evidence of a diagnosis.
func (m *markdown) details(d *diagnosis.Diagnosis) {
	m.steps(d.Remediation)
	if len(d.Confirm) > 0 {
		m.f("**How to confirm** (these commands make no changes)\n\n")
	}
	for _, c := range d.Confirm {
		m.fence(c.Command, "", "sh")
		if c.Expect != "" {
			m.f("Expected: %s\n\n", prose(c.Expect))
		}
	}
	if len(d.Rivals) > 0 {
		m.f("**Other possible causes**\n\n")
		for i, r := range d.Rivals {
			m.f("%d. %s", i+1, prose(sentence(r.Cause)))
			if r.Tell != "" {
				m.f(" Check: %s", prose(sentence(r.Tell)))
			}
			m.f("\n")
		}
		m.f("\n")
	}
	if d.Prevention != "" {
		m.f("**Prevention:** %s\n\n", prose(d.Prevention))
	}
	if len(d.References) > 0 {
		m.f("**References:** %s\n\n", links(d.References))
	}
	m.evidence(d)
	m.end(inline(d.Title))
}

func (m *markdown) steps(steps []diagnosis.Step) {
	if len(steps) == 0 {
		return
	}
	m.f("**Next steps**\n\n")
	for i, s := range steps {
		marker := fmt.Sprintf("%d. ", i+1)
		indent := strings.Repeat(" ", len(marker)) // anything less would end the list item
		m.f("%s%s\n\n", marker, prose(s.Says()))
		if s.Danger != "" {
			m.f("%s**Warning:** %s\n\n", indent, prose(sentence(s.Danger)))
		}
		if s.Command != "" {
			m.fence(s.Command, indent, "sh")
		}
	}
}

func (m *markdown) evidence(d *diagnosis.Diagnosis) {
	if len(d.Evidence) > 0 {
		m.fold("Evidence ("+textutil.Count(len(d.Evidence), "line", "lines")+")", func() {
			for _, e := range d.Evidence[:min(len(d.Evidence), mdEvidence)] {
				m.f("%s %s, %s", inline(m.pl.time(e.Time)), inline(e.Node), inline(m.pl.at(e.Source, e.Line)))
				if e.Count > 1 {
					m.f(" ×%s", textutil.Thousands(e.Count))
				}
				m.f("\n\n")
				m.fence(clipText(e.Text), "", "text")
			}
			if s := capped(len(d.Evidence), mdEvidence, "lines of evidence"); s != "" {
				m.f("%s\n\n", s)
			}
		})
	}
}

// rest writes the unrecognized messages, the missing data and the sources.
func (m *markdown) rest(r *diagnosis.Result) {
	if n := len(r.Unrecognised); n > 0 {
		m.fold(fmt.Sprintf("Unrecognized warnings and errors (%d)", n), func() {
			for _, u := range r.Unrecognised[:min(n, mdUnknown)] {
				m.f("%d × %s, %s\n\n", u.Count, u.Level, inline(m.pl.at(u.Source, u.Line)))
				m.fence(clipText(u.Text), "", "text")
			}
			if s := capped(n, mdUnknown, "message types"); s != "" {
				m.f("%s\n\n", s)
			}
		})
	}
	if len(r.Wanted)+len(r.NotAssessable) > 0 {
		m.fold("Missing data", func() {
			for _, w := range r.Wanted {
				m.f("- %s: %s\n", prose(w.What), prose(w.Why))
			}
			for _, n := range unclear(r) {
				m.f("- `%s` could not be confirmed or ruled out: %s\n", n.ID, prose(n.Reason))
			}
			m.f("\n")
		})
	}
	m.fold("Sources", func() {
		m.f("| Source | Node | Format | Lines | Unparsed | From | To |\n")
		m.f("| --- | --- | --- | ---: | ---: | --- | --- |\n")
		for _, s := range r.Sources[:min(len(r.Sources), mostSources)] {
			form := s.Format
			if s.Error != "" {
				form = "read error: " + s.Error
			}
			m.f("| %s | %s | %s | %d | %d | %s | %s |\n", cell(s.Name), cell(s.Node), cell(form), s.Lines, s.Unparsed,
				cell(dateTime(s.First)), cell(dateTime(s.Last)))
		}
		m.f("\n")
		if s := zones(r); s != "" {
			m.f("%s\n\n", inline(s))
		}
		if all, by := takenOut(r.Redaction); all != "" {
			m.f("%s\n\n", inline(all))
			for _, s := range by {
				m.f("- %s\n", inline(s))
			}
			m.f("\n")
		}
	})
}

func (m *markdown) fold(title string, body func()) {
	m.f("<details><summary>%s</summary>\n\n", title)
	body()
	m.f("</details>\n\n")
	m.end(strings.ToLower(title[:1]) + title[1:])
}
