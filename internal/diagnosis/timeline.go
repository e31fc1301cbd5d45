package diagnosis

import "time"

// Timeline shows the state of each node over time, after correcting for clock offsets.
type Timeline struct {
	From  Time   `json:"from"`
	To    Time   `json:"to"`
	Lanes []Lane `json:"lanes"`
}

// StartAt cuts off everything before from.
func (t *Timeline) StartAt(from time.Time) {
	if !from.After(t.From.Time) || from.After(t.To.Time) {
		return
	}
	t.From.Time = from
	clip := func(start *Time, end Time) bool {
		if start.Before(from) {
			start.Time = from
		}
		return !end.Before(from)
	}
	for i := range t.Lanes {
		lane := &t.Lanes[i]
		spans, links := lane.Spans[:0], lane.Links[:0]
		for _, s := range lane.Spans {
			if clip(&s.From, s.To) {
				spans = append(spans, s)
			}
		}
		for _, l := range lane.Links {
			if clip(&l.From, l.To) {
				links = append(links, l)
			}
		}
		lane.Spans, lane.Links = spans, links
	}
}

// Lane is the timeline of one node. Its process spans do not overlap each other, and neither do its Raft spans.
type Lane struct {
	Node  string     `json:"node"`
	Spans []Span     `json:"spans"`
	Links []DownLink `json:"links"` // the periods in which the node could not reach a peer
}

// Span is a period in which a node was in one state. The states up, down and unseen describe its process; the Raft
// states leader and seeking overlay them.
type Span struct {
	From  Time   `json:"from"`
	To    Time   `json:"to"`
	State string `json:"state"` // up, down, unseen, leader, seeking
	Term  string `json:"term"`  // a leader's term, or "" if its log does not show it
	Why   string `json:"why"`   // describes the event that starts or ends the span
}

// DownLink is a span in which a node could not reach a peer.
type DownLink struct {
	From Time   `json:"from"`
	To   Time   `json:"to"`
	Peer string `json:"peer"`
	Why  string `json:"why"` // refused, timeout, missed; closed for the connections of routers and tunnelers
}

// MomentKind classifies the timeline events that views treat specially. It is empty for all others.
type MomentKind string

// The kinds of moment.
const (
	ProcessStarted   MomentKind = "process-started"
	ProcessExited    MomentKind = "process-exited"
	LogBoundary      MomentKind = "log-boundary" // a log starts later or ends earlier than the others
	IncidentStarted  MomentKind = "incident-started"
	IncidentResolved MomentKind = "incident-resolved"
)

// IsIncident reports whether the moment is the start or resolution of a finding rather than an event on a node.
func (m *Moment) IsIncident() bool { return m.Kind == IncidentStarted || m.Kind == IncidentResolved }
