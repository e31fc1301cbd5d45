package logstore

import (
	"time"

	"zlog/internal/data/event"
)

const (
	minSilence = 10 * time.Minute

	// minActivityBuckets is how much history it takes to call a pause unusual.
	minActivityBuckets = 20
)

// Activity summarizes how regularly a log is written. An idle cluster may log only every few minutes, so silence is
// judged against the log's own longest pause rather than a fixed timeout.
type Activity struct {
	Last         time.Time
	LongestPause time.Duration
}

// ActivityByNode returns the activity for each value of Bucket.Node. The buckets must be in time order.
func ActivityByNode(buckets []Bucket) map[string]*Activity {
	byNode := map[string]*Activity{}
	for _, b := range buckets {
		if byNode[b.Node] == nil {
			byNode[b.Node] = &Activity{Last: b.First}
		}
		byNode[b.Node].add(b)
	}
	return byNode
}

// Silent reports whether the log has been quiet for unusually long at the given time. A nil Activity is not silent.
func (a *Activity) Silent(at time.Time) bool {
	return a != nil && at.Sub(a.Last) > max(minSilence, 3*a.LongestPause)
}

func (a *Activity) add(b Bucket) {
	a.LongestPause = max(a.LongestPause, b.First.Sub(a.Last))
	a.Last = event.Later(a.Last, b.Last)
}

// silentSince returns the time of the last line if all nodes together are silent now, and otherwise the zero time.
func silentSince(buckets []Bucket, now time.Time) time.Time {
	if len(buckets) < minActivityBuckets {
		return time.Time{}
	}
	a := &Activity{Last: buckets[0].First}
	for _, b := range buckets {
		a.add(b)
	}
	if !a.Silent(now) {
		return time.Time{}
	}
	return a.Last
}
