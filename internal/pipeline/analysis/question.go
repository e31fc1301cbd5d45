package analysis

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/describe"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/plan"
)

// maxQuestionMessages is the number of messages up to which an input is a question about them.
const maxQuestionMessages = 20

// answerQuestion adds what the explain command says about a few pasted messages, if the analysis has nothing to say
// about them. The verdict stays as it is, because a phrase or a similar message is no evidence of a problem.
func (sess *Session) answerQuestion(rec *smallInputRecorder, out *Outcome) {
	result := out.Result
	a := sess.analyzer
	foundNothing := len(result.Diagnoses)+len(result.Inconclusive) == 0
	isOpen := result.Verdict == diagnosis.NotAssessable && foundNothing && !out.ReadFailed
	isFiltered := !sess.from.IsZero() || !sess.to.IsZero() || a.Node != "" || len(a.Only)+len(a.Skip) > 0
	if !isOpen || isFiltered || rec.overflow {
		return
	}

	events, _ := joinWrappedMessages(rec.events, nil) // a reason on its own line gets its own explanation
	if !isQuestion(events, result) {
		return
	}
	events = slices.DeleteFunc(slices.Clone(events), func(e event.Event) bool {
		return out.hidden.HasLine(event.Position{Source: e.Source, Line: e.Line})
	})

	var known []describe.Message
	for i := range events {
		e := &events[i]
		m := describe.Message{
			Event: e, Node: out.History.NodeOf(e.Source, e.Stream),
			Interpretation: a.Rules.Interpret(unquote(strings.TrimSpace(e.Text)), finding.ReadText),
		}
		if !e.Loose && m.Rank() > describe.RankRoutine {
			return // the analysis has dismissed this record on evidence that its text alone lacks
		}
		if m.Rank() > describe.RankUnknown {
			known = append(known, m)
		}
	}

	if len(known) > 0 && 2*len(known) >= len(events) { // any prose has a line that resembles some message
		best := slices.MaxFunc(known, func(a, b describe.Message) int { return int(a.Rank() - b.Rank()) })
		planned := plan.Message(a.Rules, describe.Interpreted(best), best.Meaning, a.Installations, a.ZitiVersion)
		result.Inconclusive = []diagnosis.Diagnosis{planned}
	}
}

// isQuestion reports whether the input is a few messages that were picked from their logs: bare text, warnings and
// errors, without the routine lines of a log or the commands of a terminal session.
func isQuestion(events []event.Event, r *diagnosis.Result) bool {
	isContext := func(e event.Event) bool { return isProse(&e) || !e.Loose && e.Level < event.LevelWarning }
	unseen := 0 // records that the prefilter skipped
	for i := range r.Sources {
		s := &r.Sources[i]
		if s.Session || s.Evidence {
			return false
		}
		unseen += s.Events
	}
	unseen -= len(events)

	fromScript := slices.ContainsFunc(r.Signatures, func(s diagnosis.Signature) bool { return s.FromScript })
	return len(events) > 0 && len(events) <= maxQuestionMessages && unseen <= 0 && !fromScript &&
		!slices.ContainsFunc(events, isContext)
}
