package dial

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/connection"
	"zlog/internal/model/health"
)

// Nodes is what the history knows about the nodes that wrote the logs.
type Nodes struct {
	NameOf func(source, stream string) string
	// OffsetOf returns how far the clock of a log is ahead of the common clock.
	OffsetOf func(source, stream string) time.Duration
	// EndOf returns until when the log of a node would show a failure, or that of any node if its name is empty.
	EndOf func(node string) time.Time
	// Replay turns the events of each log into the periods, by node, in which its connections were up and down.
	Replay  func(eventsOf func(source, stream string) []connection.Event) map[string]health.Spans
	Wakings health.Wakings
	End     time.Time // when most logs end, which may be long after their last dial; zero if there are too few
}

// Attach completes n with the names, the clocks and the connections of its nodes.
func (n *Network) Attach(nodes Nodes) {
	n.nodes = nodes
	n.routerNode = map[string]string{}
	shifted := false
	for _, l := range n.orderedLogs {
		l.nodeOffset = nodes.OffsetOf(l.source, l.stream)
		shifted = shifted || l.nodeOffset != 0
	}
	if shifted { // with corrected clocks, different lines coincide
		n.correlate()
	}
	for _, l := range n.orderedLogs {
		if l.router != "" {
			n.routerNode[n.names.Routers.Name(l.router)] = n.nodeOf(l)
		}
	}
	n.spans = nodes.Replay(n.connections)
}

// nodeOf returns the name of the node that wrote a log.
func (n *Network) nodeOf(l *processLog) string { return n.nodes.NameOf(l.source, l.stream) }

// connections returns the changes of connection state in the log of a process. A router whose log was provided is named
// after its node. The peer of a link that a controller reports is the pair of its routers.
func (n *Network) connections(source, stream string) []connection.Event {
	l := n.logs[logKey{source, stream}]
	if l == nil || l.source != source || l.stream != stream { // a rotated log is returned once, for its first file
		return nil
	}
	events := slices.Clone(l.connections.Events())
	for i := range events {
		switch e := &events[i]; e.Kind {
		case diagnosis.HostedService:
		case connection.ReportedLink:
			a, b := n.nodeOfRouter(n.linkEnds[e.Instance][0]), n.nodeOfRouter(n.linkEnds[e.Instance][1])
			e.Ends = [2]string{a, b}
			e.Peer = min(a, b) + " " + max(a, b)
		default:
			e.Peer = n.nodeOfRouter(e.Peer)
		}
	}
	return events
}

// nodeOfRouter returns the node of a router, or its name if it has no log.
func (n *Network) nodeOfRouter(router string) string {
	name := n.names.Routers.Name(router)
	return cmp.Or(n.routerNode[name], name)
}
