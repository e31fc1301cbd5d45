package analysis

import (
	"regexp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser"
)

// smallInputRecorder keeps the events of a small input so that it can be analyzed again as pasted text.
//
// In a full log, text that no format parses may come from anywhere, so it is matched strictly. In a small input it is
// what the user is asking about, so it is matched like a message, as the explain command does.
type smallInputRecorder struct {
	events   []event.Event
	overflow bool
}

// add records a copy of e, unless the input has turned out not to be small.
func (rec *smallInputRecorder) add(e *event.Event) {
	rec.overflow = rec.overflow || len(rec.events) == maxExcerptRecords
	if rec.overflow {
		return
	}
	rec.events = append(rec.events, cloneEvent(e))
}

// cloneEvent returns a copy of e that shares no memory with the parser's buffers.
func cloneEvent(e *event.Event) event.Event {
	c := *e
	c.Marks = nil
	c.Marked = false

	c.Fields = slices.Clone(e.Fields)
	for _, s := range []*string{&c.Source, &c.Stream, &c.Msg, &c.Func, &c.File, &c.Text} {
		*s = strings.Clone(*s)
	}
	for i, f := range c.Fields {
		c.Fields[i] = event.Field{Key: strings.Clone(f.Key), Value: strings.Clone(f.Value)}
	}
	return c
}

// merge appends the events of a later source.
func (rec *smallInputRecorder) merge(later *smallInputRecorder) {
	rec.overflow = rec.overflow || later.overflow || len(rec.events)+len(later.events) > maxExcerptRecords
	if !rec.overflow {
		rec.events = append(rec.events, later.events...)
	}
}

// retryAsPastedText analyzes a small input again, treating unparsed lines that a rule recognizes as records. It returns
// the strict outcome if that is already based on log records, or if nothing more is recognized.
func (sess *Session) retryAsPastedText(rec *smallInputRecorder, sources []diagnosis.Source, strict *Outcome) *Outcome {
	var lines, records, loose int
	for i := range sources {
		lines += sources[i].OwnLines() - sources[i].Blank
	}
	if rec.overflow || lines > maxExcerptRecords {
		return strict
	}

	events, joined := joinWrappedMessages(rec.events, sess.analyzer.Rules)
	for i := range sources {
		s := &sources[i]
		loose += s.Unparsed
		if s.Session || s.Wrapper == parser.WrapperKubernetesEvents {
			loose += s.Continuation
		}
		if s.Format != parser.FormatSession {
			records += s.Events
		}
	}

	found := strict.Result.Verdict == diagnosis.Problem
	foundInRecords := found && records > 0
	if loose == 0 || foundInRecords && len(joined) == 0 {
		return strict
	}

	again := sess.analyzer.newSession(sess.settled)
	matcher := sess.analyzer.Rules.Matcher()
	pasted := map[event.Position]bool{}
	for target := again; target != nil; target = target.trusted {
		target.evidence = sess.evidence
		target.evidenceSources = sess.evidenceSources
		target.pasted = pasted
		target.commands = sess.commands
	}

	recognized := map[string]int{}
	for i := range events {
		e := &events[i]
		switch {
		case !e.Loose || isProse(e):
		case found && records > 0: // only the joined messages differ
		case !slices.ContainsFunc(matcher.Match(e), sess.identifiesMessage):
			e.Loose = false
			e.Msg = unquote(e.Msg)
			e.Loose = len(matcher.Match(e)) == 0
			if !e.Loose {
				recognized[e.Source]++
				// A line that shows its program has a known writer.
				pasted[event.Position{Source: e.Source, Line: e.Line}] = e.Program == ""
			}
		case records == 0: // without records, the strict match is the only evidence
			recognized[e.Source]++
		}
		again.AddEvent(e)
	}
	if len(recognized) == 0 && len(joined) == 0 {
		return strict
	}

	sources = slices.Clone(sources)
	for i := range sources {
		s := &sources[i]
		recount(s, recognized[s.Name], joined[s.Name])
		if s.Error == "" || s.Lines > 0 {
			again.History.AddSource(*s)
		}
	}

	lenient := again.Diagnose(sources, false)
	accepted := lenient.Result.Hidden.Diagnoses > strict.Result.Hidden.Diagnoses // a baseline describes this reading
	if !found || accepted || lenient.Result.Verdict == diagnosis.Problem {
		return lenient
	}
	return strict
}

// identifiesMessage reports whether m says what its line is. The words of a bug that has ordinary causes too do not.
func (sess *Session) identifiesMessage(m *event.Match) bool {
	bug := sess.analyzer.Rules.Signature(m.Signature).Bug
	return bug == nil || bug.IsConclusive()
}

// recount counts the lines of s that were recognized as records, and those that were joined as continuations.
func recount(s *diagnosis.Source, recognized, joined int) {
	n := min(joined, s.Unparsed)
	s.Continuation += n
	s.Unparsed -= n

	from := &s.Unparsed
	if s.Session || s.Wrapper == parser.WrapperKubernetesEvents { // their output is not counted as unparsed
		from = &s.Continuation
	}
	n = min(recognized, *from)
	s.Events += n
	*from -= n

	if n > 0 && s.Format == "" {
		s.Format = diagnosis.FormatPlainText
	}
}

// quotedMessage matches a message in quotation marks, which may be an item of a list:
//
//  2. "connection refused",
var quotedMessage = regexp.MustCompile(`^\s*(?:[-*•]|\d+[.)])?\s*["'“‘\x60](.+?)["'”’\x60][,;.]?\s*$`)

// unquote returns a pasted message without the quotation marks and list punctuation around it.
func unquote(text string) string {
	if m := quotedMessage.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return text
}
