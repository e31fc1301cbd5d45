package nodes

import (
	"iter"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/record"
)

// tieOwners has the routers to which controllers assign each terminator ID and connection ID. See pack/dial/ties.yaml.
type tieOwners map[string][]*tieOwner

// A tieOwner is what one controller logs about one ID and one router.
type tieOwner struct {
	router      string
	controller  *Node
	isClustered bool
	first, last time.Time // on the common clock
}

// minUniqueID is the length from which an ID is random, as a terminator's is. A connection ID has about four
// characters, and two controllers can hand out the same one.
const minUniqueID = 8

func findTieOwners(all []*Node, store *record.Store) tieOwners {
	owners := tieOwners{}
	for _, n := range all {
		if n.Kind() == diagnosis.Router {
			continue
		}

		isClustered := n.runsRaft()
		for id, m := range n.sharedIDs(store) {
			router, at := m.Capture(capture.RouterID), m.LoggedAt.Add(-n.Offset)
			i := slices.IndexFunc(owners[id], func(o *tieOwner) bool { return o.controller == n && o.router == router })
			if i >= 0 {
				owners[id][i].last = at
			} else if router != "" {
				owners[id] = append(owners[id], &tieOwner{router, n, isClustered, at, at})
			}
		}
	}
	return owners
}

// routersOf returns the routers that own an ID in the log of n.
func (owners tieOwners) routersOf(n *Node, store *record.Store) map[string]bool {
	routers := map[string]bool{}
	for id, m := range n.sharedIDs(store) {
		for _, o := range owners[id] {
			if len(id) >= minUniqueID || o.issued(m.Capture(capture.TieIssuer), m.LoggedAt.Add(-n.Offset)) {
				routers[o.router] = true
			}
		}
	}

	for m := range n.Lines() { // the errors about a terminator
		for _, o := range owners[m.Capture(capture.TerminatorIDField)] {
			routers[o.router] = true
		}
	}
	return routers
}

// issued reports whether a connection ID that a router logged at a time is from the controller of o. issuer is the ID
// of the controller in the router's line, or "".
func (o *tieOwner) issued(issuer string, at time.Time) bool {
	switch {
	case !o.isClustered: // its routers have no other controller
		return true
	case issuer != "" && o.controller.ID != "":
		return issuer == o.controller.ID
	}
	return o.first.Sub(at) <= event.Nearby && at.Sub(o.last) <= event.Nearby
}

// sharedIDs yields the terminator IDs and connection IDs in the log of n, each with its line. Only the lines whose text
// was kept still have them.
func (n *Node) sharedIDs(store *record.Store) iter.Seq2[string, *event.Match] {
	isSeparator := func(r rune) bool { return strings.ContainsRune(`[]", `, r) } // a line may list several
	return func(yield func(string, *event.Match) bool) {
		for _, p := range n.Pieces() {
			for m := range store.Log(p.Key).TracedSamples {
				for id := range strings.FieldsFuncSeq(m.Capture(capture.Tie), isSeparator) {
					if !yield(id, m) {
						return
					}
				}
			}
		}
	}
}
