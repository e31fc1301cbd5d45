package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// IsEcho reports whether the signature with an ID only repeats the failed attempt that sig reports.
func (s *Set) IsEcho(id string, sig *Signature) bool {
	op := s.Operation(sig.Operation)
	return op != nil && slices.Index(op.Echoes, id) > slices.Index(op.Echoes, sig.ID)
}

// Wraps reports whether outer is logged because the operation of inner, or a special case of it, has failed.
func (s *Set) Wraps(outer, inner *Signature) bool {
	op := s.Operation(outer.Operation)
	if op == nil || op.Wraps == "" {
		return false
	}

	if wrapped := s.Operation(op.Wraps); wrapped != nil && slices.Contains(wrapped.Echoes, inner.ID) {
		return true
	}
	return strings.HasPrefix(inner.Operation, op.Wraps) && inner.Severity.Rank() >= diagnosis.Error.Rank()
}

// IsIndependentAttempt reports whether sig is the error of an attempt that does not affect others.
func (s *Set) IsIndependentAttempt(sig *Signature) bool {
	op := s.Operation(sig.Operation)
	return op != nil && op.Independent && !s.SpoilsRetries(sig)
}

// SpoilsRetries reports whether sig, which may be nil, is the error of an attempt that makes the later ones fail too.
func (s *Set) SpoilsRetries(sig *Signature) bool {
	if sig == nil {
		return false
	}
	op := s.Operation(sig.Operation)
	return op != nil && slices.Contains(op.SpoiledBy, sig.ID)
}
