package cluster

import (
	"slices"
	"strings"
)

// attachSupervisorLogs merges the output of systemd, Docker or Kubernetes into the node that it describes. That is the
// node whose name appears in the supervisor's stream name (ctrl1 in ziti-ctrl1-1), or the only other node.
func joinAround(ns []*Node) []*Node {
	around := func(n *Node) bool {
		return !slices.ContainsFunc(n.streams, func(st *stream) bool { return !st.around })
	}
	var programs []*Node
	for _, n := range ns {
		if !around(n) {
			programs = append(programs, n)
		}
	}
	if len(programs) == 0 || len(programs) == len(ns) {
		return ns
	}
	alone := len(programs) == 1 && len(ns) == 2
	return slices.DeleteFunc(ns, func(n *Node) bool {
		if !around(n) {
			return false
		}
		var of []*Node
		for _, p := range programs {
			if n.streams[0].first.Year() == 1970 && p.streams[0].first.Year() > 1970 {
				continue // the supervisor's timestamps have no year
			}
			if alone || hasWord(n.streams[0].key.name, p.ID) || hasWord(n.streams[0].key.name, fileName(p)) {
				of = append(of, p)
			}
		}
		if len(of) != 1 {
			return false
		}
		of[0].streams = append(of[0].streams, n.streams...)
		of[0].Sources = append(of[0].Sources, n.Sources...)
		return true
	})
}

var dashes = strings.NewReplacer("_", "-", ".", "-")

// hasWord reports whether name contains word, delimited by dashes, underscores or dots.
func hasWord(name, word string) bool {
	return word != "" && strings.Contains("-"+dashes.Replace(name)+"-", "-"+dashes.Replace(word)+"-")
}
