package candidates

import (
	"slices"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
)

// keepOwnAttempts applies to a signature that is the error of some attempts, and only an echo in others. It drops the
// echoes, so that the former are judged alone. "failed to fetch CA bundle" is the error if DNS fails, but also follows
// "failed to verify JWT signature". Package link absorbs a signature that has only echoes.
func keepOwnAttempts(s *finding.Scope, signatures []*finding.Candidate) {
	attempts := generic.Filter(signatures, func(c *finding.Candidate) bool {
		return s.Rules.IsIndependentAttempt(c.Signature) && c.Signature.Severity.Rank() >= diagnosis.Error.Rank()
	})

	for _, c := range attempts {
		var moreTelling []*event.Match
		for _, lead := range attempts {
			if s.Rules.IsEcho(c.ID, lead.Signature) {
				moreTelling = append(moreTelling, lead.Lines...)
			}
		}

		if own := slices.DeleteFunc(slices.Clone(c.Lines), finding.During(moreTelling)); len(own) > 0 {
			c.Lines = own
		}
	}
}
