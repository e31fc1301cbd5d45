package dial

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/streams"
	"zlog/internal/model/connection"
)

// connections returns the changes of connection state in the log of a process. A router whose log was provided is named
// after its node. The peer of a link that a controller reports is the pair of its routers.
func (n *Network) connections(source, stream string) []connection.Event {
	l := n.logs[streams.Key{Source: source, Stream: stream}]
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
