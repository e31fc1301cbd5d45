package judge

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// findWaking returns the nodes whose logs end with a DNS failure that no other log ends with at that time, as a
// laptop's does when it wakes. A log of warnings has no line for the recovery. It needs an hour of a network's logs.
func (j *judge) findWaking(all []*finding.Judged) map[string]bool {
	if len(j.Nodes) <= 2 || j.History == nil {
		return nil
	}
	ends := map[string]time.Time{}
	for i := range j.Nodes {
		_, ends[j.Nodes[i].Name] = j.Span(j.Nodes[i].Name)
	}
	lacksDNS := map[string]bool{}
	for _, c := range all {
		for _, m := range c.Lines {
			if ends[m.Node].Sub(m.LastAt) <= event.Nearby && !lacksDNS[m.Node] {
				lacksDNS[m.Node] = cmp.Or(c.ReasonIn(m), &rules.Reason{}).Class == rules.DNS
			}
		}
	}
	maps.DeleteFunc(ends, func(node string, _ time.Time) bool { return !lacksDNS[node] })
	waking := map[string]bool{}
	for node, end := range ends {
		waking[node] = end.Sub(j.History.Begin()) > time.Hour
		for other, its := range ends {
			if other != node && its.Sub(end).Abs() <= event.Nearby {
				waking[node] = false
			}
		}
	}
	return waking
}

// isCommon reports whether several tunnelers logged a failure only for a moment, at unrelated times, and ran on.
func (j *judge) isCommon(byNode map[string][]*event.Match) bool {
	var brief []health.Outage
	for node, lines := range byNode {
		runs := health.SplitAtGaps(health.Failures(lines), seriesGap)
		if len(runs) == 0 || j.Node(node).Kind != diagnosis.Tunneler {
			continue
		}
		_, end := j.Span(node)
		first := health.Merge(runs[0])
		if first.Last.Sub(first.From) <= event.Nearby && end.Sub(first.Last) > seriesGap {
			brief = append(brief, first)
		}
	}
	slices.SortFunc(brief, health.ByStart)
	return len(health.SplitAtGaps(brief, event.Related)) > familiarAfter
}
