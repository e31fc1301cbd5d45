package cluster

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// maxClusterSize is the largest realistic number of members. More clusters than this were not meant to be one.
const maxClusterSize = 7

// separateBootstrapFacts returns the fact never-met for each controller that bootstrapped a cluster and stayed its only
// member, while neighboring logs are from another cluster. This happens when every controller is initialized instead of
// only the first. Separate clusters may be intended, so the facts belong to neither cluster's history.
func (hist *History) separateBootstrapFacts() []*event.Match {
	var named []Part
	for _, p := range hist.parts {
		if p.Name != "" {
			named = append(named, p)
		}
	}
	if len(named) < 2 || len(named) > maxClusterSize {
		return nil
	}
	crossCluster := &History{}
	for i, p := range named {
		n, bootstrap := p.soleBootstrapper()
		if n == nil {
			continue
		}
		var others []string
		because := []*event.Match{bootstrap}
		for k, o := range named {
			if i == k {
				continue
			}
			if !p.mayBeIntendedMember(n, o) {
				others = nil
				break
			}
			if _, f := o.soleBootstrapper(); f != nil {
				because = append(because, f)
			}
			for _, on := range o.Nodes {
				if on.IsController() {
					appendUnique(&others, on.Name)
				}
			}
		}
		if len(others) > 0 {
			crossCluster.addFact("never-met", n.Name, bootstrap.At, fields("others", textutil.And(others)), because...)
		}
	}
	return crossCluster.Facts
}

// soleBootstrapper returns the cluster's only controller and its bootstrap line. It returns nil if there are other
// members or no bootstrap was logged.
func (p Part) soleBootstrapper() (only *Node, bootstrap *event.Match) {
	for _, n := range p.Nodes {
		if !n.IsController() {
			continue
		}
		if only != nil {
			return nil, nil
		}
		only = n
	}
	if only == nil || only.ID == "" || len(p.missingMembers()) > 0 {
		return nil, nil
	}
	for _, m := range only.Significant {
		if m.Effect == effect.Founded {
			return only, m
		}
	}
	return nil, nil
}

// mayBeIntendedMember reports whether n could be meant as a member of o: no node there has its ID or address, and the
// logs were collected together, in one directory or in one per host.
func (p Part) mayBeIntendedMember(n *Node, o Part) bool {
	return !slices.ContainsFunc(o.Nodes, func(on *Node) bool {
		return on.ID == n.ID || textutil.Intersect(on.Addresses, n.Addresses) || collectionDir(on) != collectionDir(n)
	})
}

// collectionDir returns the directory of a node's logs, or its parent if the directory is named after the node.
func collectionDir(n *Node) string {
	if len(n.Sources) == 0 {
		return ""
	}
	dir := path.Dir(strings.ReplaceAll(n.Sources[0], `\`, "/"))
	if path.Base(dir) == n.ID {
		return path.Dir(dir)
	}
	return dir
}
