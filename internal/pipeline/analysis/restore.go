package analysis

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/model/intake"
	"zlog/internal/pipeline/decide/finding"
)

// RestoreHistory loads a saved history, under the current IDs of its signatures. Some failures end only with a success
// of the same subject, which an earlier version may not have captured, so the subjects are read again from the lines.
func (sess *Session) RestoreHistory(saved intake.Saved) error {
	for i := range saved.Streams {
		stream := &saved.Streams[i]
		for _, m := range slices.Concat(stream.Matches, slices.Concat(stream.Series...)) {
			if m != nil {
				m.Signature = sess.analyzer.Rules.CurrentIDs(m.Signature)[0]
			}
		}
		for _, subject := range sess.subjectsOf(stream.Matches) {
			stream.Supplement(sess.finderOf(subject))
		}
	}
	return sess.History.Restore(saved)
}

// subjectsOf returns the captures that are the subjects of the operations of some matches.
func (sess *Session) subjectsOf(matches []*event.Match) (subjects []string) {
	set := sess.analyzer.Rules
	for _, m := range matches {
		if m == nil || set.Signature(m.Signature) == nil {
			continue
		}

		op := set.Operation(set.Signature(m.Signature).Operation)
		if op != nil && op.Subject != "" && !slices.Contains(subjects, op.Subject) {
			subjects = append(subjects, op.Subject)
		}
	}
	return subjects
}

// finderOf returns a function that gives the matches of a text that capture subject.
func (sess *Session) finderOf(subject string) func(text string) []*event.Match {
	cache := map[string][]*event.Match{}
	return func(text string) []*event.Match {
		matches, ok := cache[text]
		if !ok {
			matches = generic.Filter(sess.analyzer.Rules.Match(finding.Parse(text)),
				func(m *event.Match) bool { return m.Capture(subject) != "" })
			cache[text] = matches
		}
		return matches
	}
}
