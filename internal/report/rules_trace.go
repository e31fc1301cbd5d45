package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
	"zlog/rules"
	"zlog/rules/fill"
	"zlog/rules/solve"
)

// DiagnosisTrace writes why a diagnosis is or is not in r, and how each step of its variants was evaluated.
func DiagnosisTrace(w io.Writer, set *rules.Set, trace *solve.Trace, r *diagnosis.Result, o TextOptions) error {
	r = diagnosis.ForPrograms(r)
	tw := newTermWriter(o)
	tw.ruleTitle(trace.Diagnosis.Title, trace.Diagnosis.ID, "diagnosis")
	tw.ruleText(traceOutcome(set, trace, r))

	for _, v := range trace.Variants {
		result := " did not match"
		if v.Holds {
			result = " matched"
		}
		tw.variantTitle(v.Variant, v.Number, result)
		for i := range v.Clauses {
			tw.tracedStep(&v.Clauses[i])
		}
	}

	tw.tracedReasoning(r, trace.Diagnosis.ID)
	return tw.flush(w, o)
}

// FaultTrace writes how the explanations of each incident in r were tested, after whether one has the named fault.
func FaultTrace(w io.Writer, fault string, r *diagnosis.Result, o TextOptions) error {
	r = diagnosis.ForPrograms(r)
	tw := newTermWriter(o)
	hasFault := tw.tracedReasoning(r, fault)
	if !hasFault {
		tw.ruleText("Not reported: no incident has the fault " + fault + ".")
		for _, d := range summary.Findings(r) {
			tw.tracedReasoning(r, d.ID)
		}
	}
	return tw.flush(w, o)
}

// tracedReasoning writes the reasoning and the deciding rows of the findings with an ID or a fault. It reports whether
// one of them has a fault.
func (tw *termWriter) tracedReasoning(r *diagnosis.Result, id string) (found bool) {
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if d.ID != id && d.Fault != id {
			continue
		}

		if d.Fault != "" {
			tw.ruleText("Reported as " + d.Fault + ": " + summary.EnsurePeriod(d.Headline))
			tw.sections(summary.NewCiter(r).Reasoning(d))
			found = true
		}

		if len(d.DecidedBy) > 0 {
			tw.heading("Rows of the decision tables that applied", "")
		}
		for _, row := range d.DecidedBy {
			tw.wrapped(span{"  - ", plain}, row.Name+": "+summary.EnsurePeriod(row.Says), plain)
		}
	}
	return found
}

// traceOutcome returns a sentence that says whether the traced diagnosis was reported, and if not, why.
func traceOutcome(set *rules.Set, trace *solve.Trace, r *diagnosis.Result) string {
	id := trace.Diagnosis.ID
	for _, d := range r.Diagnoses {
		if d.ID != id {
			continue
		}

		text := fmt.Sprintf("Reported with role %s and confidence %s.", d.Role, d.Confidence)
		if len(d.Nodes) > 0 {
			text += " It affects " + textutil.And(d.Nodes) + "."
		}
		if d.ExplainedBy != "" {
			text += " It is a consequence of " + d.ExplainedBy + "."
		}
		return text
	}

	if !slices.ContainsFunc(trace.Variants, func(v solve.VariantTrace) bool { return v.Holds }) {
		return "Not reported: no variant matched."
	}
	for _, d := range r.Diagnoses {
		if other := set.Diagnosis(d.ID); other != nil && slices.Contains(other.Suppresses, id) {
			return "Not reported: it is suppressed by " + d.ID + "."
		}
	}
	if trace.Diagnosis.Symptom {
		return "Not reported: it is a symptom, and another finding names the cause."
	}
	return "Not reported: it is disabled, or suppressed by a diagnosis that was not reported either."
}

var (
	markPassed = span{"  ✔ ", green}
	markFailed = span{"  ✘ ", red}
)

func (tw *termWriter) tracedStep(s *solve.ClauseTrace) {
	mark := markPassed
	text := s.Clause.String()
	switch s.State {
	case solve.ClauseFailed:
		mark = markFailed
	case solve.ClauseNotReached:
		mark = span{"  · ", dim}
		text += " (not evaluated)"
	case solve.ClauseNotAssessable:
		mark = span{"  ? ", yellow}
		text += " (not enough data)"
	}

	tw.wrapped(mark, text, plain)
	if s.Why != "" {
		tw.wrapped(indentBy(6), diagnosis.Unmarked(s.Why), plain)
	}

	for _, m := range s.Matches {
		tw.tracedMatch(m)
	}
	for _, miss := range s.Misses {
		tw.tracedMatch(miss.Match)
		for _, why := range miss.Why {
			tw.wrapped(span{"        Rejected: ", plain}, diagnosis.Unmarked(why), plain)
		}
	}
}

// tracedMatch writes the location of a match and its message. For a fact, it writes the captured values.
func (tw *termWriter) tracedMatch(m *event.Match) {
	where := diagnosis.Unmarked(m.Node)
	if !m.At.IsZero() {
		where += " " + m.At.UTC().Format("2006-01-02T15:04:05.000Z")
	}
	if m.Source != "" {
		where += fmt.Sprintf(" %s:%d", m.Source, m.Line)
	}
	if m.Count > 1 {
		where += fmt.Sprintf(" ×%d", m.Count)
	}

	text := summary.ReadableMessage(m.Text)
	if _, isFact := m.Fact(); isFact {
		text = m.Signature
		for _, c := range m.Captures {
			text += " " + c.Key + "=" + diagnosis.Unmarked(c.Value)
		}
	}
	tw.writeLocationAndMessage(6, strings.TrimSpace(where), text)
}

// writeLocationAndMessage writes a location and, below it, a message that is clipped to the page.
func (tw *termWriter) writeLocationAndMessage(indent int, where, text string) {
	tw.line(indentBy(indent), span{where, dim})
	tw.line(indentBy(indent+2), span{textutil.Clip(textutil.Escape(text), max(tw.width-indent-2, 40)), plain})
}

// SignatureTrace writes the lines that matched a signature, and the conditions that similar lines failed.
func SignatureTrace(w io.Writer, result *rules.Inspection, o TextOptions) error {
	tw := newTermWriter(o)
	sig := result.Signature
	tw.ruleTitle(sig.Title, sig.ID, "signature")

	if result.Hits == 0 {
		tw.ruleText("No line matched.")
	} else {
		tw.ruleText(fill.General(sig.Meaning.Get()), sig.HarmlessNote)
		tw.heading(textutil.Count(result.Hits, "line", "lines")+" matched", "")
	}
	for _, s := range result.First {
		tw.writeLocationAndMessage(2, fmt.Sprintf("%s:%d", s.Source, s.Line), summary.ReadableMessage(s.Text))
	}

	if len(result.Near) > 0 {
		tw.heading("Near misses", "")
	}
	for _, s := range result.Near {
		where := fmt.Sprintf("%s:%d", s.Source, s.Line)
		if s.Similar > 1 {
			where += fmt.Sprintf(" and %d similar", s.Similar-1)
		}
		tw.writeLocationAndMessage(2, where, summary.ReadableMessage(s.Text))

		for _, condition := range s.Held {
			tw.wrapped(markPassed, condition, plain)
		}
		for _, condition := range s.Failed {
			tw.wrapped(markFailed, condition, plain)
		}
		if s.Unless != "" {
			tw.wrapped(markFailed, "excluded by unless: "+s.Unless, plain)
		}
	}
	return tw.flush(w, o)
}
