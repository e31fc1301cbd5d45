package nodes

import (
	"slices"

	"zlog/internal/data/event"
	"zlog/internal/model/intake"
)

// attachSupervisorLogs merges the output of systemd, Docker or Kubernetes into the node that it describes. That is the
// node whose name appears in the supervisor's stream name (ctrl1 in ziti-ctrl1-1), or the only other node.
func attachSupervisorLogs(ns []*Node) []*Node {
	isSupervisor := func(n *Node) bool {
		return !slices.ContainsFunc(n.Streams, func(st *intake.Stream) bool { return !st.Supervisor })
	}

	var processes []*Node
	for _, n := range ns {
		if !isSupervisor(n) {
			processes = append(processes, n)
		}
	}
	if len(processes) == 0 || len(processes) == len(ns) {
		return ns
	}

	alone := len(processes) == 1 && len(ns) == 2
	return slices.DeleteFunc(ns, func(n *Node) bool {
		if !isSupervisor(n) {
			return false
		}

		var owners []*Node
		for _, p := range processes {
			if n.Streams[0].First.Year() == 1970 && event.HasDate(p.Streams[0].First) {
				continue // the supervisor's timestamps have no year
			}
			if alone || hasWord(n.Streams[0].Log().Host, p.ID) || hasWord(n.Streams[0].Log().Host, fileName(p)) {
				owners = append(owners, p)
			}
		}
		if len(owners) != 1 {
			return false
		}

		owners[0].Streams = append(owners[0].Streams, n.Streams...)
		owners[0].Sources = append(owners[0].Sources, n.Sources...)
		return true
	})
}
