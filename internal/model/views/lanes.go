package views

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/cluster"
	"zlog/internal/model/connection"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
	"zlog/internal/model/restarts"
)

// maxLaneSpans limits the spans and links in a lane, since a node may restart or lose a link for days on end.
const maxLaneSpans = 500

// Lanes returns the timeline as one lane of spans per node that has a log or is involved in an incident.
func (v *Views) Lanes() diagnosis.Timeline {
	t := diagnosis.Timeline{
		From:  diagnosis.Time{Time: v.Begin()},
		To:    diagnosis.Time{Time: v.End()},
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
	for _, p := range v.clusters() {
		p.fillLanes(add)
	}
	for i := range v.incidents {
		for _, node := range textutil.SortedKeys(v.incidents[i].Parts) {
			if _, has := lane[node]; !has && v.incidents[i].Listed {
				l := add(node)
				l.Spans = append(l.Spans, newSpan(v.Begin(), v.End(), "unseen", "", "no log under this name"))
			}
		}
	}
	var witnessed []laneLink
	for _, p := range v.clusters() {
		for _, n := range p.Nodes {
			for _, k := range p.downLinks(n) {
				if k.lane == n.Name || v.Node(k.lane) == nil { // a peer's own log fills its lane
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
		l.Incidents = v.incidentSpans(l.Node)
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
func (v *Views) fillLanes(laneOf func(node string) *diagnosis.Lane) {
	dead := v.NodesDownAfterLogEnd()
	end := v.End()
	for _, n := range v.Nodes {
		l := laneOf(n.Name)
		l.Spans = append(l.Spans, processSpans(n, restarts.EstimateLifetimes(v.Set, n), end, dead[n.Name])...)
		for _, c := range v.LeaderlessPeriods(n) {
			l.Spans = append(l.Spans, newSpan(v.leaderLostAt(n, &c), c.To, "seeking", "", "no leader"))
		}
	}
	for _, r := range v.Tenures {
		l := laneOf(r.Node)
		l.Spans = append(l.Spans, newSpan(r.From, r.To, "leader", r.Term, tenureEndDescriptions[r.EndReason]))
	}
}

// leaderLostAt returns when n lost its leader at the start of c. A node notices only with its next heartbeat timeout
// that the leader has exited, or that there was none when it restarted.
func (v *Views) leaderLostAt(n *nodes.Node, c *cluster.LeaderlessPeriod) time.Time {
	first := c.Evidence[0]
	if r := n.LifetimeAt(c.From); r != nil {
		restartedWithState := r.Start != nil && r.Blank == nil && r != n.Lifetimes[0]
		foundNoLeader := first.Effect == effect.LostLeader && first.Capture("leader") == ""
		if restartedWithState && foundNoLeader && c.From.Sub(r.From) <= cluster.MaxDetectionTime {
			return r.From
		}
	}
	leader := v.FindNode(first.Capture("leader"), "")
	if leader == nil || leader == n {
		return c.From
	}
	r := leader.LifetimeAt(c.From)
	leaderExited := r != nil && r.End != nil && r.To.Before(c.From)
	if leaderExited && c.From.Sub(r.To) <= cluster.MaxDetectionTime && n.RanThroughout(r.To, c.From) {
		return r.To
	}
	return c.From
}

// A laneLink is a lost connection and the node on whose lane it belongs.
type laneLink struct {
	diagnosis.DownLink
	lane string
}

// downLinks returns the lost connections in a node's log that the lanes show.
func (v *Views) downLinks(n *nodes.Node) []laneLink {
	var out []laneLink
	add := func(lane, peer, why string, from time.Time, end lossEnd) {
		k := diagnosis.DownLink{Peer: peer, Why: why, Unknown: end.Unknown}
		k.From.Time = from
		k.To.Time = event.Later(from, cmp.Or(end.At, n.Last))
		if end.incident != nil {
			k.Incident = end.incident.Finding
		}
		out = append(out, laneLink{k, lane})
	}
	for _, o := range v.Outages(n) {
		if end := v.outageEnd(o); end.At.After(o.From) {
			add(n.Name, o.Peer, o.Cause(), o.FirstLine().At, end)
			out[len(out)-1].Errors = o.DescribeErrors()
		}
	}
	for _, c := range n.Connections {
		if c.State == connection.Down {
			l := loss{c, n}
			switch end := v.endOf(l); v.sideAtFault(l, end) {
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
func (v *Views) sideAtFault(l loss, end lossEnd) side {
	in := end.incident
	kind := l.node.Kind()
	listed := in != nil && in.Listed
	switch {
	case l.isRoutine(end):
		return noSide
	case l.Kind != diagnosis.RouterLink && l.Kind != diagnosis.ControlChannel,
		listed && in.Parts[l.node.Name] != "" && kind != diagnosis.Controller:
		return ownSide
	case listed && in.Parts[l.Peer] == diagnosis.AtFault:
		return peerSide
	case kind == diagnosis.Controller, v.peerExit(l) >= 0, in != nil && in.Parts[l.node.Name] == "":
		return noSide
	}
	return ownSide
}

// exitDescriptions describes how a process exited.
var exitDescriptions = map[process.ExitKind]string{
	process.ExitClean:    "stopped cleanly",
	process.ExitPanic:    "exited with a panic or fatal error",
	process.ExitAborted:  "exited on SIGQUIT",
	process.ExitSnapshot: "exited to load a snapshot",
	process.ExitSilent:   "exited without logging a shutdown",
	process.ExitInGap:    "exited during a gap in the log",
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

// processSpans returns the spans in which the node's process ran, and those between them. The state after the end of
// the log is unknown, unless peers found the node dead.
func processSpans(n *nodes.Node, runs []restarts.EstimatedLifetime, end time.Time, dead bool) []diagnosis.Span {
	var out []diagnosis.Span
	for i, r := range runs {
		from := r.From
		if i == 0 && n.First.Before(from) && !n.First.IsZero() {
			from = n.First
		}
		why := exitDescriptions[r.Exit]
		if r.Exit == process.ExitSilent && !n.IsController() { // not every client's shutdown line is known
			why = "exited"
		}
		if r.Exit == process.ExitLogEnd && !dead && n.ContinuesAfterRange() {
			r.To = end
		}
		out = append(out, newSpan(from, r.To, "up", "", why))
		next := end
		state := "down"
		if i+1 < len(runs) {
			next = runs[i+1].From
		} else if r.Exit == process.ExitLogEnd && !dead {
			state = "unseen"
			why = "log ends"
		}
		if r.Exit == process.ExitLogEnd && dead {
			why = exitSeenByPeers
		}
		if r.ExitUnknown {
			state = "unseen"
			why = "exited at an unknown time"
		}
		if next.Sub(r.To) > 100*time.Millisecond {
			out = append(out, newSpan(r.To, next, state, "", why))
		}
	}
	return out
}

func newSpan(from, to time.Time, state, term, why string) diagnosis.Span {
	return diagnosis.Span{
		From:  diagnosis.Time{Time: from},
		To:    diagnosis.Time{Time: event.Later(from, to)},
		State: state,
		Term:  term,
		Why:   why,
	}
}
