package cluster

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
)

// maxClusterSize is the largest realistic number of members. More clusters than this were not meant to be one.
const maxClusterSize = 7

// SeparateBootstrapFacts returns the fact never-met for each controller that bootstrapped a cluster and stayed its only
// member, while neighboring logs are from another cluster. This happens when every controller is initialized instead of
// only the first. Separate clusters may be intended, so the facts belong to neither cluster's history.
func SeparateBootstrapFacts(clusters []*Raft) []*event.Match {
	if len(clusters) < 2 || len(clusters) > maxClusterSize {
		return nil
	}

	crossCluster := &nodes.Set{}
	for i, cluster := range clusters {
		n, bootstrap := cluster.soleBootstrapper()
		if n == nil {
			continue
		}

		var others []string
		because := []*event.Match{bootstrap}
		for k, other := range clusters {
			if i == k {
				continue
			}
			if !mayBeIntendedMember(n, other.set) {
				others = nil
				break
			}

			if _, f := other.soleBootstrapper(); f != nil {
				because = append(because, f)
			}
			for _, node := range other.set.Nodes {
				if node.IsController() {
					textutil.AppendUnique(&others, node.Name)
				}
			}
		}

		if len(others) > 0 {
			captures := nodes.Fields("others", textutil.And(others))
			crossCluster.AddFact(fact.NeverMet, n.Name, bootstrap.At, captures, because...)
		}
	}
	return crossCluster.Facts
}

// soleBootstrapper returns the cluster's only controller and its bootstrap line. It returns nil if there are other
// members or no bootstrap was logged.
func (raft *Raft) soleBootstrapper() (only *nodes.Node, bootstrap *event.Match) {
	for _, n := range raft.set.Nodes {
		if !n.IsController() {
			continue
		}
		if only != nil {
			return nil, nil
		}
		only = n
	}
	if only == nil || only.ID == "" || len(raft.MissingMembers()) > 0 {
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
func mayBeIntendedMember(n *nodes.Node, o *nodes.Set) bool {
	return !slices.ContainsFunc(o.Nodes, func(on *nodes.Node) bool {
		return on.ID == n.ID || textutil.Intersect(on.Addresses, n.Addresses) || collectionDir(on) != collectionDir(n)
	})
}

// collectionDir returns the directory of a node's logs, or its parent if the directory is named after the node.
func collectionDir(n *nodes.Node) string {
	dir := path.Dir(strings.ReplaceAll(n.Sources[0], `\`, "/"))
	if path.Base(dir) == n.ID {
		return path.Dir(dir)
	}
	return dir
}
