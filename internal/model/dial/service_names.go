package dial

import (
	"maps"
	"slices"
	"time"
)

// nameServices learns the names of services from the dials that one line logs by ID and the same or another by name.
func (n *Network) nameServices() {
	byCircuit := map[uint64]string{}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			if k.circuit != 0 && k.service != "" && k.service != k.serviceID {
				byCircuit[k.circuit] = k.service
			}
		}
	}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			name := k.service
			if name == k.serviceID {
				name = byCircuit[k.circuit]
			}
			if n.names.Services.NameOf[k.serviceID] == "" && name != k.serviceID {
				n.names.Services.Add(name, k.serviceID)
			}
		}
	}
}

// nameServicesByTime names the services that are known only by ID. A terminating router logs the ID when it passes a
// dial on, and the hosting tunneler logs the name a moment later. A name fits if it follows nearly all such lines and
// is the only one that does.
func (n *Network) nameServicesByTime() {
	const minDials, delay = 5, time.Second
	var hosted []*observation
	unnamed := map[string][]*observation{}
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			switch {
			case k.folded || k.firstTime().IsZero():
			case k.loggedBy == "host" && k.service != "" && n.names.Services.IDOf[k.service] == "":
				hosted = append(hosted, k)
			case k.loggedBy == "egress-router" && k.service != "" && k.service == k.serviceID:
				unnamed[k.service] = append(unnamed[k.service], k)
			}
		}
	}
	sortByTime(hosted)
	for _, id := range slices.Sorted(maps.Keys(unnamed)) {
		votes := map[string]int{}
		for _, k := range unnamed[id] {
			i, _ := slices.BinarySearchFunc(hosted, k.firstTime().Add(-delay),
				func(o *observation, t time.Time) int { return o.firstTime().Compare(t) })
			near := map[string]bool{}
			for ; i < len(hosted) && hosted[i].timeDistance(k) <= delay; i++ {
				near[hosted[i].service] = true
			}
			for name := range near {
				votes[name]++
			}
		}
		maps.DeleteFunc(votes, func(_ string, v int) bool { return v < minDials || v < len(unnamed[id])*4/5 })
		for name := range votes {
			if len(votes) == 1 && n.names.Services.IDOf[name] == "" {
				n.names.Services.Add(name, id)
			}
		}
	}
}

// useServiceNames replaces the IDs in observations by the names that are known.
func (n *Network) useServiceNames() {
	for _, l := range n.orderedLogs {
		for _, k := range l.observations {
			k.service = n.names.Services.Name(k.service)
		}
	}
}
