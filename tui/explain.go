package tui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
)

// explanation describes a record in at most h lines, for the pane below or beside the log.
func (m *Model) explanation(id uint32, w, h int) []string {
	if h < 2 {
		return nil
	}
	e := m.opt.Log.Events([]uint32{id})[0]
	k := m.cachedMeaning(id, &e)
	var parts [][]string
	for _, t := range m.explanationParts(&e, k) {
		s := &labeledText{m: m, w: w, indent: explanationLabelWidth}
		s.addParagraph(t.label, t.text, t.style)
		parts = append(parts, s.lines)
	}
	return append([]string{m.explanationHeading(&e, k, w)}, fitParts(parts, h-1, w, m.symbols.ellipsis)...)
}

// explanationHeading returns a heading with the record's location and level. Only a message that no rule matches gets
// a count, the same as on the Answer page. The lines of a rule may be about several peers and incidents.
func (m *Model) explanationHeading(e *event.Event, k *Meaning, w int) string {
	title := m.formatLocation(e.Source, e.Line) + " " + m.symbols.dot + " " + levelName(e.Level)
	if k.Count > 1 {
		title += " " + m.symbols.dot + " " + textutil.Thousands(k.Count) + " like it in all logs"
	}
	return m.heading(title, "b: wrap, u: fold", w)
}

func levelName(l event.Level) string {
	if l.String() == "" {
		return "no level"
	}
	return l.String()
}

// explanationPart is one labeled paragraph of a record's explanation.
type explanationPart struct {
	label, text string
	style       func(...string) string
}

// explanationParts returns the paragraphs that explain e, most important first.
func (m *Model) explanationParts(e *event.Event, k *Meaning) []explanationPart {
	plain := m.styles.plain.Render
	out := []explanationPart{{"Meaning", k.Means, plain}}
	switch {
	case k.ID == "" && e.Level < event.LevelWarning && e.Level != event.LevelUnknown:
		out[0] = explanationPart{"Meaning", "Informational. No rule matches this message.", m.styles.dim.Render}
	case k.ID == "":
		out[0] = explanationPart{"Meaning", "No rule matches this message.", m.styles.dim.Render}
	case k.Title != "" && k.Title != k.findings && !strings.EqualFold(strings.TrimSuffix(k.Means, "."), k.Title):
		out[0].text = k.Title + ". " + k.Means
	}
	if k.ID != "" {
		out = append(out, explanationPart{"Harmless?", harmlessVerdictText(k, e), plain})
	} else {
		out = append(out, explanationPart{"Error", k.Because, plain})
	}
	out = append(out, explanationPart{"Finding", k.findings, plain})
	for i, c := range k.Causes[:min(3, len(k.Causes))] {
		out = append(out, explanationPart{map[bool]string{true: "Possibly"}[i == 0], c, plain})
	}
	return out
}

const explanationLabelWidth = 12

// fitParts fits paragraphs, each given as its lines, into h lines of w cells. It reserves two lines for the first
// paragraph and one each for the next two, then distributes the remaining lines in order. Truncated paragraphs end with
// the string dots.
func fitParts(parts [][]string, h, w int, dots string) []string {
	shown := make([]int, len(parts))
	for _, minLines := range [][]int{{2, 1, 1}, nil} {
		for i, part := range parts {
			n := len(part)
			if minLines != nil {
				n = 0
				if i < len(minLines) {
					n = min(minLines[i], len(part))
				}
			}
			more := min(n-shown[i], h)
			shown[i] += more
			h -= more
		}
	}
	var out []string
	for i, part := range parts {
		out = append(out, part[:shown[i]]...)
		if n := len(out); shown[i] > 0 && shown[i] < len(part) {
			out[n-1] = ansi.Truncate(strings.TrimRight(out[n-1], " "), w-2, "") + dots
		}
	}
	return out
}

// harmlessVerdictText returns the answer to "Harmless?" for e. It never says yes: that a line raised no alarm does not
// show that it did no harm.
func harmlessVerdictText(k *Meaning, e *event.Event) string {
	verdict := "It raised no alarm."
	switch {
	case e.Level < event.LevelWarning && e.Level != event.LevelUnknown:
		if k.findings != "" { // context for a finding
			return ""
		}
		return k.Harmless
	case k.isProblem:
		verdict = "Not in this case."
	case k.isEvidence:
		verdict = "It is part of the evidence for a problem."
	case k.incident != "":
		verdict = "Possibly not: it was logged during an incident (" + k.incident + ")."
	case k.Harmless == "" && k.findings == "":
		verdict = "Not known to be harmless."
	}
	if k.Harmless != "" {
		verdict += " In general: " + k.Harmless
	}
	return verdict
}

// cachedMeaning returns what the rules know about e. The last answer is cached because it is needed on every redraw.
func (m *Model) cachedMeaning(id uint32, e *event.Event) *Meaning {
	if m.lastMeaning != nil && m.lastMeaningKey == [2]int{int(id), m.resultVersion} {
		return m.lastMeaning
	}
	k := &Meaning{}
	if m.opt.Meaning != nil {
		if got := m.opt.Meaning(e); got != nil {
			k = got
		}
	}
	for i := range m.result.Unrecognized {
		if u := &m.result.Unrecognized[i]; k.ID == "" && k.Template != "" && u.Template == k.Template {
			k.Count, k.Because = u.Count, u.Because
		}
	}
	m.addFindings(k, e, m.opt.Log.CorrectedTime(id))
	m.lastMeaning, m.lastMeaningKey = k, [2]int{int(id), m.resultVersion}
	return k
}

// addFindings notes in k the findings that e is part of, and the incident in progress at its corrected time.
func (m *Model) addFindings(k *Meaning, e *event.Event, at time.Time) {
	var titles []string
	node := m.nodeName(e.Source, e.Stream)
	standsForLine := func(v diagnosis.Evidence) bool {
		if v.Line == e.Line && v.Source == e.Source {
			return true
		}
		// A quote also stands for its repeats.
		isSameMessage := v.Signature == k.ID && v.Node == node
		return isSameMessage && e.Time.After(v.Time.Time) && !e.Time.After(v.Last.Time)
	}
	for i := range m.result.Diagnoses {
		d := &m.result.Diagnoses[i]
		title, o := summary.Title(d), d.OccurrenceAt(at)
		if o != nil {
			title = cmp.Or(o.Title, title)
		}
		isOwnRule := d.ID == k.ID && d.Alarming()
		isInOccurrence := isOwnRule && o != nil && slices.Contains(d.Nodes, node)
		if isInOccurrence || slices.ContainsFunc(d.Evidence, standsForLine) {
			titles = append(titles, title)
			k.isProblem = k.isProblem || isOwnRule
			k.isEvidence = k.isEvidence || d.Alarming()
		}
	}
	k.findings = strings.Join(titles, "; ")
	if d := diagnosis.IncidentAt(slices.Concat(m.result.Incidents()), at); d != nil {
		k.incident = cmp.Or(d.OccurrenceAt(at).Title, d.Headline, d.Title)
	}
}
