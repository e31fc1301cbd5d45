package cluster

import (
	"slices"
	"strings"
)

// joinAround gives what systemd, Docker or Kubernetes say in a file of their own to the node whose program they ran: to that whose name stands in
// theirs, as ctrl1 in ziti-ctrl1-1, or to the only one that there is.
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
				continue // it lacks the year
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

// hasWord says whether a word stands in a name by itself.
func hasWord(name, word string) bool {
	return word != "" && strings.Contains("-"+dashes.Replace(name)+"-", "-"+dashes.Replace(word)+"-")
}
