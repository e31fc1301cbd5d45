package streams

import (
	"slices"

	"zlog/internal/data/event"
)

// A wholeLog stands for the rotated files of a log as if they were one, or else for a single stream.
type wholeLog struct {
	*candidate
	isRotated bool
	differs   map[*wholeLog]bool // cache for differsFrom
}

// joinRotated sets the whole log of each candidate.
func joinRotated(all []*candidate) {
	byLog := map[Log][]*candidate{}
	for _, c := range all {
		byLog[c.Log] = append(byLog[c.Log], c)
		c.whole = &wholeLog{candidate: c}
	}
	for _, files := range byLog {
		if slices.ContainsFunc(files, func(c *candidate) bool { return c.Source != files[0].Source }) {
			whole := &wholeLog{candidate: concatenate(files), isRotated: true}
			for _, c := range files {
				c.whole = whole
			}
		}
	}
}

// concatenate returns a candidate with the period and the samples of several, and otherwise like the first.
func concatenate(files []*candidate) *candidate {
	piece := *files[0].Piece
	slices.SortStableFunc(files, func(a, b *candidate) int { return a.First.Compare(b.First) })
	piece.Records = 0
	f := &piece.Fingerprint
	f.Samples = nil
	for _, c := range files {
		samples := c.Fingerprint.Samples
		if len(samples) == 0 {
			continue
		}
		if len(f.Samples) == 0 {
			piece.First, f.Head = c.First, c.Fingerprint.Head
		} else if f.Samples[len(f.Samples)-1].Time/1000 == samples[0].Time/1000 { // that second began in the older file
			samples = samples[1:]
		}
		piece.Last = event.Later(piece.Last, c.Last)
		piece.Records += c.Records
		f.Samples = append(f.Samples, samples...)
		f.Stride = max(f.Stride, c.Fingerprint.Stride)
	}
	return &candidate{Piece: &piece, source: files[0].source}
}

// differsFrom reports whether two logs, of which at least one is rotated, would not count as copies if each were in one
// file. Both must have samples.
func (l *wholeLog) differsFrom(o *wholeLog) bool {
	if !l.isRotated && !o.isRotated {
		return false
	}
	if l.Records > o.Records {
		l, o = o, l
	}
	if l.differs == nil {
		l.differs = map[*wholeLog]bool{}
	}
	if _, known := l.differs[o]; !known {
		stride := max(l.Fingerprint.Stride, o.Fingerprint.Stride)
		matching, _ := compareSamples(l.Fingerprint, o.Fingerprint, stride)
		l.differs[o] = !l.samplesMatch(o.candidate, matching, stride)
	}
	return l.differs[o]
}
