package streams

import "slices"

// A rotatedLog holds the streams of a log that has several files, or else a single stream.
type rotatedLog struct {
	streams []*candidate
	differs map[*rotatedLog]bool // cache for differsFrom
}

// groupRotated sets the log of each candidate.
func groupRotated(all []*candidate) {
	byLog := map[Log][]*candidate{}
	for _, c := range all {
		byLog[c.Log] = append(byLog[c.Log], c)
		c.log = &rotatedLog{streams: []*candidate{c}}
	}
	for _, streams := range byLog {
		if slices.ContainsFunc(streams, func(c *candidate) bool { return c.Source != streams[0].Source }) {
			log := &rotatedLog{streams: streams}
			for _, c := range streams {
				c.log = log
			}
		}
	}
}

// differsFrom reports whether two logs, of which at least one is rotated, are too different as a whole to be copies.
func (l *rotatedLog) differsFrom(o *rotatedLog) bool {
	if len(l.streams)+len(o.streams) == 2 {
		return false
	}
	if _, known := l.differs[o]; !known {
		if l.differs == nil {
			l.differs = map[*rotatedLog]bool{}
		}
		l.differs[o] = l.compare(o)
	}
	return l.differs[o]
}

func (l *rotatedLog) compare(o *rotatedLog) (differs bool) {
	var matching, compared int
	for _, a := range l.streams {
		for _, b := range o.streams {
			if !overlapInTime(a.Piece, b.Piece) || min(len(a.Fingerprint.Samples), len(b.Fingerprint.Samples)) == 0 {
				continue
			}
			same, conflict := compareSamples(a.Fingerprint, b.Fingerprint, 1)
			if conflict {
				return true
			}
			sparser, _ := commonSeconds(a.Fingerprint, b.Fingerprint, 1)
			matching += same
			compared += sparser
		}
	}
	return matching*100 < minMatchingPercent*compared
}
