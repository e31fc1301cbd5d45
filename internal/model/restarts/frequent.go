package restarts

import (
	"slices"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/nodes"
	"zlog/internal/model/process"
)

// Restarts are frequent if minFrequent of them fall within frequentWindow. The window has some slack, so that it holds
// three runs of a job that is scheduled every 30 minutes.
const (
	minFrequent    = 3
	frequentWindow = time.Hour + event.Nearby
	// settledAfter is how long the last process must run for the restarts before it to be no concern.
	settledAfter = 24 * time.Hour
)

// A restart is the start of a process that replaced another.
type restart struct {
	at      time.Time
	orderly bool // the previous process logged its shutdown, or its supervisor was asked to stop it
	unseen  bool // the lines about its exit are missing from the log
}

// Frequent counts the restarts of a node since a time, and reports whether they are frequent. An application or a
// command may well be meant to run briefly, so only controllers, routers and tunnelers count.
func Frequent(n *nodes.Node, since time.Time) (diagnosis.Restarts, bool) {
	if kind := n.Kind(); kind != diagnosis.Controller && kind != diagnosis.Router && kind != diagnosis.Tunneler {
		return diagnosis.Restarts{}, false
	}

	all := slices.DeleteFunc(listRestarts(n), func(r restart) bool { return r.at.IsZero() || r.at.Before(since) })
	out := diagnosis.Restarts{Node: n.Name, Count: len(all), AllOrderly: true}
	first, unexamined := 0, 0
	for i, r := range all {
		for r.at.Sub(all[first].at) > frequentWindow {
			first++
		}
		out.AllOrderly = out.AllOrderly && r.orderly
		if i+1-first < minFrequent {
			continue
		}

		out.InHour = max(out.InHour, i+1-first)
		out.First.Time, out.Last.Time = all[0].at, all[len(all)-1].at
		for _, one := range all[max(first, unexamined) : i+1] {
			if !one.orderly && !one.unseen && n.Last.Sub(out.Last.Time) < settledAfter {
				out.Abrupt++
			}
		}
		unexamined = i + 1
	}
	return out, out.InHour > 0
}

// listRestarts returns the restarts that a node or its supervisor logged, in order.
func listRestarts(n *nodes.Node) (all []restart) {
	for i, prev := range n.Lifetimes {
		for turn := 1; turn < prev.Starts(); turn++ { // only the first and the last have a time
			span := prev.StartOrLaunch().LastAt.Sub(prev.From())
			all = append(all, restart{at: prev.From().Add(span / time.Duration(prev.Starts()-1) * time.Duration(turn))})
		}
		if i == len(n.Lifetimes)-1 {
			break
		}

		wasStopped := prev.Exit() == process.ExitSilent && prev.StopRequest() != nil
		all = append(all, restart{
			at: n.Lifetimes[i+1].From(), unseen: prev.Exit() == process.ExitInGap,
			orderly: prev.Exit() == process.ExitClean || prev.Exit() == process.ExitSnapshot || wasStopped,
		})
	}
	return all
}
