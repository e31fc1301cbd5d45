package judge

import (
	"slices"
	"time"

	"zlog/internal/decide/finding"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/textutil"
)

// BriefFailures are the episodes in one cluster that ended too soon to be a problem.
type BriefFailures []episode

// Summarize returns the summary of the failures, or nil if there are none. It leaves out isolated lines, and the
// failures of a node during an incident that affects it.
func (brief BriefFailures) Summarize(found []*finding.Candidate) *diagnosis.Interruptions {
	var sum *diagnosis.Interruptions
	brief = slices.DeleteFunc(brief, func(e episode) bool {
		return e.end == stillOpen && e.last.Equal(e.from) || slices.ContainsFunc(found, e.isPartOf)
	})
	for i := range brief {
		brief[i].last = event.Later(brief[i].last, brief[i].until)
	}
	for _, run := range splitAtGaps(joinByNode(brief), 0) {
		e := mergeEpisodes(run)
		if e.last.Sub(e.from) < time.Second {
			continue
		}
		one := &diagnosis.Interruptions{Count: 1, LongestMS: e.last.Sub(e.from).Milliseconds(),
			First: diagnosis.Time{Time: e.from}, Last: diagnosis.Time{Time: e.last}}
		for _, m := range e.lines {
			one.Signatures = append(one.Signatures, m.Signature)
		}
		slices.Sort(one.Signatures)
		one.Signatures = slices.Compact(one.Signatures)
		sum = sum.Merge(one)
	}
	return sum
}

// joinByNode joins the episodes of each node that follow each other closely, as the successive messages about one
// interruption do. The result is in order.
func joinByNode(episodes []episode) (joined []episode) {
	byNode := map[string][]episode{}
	for _, e := range slices.SortedStableFunc(slices.Values(episodes), byStart) {
		if len(e.lines) > 0 {
			byNode[e.lines[0].Node] = append(byNode[e.lines[0].Node], e)
		}
	}
	for _, node := range textutil.SortedKeys(byNode) {
		for _, run := range splitAtGaps(byNode[node], event.Nearby) {
			joined = append(joined, mergeEpisodes(run))
		}
	}
	slices.SortStableFunc(joined, byStart)
	return joined
}

// isPartOf reports whether e occurred during an incident that c leads, on a node that the incident affects.
func (e *episode) isPartOf(c *finding.Candidate) bool {
	if c.Incident == nil || len(e.lines) == 0 || !diagnosis.AnyOverlaps(c.Occurrences, e.from, e.last) {
		return false
	}
	node := e.lines[0].Node
	return slices.Contains(c.Nodes, node) || slices.Contains(c.Incident.Dialers.Names(), node)
}
