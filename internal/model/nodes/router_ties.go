package nodes

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/input/record"
	"zlog/internal/model/connection"
)

// A router states its ID at startup, which most logs have lost. Four kinds of evidence tie such a log to a router:
//
//	terminator  it has a terminator that a controller created for that router
//	connection  its control channel has the connection ID of that router's
//	exit        it ends with an exit just as the controllers lose that router
//	deployment  it is from a pod whose deployment has the name of that router
//
// A tie holds only if all evidence about the log names one router, and no other log is or may be that router's. It
// therefore never gives MergeSuccessors two logs to join.

// chartSuffix is what the router's Helm chart may append to the name of a release.
const chartSuffix = "-ziti-router"

// tieRouters identifies the routers whose IDs are still unknown, and returns them.
func tieRouters(all []*Node, names inventory.Pairs, store *record.Store) (tied []*Node) {
	unknown := generic.Filter(all, func(n *Node) bool { return n.RouterID == "" && n.Kind() == diagnosis.Router })
	if len(unknown) == 0 || len(all) == 1 {
		return nil
	}

	// Routers go by their IDs here, or by their names if no line shows the ID.
	logs := map[string]int{} // how many may be those of each router
	for _, n := range all {
		logs[n.RouterID]++
	}

	owners, exits, named := findTieOwners(all, store), newRouterExits(all), routersByName(all, names)
	candidates := map[*Node][]string{}
	isDoubtful := map[*Node]bool{} // only its exit ties it, and routers that are patched together stop together
	for _, n := range unknown {
		found := owners.routersOf(n, store)
		found[n.routerOfDeployment(named)] = true
		delete(found, "")
		if lost := exits.lostAtEndOf(n); lost != "" {
			mayBeAnother := n.isNamedAfterAnother(lost, names.NameOf[lost], named) || exits.mayBeAnother(n, lost)
			isDoubtful[n] = len(found) == 0 && (mayBeAnother || n.endsCutOff())
			found[lost] = true
		}

		candidates[n] = slices.Collect(maps.Keys(found))
		for router := range found {
			logs[router]++
		}
	}

	for _, n := range unknown {
		if len(candidates[n]) != 1 || isDoubtful[n] {
			continue
		}
		router := candidates[n][0]
		if logs[router] != 1 || n.hasLinkTo(router) {
			continue
		}

		if isName := named[router] == router && names.NameOf[router] == ""; isName {
			n.ZitiName = router
		} else {
			n.RouterID = router
		}
		tied = append(tied, n)
	}
	return tied
}

// routersByName returns the ID of each router whose name the logs show, or that name again if they lack the ID.
func routersByName(all []*Node, names inventory.Pairs) map[string]string {
	named := maps.Clone(names.IDOf)
	hasOnlyID := func(n *Node) bool { return n.RouterID != "" && names.NameOf[n.RouterID] == "" }
	if slices.ContainsFunc(all, hasOnlyID) { // any name without an ID may be that router's
		return named
	}

	for _, n := range all {
		for _, e := range n.ConnectionEvents {
			if e.Kind == diagnosis.EdgeRouter && e.Peer != "" {
				named[e.Peer] = cmp.Or(named[e.Peer], e.Peer)
			}
		}
	}
	return named
}

// routerOfDeployment returns the only router that the deployment of n is named after, or "".
func (n *Node) routerOfDeployment(named map[string]string) string {
	name := deployment(n.lastStream())
	exact, release := named[name], named[strings.TrimSuffix(name, chartSuffix)]
	if exact != "" && release != "" && exact != release {
		return ""
	}
	return cmp.Or(exact, release)
}

func (n *Node) hasLinkTo(router string) bool {
	return slices.ContainsFunc(n.ConnectionEvents, func(e connection.Event) bool {
		return e.Kind == diagnosis.RouterLink && e.Peer == router
	})
}

// endsCutOff reports whether a control channel of a router had been down for long when its log ended.
func (n *Node) endsCutOff() bool {
	stream := n.lastStream()
	if last, found := n.lastControlEvent(); found {
		return last.State != connection.Up && stream.Last.Sub(last.Time) > event.Nearby
	}

	// The log begins after the loss, and has only the attempts to reconnect.
	return slices.ContainsFunc(stream.Matches, func(m *event.Match) bool {
		isAttempt := m.Level >= event.LevelError && m.Capture(capture.Endpoint) != ""
		return isAttempt && stream.Last.Sub(m.LoggedAt) > event.Nearby
	})
}

// lastControlEvent returns the last line of a router about any of its control channels.
func (n *Node) lastControlEvent() (last connection.Event, found bool) {
	for _, e := range slices.Backward(n.ConnectionEvents) {
		if e.Kind == diagnosis.ControlChannel {
			return e, true
		}
	}
	return last, false
}
