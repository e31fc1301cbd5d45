package nodes

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/connection"
)

// routerExits pairs the exits that routers log with the losses that controllers log.
type routerExits struct {
	losses []routerExit       // in order
	exits  []routerExit       // in order
	joins  []routerExit       // the lines in which a controller accepts a router
	byID   map[string][]*Node // the routers whose IDs are known
}

// A routerExit is a line in which a router ends, or in which a controller loses its control channel.
type routerExit struct {
	writer *Node
	router string    // its ID, or "" if that is unknown
	at     time.Time // on the common clock
}

// exitEffects are those of the lines with which a router ends.
var exitEffects = effect.SetOf(effect.RouterStopping, effect.Panicked, effect.Crashed)

func newRouterExits(all []*Node) *routerExits {
	r := &routerExits{byID: map[string][]*Node{}}
	for _, n := range all {
		for _, e := range n.ConnectionEvents {
			if e.Kind == connection.FromRouter && e.State == connection.Down {
				r.losses = append(r.losses, routerExit{n, e.Peer, e.Time.Add(-n.Offset)})
			} else if e.Kind == connection.FromRouter && e.State == connection.Up {
				r.joins = append(r.joins, routerExit{n, e.Peer, e.Time.Add(-n.Offset)})
			}
		}

		if kind := n.Kind(); kind != diagnosis.Router && kind != diagnosis.UnknownKind {
			continue
		}
		if n.RouterID != "" {
			r.byID[n.RouterID] = append(r.byID[n.RouterID], n)
		}
		for m := range n.Lines() {
			if exitEffects[m.Effect] {
				r.exits = append(r.exits, routerExit{n, n.RouterID, m.LoggedAt.Add(-n.Offset)})
			}
		}
	}

	byTime := func(a, b routerExit) int { return a.at.Compare(b.at) }
	slices.SortStableFunc(r.losses, byTime)
	slices.SortStableFunc(r.exits, byTime)
	return r
}

// lostAtEndOf returns the ID of the only router that the controllers lost as the log of n ended with an exit. It
// returns "" if there is none, or if another log may be that router's.
func (r *routerExits) lostAtEndOf(n *Node) string {
	last := n.lastStream()
	i := slices.IndexFunc(last.Matches, func(m *event.Match) bool {
		return exitEffects[m.Effect] && last.Last.Sub(m.LoggedAt) <= event.Nearby
	})
	if i < 0 {
		return ""
	}

	losses := simultaneous(r.losses, last.Matches[i].LoggedAt.Add(-n.Offset))
	if len(losses) == 0 || !generic.Every(losses, func(l routerExit) bool { return l.router == losses[0].router }) {
		return ""
	}

	id := losses[0].router
	isRival := func(e routerExit) bool { // the next container may fail at once
		mayBeRouter := e.router == "" || e.router == id
		return e.writer != n && mayBeRouter && !e.writer.mayContinue(n)
	}
	ranAlongside := func(o *Node) bool { return !o.lastStream().Precedes(n.Streams[0]) && !last.Precedes(o.Streams[0]) }
	exits := simultaneous(r.exits, losses[0].at)
	if slices.ContainsFunc(exits, isRival) || slices.ContainsFunc(r.byID[id], ranAlongside) {
		return ""
	}
	return id
}

// simultaneous returns the part of an ordered list that is at about a time.
func simultaneous(all []routerExit, at time.Time) []routerExit {
	rest := all[sort.Search(len(all), func(i int) bool { return at.Sub(all[i].at) <= event.Simultaneous }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return rest[i].at.Sub(at) > event.Simultaneous })]
}
