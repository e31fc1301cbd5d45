package dial

import (
	"time"

	"zlog/internal/data/event"
)

// A Proof is the first dial of a service that succeeded after some had failed, and the doubts about it.
type Proof struct {
	Line *event.Match // nil if no dial has succeeded since; its text is not kept

	MayTimeOut   bool         // it is an arrival, and the host's log ends before its backend would time out
	Reset        *event.Match // the last broken backend connection, if one followed each of the last dials
	OthersWorked bool         // some dials succeeded throughout, such as those to another port
}

// ProofOf returns what shows that a service works again after the failures from one time to another.
func (n *Network) ProofOf(service string, from, last time.Time) Proof {
	at := n.RecoveryOf(service, from, last).Dialed
	if at.IsZero() {
		return Proof{}
	}

	tally := n.Tally(service, from, last)
	return Proof{
		Line: n.SuccessAt(service, at), MayTimeOut: n.mayTimeOut(service, at), Reset: n.LastReset(service, at),
		OthersWorked: tally.Dials > tally.Failed,
	}
}
