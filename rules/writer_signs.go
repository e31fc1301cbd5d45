package rules

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/logtext"
)

// UserRuleFilter returns a function that reports whether a signature that the user added matches an event. It returns
// nil if there is no such signature.
func (s *Set) UserRuleFilter() func(*event.Event) bool {
	if !s.hasUserSignatures {
		return nil
	}
	return func(e *event.Event) bool {
		return slices.ContainsFunc(s.Match(e), func(m *event.Match) bool { return !s.Signature(m.Signature).builtin })
	}
}

// goSDK is the one program whose messages appear in the logs of applications, without a format or a source location
// that would identify them.
const goSDK = "sdk"

// SignReader returns a function that tells what an event shows about its writer. A warning or error of one of the
// expected signatures counts as proof. The function is not safe for concurrent use.
func (s *Set) SignReader(expected []string) func(*event.Event) event.Sign {
	m := s.Matcher()
	return func(e *event.Event) event.Sign {
		matches := m.Match(e)
		if len(matches) == 0 {
			return event.NoSign
		}

		// The SDK's message shows the writer even if the error inside it explains the record better.
		sign := m.signOfTexts(e, e.Msg)
		for i := range e.Fields {
			inField := m.signOfTexts(e, e.Fields[i].Value)
			if inField == event.ProofOfZiti || slices.Contains(logtext.ErrorFields, e.Fields[i].Key) {
				sign = max(sign, inField)
			}
		}

		for _, match := range matches {
			sig := s.Signature(match.Signature)
			meetsCondition := match.Wording > 0
			switch {
			case !sig.builtin, sig.Severity == diagnosis.Info, !isWarningOrUnleveled(e):
			case sig.IsOfGoSDK() && meetsCondition, slices.Contains(expected, sig.ID):
				return event.ProofOfZiti
			default:
				sign = max(sign, event.CommonError)
			}
		}
		return sign
	}
}

// signOfTexts returns the strongest sign among the texts that occur in value, which is part of e.
func (m *Matcher) signOfTexts(e *event.Event, value string) event.Sign {
	sign := event.NoSign
	for _, p := range m.messagesIn(value) {
		sig := m.set.Signatures[p.signature]
		text := m.set.messages().all[p.index].text
		switch {
		case p.fitScore(m.set, e) == 0:
		case text.isDistinctive(sig):
			return event.ProofOfZiti
		case sig.IsOfGoSDK() && sig.Severity != diagnosis.Info:
			sign = event.AmbiguousSDK
		}
	}
	return sign
}

// isDistinctive reports whether only OpenZiti logs t, a text of sig. Unless t says otherwise, that is true of the Go
// SDK's failures that are long enough to need no source file.
func (t *Text) isDistinctive(sig *Signature) bool {
	if t.Distinctive != nil {
		return *t.Distinctive
	}
	if !sig.IsOfGoSDK() || sig.Severity == diagnosis.Info {
		return false
	}
	return t.File == "" && !t.Generic && t.literalLen() >= minStandaloneTextLen
}

// IsOfGoSDK reports whether sig is about messages of the Go SDK.
func (sig *Signature) IsOfGoSDK() bool { return sig.Program == goSDK }

// StandsAlone reports whether sig, which may be nil, is a user's finding that keeps its title and steps whatever else
// is known about its lines. A copy of a built-in signature, a symptom and a part of a diagnosis are not.
func (sig *Signature) StandsAlone() bool {
	return sig != nil && sig.isUsersOwn && !sig.Symptom && !sig.isUserPremise && sig.IsFinding()
}

// IsBuiltin reports whether sig comes with zlog.
func (sig *Signature) IsBuiltin() bool { return sig.builtin }
