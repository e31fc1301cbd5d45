package dial

import (
	"sort"
	"time"
)

// minConnectTimeout is the earliest that Linux gives up on a backend server, in a log that has only whole seconds.
const minConnectTimeout = 126 * time.Second

// A caller is a client of one service, as one host sees it.
type caller struct {
	in              *processLog
	service, client string
}

// pairBackendTimeouts returns each timeout of a host that follows an arrival by as long as Linux waits, that arrival,
// and the arrival of the controller's immediate retry. The client has given up long before that retry. The
// observations of each log must be in order.
func pairBackendTimeouts(observations []*observation) map[*observation]bool {
	paired := map[*observation]bool{}
	waiting, timedOutAt := map[caller][]*observation{}, map[caller]time.Time{}
	for _, o := range observations {
		if o.loggedBy != "host" || o.folded {
			continue
		}
		c := caller{o.log, o.service, o.client}
		queue := waiting[c]
		for len(queue) > 0 && o.time.Sub(queue[0].time) >= connectTimeout {
			queue = queue[1:]
		}
		switch {
		case o.ok:
			if at, ok := timedOutAt[c]; ok && o.time.Sub(at) <= time.Second {
				paired[o] = true
			}
			delete(timedOutAt, c)
			queue = append(queue, o)
		case o.delay() > 0 && len(queue) > 0 && o.time.Sub(queue[0].time) >= minConnectTimeout:
			paired[o], paired[queue[0]], timedOutAt[c] = true, true, o.time
			queue = queue[1:]
		}
		waiting[c] = queue
	}
	return paired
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
	i := sort.Search(len(all), func(i int) bool { return all[i].From.After(at) })
	return hostRestart{o.log, i}, i < len(all) && all[i].From.Sub(at) < connectTimeout
}
