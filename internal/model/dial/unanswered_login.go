package dial

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/dialreason"
)

// unansweredLogin returns the address that did not respond to the last attempt to authenticate, if the dials of d fail
// because a tunneler is not authenticated. Otherwise it returns "".
func (n *Network) unansweredLogin(d *Dial) string {
	if d.Why != dialreason.NotLoggedIn && d.Why != dialreason.HostNotLoggedIn || len(d.originLines) == 0 {
		return ""
	}
	l := n.logOf(d.originLines[len(d.originLines)-1])
	if l == nil || l.authFailure == nil {
		return ""
	}

	first, last := n.timeOf(l.authFailure), l.commonTime(l.authRetry.LastLoggedAt)
	for _, m := range slices.Backward(l.node.MatchesBetween(first.Add(-event.Related), last.Add(event.Simultaneous))) {
		if address := m.Capture(capture.Unanswered); address != "" && last.Sub(m.LastAt) <= event.Simultaneous {
			return address
		}
	}
	return ""
}
