package link

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/pipeline/decide/finding"
)

// maxEventLag is how far apart two current Kubernetes events may have been last seen. After a burst, client-go records
// one event about an object every five minutes (tools/record/events_cache.go).
const maxEventLag = 10 * time.Minute

// isOlderEvent reports whether kubectl last saw the events of c long before those of other. Events have ages instead of
// times.
func isOlderEvent(c, other *finding.Linked) bool {
	ages := eventAges(c)
	if len(ages) == 0 {
		return false
	}
	otherAges := eventAges(other)
	return len(otherAges) > 0 && slices.Min(ages)-slices.Min(otherAges) > maxEventLag
}

// latestEvent returns c, unless a finding of equal rank rests on much newer Kubernetes events.
func latestEvent(c *finding.Linked, all []*finding.Linked) *finding.Linked {
	for _, o := range all {
		if o.Scope == c.Scope && o.Role == c.Role && o.Severity == c.Severity && isOlderEvent(c, o) {
			c = o
		}
	}
	return c
}

// eventAges returns the ages of the lines of c, or nil unless each line has one.
func eventAges(c *finding.Linked) (ages []time.Duration) {
	for _, m := range c.Lines {
		age, err := diagnosis.ParseEventAge(m.Capture(capture.Age))
		if err != nil {
			return nil
		}
		ages = append(ages, age)
	}
	return ages
}
