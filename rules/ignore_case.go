package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/event"
)

// matchIgnoringCase adds the signatures with IgnoreCase that match the lowercase form of e. n is the number of matches
// so far, and the result is the new number. A record that names its caller was not retyped, so its case is exact.
func (m *Matcher) matchIgnoringCase(e *event.Event, n int) int {
	if len(m.set.caseless) == 0 || e.Func != "" || e.File != "" {
		return n
	}

	lower := *e
	lower.Msg = strings.ToLower(e.Msg)
	lower.Fields = slices.Clone(e.Fields)
	for i := range lower.Fields {
		lower.Fields[i].Value = strings.ToLower(lower.Fields[i].Value)
	}

	for _, sig := range m.set.caseless {
		m.tried = append(m.tried, sig.rawTests...)
		if !m.hasMatched(sig, n) && sig.testsFieldsOf(e) && sig.holds(&lower) && !anyHolds(sig.Unless, e) {
			n = m.add(sig, 0, e, n)
		}
	}
	return n
}
