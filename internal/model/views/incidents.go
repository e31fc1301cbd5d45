package views

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/model/cluster"
	"zlog/internal/model/health"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// An Incident is one occurrence of a finding, with the nodes that it involves.
type Incident struct {
	diagnosis.Occurrence
	Finding diagnosis.FindingID
	Label   string                           // the ID that the answer shows
	Parts   map[string]diagnosis.Involvement // by node name
	// Services are those that it left without terminators, whatever their hosts logged.
	Services []string
	// Listed is set if the report lists it. A consequence or a filtered finding still accounts for lost connections.
	Listed bool
}

// incidentSpans returns the listed incidents that involve a node, in time order.
func (v *Views) incidentSpans(node string) []diagnosis.IncidentSpan {
	var out []diagnosis.IncidentSpan
	for i := range v.incidents {
		if in := &v.incidents[i]; in.Listed && in.Parts[node] != "" {
			span := diagnosis.IncidentSpan{
				From: in.From, Finding: in.Finding, Label: in.Label, Status: in.Status, Part: in.Parts[node],
			}
			span.To.Time = in.End()
			if in.Status == diagnosis.Ongoing {
				span.To.Time = event.Later(span.To.Time, v.End())
			}
			out = append(out, span)
		}
	}

	slices.SortStableFunc(out, func(a, b diagnosis.IncidentSpan) int { return a.From.Compare(b.From.Time) })
	return out
}

// A loss is a span in which a connection of a node was down.
type loss struct {
	*health.Span
	node *nodes.Node
}

// A lossEnd is how a loss ended, according to all logs and the incidents.
type lossEnd struct {
	health.LossEnd
	incident *Incident // the one that accounts for the loss, or nil
}

// endOf returns how a loss ended. Every view takes the state of a lost connection from here.
func (v *Views) endOf(l loss) lossEnd {
	in := v.incidentOf(l)
	around := health.LossContext{PeerBack: v.peerBack(l), PeerStayedDown: v.peerStayedDown(l)}
	if in != nil {
		around.Incident = &in.Occurrence
	}
	return lossEnd{l.Conclude(around), in}
}

// isRoutine reports whether a loss was restored at once, or within a minute on a node that no incident involved, as
// happens when a laptop wakes up or a peer restarts.
func (l loss) isRoutine(end lossEnd) bool {
	involved := end.incident != nil && end.incident.Parts[l.node.Name] != ""
	d := end.At.Sub(l.Time)
	brief := d < minTimelineOutage || d <= event.Nearby && !involved
	return l.Recovery != nil && brief
}

// incidentOf returns the incident during which a loss began, or nil. It must involve the node, or have the peer as its
// place. One that goes on is preferred, because the connection has then not recovered with the others.
func (v *Views) incidentOf(l loss) *Incident {
	var found *Incident
	// A controller witnesses many incidents, which have nothing to do with the routers that it loses meanwhile.
	witness := l.Kind == diagnosis.ControlChannel && l.node.Kind() == diagnosis.Controller
	// An incident that shows only on demand starts some time after the loss.
	to := l.Last.Add(2 * event.Related)
	if !l.Until.IsZero() {
		to = event.Earlier(to, l.Until)
	}

	for i := range v.incidents {
		in := &v.incidents[i]
		if !in.Overlaps(l.Time, to) {
			continue
		}

		nodePart := in.Parts[l.node.Name]
		peerPart := in.Parts[l.Peer]
		eitherAtFault := nodePart == diagnosis.AtFault || peerPart == diagnosis.AtFault
		involvesNode := eitherAtFault || nodePart != "" && !witness
		relevant := involvesNode || peerPart != "" && in.isAboutPeerOf(l)
		if !relevant {
			continue
		}

		bothOngoing := l.Recovery == nil && in.Status == diagnosis.Ongoing
		if found == nil || bothOngoing && found.Status != diagnosis.Ongoing {
			found = in
		}
	}
	return found
}

// isAboutPeerOf reports whether an incident that involves the peer of a loss is about that peer, because it has no
// other place and began together with the loss.
func (in *Incident) isAboutPeerOf(l loss) bool {
	for _, part := range in.Parts {
		if part == diagnosis.AtFault {
			return false
		}
	}
	return in.From.Sub(l.Time).Abs() <= event.Related
}

// peerBack returns when a controller that another one lost because it had exited was running again, or the zero time.
// Routers and tunnelers reconnect on their own, so the return of their peer proves nothing.
func (v *Views) peerBack(l loss) time.Time {
	if l.Kind != diagnosis.RaftPeer {
		return time.Time{}
	}

	if peer := v.Node(l.Peer); peer != nil {
		runs := peer.LoggedLifetimes()
		for i := 1; i < len(runs); i++ {
			if r := runs[i]; !r.Failed() && r.From().After(l.Last.Add(-raftlog.MaxListenDelay)) &&
				runs[i-1].To().Before(l.Last.Add(event.Nearby)) {
				return r.From()
			}
		}
	}

	if cluster.EndsInTimeout(l.Span) { // the path failed, rather than the peer's process
		return time.Time{}
	}

	contacts := v.PeerContacts
	first := sort.Search(len(contacts), func(i int) bool { return !contacts[i].At.Before(l.Last) })
	for _, m := range contacts[first:] {
		if m.Node != l.node.Name && v.Inventory.ControllerName(m.Capture(capture.Peer)) == l.Peer {
			return m.At
		}
	}
	return time.Time{}
}

// peerExit returns the index of the peer's process whose exit caused a loss, or -1.
func (v *Views) peerExit(l loss) int {
	peer := v.Node(l.Peer)
	if peer == nil {
		return -1
	}

	runs := peer.LoggedLifetimes()
	for i, r := range slices.Backward(runs) {
		last := i == len(runs)-1
		if r.To().Before(l.Time.Add(raftlog.MaxDetectionTime)) && (!last || r.End() != nil) {
			if last || runs[i+1].From().After(l.Time.Add(-raftlog.MaxListenDelay)) {
				return i
			}
			break
		}
	}
	return -1
}

// peerStayedDown reports whether the peer of a loss logged its exit, and no start after that.
func (v *Views) peerStayedDown(l loss) bool {
	i := v.peerExit(l)
	return i >= 0 && i == len(v.Node(l.Peer).LoggedLifetimes())-1
}

// describeLoss sets the state of a link at a time after the start of a loss.
func (v *Views) describeLoss(link *diagnosis.Link, l loss, at time.Time) {
	end := v.endOf(l)
	link.Up = "no"
	link.Why = "since " + timeSeenFrom(l.Time, at)
	link.Lost.Time = l.Time
	if end.incident != nil {
		link.Incident = end.incident.Finding
	}

	stillDown := end.At.IsZero() || at.Before(end.At)
	if stillDown || !end.Unknown && end.Why == "" {
		return
	}

	link.Up = "unknown"
	link.Why = "lost at " + timeSeenFrom(l.Time, at) + ", and no reconnect is logged"
	if end.Why != "" {
		link.Why += "; " + end.Why + " at " + timeSeenFrom(end.At, at)
	}
}

// outageEnd returns how an outage ended. It is never later than the outage's own end, because a follower stops
// dialing when it no longer needs the peer.
func (v *Views) outageEnd(o *cluster.Outage) lossEnd {
	end := v.endOf(loss{o.Span, o.Node})
	if end.At.IsZero() || end.At.After(o.To) {
		end.At = o.To
	}
	return end
}
