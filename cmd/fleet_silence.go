package cmd

import (
	"time"

	"zlog/internal/logstore"
)

// habit is how a cluster writes: a cluster is silent if it has written nothing for much longer than it ever paused before. A quiet
// cluster writes a line every few minutes at best, so no fixed time would do.
type habit struct {
	last  time.Time
	pause time.Duration // the longest, between two lines
}

const (
	mostHabit    = 6 * time.Hour // that are looked at, at least
	habitBuckets = 500           // for which the lines are counted
	leastSilence = 10 * time.Minute
)

// habitsOf gives the habits of the clusters that buckets are of, which are in the order of time.
func habitsOf(buckets []logstore.Bucket) map[string]*habit {
	out := map[string]*habit{}
	for _, b := range buckets {
		h := out[b.Node]
		if h == nil {
			h = &habit{last: b.First}
			out[b.Node] = h
		}
		h.add(b)
	}
	return out
}

func (h *habit) add(b logstore.Bucket) {
	h.pause = max(h.pause, b.First.Sub(h.last))
	if b.Last.After(h.last) {
		h.last = b.Last
	}
}

// habitOfSome is how many stretches with lines tell how a log is written: of fewer a long pause may be nothing unusual.
const habitOfSome = 20

// silentSince gives when the last line was written if none has come up to now, for much longer than ever before; else the zero time.
func silentSince(written []logstore.Bucket, now time.Time) time.Time {
	if len(written) < habitOfSome {
		return time.Time{}
	}
	h := &habit{last: written[0].First}
	for _, b := range written {
		h.add(b)
	}
	if !h.silent(now) {
		return time.Time{}
	}
	return h.last
}

// silent says whether a cluster has fallen silent by a time.
func (h *habit) silent(at time.Time) bool { return at.Sub(h.last) > max(leastSilence, 3*h.pause) }
