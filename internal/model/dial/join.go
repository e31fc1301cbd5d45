package dial

import (
	"cmp"
	"maps"
	"slices"

	"zlog/internal/input/streams"
)

// Join makes one log of the consecutive pieces that a process wrote.
func (n *Network) Join(pieces []streams.Key) {
	n.joins = append(n.joins, pieces)
	var whole *processLog
	for _, key := range pieces {
		l := n.logs[logKey{key.Source, key.Stream}].joined()
		whole = cmp.Or(whole, l)
		if l == nil || l == whole {
			continue
		}
		whole.continueWith(l)
		l.continues = whole
		n.orderedLogs = slices.DeleteFunc(n.orderedLogs, func(o *processLog) bool { return o == l })
		for _, c := range n.changes {
			c.log = c.log.joined()
		}
		for i, o := range n.orderedLogs {
			o.order = i
		}
		n.last = nil
		n.correlated = false
	}
}

// joined returns the log that l has become part of, or l. l may be nil.
func (l *processLog) joined() *processLog {
	for l != nil && l.continues != nil {
		l = l.continues
	}
	return l
}

// continueWith adds a later piece to l, as if its lines had followed those of l.
func (l *processLog) continueWith(next *processLog) {
	offset := 0
	if len(l.observations) > 0 {
		offset = l.observations[len(l.observations)-1].line
	}
	for _, o := range next.observations {
		o.log = l
		o.line += offset
	}
	l.observations = append(l.observations, next.observations...)
	l.latest = next.latest
	l.dated = l.dated || next.dated
	l.verbose = l.verbose || next.verbose
	l.started = l.started || next.started
	l.intercepts = l.intercepts || next.intercepts
	l.client = cmp.Or(l.client, next.client)
	l.router = cmp.Or(next.router, l.router)
	l.ingress = cmp.Or(next.ingress, l.ingress)
	l.version = cmp.Or(next.version, l.version)
	maps.Copy(l.steps, next.steps)
	maps.Copy(l.hasAccess, next.hasAccess)
	maps.Copy(l.hosts, next.hosts)
	maps.Copy(l.intercepted, next.intercepted)
	maps.Copy(l.offered, next.offered)
	maps.Copy(l.removed, next.removed)
	for service := range next.hosts {
		delete(l.bindRejected, service)
	}
	for service, m := range next.bindRejected {
		l.bindRejected[service] = cmp.Or(l.bindRejected[service], m)
	}
	if next.ran || next.exit != nil {
		l.exit = next.exit
	}
	if next.authenticated || l.authFailure == nil {
		l.authFailure = next.authFailure
	}
	l.authRetry = cmp.Or(next.authRetry, l.authRetry)
	l.connections.Append(&next.connections)
}
