package dial

import (
	"hash/maphash"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialstep"
)

// minConnectTimeout is the earliest that Linux gives up on a backend server, in a log that has only whole seconds.
const minConnectTimeout = 126 * time.Second

// A caller is the source of some dials to one service, as one host sees it.
type caller struct {
	in              *processLog
	service, client string
}

// failedArrivals maps each arrival at a host whose dial then failed there to the line about that failure. A host logs
// no circuit IDs. The observations of each log must be in order.
func failedArrivals(observations []*observation) map[*observation]*observation {
	groups := groupByCaller(observations)
	failed := make(map[*observation]*observation, len(groups))
	for _, lines := range groups {
		pairPromptErrors(pairTimeouts(lines, failed), failed)
	}
	return failed
}

// groupByCaller returns the lines of the hosts about each caller, or nil if none has a failure. If an arrival and a
// failure have the same socket, they are a group of their own. An application that embeds an SDK sends no socket.
func groupByCaller(observations []*observation) [][]*observation {
	isAtHost := func(o *observation) bool { return o.loggedBy == dialstep.Host && !o.folded }
	if !slices.ContainsFunc(observations, func(o *observation) bool { return !o.ok && isAtHost(o) }) {
		return nil
	}

	// Names are slow to look up. A socket is a hash already, so its caller's can be added to it.
	seed := maphash.MakeSeed()

	const hasFailure, hasArrival = 1, 2
	hosted := generic.Filter(observations, isAtHost)
	callers := make([]uint64, len(hosted))
	sockets := make(map[uint64]int, len(hosted))
	for i, o := range hosted {
		callers[i] = maphash.Comparable(seed, caller{o.log, o.service, o.client})
		sockets[callers[i]+o.socket] |= hasFailure << generic.Btoi(o.ok)
	}
	return generic.Group(hosted, func(o *observation) (key uint64) {
		key, callers = callers[0], callers[1:]
		if sockets[key+o.socket] == hasFailure|hasArrival {
			key += o.socket
		}
		return key
	})
}

// pairTimeouts adds to failed each arrival of one caller that a timeout follows by as long as Linux waits, and the
// arrival of the controller's immediate retry. The client has given up long before that retry. It returns the other
// lines.
func pairTimeouts(lines []*observation, failed map[*observation]*observation) (rest []*observation) {
	if !slices.ContainsFunc(lines, func(o *observation) bool { return o.delay() > 0 }) {
		return lines
	}

	var waiting []*observation
	var timeout *observation // the timeout that was logged since the last arrival, if any
	for _, o := range lines {
		for len(waiting) > 0 && o.time.Sub(waiting[0].time) >= connectTimeout {
			waiting = waiting[1:]
		}

		switch {
		case o.ok:
			if timeout != nil && o.time.Sub(timeout.time) <= time.Second {
				failed[o] = timeout
			}
			waiting = append(waiting, o)
			timeout = nil
		case o.delay() > 0 && len(waiting) > 0 && o.time.Sub(waiting[0].time) >= minConnectTimeout:
			failed[waiting[0]] = o
			timeout = o
			waiting = waiting[1:]
			continue
		}
		rest = append(rest, o)
	}
	return slices.DeleteFunc(rest, func(o *observation) bool { return failed[o] != nil })
}

// pairPromptErrors adds to failed the last arrival before each failure of one caller.
func pairPromptErrors(lines []*observation, failed map[*observation]*observation) {
	var later []*observation // the failures that no arrival has matched, the latest first
	for _, o := range slices.Backward(lines) {
		for len(later) > 0 && later[0].time.Sub(o.time) >= max(routerWait, later[0].delay()) {
			later = later[1:]
		}
		switch {
		case !o.ok:
			later = append(later, o)
		case len(later) > 0:
			failed[o] = later[0]
			later = later[1:]
		}
	}
}

// takePort gives the failure o the backend port of its arrival, if their socket proves that they are one dial.
// ziti-edge-tunnel 1.18.7 keeps the port in a static buffer (ziti_hosting.c), so an error shows that of the latest dial
// to any service.
func (o *observation) takePort(arrived *observation) {
	ownColon := strings.LastIndexByte(o.server, ':')
	arrivedColon := strings.LastIndexByte(arrived.server, ':')
	isSameDial := o.socket != 0 && o.socket == arrived.socket
	if !isSameDial || ownColon < 0 || arrivedColon < 0 || o.server[ownColon:] == arrived.server[arrivedColon:] {
		return
	}

	server := o.server[:ownColon] + arrived.server[arrivedColon:]
	if o.withServer == nil {
		o.withServer = map[string]*kind{}
	}
	if o.withServer[server] == nil {
		corrected := *o.kind
		corrected.server = server
		corrected.target = server
		corrected.run = nil
		corrected.withServer = nil
		o.withServer[server] = &corrected
	}

	o.kind = o.withServer[server]
	o.log.actualPorts[o.match.Position()] = arrived.server[arrivedColon+1:]
}

// ActualPort returns the port of the backend server to which a host failed to connect, if its line m shows a different
// port. Otherwise it returns "".
func (n *Network) ActualPort(m *event.Match) string {
	if l := n.logOf(m); l != nil {
		return l.actualPorts[m.Position()]
	}
	return ""
}
