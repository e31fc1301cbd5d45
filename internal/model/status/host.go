package status

import (
	"cmp"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/model/dial"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
)

// A Host is one of several nodes that failed to reach the backend servers of some services. A dial through another
// proves nothing about it. Nobody misses a host that has given those services up.
type Host struct {
	Node     string
	Services []Service
}

func (h Host) stateIn(hist *history.History, since time.Time) (state subject.Sign) {
	for _, s := range h.Services {
		failed := dial.Failed{Last: since, Host: h.Node, TimedOut: s.TimedOut}
		if failure := hist.Dials.LastFailure(s.Name); failure != nil && failure.Node == h.Node {
			failed.Last = event.Later(since, failure.LastAt)
		}
		state = later(state, HostAfter(hist, s.Name, failed))
	}
	return state
}

// HostAfter returns what became of the host of some failed dials of a service, or the zero Sign.
func HostAfter(hist *history.History, service string, failed dial.Failed) subject.Sign {
	since := cmp.Or(failed.From, failed.Last)
	if proof := hist.Dials.ProofOf(service, failed); proof.Holds() {
		return subject.Works(proof.Line, "A dial to "+service+" succeeded through "+failed.Host)
	}
	if line := hist.Dials.Withdrawal(failed.Host, service); line != nil && line.At.After(since) {
		return subject.Retires(line, failed.Host+" stopped hosting "+service)
	}
	return ShutdownAfter(hist, failed.Host, failed.Last)
}

// ShutdownAfter returns the sign that the last process of a node was shut down after a time, or the zero Sign.
func ShutdownAfter(hist *history.History, node string, since time.Time) subject.Sign {
	if n := hist.Node(node); n != nil && n.LastLifetime() != nil {
		if stop := n.LastLifetime().Shutdown(); stop != nil && stop.At.After(since) {
			return subject.Retires(stop, node+" was shut down")
		}
	}
	return subject.Sign{}
}
