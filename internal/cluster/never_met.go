package cluster

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/event"
	"zlog/internal/event/effect"
)

// mostVoters is how many members a cluster has at the most: more clusters in one call are no parts of one.
const mostVoters = 7

// neverMet makes the fact never-met for each controller that founded a cluster and stayed alone in it, while the logs beside its own are of
// another cluster. Whoever initialises every controller, and not only the first, gets that: clusters do not find each other. They may be
// two on purpose, so that this is no fault of either, and stands beside both stories.
func (s *Story) neverMet() []*event.Match {
	var named []Part
	for _, p := range s.parts {
		if p.Name != "" {
			named = append(named, p)
		}
	}
	if len(named) < 2 || len(named) > mostVoters {
		return nil
	}
	beside := &Story{}
	for i, p := range named {
		n, founded := p.alone()
		if n == nil {
			continue
		}
		var others []string
		because := []*event.Match{founded}
		for k, o := range named {
			if i == k {
				continue
			}
			if !p.mayJoin(n, o) {
				others = nil
				break
			}
			if _, f := o.alone(); f != nil {
				because = append(because, f)
			}
			for _, on := range o.Nodes {
				if isController(on) {
					add(&others, on.Name)
				}
			}
		}
		if len(others) > 0 {
			beside.fact("never-met", n.Name, founded.At, []event.Field{{Key: "others", Value: both(others)}}, because...)
		}
	}
	return beside.Facts
}

// alone gives the only controller of a cluster, and the line in which it founded it; nil if others take part, or none was founded.
func (p Part) alone() (only *Node, founded *event.Match) {
	for _, n := range p.Nodes {
		if !isController(n) {
			continue
		}
		if only != nil {
			return nil, nil
		}
		only = n
	}
	if only == nil || only.ID == "" || len(p.absent()) > 0 {
		return nil, nil
	}
	for _, m := range only.telling {
		if m.Effect == effect.Founded {
			return only, m
		}
	}
	return nil, nil
}

// mayJoin says whether a controller could be a member of another cluster: nobody there has its id or its address, and the logs were brought
// together, in one folder or in one for each host.
func (p Part) mayJoin(n *Node, o Part) bool {
	return !slices.ContainsFunc(o.Nodes, func(on *Node) bool {
		return on.ID == n.ID || inBoth(on.Addresses, n.Addresses) || placeOf(on) != placeOf(n)
	})
}

// placeOf gives the folder in which a node's logs lie, or the one around that if the folder is for this node alone.
func placeOf(n *Node) string {
	if len(n.Sources) == 0 {
		return ""
	}
	dir := path.Dir(strings.ReplaceAll(n.Sources[0], `\`, "/"))
	if path.Base(dir) == n.ID {
		return path.Dir(dir)
	}
	return dir
}
