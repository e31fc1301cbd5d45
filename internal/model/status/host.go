package status

import (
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

		if proof := hist.Dials.ProofOf(s.Name, failed); proof.Holds() {
			says := "A dial to " + s.Name + " succeeded through " + h.Node
			state = later(state, subject.Works(proof.Line, says))
		} else if line := hist.Dials.Withdrawal(h.Node, s.Name); line != nil && line.At.After(since) {
			state = later(state, subject.Works(line, h.Node+" stopped hosting "+s.Name))
		}
	}

	if n := hist.Node(h.Node); state.Line == nil && n != nil && n.LastLifetime() != nil {
		if stop := n.LastLifetime().Shutdown(); stop != nil && stop.At.After(since) {
			return subject.Works(stop, h.Node+" was shut down")
		}
	}
	return state
}
