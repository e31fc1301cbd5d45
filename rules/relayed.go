package rules

import (
	"cmp"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// originOfError is the value of {.at} if the node that logged an error may only have passed it on.
const originOfError = "the host where the error arose"

// fillForOrigin fills in the steps of a reason, which act where its error arose. sig may be nil.
func (l *LineContext) fillForOrigin(sig *Signature, steps []RemediationStep) []diagnosis.Step {
	if !l.set.IsRelayed(sig, l.Text) {
		return l.fillFromLine(steps, l.value)
	}

	origin := *l
	return origin.fillFromLine(steps, func(name string) string {
		if name == ".at" {
			return cmp.Or(l.value(name), originOfError)
		}
		return l.value(name)
	})
}

// IsRelayed reports whether a line of sig quotes the response to a dial, whose error may be that of any later hop.
func (s *Set) IsRelayed(sig *Signature, line string) bool {
	pattern := s.installations.Relayed
	return sig != nil && pattern != "" && s.MayRelay(sig) && fastre.Cached(pattern).Matches(line)
}
