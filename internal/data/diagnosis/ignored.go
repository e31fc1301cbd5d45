package diagnosis

import (
	"slices"
	"time"
)

// LineSet is a set of line numbers, with one bit for each.
type LineSet []uint64

// Add adds n lines, starting with first.
func (s *LineSet) Add(first, n int) {
	for line := first; line < first+n; line++ {
		for len(*s) <= line/64 {
			*s = append(*s, 0)
		}
		(*s)[line/64] |= 1 << (line % 64)
	}
}

// Remove removes n lines, starting with first.
func (s LineSet) Remove(first, n int) {
	for line := first; line < first+n && line/64 < len(s); line++ {
		s[line/64] &^= 1 << (line % 64)
	}
}

// Has reports whether line is in s.
func (s LineSet) Has(line int) bool {
	return line >= 0 && line/64 < len(s) && s[line/64]&(1<<(line%64)) != 0
}

// UnfamiliarWriter is a program that zlog does not know and has ignored, although rules match its errors.
type UnfamiliarWriter struct {
	Name   string `json:"name" text:"log"` // its syslog tag, container or pod; "" for the source itself
	Errors int    `json:"errors"`          // the warnings, errors and crashes that rules match
	// MayBeZiti is set if it repeats an error of the Go SDK, or crashed in a library that OpenZiti uses.
	MayBeZiti bool `json:"may_be_openziti"`

	Suspect []SuspectPeriod `json:"-" clone:"drop"` // the periods that are the reason for MayBeZiti
}

// A SuspectPeriod is a time in which an ignored program failed as OpenZiti does. It is zero if the lines have no date.
type SuspectPeriod struct{ From, To time.Time }

// HasPossibleZitiWriter reports whether an ignored program may be, or embed, an OpenZiti program.
func (s *Source) HasPossibleZitiWriter() bool {
	return slices.ContainsFunc(s.Unfamiliar, func(w UnfamiliarWriter) bool { return w.MayBeZiti })
}

// OwnLines returns the number of lines that are not other programs'.
func (s *Source) OwnLines() int { return s.Lines - s.Ignored }

// IsIgnored reports whether the source has lines of other programs, and nothing of or about OpenZiti.
func (s *Source) IsIgnored() bool {
	hasOwn := slices.ContainsFunc(s.Streams, func(st Stream) bool { return !st.Workload.IsOtherUnit() })
	return s.Ignored > 0 && s.Events+s.Unparsed == 0 && s.First.IsZero() && !hasOwn && !s.IsDump
}
