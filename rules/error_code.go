package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// A codeTable explains the errors that some messages give as a number.
//
//	cannot enroll: -4
//	error enrolling agent ([POST /agent/enroll][401] enrollUnauthorized)
type codeTable struct {
	Pattern string `yaml:"pattern"` // matches a message with such a code, which is its first group
	Rules   Terms  `yaml:"rules"`   // per code, the reason or the signature that explains it
}

// indexCodes returns the rules of all code tables as reasons, by ID.
func (s *Set) indexCodes() map[string]*Reason {
	reasons := map[string]*Reason{}
	for _, table := range s.clues.Codes {
		for _, code := range table.Rules {
			reasons[code.Value] = s.reasonByID[code.Value]
			if sig := s.byID[code.Value]; sig != nil {
				reasons[code.Value] = sig.asReason()
			}
		}
	}
	return reasons
}

// asReason returns the advice of sig as that for the inner error of another message.
func (sig *Signature) asReason() *Reason {
	return &Reason{
		ID: sig.ID, Summary: diagnosis.LowerFirstWord(sig.Title), Texts: sig.Texts,
		Meaning: sig.Meaning, ResolvedMeaning: sig.ResolvedMeaning,
		SeeAlso: sig.SeeAlso, Causes: sig.Causes, Steps: sig.Steps,
	}
}

// reasonOfCode returns the reason for the error code in text, or nil.
func (s *Set) reasonOfCode(text string) *Reason {
	for _, table := range s.clues.Codes {
		code := fastre.Cached(table.Pattern).FirstGroup(text)
		if i := slices.IndexFunc(table.Rules, func(t Term) bool { return t.Name == code }); i >= 0 {
			return s.codeReasons()[table.Rules[i].Value]
		}
	}
	return nil
}

// reasonOfSpelledCode returns the reason for a code whose words end a line of sig, or nil. Words that sig itself
// mentions are left to sig.
//
//	failed to create channel TLS context: error loading TLS key
func (s *Set) reasonOfSpelledCode(sig *Signature, line string) *Reason {
	ends := func(t Text) bool { return strings.HasSuffix(line, t.Text) && !sig.mentions(t.Text) }
	for _, table := range s.clues.Codes {
		for _, code := range table.Rules {
			own := s.byID[code.Value]
			if own != nil && s.canAppearIn(own.Program, sig.Program) && slices.ContainsFunc(own.Texts, ends) {
				return s.codeReasons()[own.ID]
			}
		}
	}
	return nil
}
