package cluster

import (
	"sort"
	"time"

	"zlog/internal/diagnosis"
)

// maxLaneSpans limits the spans and links in a lane, since a node may restart or lose a link for days on end.
const maxLaneSpans = 500

// Lanes returns the timeline as one lane of spans per node.
func (hist *History) Lanes() diagnosis.Timeline {
	t := diagnosis.Timeline{
		From:  diagnosis.Time{Time: hist.Begin()},
		To:    diagnosis.Time{Time: hist.End()},
		Lanes: []diagnosis.Lane{},
	}
	if len(hist.parts) > 0 {
		for _, p := range hist.parts {
			t.Lanes = append(t.Lanes, p.Lanes().Lanes...)
		}
		return t
	}
	lane := map[string]int{}
	add := func(node string) *diagnosis.Lane {
		if i, ok := lane[node]; ok {
			return &t.Lanes[i]
		}
		lane[node] = len(t.Lanes)
		t.Lanes = append(t.Lanes, diagnosis.Lane{Node: node, Spans: []diagnosis.Span{}, Links: []diagnosis.DownLink{}})
		return &t.Lanes[lane[node]]
	}
	dead, end := hist.nodesDownAfterLogEnd(), hist.End()
	for _, n := range hist.Nodes {
		l := add(n.Name)
		l.Spans = append(l.Spans, n.processSpans(hist.estimateLifetimes(n), end, dead[n.Name])...)
		for _, c := range hist.leaderlessPeriods(n) {
			l.Spans = append(l.Spans, newSpan(c.from, c.to, "seeking", "", "no leader"))
		}
		if hist.kind(n) != diagnosis.Controller { // a router that is down is not the controller's failure
			l.Links = append(l.Links, n.downLinks()...)
		}
		for _, o := range hist.outages(n) {
			if o.to.After(o.from) {
				l.Links = append(l.Links, diagnosis.DownLink{
					From: diagnosis.Time{Time: o.from},
					To:   diagnosis.Time{Time: o.to},
					Peer: hist.unreachablePeerName(o),
					Why:  o.cause(),
				})
			}
		}
	}
	for _, r := range hist.tenures {
		l := add(r.node)
		l.Spans = append(l.Spans, newSpan(r.from, r.to, "leader", r.term, tenureEndDescriptions[r.endReason]))
	}
	for i := range t.Lanes {
		l := &t.Lanes[i]
		sort.SliceStable(l.Spans, func(a, b int) bool { return l.Spans[a].From.Before(l.Spans[b].From.Time) })
		sort.SliceStable(l.Links, func(a, b int) bool { return l.Links[a].From.Before(l.Links[b].From.Time) })
		l.Spans = l.Spans[:min(len(l.Spans), maxLaneSpans)]
		l.Links = l.Links[:min(len(l.Links), maxLaneSpans)]
	}
	return t
}

// exitDescriptions describes how a process exited.
var exitDescriptions = map[ExitKind]string{
	ExitClean:    "stopped cleanly",
	ExitPanic:    "exited with a panic or fatal error",
	ExitAborted:  "exited on SIGQUIT",
	ExitSnapshot: "exited to load a snapshot",
	ExitSilent:   "exited without logging a shutdown",
	ExitInGap:    "exited during a gap in the log",
}

// exitSeenByPeers describes an exit that only the other nodes' logs show.
const exitSeenByPeers = "exited without logging a shutdown; peers got connection refused"

// tenureEndDescriptions describes how a term as leader ended.
var tenureEndDescriptions = map[string]string{
	"stepped-down": "stepped down",
	"stopped":      "stopped",
	"gone":         "exited",
	"newer":        "replaced by a new leader",
	"log-end":      "still leader at the end of its log",
	"unseen":       "according to a follower's log",
}

// nodesDownAfterLogEnd returns the nodes whose logs end and whose peers get connection refused from then on.
func (hist *History) nodesDownAfterLogEnd() map[string]bool {
	out := map[string]bool{}
	for _, f := range hist.Facts {
		if f.Signature == "fact:killed" && f.Capture("away") == "to the end" {
			out[f.Node] = true
		}
	}
	return out
}

// processSpans returns the spans in which the node's process ran, and those between them. The state after the end of
// the log is unknown, unless peers found the node dead.
func (n *Node) processSpans(runs []estimatedLifetime, end time.Time, dead bool) []diagnosis.Span {
	var out []diagnosis.Span
	for i, r := range runs {
		from := r.From
		if i == 0 && n.First.Before(from) && !n.First.IsZero() {
			from = n.First
		}
		out = append(out, newSpan(from, r.To, "up", "", exitDescriptions[r.Exit]))
		next, state := end, "down"
		if i+1 < len(runs) {
			next = runs[i+1].From
		} else if r.Exit == ExitLogEnd && !dead {
			state = "unseen"
		}
		why := exitDescriptions[r.Exit]
		if r.Exit == ExitLogEnd && dead {
			why = exitSeenByPeers
		}
		if state == "unseen" {
			why = "log ends"
		}
		if r.exitUnknown {
			state, why = "unseen", "exited at some point without logging a shutdown"
		}
		if next.Sub(r.To) > 100*time.Millisecond {
			out = append(out, newSpan(r.To, next, state, "", why))
		}
	}
	return out
}

func newSpan(from, to time.Time, state, term, why string) diagnosis.Span {
	if to.Before(from) {
		to = from
	}
	return diagnosis.Span{
		From:  diagnosis.Time{Time: from},
		To:    diagnosis.Time{Time: to},
		State: state,
		Term:  term,
		Why:   why,
	}
}

func (hist *History) unreachablePeerName(o *outage) string {
	if o.peer != nil {
		return o.peer.Name
	}
	return o.id
}

func (o *outage) cause() string {
	switch {
	case o.refused > 0:
		return "refused"
	case o.timeouts > 0:
		return "timeout"
	}
	return "missed"
}
