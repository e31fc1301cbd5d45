package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/inventory"
)

// Part is the history of one of several clusters, built as if only its logs had been provided. Logs that belong to no
// cluster form a part without a name.
type Part struct {
	Name string
	ID   string // the cluster ID, or "" if it was not logged
	*History
}

// Parts returns the history of each cluster in the input. A single cluster has no name.
func (hist *History) Parts() []Part {
	if len(hist.parts) == 0 {
		return []Part{{History: hist}}
	}
	return hist.parts
}

// buildMultiCluster builds a history for each cluster and returns a combined history that contains them as parts.
func (b *Builder) buildMultiCluster(clusters [][]*stream, unassigned []*stream, in *buildInput) *History {
	names := []string{""} // a single cluster needs no name
	if len(clusters) > 1 {
		names = nameClusters(clusters)
	}
	if len(unassigned) > 0 {
		clusters = append(clusters, unassigned)
		names = append(names, "")
	}
	all := &History{Sources: in.sources, commandNames: b.commandNames, growing: b.growing,
		Inventory: inventory.New()}
	ns := make([][]*Node, len(clusters))
	byName := map[string][]*Node{}
	for i, streams := range clusters {
		ns[i] = b.identifyNodes(streams, in)
		for _, n := range ns[i] {
			byName[n.Name] = append(byName[n.Name], n)
		}
	}
	sources := in.sourcesOf(clusters)
	mentions := map[*Node][]*event.Match{}
	mentioners := map[*Node][]*Node{}
	for i, name := range names {
		for _, n := range ns[i] {
			switch alike := byName[n.Name]; {
			case len(alike) < 2:
			case name != "":
				n.Name += " (" + name + ")"
			default:
				n.Name += " (" + uniquePathSuffix(n, alike) + ")"
			}
		}
		p := Part{Name: name, History: b.buildCluster(ns[i], sources[i])}
		for _, n := range p.Nodes {
			p.ID = cmp.Or(p.ID, n.ClusterID)
		}
		all.parts = append(all.parts, p)
		all.Nodes = append(all.Nodes, p.Nodes...)
		all.Matches = append(all.Matches, p.Matches...)
		all.Facts = append(all.Facts, p.Facts...)
		all.addMemberships(p.Memberships...)
		all.Tenures = append(all.Tenures, p.Tenures...)
		all.usesMemberLists = all.usesMemberLists || p.usesMemberLists
		maps.Copy(mentions, p.index.mentions)
		maps.Copy(mentioners, p.index.mentioners)
	}
	all.indexNodes()
	all.index.mentions = mentions
	all.index.mentioners = mentioners
	slices.SortStableFunc(all.Matches, event.ByTime)
	slices.SortStableFunc(all.Facts, event.ByTime)
	all.indexMatches()
	slices.SortStableFunc(all.Memberships, func(a, b Membership) int { return a.At.Compare(b.At) })
	slices.SortStableFunc(all.Tenures, func(a, b *Tenure) int { return a.From.Compare(b.From) })
	all.crossClusterFacts = all.separateBootstrapFacts()
	return all
}

// CrossClusterFacts returns the facts that concern several clusters and belong to no single part.
func (hist *History) CrossClusterFacts() []*event.Match { return hist.crossClusterFacts }

// sourcesOf returns, for each group of streams in parts, the summaries of the sources that those streams were read
// from.
func (in *buildInput) sourcesOf(parts [][]*stream) [][]diagnosis.Source {
	partsBySource := map[string][]int{}
	counts := make([]int, len(parts))
	for i, streams := range parts {
		for _, st := range streams {
			if h := partsBySource[st.key.Source]; !slices.Contains(h, i) {
				partsBySource[st.key.Source] = append(h, i)
				counts[i]++
			}
		}
	}
	out := make([][]diagnosis.Source, len(parts))
	for i, n := range counts {
		out[i] = make([]diagnosis.Source, 0, n)
	}
	for _, src := range in.sources {
		for _, i := range partsBySource[src.Name] {
			out[i] = append(out[i], src)
		}
	}
	return out
}

// nameClusters names each cluster after the directory or archive that holds only its controllers' logs or, failing
// that, after its controllers.
func nameClusters(all [][]*stream) []string {
	clusters := make([][]*stream, len(all))
	for i, streams := range all {
		for _, st := range streams {
			if statedID(st) != "" {
				clusters[i] = append(clusters[i], st)
			}
		}
		if clusters[i] == nil {
			clusters[i] = streams
		}
	}
	names := nameByDirectory(clusters)
	for i, streams := range clusters {
		if names[i] == "" {
			names[i] = nameByControllers(streams)
		}
	}
	seen := map[string]int{}
	for i, n := range names {
		seen[n]++
		if seen[n] > 1 {
			names[i] = fmt.Sprintf("%s, %d", n, seen[n])
		}
	}
	return names
}

// archiveExtension matches the file extension of an archive.
var archiveExtension = regexp.MustCompile(`(?i)\.(?:tar(?:\.[a-z0-9]{1,4})?|tgz|tzst|tbz2?|txz|zip)$`)

// nameByDirectory names each cluster after the path elements that distinguish it from the others, or "" if its
// directory contains another cluster. For tickets/kappa.tar.gz/logs and tickets/lambda.tar.gz/logs, the names are
// "kappa" and "lambda".
func nameByDirectory(clusters [][]*stream) []string {
	dirs := make([][]string, len(clusters))
	order := make([]int, len(clusters))
	for i, streams := range clusters {
		dirs[i] = commonDir(streams)
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return slices.Compare(dirs[a], dirs[b]) })
	from := commonPrefixLen(dirs[order[0]], dirs[order[len(order)-1]])
	names := make([]string, len(clusters))
	for k, i := range order {
		to := from
		for _, o := range []int{k - 1, k + 1} { // its neighbors in sorted order share the longest prefix
			if o >= 0 && o < len(order) {
				to = max(to, commonPrefixLen(dirs[i], dirs[order[o]]))
			}
		}
		if to >= len(dirs[i]) {
			continue
		}
		parts := slices.Clone(dirs[i][from : to+1])
		for n := range parts {
			parts[n] = archiveExtension.ReplaceAllString(parts[n], "")
		}
		names[i] = strings.Join(parts, "/")
		switch names[i] {
		case ".":
			names[i] = "current directory"
		case "..":
			names[i] = "parent directory"
		}
	}
	return names
}

// commonPrefixLen returns the number of leading elements that a and b share.
func commonPrefixLen(a, b []string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// commonDir returns the path elements of the deepest directory that contains the sources of all streams.
func commonDir(streams []*stream) []string {
	var all []string
	for i, st := range streams {
		dir := strings.Split(path.Dir(st.path()), "/")
		if i == 0 {
			all = dir
		}
		all = all[:commonPrefixLen(all, dir)]
	}
	return all
}

// nameByControllers names a cluster after the controllers whose logs were provided.
func nameByControllers(streams []*stream) string {
	var ids []string
	for _, st := range streams {
		id := statedID(st)
		if id == "" {
			id = trimFileSuffixes(path.Base(st.path()))
		}
		appendUnique(&ids, id)
	}
	slices.Sort(ids)
	if limit := 3; len(ids) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:limit-1], ", "), len(ids)-limit+1)
	}
	return strings.Join(ids, ", ")
}
