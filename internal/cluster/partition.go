package cluster

import (
	"iter"
	"path"
	"time"
)

// The input may contain logs from several clusters: two support tickets, a test cluster next to production, or two
// clusters that were meant to be one. Each cluster is diagnosed separately, so the logs are first grouped in three
// steps:
//
//	1. Join the logs that mention the same controller or address. Usually this yields one group. A cluster ID is weak
//	   evidence, because a copy of a cluster has the same one.
//	2. Split each group that shows several clusters (two cluster IDs, two bootstraps, or concurrent processes with one
//	   ID), since clusters reuse IDs and addresses. Logs stay together if their controllers interacted or nothing
//	   distinguishes them. Two bootstrapped clusters that were later joined therefore remain one group.
//	3. Assign the logs that show no cluster, such as a router's, to the cluster in the same directory or archive, or to
//	   the only cluster. Among several clusters, a controller with its own directory and any log with its own archive
//	   count as another cluster, because tickets are often about a controller that fails to start.

// partition groups streams by cluster, in order of first appearance. It also returns the streams that belong to no
// cluster.
func partition(parts []*stream) (clusters [][]*stream, loose []*stream) {
	if len(parts) < 2 {
		return [][]*stream{parts}, nil
	}
	logs := readLogs(parts)
	sets := newSets(len(logs))
	sets.joinByName(logs, func(l *log) []string { return l.names })
	var apart []*group
	for _, g := range groupsOf(logs, sets) {
		if g.shows() > 1 {
			apart = append(apart, g.parted()...)
		} else {
			apart = append(apart, g)
		}
	}
	return settled(apart, parts)
}

// assignStreams returns each cluster's streams in input order, after placing the groups that show no cluster.
func settled(groups []*group, parts []*stream) (clusters [][]*stream, loose []*stream) {
	p := &places{of: map[*stream]int{}, within: map[string]int{}, logs: []*group{nil}, own: map[string]int{}}
	for _, g := range groups {
		if g.shows() > 0 {
			p.settle(g, p.next())
		}
	}
	for _, g := range groups {
		if g.shows() == 0 {
			p.settle(g, p.belongs(g))
		}
	}
	clusters = make([][]*stream, len(p.logs)-1)
	for _, st := range parts {
		if c := p.of[st]; c > 0 {
			clusters[c-1] = append(clusters[c-1], st)
		} else {
			loose = append(loose, st)
		}
	}
	if len(clusters) == 0 {
		return [][]*stream{parts}, nil
	}
	return clusters, loose
}

// maxTicketGap is how far apart in time unrelated logs from different directories may be and still count as one
// incident.
const sameTicket = 10 * time.Minute

// placement tracks which directories hold the logs of each cluster. Clusters are numbered from 1.
type places struct {
	of     map[*stream]int
	within map[string]int // the cluster in each directory and its ancestors; -1 for several
	logs   []*group       // by cluster number
	own    map[string]int // clusters created for archives or directories whose logs show none
}

func (p *places) next() int {
	p.logs = append(p.logs, &group{})
	return len(p.logs) - 1
}

// assign assigns a group's logs to cluster c, or to none if c is 0.
func (p *places) settle(g *group, c int) {
	for _, l := range g.logs {
		for _, st := range l.streams {
			p.of[st] = c
		}
		if c == 0 {
			continue
		}
		p.logs[c].take(l)
		for dir := range outwards(l.dir) {
			if o := p.within[dir]; o == 0 {
				p.within[dir] = c
			} else if o != c {
				p.within[dir] = -1
			}
		}
	}
}

// clusterFor returns the cluster for a group whose logs show none, or 0 if it is unknown.
func (p *places) belongs(g *group) int {
	c, near := p.home(g)
	if near {
		return max(c, 0)
	}
	ticket, controller := archiveOf(g.logs[0].dir), g.starts()
	apart := c > 0 && p.logs[c].apartFrom(g)
	switch {
	case ticket != "" && (controller || c < 0), controller && (c < 0 || apart):
		if ticket == "" {
			ticket = g.logs[0].dir
		}
		if p.own[ticket] == 0 {
			p.own[ticket] = p.next()
		}
		return p.own[ticket]
	case c > 0 && !apart && g.distance(p.logs[c]) <= sameTicket:
		return c
	}
	return 0
}

// nearestCluster returns the cluster in the closest directory around g that has any: 0 for none, -1 for several. It
// also reports whether that is g's own directory.
func (p *places) home(g *group) (c int, near bool) {
	for dir := range outwards(g.logs[0].dir) {
		if c = p.within[dir]; c != 0 {
			return c, dir == g.logs[0].dir
		}
	}
	return 0, false
}

// ancestors yields dir, each of its parents, and finally "", the common root of absolute and relative paths.
func outwards(dir string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for yield(dir) && dir != "" {
			if dir = path.Dir(dir); dir == path.Dir(dir) {
				dir = ""
			}
		}
	}
}

// archiveOf returns the path of the archive that contains dir, or "".
func archiveOf(dir string) string {
	for dir := range outwards(dir) {
		if archive.MatchString(dir) {
			return dir
		}
	}
	return ""
}
