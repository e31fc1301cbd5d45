package report

import (
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// What a Markdown report holds at most; GitHub takes 65,536 letters in a comment.
const (
	mdDiagnoses = 12
	mdEvidence  = 8
	mdMoments   = 25
	mdUnknown   = 10
	mdLine      = 1200
	mdMost      = 60_000
)

// Markdown writes the report so that it can be pasted into an issue or a forum: first the answer, then each diagnosis with
// folded evidence, commands in fences. Nothing in a log line ends a fence, a table or a fold, or becomes markup.
func Markdown(w io.Writer, p Page) error {
	r, err := clean(p.Result)
	if err != nil {
		return err
	}
	a := answerOf(r)
	m := &markdown{pl: newPlaces(r)}
	m.answer(a)
	m.f("%s\n\n", madeFrom(r))
	if s := standIns(r); s != "" {
		m.f("%s\n\n", inline(s))
	}
	m.end("the answer")
	for i := range r.Diagnoses[:min(len(r.Diagnoses), mdDiagnoses)] {
		m.diagnosis(&r.Diagnoses[i])
	}
	if s := capped(len(r.Diagnoses), mdDiagnoses, "diagnoses"); s != "" {
		m.f("%s\n\n", s)
	}
	m.nodes(r.Nodes)
	m.story(r.Story, r.Untold)
	m.rest(r)
	_, err = io.WriteString(w, m.cut())
	return err
}

// madeFrom says in a line which logs a report is of, and what made it.
func madeFrom(r *diagnosis.Result) string {
	var out []string
	if s := logSpan(r); s != "" {
		out = append(out, "Logs: "+s)
	}
	out = append(out, "zlog "+inline(r.Zlog.Version))
	if r.Redaction != nil {
		out = append(out, "redacted: "+r.Redaction.Mode)
	}
	return strings.Join(out, " · ")
}

type markdown struct {
	b        strings.Builder
	pl       *places
	sections []mdSection
}

// mdSection is a part of a report. It may be cut behind each.
type mdSection struct {
	name string
	end  int
}

func (m *markdown) f(s string, args ...any) { fmt.Fprintf(&m.b, s, args...) }

func (m *markdown) end(name string) { m.sections = append(m.sections, mdSection{name, m.b.Len()}) }

// cut gives the report, without its last sections if it is too long for a comment, and says which are missing.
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
	return out[:at] + "\nCut here to fit into a comment. Missing: " + list(missing) + "; the HTML and JSON reports have it all.\n"
}

// marksInText are how things stand, for those who cannot see colours either.
var marksInText = map[summary.Mark]string{summary.Wrong: "❌", summary.Over: "🟡", summary.Unclear: "❔", summary.Well: "✅"}

// answer writes what the first page of a terminal has.
func (m *markdown) answer(a *summary.Answer) {
	m.f("## %s %s\n\n", marksInText[a.Mark], inline(a.Head))
	if a.Aside != "" {
		m.f("**%s**\n\n", inline(a.Aside+utc(a.Aside)))
	}
	for _, n := range append(append([]string{}, a.Hidden...), a.Notes...) {
		m.f("%s\n\n", inline(n))
	}
	for _, r := range a.List {
		m.f("- %s %s: %s\n", marksInText[r.Mark], inline(r.When), inline(r.Says))
	}
	if len(a.List) > 0 {
		m.f("\n")
	}
	if a.Why != "" {
		m.f("%s\n\n", inline(a.Why))
	}
	m.proof(a)
	if a.First != nil {
		lead := a.Lead()
		do := a.First.Do
		if of := a.First.Releases(); of != "" {
			do += " (" + of + ")"
		}
		m.f("**%s:** %s\n\n", inline(lead), inline(do))
		if a.First.Danger != "" {
			m.f("**DANGER:** %s\n\n", inline(sentence(a.First.Danger)))
		}
		if a.First.Command != "" {
			m.fence(a.First.Command, "", "sh")
		}
		if a.More > 0 {
			m.f("Then %s, below.\n\n", count(a.More, "more step", "more steps"))
		}
	}
	if a.Prevent != "" {
		m.f("To keep it from coming back: %s\n\n", inline(a.Prevent))
	}
	for _, n := range a.Doubts {
		m.f("%s\n\n", inline(n))
	}
}

// utc says in which zone the times of a text are, if there are any.
func utc(text string) string {
	if strings.Contains(text, ":") {
		return " · UTC"
	}
	return ""
}

// proof lists the lines that show it, and those that nobody explained.
func (m *markdown) proof(a *summary.Answer) {
	if len(a.Proof)+len(a.Unknown) == 0 {
		return
	}
	m.f("| Line | Time (UTC) | What it shows |\n| --- | --- | --- |\n")
	for _, l := range a.Proof {
		at := ""
		if l.Source != "" {
			at = m.pl.at(l.Source, l.Line)
		}
		m.f("| %s | %s | %s |\n", cell(at), cell(a.Clock.At(l.Time)), cell(m.pl.proof(&l)))
	}
	for _, u := range a.Unknown[:min(len(a.Unknown), mdUnknown)] {
		m.f("| %s | %s | %s (%s) |\n", cell(m.pl.at(u.Source, u.Line)), cell(a.Clock.At(u.First)), cell(Message(u.Text)), count(u.Count, "time", "times"))
	}
	m.f("\n")
}

