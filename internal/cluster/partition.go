package cluster

import (
	"iter"
	"path"
	"time"
)

// The logs of several clusters may be given together: two customers' tickets, a test cluster beside the real one, two that were meant to
// be one and never met. Each is judged by itself, so it must be found out first which logs belong together. Three steps do that:
//
//  1. Logs are joined that name one controller or one address. Mostly all are joined then, and nothing speaks of two clusters. A cluster's id
//     proves little: a copy of it, for tests, has the same.
//  2. Ids and addresses repeat from cluster to cluster: ctrl1 at 10.0.0.1. Where what is joined shows several clusters (two ids, two that
//     were founded, two processes of one id at a time), only those stay together that met, and those that nothing tells apart from them.
//     Two founded clusters that were then joined did meet, and stay one story.
//  3. Logs that tell of no cluster, such as a router's, go with those of their folder or archive, or with the only cluster there is. Beside
//     several, a controller with a folder of its own stands for another, as does whatever has an archive of its own: a ticket often is about
//     one that does not start.

// partition groups the streams by cluster, in the order of their first streams. Those that belong to none of several come last.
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

// settled gives each cluster's streams in the order given, with those of logs that tell of none put where they belong.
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

// sameTicket is how far apart in time logs from different folders may be that are given for one reason, though no line ties them.
const sameTicket = 10 * time.Minute

// places knows where the logs of each cluster lie. Clusters have numbers from 1 on.
type places struct {
	of     map[*stream]int
	within map[string]int // the cluster of each folder and of those around it, -1 for several
	logs   []*group       // of each cluster
	own    map[string]int // the cluster of an archive or a folder whose logs tell of none
}

func (p *places) next() int {
	p.logs = append(p.logs, &group{})
	return len(p.logs) - 1
}

// settle gives a group's logs to a cluster, 0 for none.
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

// belongs gives the cluster of logs that tell of none, 0 if that is not known.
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

// home gives the only cluster whose logs lie in or around a group's nearest folder that has any, 0 for none and -1 for several, and whether
// they lie in the very same.
func (p *places) home(g *group) (c int, near bool) {
	for dir := range outwards(g.logs[0].dir) {
		if c = p.within[dir]; c != 0 {
			return c, dir == g.logs[0].dir
		}
	}
	return 0, false
}

// outwards gives a folder, those around it, and "" for the place that holds all, however they are written.
func outwards(dir string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for yield(dir) && dir != "" {
			if dir = path.Dir(dir); dir == path.Dir(dir) {
				dir = ""
			}
		}
	}
}

// archiveOf gives the path of the archive that a folder lies in, "" for none.
func archiveOf(dir string) string {
	for dir := range outwards(dir) {
		if archive.MatchString(dir) {
			return dir
		}
	}
	return ""
}
