package rules

import (
	"slices"

	"zlog/internal/data/event"
)

// UserRuleFilter returns a function that reports whether a signature that the user added matches an event. It returns
// nil if there is no such signature.
func (s *Set) UserRuleFilter() func(*event.Event) bool {
	if !slices.ContainsFunc(s.Signatures, func(sig *Signature) bool { return !sig.builtin }) {
		return nil
	}
	return func(e *event.Event) bool {
		return slices.ContainsFunc(s.Match(e), func(m *event.Match) bool { return !s.Signature(m.Signature).builtin })
	}
}
