package diagnose

import (
	"slices"
	"strings"
	"time"

	"zlog/internal/event"
)

// matchTimes returns the sorted times of the lines that match the signatures in ids, grouped by the subjectKey of their
// node and the captures named in same. An ID that starts with "effect:" stands for all signatures with that effect.
func (s *solver) matchTimes(ids, same []string) map[string][]time.Time {
	key := strings.Join(ids, " ") + "\x00" + strings.Join(same, " ")
	if known := s.times[key]; known != nil {
		return known
	}
	out := map[string][]time.Time{}
	s.times[key] = out
	for _, id := range ids {
		matches := s.byID[id]
		if name, ok := strings.CutPrefix(id, "effect:"); ok {
			matches = s.matchesByEffect()[name]
		}
		for _, m := range matches {
			v := subjectKey(m, same)
			out[v] = append(out[v], m.At, m.LastAt)
			// In a very large log, one match stands for hours of lines about any subject. Assume an even spread.
			if span := m.LastAt.Sub(m.At); span > backoffGap {
				v = subjectKey(&event.Match{Node: m.Node}, same)
				step := max(time.Minute, span/time.Duration(max(1, m.Count)))
				for at := m.At.Add(step); at.Before(m.LastAt); at = at.Add(step) {
					out[v] = append(out[v], at)
				}
			}
		}
	}
	for _, list := range out {
		slices.SortFunc(list, time.Time.Compare)
	}
	return out
}

// restartTimes returns the times, in order, at which any program started or stopped.
func (s *solver) restartTimes() []time.Time {
	if s.restarts == nil {
		for _, node := range s.matchTimes(slices.Concat(startEffects, stopEffects), nil) {
			s.restarts = append(s.restarts, node...)
		}
		slices.SortFunc(s.restarts, time.Time.Compare)
	}
	return s.restarts
}

// subjectKey returns a key made of the node of m and the values of the captures named in same.
func subjectKey(m *event.Match, same []string) string {
	out := m.Node
	for _, name := range same {
		out += "\x00" + m.Capture(name)
	}
	return out
}

// anyBetween reports whether one of the sorted times is in [from, to].
func anyBetween(when []time.Time, from, to time.Time) bool {
	i, _ := slices.BinarySearchFunc(when, from, time.Time.Compare)
	return i < len(when) && !when[i].After(to)
}

// logSpan returns the start and end of a node's log.
func (s *solver) logSpan(node string) (from, to time.Time) {
	if s.spans == nil {
		s.spans = s.findLogSpans()
	}
	of := s.spans[node]
	return of[0], of[1]
}

func (s *solver) findLogSpans() map[string][2]time.Time {
	all := map[string][2]time.Time{}
	for _, m := range s.input.Matches {
		if m.At.IsZero() {
			continue
		}
		of := all[m.Node]
		if of[0].IsZero() || m.At.Before(of[0]) {
			of[0] = m.At
		}
		if m.LastAt.After(of[1]) {
			of[1] = m.LastAt
		}
		all[m.Node] = of
	}
	if s.input.End == nil {
		return all
	}
	for node, of := range all { // the log may continue after its last match
		if end := s.input.End(node); end.After(of[1]) {
			all[node] = [2]time.Time{of[0], end}
		}
	}
	return all
}

// matchesByEffect returns the matches grouped by effect.
func (s *solver) matchesByEffect() map[string][]*event.Match {
	if s.byEffect == nil {
		s.byEffect = map[string][]*event.Match{}
		for _, m := range s.input.Matches {
			if m.Effect != "" {
				s.byEffect[string(m.Effect)] = append(s.byEffect[string(m.Effect)], m)
			}
		}
	}
	return s.byEffect
}
