package diagnosis

import (
	"slices"
	"strings"
	"time"
)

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
		spans := lane.Spans[:0]
		links := lane.Links[:0]
		incidents := lane.Incidents[:0]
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
		for _, in := range lane.Incidents {
			if clip(&in.From, in.To) {
				incidents = append(incidents, in)
			}
		}

		lane.Spans = spans
		lane.Links = links
		lane.Incidents = incidents
	}
}

// Lane is the timeline of one node. Its process spans do not overlap each other, and neither do its Raft spans. A node
// that has no log has a lane only if it is involved in an incident, with one span in the state unseen.
type Lane struct {
	Node      string         `json:"node" text:"node"`
	Spans     []Span         `json:"spans"`
	Links     []DownLink     `json:"links"`               // the periods in which the node could not reach a peer
	Incidents []IncidentSpan `json:"incidents,omitempty"` // the incidents that it was involved in, in time order
}

// FindingID is the ID of a finding in Result.Diagnoses.
type FindingID string

// IncidentSpan is one occurrence of an incident, on one of the nodes that it involves.
type IncidentSpan struct {
	From    Time        `json:"from"`
	To      Time        `json:"to"` // the recovery; the end of the logs if it is ongoing; otherwise its last line
	Finding FindingID   `json:"finding"`
	Label   string      `json:"-" clone:"keep" text:"fixed"` // the ID that the answer shows; see Diagnosis.Label
	Status  Status      `json:"status,omitempty"`
	Part    Involvement `json:"part"`
}

// Involvement is the part that a node has in an incident.
type Involvement string

// The ways to be involved. A node has the first one that applies.
const (
	AtFault        Involvement = "place"  // it is in Diagnosis.Place
	Observer       Involvement = "node"   // it is in Diagnosis.Nodes
	AffectedClient Involvement = "client" // it is in Impact.Clients
	AffectedHost   Involvement = "host"   // it hosts a service that the incident left without terminators
)

// LaneState is the state of a node during a Span.
type LaneState string

// The states of a lane. The first three describe the node's process, and the Raft states overlay them.
const (
	LaneUp      LaneState = "up"
	LaneDown    LaneState = "down"
	LaneUnseen  LaneState = "unseen" // no log shows whether the process ran
	LaneLeader  LaneState = "leader"
	LaneSeeking LaneState = "seeking" // the controller has no leader, or is not initialized
)

// Span is a period in which a node was in one state.
type Span struct {
	From  Time      `json:"from"`
	To    Time      `json:"to"`
	State LaneState `json:"state"`
	Term  string    `json:"term" text:"number"` // a leader's term, or "" if its log does not show it
	Why   string    `json:"why" text:"prose"`   // describes the event that starts or ends the span
}

// DownLink is a span in which a node could not reach a peer.
type DownLink struct {
	From Time   `json:"from"`
	To   Time   `json:"to"`
	Peer string `json:"peer" text:"node"`
	// Why is refused, timeout or missed, or closed for the connections of routers and tunnelers.
	Why string `json:"why" text:"fixed,phrase"`
	// Errors lists the errors of the failed dials, the most frequent first.
	Errors string `json:"errors,omitempty" text:"log"`

	// Incident is the finding that accounts for the loss, if any.
	Incident FindingID `json:"incident,omitempty"`
	// Unknown is set if no log shows or implies a recovery. To is then the last sign that the connection was down.
	Unknown bool `json:"unknown,omitempty"`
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

// AnyMerged reports whether one of the moments stands for the same event on several nodes.
func AnyMerged(moments []Moment) bool {
	return slices.ContainsFunc(moments,
		func(m Moment) bool { return !m.IsIncident() && strings.Contains(m.Node, ", ") })
}
