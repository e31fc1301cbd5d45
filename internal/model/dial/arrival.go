package dial

import (
	"cmp"
	"slices"
	"strings"
	"time"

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

// A callerSocket is a numbered caller and its socket, which is 0 for all its dials that no socket identifies.
type callerSocket struct{ caller, socket uint64 }

// failedArrivals maps each arrival at a host whose dial then failed there to the line about that failure. A host logs
// no circuit IDs. The observations of each log must be in order.
func failedArrivals(observations []*observation) map[*observation]*observation {
	groups := groupByFailingCaller(observations)
	failed := make(map[*observation]*observation, len(groups))
	for _, lines := range groups {
		pairPromptErrors(pairTimeouts(lines, failed), failed)
	}
	return failed
}

// groupByFailingCaller returns the lines of the hosts about each caller that has a failure. If an arrival and a failure
// have the same socket, they are a group of their own. An application that embeds an SDK sends no socket.
func groupByFailingCaller(observations []*observation) (groups [][]*observation) {
	isFailure := func(o *observation) bool { return !o.ok && o.loggedBy == dialstep.Host && !o.folded }
	if !slices.ContainsFunc(observations, isFailure) {
		return nil
	}

	sockets := socketsOf(observations)
	hasArrived := make(map[callerSocket]bool, len(observations)/2) // has a key for each socket with a failure
	for i, o := range observations {
		if isFailure(o) {
			hasArrived[sockets[i]] = false
		}
	}
	for i, o := range observations {
		if _, hasFailed := hasArrived[sockets[i]]; hasFailed && o.isArrival() {
			hasArrived[sockets[i]] = true
		}
	}

	numbers := make(map[callerSocket]int, len(hasArrived)) // of the groups, from 1
	for i, o := range observations {
		if !hasArrived[sockets[i]] {
			sockets[i].socket = 0
		}
		if isFailure(o) && numbers[sockets[i]] == 0 {
			groups = append(groups, nil)
			numbers[sockets[i]] = len(groups)
		}
	}
	for i, o := range observations {
		if n := numbers[sockets[i]]; n > 0 && o.loggedBy == dialstep.Host && !o.folded {
			groups[n-1] = append(groups[n-1], o)
		}
	}
	return groups
}

// socketsOf returns the socket of each observation. Callers are numbered, because their names are slow to hash.
func socketsOf(observations []*observation) []callerSocket {
	numbers := map[caller]uint64{}
	ofKind := map[*kind]uint64{} // if the service is the one that it logs
	sockets := make([]callerSocket, len(observations))
	for i, o := range observations {
		n := ofKind[o.kind]
		if c := (caller{o.log, o.service, o.client}); n == 0 || o.service != o.loggedService {
			n = cmp.Or(numbers[c], uint64(len(numbers)+1))
			numbers[c] = n
			if o.service == o.loggedService {
				ofKind[o.kind] = n
			}
		}
		sockets[i] = callerSocket{n, o.socket}
	}
	return sockets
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
