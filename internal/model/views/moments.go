package views

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// moment is a timeline event with its rank in a short timeline.
type moment struct {
	diagnosis.Moment
	weight int
}

// Weights of moments.
const (
	detail = iota // only in the full timeline
	routine
	notable
	alarming
)

// MomentsOf returns the timeline in estimated order, with repeated events folded. Unless node is empty, it returns only
// the part that is about that node, with its own times and lines.
func (v *Views) MomentsOf(node string) []diagnosis.Moment {
	var out []diagnosis.Moment
	for _, m := range v.foldedMoments(node) {
		out = append(out, m.Moment)
	}
	return out
}

// latestMomentsKept is how many of the latest moments a short timeline always keeps, because they show the current
// state.
const latestMomentsKept = 3

// KeyMoments returns at most n moments in time order, and the number omitted. It keeps the latest and the most
// important ones. Moments from a minute before one of the problems to 30 seconds after it weigh more, most of all for
// the first problem. The last starts and exits before that problem are always kept.
func (v *Views) KeyMoments(n int, problems []diagnosis.Occurrence) (moments []diagnosis.Moment, omitted int) {
	all := v.foldedMoments("")
	order := make([]int, 0, len(all))
	for i, m := range all {
		if m.weight == detail {
			continue
		}
		for k := range problems {
			if problems[k].Overlaps(m.Time.Add(-30*time.Second), m.Time.Add(time.Minute)) {
				m.weight += 1 + max(0, 1-k)
				break
			}
		}
		order = append(order, i)
	}

	if len(problems) > 0 {
		promoteChangesBefore(all, problems[0].From.Time)
	}

	end := len(order) - min(latestMomentsKept, n, len(order))
	first, last := order[:end], order[end:]
	slices.SortStableFunc(first, func(a, b int) int { return cmp.Compare(all[b].weight, all[a].weight) })
	keep := slices.Concat(first[:min(len(first), n-len(last))], last)
	slices.Sort(keep)

	moments = []diagnosis.Moment{}
	for _, i := range keep {
		moments = append(moments, all[i].Moment)
	}
	return moments, len(order) - len(keep)
}

// promoteChangesBefore ranks the last starts and exits of processes shortly before a time above all other moments.
func promoteChangesBefore(all []*moment, start time.Time) {
	const maxChanges, window = 3, 15 * time.Minute
	found := 0
	for _, m := range slices.Backward(all) {
		isChange := m.Kind == diagnosis.ProcessStarted || m.Kind == diagnosis.ProcessExited
		if !isChange || found >= maxChanges {
			continue
		}
		if m.Time.Before(start) && start.Sub(m.Time.Time) <= window {
			m.weight = math.MaxInt
			found++
		}
	}
}

// foldedMoments returns the moments of the time range in order, of one node unless that is empty. Events of different
// clusters are never folded together.
func (v *Views) foldedMoments(node string) []*moment {
	isExcluded := func(m *moment) bool {
		tooEarly := !m.Time.IsZero() && m.Time.Before(v.Since)
		ofOtherNode := node != "" && m.Node != node
		return tooEarly || ofOtherNode
	}

	var all []*moment
	for _, p := range v.clusters() {
		all = append(all, foldMoments(slices.DeleteFunc(p.collectMoments(), isExcluded))...)
	}
	slices.SortStableFunc(all, func(a, b *moment) int { return a.Time.Compare(b.Time.Time) })
	return all
}

// foldWindow is how close in time identical moments must be to be folded into one.
const foldWindow = 10 * time.Second

// foldMoments merges repeats on one node into a count, and identical moments on several nodes into one. It does not
// merge moments if that would reorder a node's events. A merged moment has the time of its first node, and says how
// much later the others followed, if that is more than the clocks' accuracy of one second.
func foldMoments(in []*moment) []*moment {
	out := in[:0]
	spread := map[*moment]time.Duration{}
	others := map[*moment]map[string]bool{} // the nodes that were merged into a moment
	for _, m := range in {
		joined := false
		for i := len(out) - 1; i >= 0 && m.Time.Sub(out[i].Time.Time) < foldWindow; i-- {
			earlier := out[i]
			own := others[earlier][m.Node] || earlier.isOnNode(m.Node)
			if earlier.What != m.What && own && !earlier.Time.Equal(m.Time.Time) {
				break
			}
			if earlier.What != m.What {
				continue
			}

			joined = true
			if own {
				earlier.Count += m.Count
			} else {
				if others[earlier] == nil {
					others[earlier] = map[string]bool{}
				}
				others[earlier][m.Node] = true
				spread[earlier] = m.Time.Sub(earlier.Time.Time)
			}
			break
		}
		if !joined {
			out = append(out, m)
		}
	}

	for m, d := range spread {
		nodes := append(strings.Split(m.Node, ", "), textutil.SortedKeys(others[m])...)
		slices.Sort(nodes)
		m.Node = strings.Join(nodes, ", ")
		if d >= time.Second {
			m.What += ", all within " + textutil.ParsableDuration((d + time.Second - 1).Truncate(time.Second))
		}
	}
	return out
}

// isOnNode reports whether m.Node is name, or a list such as "ctrl1, ctrl2" that has name in it.
func (m *moment) isOnNode(name string) bool {
	if m.Node == name {
		return true
	}
	// The first test saves splitting most lists.
	return strings.Contains(m.Node, name) && slices.Contains(strings.Split(m.Node, ", "), name)
}
