package dial

import (
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/dialreason"
)

// IsSilence reports whether the reason for a failed dial is only that no answer came.
func IsSilence(reason string) bool {
	return reason == dialreason.NoAnswer || slices.Contains(timeoutReasons, reason)
}

// mayTimeOut reports whether the only successes of a service from a time on are arrivals at hosts whose logs end before
// a connection to the backend server would time out. If host is set, only its dials count.
func (n *Network) mayTimeOut(service, host string, from time.Time) bool {
	return generic.Every(successfulDials(n.outcomes(service), from, n.lastLine), func(o *observation) bool {
		isElsewhere := host != "" && o.log.node.Name != host
		return isElsewhere || o.isArrival() && o.log.end().Sub(o.firstTime()) < connectTimeout
	})
}

// WaitFor returns how much longer the log of a host must be to show that the dial in a line did not time out.
func (n *Network) WaitFor(arrival *event.Match) time.Duration {
	for _, l := range n.orderedLogs {
		if l.node.Name == arrival.Node {
			return max(connectTimeout-l.end().Sub(arrival.At), 0)
		}
	}
	return 0
}

// supersedeInterrupted marks the arrivals whose host restarted before they could time out, as others were doing.
// observations are those of one service.
func supersedeInterrupted(observations []*observation) {
	interrupted := map[hostRestart]bool{}
	for _, o := range observations {
		if o.delay() == 0 {
			continue
		}
		if restart, isSoon := o.nextRestart(); isSoon {
			interrupted[restart] = true
		}
	}

	for _, o := range observations {
		if len(interrupted) == 0 || !o.isArrival() || o.folded {
			continue
		}
		if restart, isSoon := o.nextRestart(); isSoon && interrupted[restart] {
			o.superseded = true
		}
	}
}

// A hostRestart is the start of one of the lifetimes of a log's node.
type hostRestart struct {
	in       *processLog
	lifetime int
}

// nextRestart returns the first start of the node of o after o, and whether it is within connectTimeout.
func (o *observation) nextRestart() (restart hostRestart, isSoon bool) {
	all, at := o.log.node.Lifetimes, o.lastTime()
	i := sort.Search(len(all), func(i int) bool { return all[i].From().After(at) })
	return hostRestart{o.log, i}, i < len(all) && all[i].From().Sub(at) < connectTimeout
}
