package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/connection"
	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// maxLaneSpans limits the spans and links in a lane, since a node may restart or lose a link for days on end.
const maxLaneSpans = 500

// Lanes returns the timeline as one lane of spans per node that has a log or is involved in an incident.
func (hist *History) Lanes() diagnosis.Timeline {
	t := diagnosis.Timeline{
		From:  diagnosis.Time{Time: hist.Begin()},
		To:    diagnosis.Time{Time: hist.End()},
		Lanes: []diagnosis.Lane{},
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
	for _, p := range hist.Parts() {
		p.fillLanes(add)
	}
	for i := range hist.incidents {
		for _, node := range textutil.SortedKeys(hist.incidents[i].Parts) {
			if _, has := lane[node]; !has && hist.incidents[i].Listed {
				l := add(node)
				l.Spans = append(l.Spans, newSpan(hist.Begin(), hist.End(), "unseen", "", "no log under this name"))
			}
		}
	}
	var witnessed []laneLink
	for _, p := range hist.Parts() {
		for _, n := range p.Nodes {
			for _, k := range p.downLinks(n) {
				if k.lane == n.Name || hist.node(k.lane) == nil { // a peer's own log fills its lane
					l := add(k.lane)
					l.Links = append(l.Links, k.DownLink)
				} else {
					witnessed = append(witnessed, k)
				}
			}
		}
	}
	for _, k := range witnessed {
		backdate(add(k.lane).Links, k.DownLink)
	}
	for i := range t.Lanes {
		l := &t.Lanes[i]
		sort.SliceStable(l.Spans, func(a, b int) bool { return l.Spans[a].From.Before(l.Spans[b].From.Time) })
		sort.SliceStable(l.Links, func(a, b int) bool { return l.Links[a].From.Before(l.Links[b].From.Time) })
		l.Spans = l.Spans[:min(len(l.Spans), maxLaneSpans)]
		l.Links = l.Links[max(0, len(l.Links)-maxLaneSpans):]
		l.Incidents = hist.incidentSpans(l.Node)
	}
	return t
}

// backdate moves the start of a loss among links to when its other end noticed it, if that was earlier.
func backdate(links []diagnosis.DownLink, other diagnosis.DownLink) {
	i := slices.IndexFunc(links,
		func(l diagnosis.DownLink) bool { return l.Peer == other.Peer && l.To.After(other.From.Time) })
	if i >= 0 && links[i].From.After(other.From.Time) && links[i].From.Before(other.To.Time) {
		links[i].From = other.From
	}
}

// fillLanes adds the spans of the nodes of one cluster to the lanes that laneOf returns.
func (hist *History) fillLanes(laneOf func(node string) *diagnosis.Lane) {
	dead, end := hist.nodesDownAfterLogEnd(), hist.End()
	for _, n := range hist.Nodes {
		l := laneOf(n.Name)
		l.Spans = append(l.Spans, n.processSpans(hist.estimateLifetimes(n), end, dead[n.Name])...)
		for _, c := range hist.leaderlessPeriods(n) {
			l.Spans = append(l.Spans, newSpan(hist.leaderLostAt(n, &c), c.to, "seeking", "", "no leader"))
		}
	}
	for _, r := range hist.tenures {
		l := laneOf(r.node)
		l.Spans = append(l.Spans, newSpan(r.from, r.to, "leader", r.term, tenureEndDescriptions[r.endReason]))
	}
}

// leaderLostAt returns when n lost its leader at the start of c. A node notices only with its next heartbeat timeout
// that the leader has exited, or that there was none when it restarted.
func (hist *History) leaderLostAt(n *Node, c *leaderlessPeriod) time.Time {
	first := c.evidence[0]
	if r := n.lifetimeAt(c.from); r != nil && r.Start != nil && r.Blank == nil && r != n.Lifetimes[0] &&
		first.Effect == effect.LostLeader && first.Capture("leader") == "" && c.from.Sub(r.From) <= maxDetectionTime {
		return r.From
	}
	leader := hist.findNode(first.Capture("leader"), "")
	if leader == nil || leader == n {
		return c.from
	}
	if r := leader.lifetimeAt(c.from); r != nil && r.End != nil && r.To.Before(c.from) &&
		c.from.Sub(r.To) <= maxDetectionTime && n.ranThroughout(r.To, c.from) {
		return r.To
	}
	return c.from
}

// A laneLink is a lost connection and the node on whose lane it belongs.
type laneLink struct {
	diagnosis.DownLink
	lane string
}

// downLinks returns the lost connections in a node's log that the lanes show.
func (hist *History) downLinks(n *Node) []laneLink {
	var out []laneLink
	add := func(lane, peer, why string, from time.Time, end lossEnd) {
		k := diagnosis.DownLink{Peer: peer, Why: why, Unknown: end.Unknown}
		k.From.Time, k.To.Time = from, event.Later(from, cmp.Or(end.At, n.Last))
		if end.incident != nil {
			k.Incident = end.incident.Finding
		}
		out = append(out, laneLink{k, lane})
	}
	for _, o := range hist.outages(n) {
		if end := hist.outageEnd(o); end.At.After(o.from) {
			add(n.Name, o.Peer, o.cause(), o.firstLine().At, end)
			out[len(out)-1].Errors = o.describeErrors()
		}
	}
	for _, c := range n.connections {
		if c.State == connection.Down {
			l := loss{c, n}
			switch end := hist.endOf(l); hist.sideAtFault(l, end) {
			case ownSide:
				add(n.Name, cmp.Or(c.Peer, string(diagnosis.Controller)), "closed", c.Time, end)
			case peerSide:
				add(c.Peer, n.Name, "closed", c.Time, end)
			}
		}
	}
	return out
}

// A side is the end of a lost connection whose lane shows the loss.
type side int

const (
	noSide side = iota
	ownSide
	peerSide
)

// sideAtFault returns the end of a router's or tunneler's connection that the loss cut off. A router or controller that
// only lost a failing peer has its other connections, but a tunneler may have no other.
func (hist *History) sideAtFault(l loss, end lossEnd) side {
	in, kind := end.incident, hist.kind(l.node)
	switch {
	case l.isRoutine(end):
		return noSide
	case l.Kind != diagnosis.RouterLink && l.Kind != diagnosis.ControlChannel,
		in != nil && in.Listed && in.Parts[l.node.Name] != "" && kind != diagnosis.Controller:
		return ownSide
	case in != nil && in.Listed && in.Parts[l.Peer] == diagnosis.AtFault:
		return peerSide
	case kind == diagnosis.Controller, hist.peerExit(l) >= 0, in != nil && in.Parts[l.node.Name] == "":
		return noSide
	}
	return ownSide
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
		why := exitDescriptions[r.Exit]
		if r.Exit == ExitSilent && !isController(n) { // not every client's shutdown line is known
			why = "exited"
		}
		if r.Exit == ExitLogEnd && !dead && n.continuesAfterRange() {
			r.To = end
		}
		out = append(out, newSpan(from, r.To, "up", "", why))
		next, state := end, "down"
		if i+1 < len(runs) {
			next = runs[i+1].From
		} else if r.Exit == ExitLogEnd && !dead {
			state = "unseen"
		}
		if r.Exit == ExitLogEnd && dead {
			why = exitSeenByPeers
		}
		if state == "unseen" {
			why = "log ends"
		}
		if r.exitUnknown {
			state, why = "unseen", "exited at an unknown time"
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

// cause returns the value of DownLink.Why for o.
func (o *outage) cause() string {
	switch {
	case o.refused > 0:
		return "refused"
	case o.timeouts > 0:
		return "timeout"
	}
	return "missed"
}

// describeCause returns the errors of o in parentheses, or "" if none is known.
func (o *outage) describeCause() string {
	if len(o.errors) == 0 {
		return ""
	}
	return " (" + o.describeErrors() + ")"
}
