package status

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/history"
	"zlog/internal/model/subject"
)

// A Replacement is the identity that took over the services of a tunneler's failing one. It works once the old
// identity is off, and until a login fails again.
type Replacement struct{ Node string }

func (r Replacement) stateIn(hist *history.History, since time.Time) subject.Sign {
	n := hist.Node(r.Node)
	if n == nil || !slices.ContainsFunc(n.IdentityReplacements, since.Before) {
		return subject.Sign{}
	}

	logins := n.Connections.OfKind(diagnosis.Authentication)
	if len(logins) == 0 || !logins[len(logins)-1].Replaces {
		return subject.Sign{}
	}
	state := stateOfSpan(hist, r.Node, logins[len(logins)-1], since)
	state.Says = r.Node + " replaced its failing identity"
	return state
}
