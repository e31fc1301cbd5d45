package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// BriefFailures lists the episodes in one cluster that are too brief to be an outage.
type BriefFailures []health.Outage

// Bursts returns the interruptions in order, each up to its recovery. Episodes that overlap are one interruption.
func (brief BriefFailures) Bursts() (bursts []health.Outage) {
	brief = slices.DeleteFunc(slices.Clone(brief), func(e health.Outage) bool {
		return e.End == health.Open && e.Last.Equal(e.From) // a single line without an end
	})
	for i := range brief {
		brief[i].Last = event.Later(brief[i].Last, brief[i].Until)
	}

	for _, run := range health.SplitAtGaps(joinByNode(brief), 0) {
		bursts = append(bursts, health.Merge(run))
	}
	return bursts
}

// Summarize returns the summary of the interruptions, or nil if there are none. It leaves out the episodes on a node
// that an incident affected at that time.
func (brief BriefFailures) Summarize(found []*finding.Linked) (sum *diagnosis.Interruptions) {
	brief = slices.DeleteFunc(brief, func(e health.Outage) bool {
		return slices.ContainsFunc(found, func(c *finding.Linked) bool { return isPartOf(&e, c) })
	})

	var unrecovered time.Time
	for _, e := range brief {
		if e.End == health.Unobserved {
			unrecovered = event.Later(unrecovered, event.Later(e.Last, e.Until))
		}
	}

	for _, e := range brief.Bursts() {
		isUnrecovered := !unrecovered.Before(e.From) && !unrecovered.After(e.Last)
		if e.Last.Sub(e.From) < time.Second && !isUnrecovered {
			continue
		}

		one := &diagnosis.Interruptions{Count: 1, LongestMS: e.Last.Sub(e.From).Milliseconds(),
			First: diagnosis.Time{Time: e.From}, Last: diagnosis.Time{Time: e.Last}}
		if isUnrecovered {
			one.Unrecovered.Time = unrecovered
		}
		for _, m := range e.Lines {
			one.Signatures = append(one.Signatures, m.Signature)
		}
		slices.Sort(one.Signatures)
		one.Signatures = slices.Compact(one.Signatures)
		sum = sum.Merge(one)
	}
	return sum
}

// joinByNode joins the episodes of each node that are less than a minute apart, because one interruption produces
// several kinds of message. The result is in order.
func joinByNode(episodes []health.Outage) (joined []health.Outage) {
	byNode := map[string][]health.Outage{}
	for _, e := range episodes {
		if len(e.Lines) > 0 {
			byNode[e.Lines[0].Node] = append(byNode[e.Lines[0].Node], e)
		}
	}

	for _, node := range textutil.SortedKeys(byNode) {
		slices.SortFunc(byNode[node], health.ByStart)
		for _, run := range health.SplitAtGaps(byNode[node], event.Nearby) {
			joined = append(joined, health.Merge(run))
		}
	}
	slices.SortFunc(joined, health.ByStart)
	return joined
}

// isPartOf reports whether the episode e occurred during an incident that c leads, on a node that the incident affects.
func isPartOf(e *health.Outage, c *finding.Linked) bool {
	if c.Incident == nil || len(e.Lines) == 0 || !diagnosis.AnyOverlaps(c.Occurrences, e.From, e.Last) {
		return false
	}

	node := e.Lines[0].Node
	return slices.Contains(c.Nodes, node) || slices.Contains(c.Incident.Dialers.Names(), node)
}

// isInterruption reports whether g is no outage after all. All its failures must be provisional, which means that they
// count only because their own logs end. Either another log must then show the recovery, or g must be one stray
// failure.
func (g *group) isInterruption() bool {
	isProvisional := func(f *finding.Failure) bool { return !f.Of.ProvisionalAt.IsZero() }
	if !generic.Every(g.Members, isProvisional) {
		return false
	}

	recoveredElsewhere := g.Status == diagnosis.Resolved && g.Lead().LastOccurrence().Status != diagnosis.Resolved
	isStray := len(g.Members) == 1 && g.Lead().Of.Stray
	return recoveredElsewhere || isStray
}

// episode converts g, which is only an interruption, to an episode for BriefFailures.
func (g *group) episode() health.Outage {
	e := health.Outage{From: g.start, Last: g.Last.Time, Until: g.End(), End: health.PeerSuccess}
	if g.Status != diagnosis.Resolved {
		e.End = health.Unobserved
	}
	for _, f := range g.Members {
		e.Lines = append(e.Lines, f.Lines...)
	}
	return e
}