func (m *markdown) nodes(nodes []diagnosis.Node) {
	if len(nodes) == 0 {
		return
	}
	m.f("| Node | At the end | Address | Version | Starts | Clock off by |\n| --- | --- | --- | --- | ---: | ---: |\n")
	for _, n := range nodes {
		m.f("| %s | %s | %s | %s | %d | %d ms |\n", cell(n.Name), cell(n.LastState), cell(n.Address), cell(n.Version), n.Starts, n.ClockOffsetMS)
	}
	m.f("\n")
	m.end("the nodes")
}

func (m *markdown) story(story []diagnosis.Moment, untold int) {
	if len(story) == 0 {
		return
	}
	m.fold("What happened", func() {
		m.f("| Time (UTC) | Node | What |\n| --- | --- | --- |\n")
		left := len(story) - mdMoments
		for i, s := range story {
			if left > 0 && i >= mdMoments/2 && i < mdMoments/2+left { // the end tells how it stands
				if i == mdMoments/2 {
					m.f("| … | | %d more, in the JSON report |\n", left)
				}
				continue
			}
			m.f("| %s | %s | %s |\n", cell(m.pl.clock.At(s.Time)), cell(s.Node), cell(s.What))
		}
		m.f("\n")
		if untold > 0 {
			m.f("%s between these: `zlog timeline`\n\n", count(untold, "more moment", "more moments"))
		}
	})
}

// diagnosis writes all that is known of one diagnosis.
func (m *markdown) diagnosis(d *diagnosis.Diagnosis) {
	m.f("### %s\n\n", inline(summary.Title(d)))
	var facts []string
	if len(d.Nodes) > 0 {
		facts = append(facts, inline(strings.Join(d.Nodes, ", ")))
	}
	if when := m.pl.clock.When(d); when != "" {
		facts = append(facts, inline(when)+" UTC")
	}
	m.f("%s\n\n%s\n\n", strings.Join(append(facts, roleSays(d.Role), string(d.Severity), string(d.Confidence), "`"+d.ID+"`"), " · "), inline(sentence(d.Summary)))
	if d.Cause != "" && d.Cause != d.Summary {
		m.f("**Why:** %s\n\n", inline(d.Cause))
	}
	m.steps(d.Remediation)
	for _, c := range d.Confirm {
		m.f("**To confirm it**, this only reads:\n\n")
		m.fence(c.Command, "", "sh")
		if c.Expect != "" {
			m.f("expect: %s\n\n", inline(c.Expect))
		}
	}
	if len(d.Rivals) > 0 {
		m.f("**Other explanations, and what would show them**\n\n")
		for _, r := range d.Rivals {
			m.f("- %s: %s\n", inline(strings.TrimSuffix(r.Cause, ".")), inline(sentence(r.Tell)))
		}
		m.f("\n")
	}
	if d.Prevention != "" {
		m.f("**To prevent it:** %s\n\n", inline(d.Prevention))
	}
	if len(d.References) > 0 {
		m.f("**Read more:** %s\n\n", links(d.References))
	}
	m.evidence(d)
	m.end(d.Title)
}

func (m *markdown) steps(steps []diagnosis.Step) {
	if len(steps) == 0 {
		return
	}
	m.f("**What to do**\n\n")
	for i, s := range steps {
		m.f("%d. %s\n", i+1, inline(s.Says()))
		if s.Danger != "" {
			m.f("\n   **DANGER:** %s\n", inline(sentence(s.Danger)))
		}
		if s.Command != "" {
			m.f("\n")
			m.fence(s.Command, "   ", "sh")
		}
	}
	m.f("\n")
}

func (m *markdown) evidence(d *diagnosis.Diagnosis) {
	if len(d.Evidence) > 0 {
		m.fold(fmt.Sprintf("Evidence (%d %s)", len(d.Evidence), plural(len(d.Evidence), "line", "lines")), func() {
			for _, e := range d.Evidence[:min(len(d.Evidence), mdEvidence)] {
				m.f("%s %s, %s", inline(m.pl.time(e.Time)), inline(e.Node), inline(m.pl.at(e.Source, e.Line)))
				if e.Count > 1 {
					m.f(", %d times", e.Count)
				}
				if e.Says != "" {
					m.f(": %s", inline(e.Says))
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

// rest tells what was read, what is missing, and what no rule knows.
func (m *markdown) rest(r *diagnosis.Result) {
	if n := len(r.Unrecognised); n > 0 {
		m.fold(fmt.Sprintf("Warnings and errors that no rule knows (%d)", n), func() {
			for _, u := range r.Unrecognised[:min(n, mdUnknown)] {
				m.f("%d × %s, %s\n\n", u.Count, u.Level, inline(m.pl.at(u.Source, u.Line)))
				m.fence(clipText(u.Text), "", "text")
			}
			if s := capped(n, mdUnknown, "kinds of lines"); s != "" {
				m.f("%s\n\n", s)
			}
		})
	}
	if len(r.Wanted)+len(r.NotAssessable) > 0 {
		m.fold("What is missing", func() {
			for _, w := range r.Wanted {
				m.f("- %s: %s\n", inline(w.What), inline(w.Why))
			}
			for _, n := range unclear(r) {
				m.f("- `%s` could be neither found nor ruled out: %s\n", n.ID, inline(n.Reason))
			}
			m.f("\n")
		})
	}
	m.fold("What was read", func() {
		m.f("| Source | Node | Format | Lines | Not understood | From | To |\n| --- | --- | --- | ---: | ---: | --- | --- |\n")
		for _, s := range r.Sources[:min(len(r.Sources), mostSources)] {
			form := s.Format
			if s.Error != "" {
				form = "not read: " + s.Error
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
