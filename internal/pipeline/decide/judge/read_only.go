package judge

import (
	"cmp"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/effect"
	"zlog/internal/pipeline/decide/finding"
)

// longestReadOnly returns the longest time for which a controller stayed read-only during c. An occurrence can be much
// longer, because it spans upgrades that follow one another.
func (j *judge) longestReadOnly(c *finding.Judged) (longest time.Duration) {
	since := map[string]time.Time{} // by node
	for _, m := range j.Matches {
		switch m.Effect {
		case effect.ReadOnly:
			since[m.Node] = cmp.Or(since[m.Node], m.At)
		case effect.ReadWrite, effect.Started:
			from := since[m.Node]
			if !from.IsZero() && len(diagnosis.Overlapping(c.Occurrences, from, m.At)) > 0 {
				longest = max(longest, m.At.Sub(from))
			}
			delete(since, m.Node)
		}
	}
	return longest
}
