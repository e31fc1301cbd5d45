package health

import (
	"time"

	"zlog/internal/data/event"
)

// Noise is the rate at which a failure is harmless.
type Noise struct {
	Times int
	In    time.Duration // 0 for the whole log
	// Groups splits some lines into those that are counted together.
	Groups func([]*event.Match) map[string][]*event.Match
}

// exceededBy returns the lines of a log that are too frequent to be noise. If the log is too short to show that they
// are rare, they all count as too frequent, unless assumeRare is set.
func (n *Noise) exceededBy(lines []*event.Match, log *Log, assumeRare bool) map[*event.Match]bool {
	if n == nil {
		return nil
	}

	out := map[*event.Match]bool{}
	for _, group := range n.Groups(lines) {
		quiet := log.End.Sub(group[len(group)-1].LastAt)
		tooShort := !assumeRare && (log.End.Sub(log.Begin) < n.In || quiet < n.In/10)

		var first, marked, count int
		for i, m := range group {
			count += m.CountWithin(n.In)
			for ; n.In > 0 && first < i && m.LastAt.Sub(group[first].At) > n.In; first++ {
				count -= group[first].CountWithin(n.In)
			}
			if count > n.Times || tooShort {
				for marked = max(marked, first); marked <= i; marked++ {
					out[group[marked]] = true
				}
			}
		}
	}
	return out
}
