package parser

import "time"

// noteCutoff updates diagnosis.Source.QuietFor with a line of st at the given time.
func (a *recordAssembler) noteCutoff(st *stream, at timestamp) {
	if a.cutoff == nil {
		return
	}

	quiet := a.cutoff(a.source.Name, st.id).Sub(at.time())
	if s := &a.source; quiet >= 0 && (!s.PrecedesCutoff || quiet < s.QuietFor) {
		s.PrecedesCutoff = true
		s.QuietFor = quiet
	}
}

// spansCutoff reports whether Options.Cutoff falls among some records of the root stream, from first to last.
func (a *recordAssembler) spansCutoff(first, last timestamp) bool {
	if a.cutoff == nil {
		return false
	}

	cutoff := a.cutoff(a.source.Name, a.root.id)
	return !cutoff.Before(first.time()) && cutoff.Before(last.time())
}

// A Cutoff returns the end of the time range that was asked about, on the clock of a stream.
type Cutoff func(source, stream string) time.Time
