package cluster

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
)

// nodeIndex provides constant-time lookups of nodes and sources. The analysis makes many passes, and there may be
// thousands of nodes.
type nodeIndex struct {
	names map[string]*Node
	rank  map[*Node]int
	// the writer of each stream; with an empty stream name, the source's first writer
	writers    map[streams.Key]*Node
	sources    map[string]*diagnosis.Source
	begin, end time.Time
	mentions   map[*Node][]*event.Match // see History.MentionsOf
	mentioners map[*Node][]*Node
}

// indexNodes builds the node index. Names, IDs and times must already be set.
func (hist *History) indexNodes() {
	d := &nodeIndex{
		names:   map[string]*Node{},
		rank:    map[*Node]int{},
		writers: map[streams.Key]*Node{},
		sources: make(map[string]*diagnosis.Source, len(hist.Sources)),
	}
	hist.index = d
	for i := range hist.Sources {
		if src := &hist.Sources[i]; d.sources[src.Name] == nil {
			d.sources[src.Name] = src
		}
	}
	firstWriters := map[streams.Key]*Node{}
	for i, n := range hist.Nodes {
		d.rank[n] = i
		if d.names[n.Name] == nil {
			d.names[n.Name] = n
		}
		hist.Inventory.AddLog(n.Name, n.Alias)
		hist.Inventory.AddRaftID(n.Name, n.ID)
		for _, p := range n.pieces() {
			first := streams.Key{Source: p.Source}
			d.writers[p.Key] = cmp.Or(d.writers[p.Key], n)
			firstWriters[first] = cmp.Or(firstWriters[first], n)
		}
		for _, a := range n.Addresses {
			hist.Inventory.AddRaftAddress(n.Name, a)
		}
		d.end = event.Later(d.end, n.Last)
		if isBetterBegin(n.First, d.begin) {
			d.begin = n.First
		}
	}
	for source, n := range firstWriters {
		d.writers[source] = cmp.Or(d.writers[source], n)
	}
}

// isBetterBegin reports whether t should replace begin as the start of the logs. A time with a date is preferred to
// one without, and otherwise the earlier time.
func isBetterBegin(t, begin time.Time) bool {
	switch {
	case t.IsZero():
		return false
	case begin.IsZero():
		return true
	case hasDate(t) != hasDate(begin):
		return hasDate(t)
	}
	return t.Before(begin)
}

// hasDate reports whether t has a real date. Some logs only count seconds since midnight or since startup.
func hasDate(t time.Time) bool { return t.Year() > 1970 }

// NodeOf returns the name of the node that wrote a stream. If name is "", it returns the source's first writer.
func (hist *History) NodeOf(source, name string) string {
	if n := hist.index.writers[streams.Key{Source: source, Stream: name}]; n != nil {
		return n.Name
	}
	return ""
}

// addNodeAddress records an address at which n was seen.
func (hist *History) addNodeAddress(n *Node, address string) {
	if address != "" && !slices.Contains(n.Addresses, address) {
		n.Addresses = append(n.Addresses, address)
		hist.Inventory.AddRaftAddress(n.Name, address)
	}
}

// End returns the time of the last line in any log.
func (hist *History) End() time.Time { return hist.index.end }

// EndOf returns when a node's log ends, or End if there is no such node.
func (hist *History) EndOf(node string) time.Time {
	if n := hist.Node(node); n != nil {
		return n.Last
	}
	return hist.End()
}

// Begin returns the time of the first line in any log.
func (hist *History) Begin() time.Time { return hist.index.begin }

// Node returns the node with the given name, or nil.
func (hist *History) Node(name string) *Node { return hist.index.names[name] }

// FindNode returns the node with the given ID or, failing that, address. It returns nil if that node's log was not
// provided.
func (hist *History) FindNode(id, address string) *Node {
	return hist.Node(hist.Inventory.LoggedController(id, address))
}

// PeerOf returns the node that m names as its peer, or nil.
func (hist *History) PeerOf(m *event.Match) *Node {
	return hist.FindNode(m.Capture("peer"), m.Capture("address"))
}

// nodesWithID returns every node that has an ID.
func (hist *History) nodesWithID(id string) []*Node {
	var nodes []*Node
	for _, name := range hist.Inventory.WithID(id) {
		nodes = append(nodes, hist.Node(name))
	}
	return nodes
}

// compare orders two nodes as they are in Nodes.
func (hist *History) compare(a, b *Node) int {
	return cmp.Compare(hist.index.rank[a], hist.index.rank[b])
}

// MentionsOf returns, in order, the matches in which other nodes name n as their peer or leader.
func (hist *History) MentionsOf(n *Node) []*event.Match { return hist.index.mentions[n] }

// indexPeerMentions builds the index behind MentionsOf and nodesMentioning. Node IDs and addresses must already be
// resolved.
func (hist *History) indexPeerMentions() {
	hist.index.mentions = map[*Node][]*event.Match{}
	hist.index.mentioners = map[*Node][]*Node{}
	for _, m := range hist.Significant {
		peer := hist.PeerOf(m)
		for i, n := range []*Node{peer, hist.FindNode(m.Capture("leader"), "")} {
			alreadyIndexed := i > 0 && n == peer
			if n != nil && n.Name != m.Node && !alreadyIndexed {
				hist.index.mentions[n] = append(hist.index.mentions[n], m)
			}
		}
	}
	for n, mentions := range hist.index.mentions {
		writers := map[*Node]bool{}
		for _, m := range mentions {
			writers[hist.Node(m.Node)] = true
		}
		hist.index.mentioners[n] = slices.SortedFunc(maps.Keys(writers), hist.compare)
	}
}

// nodesMentioning returns the nodes whose logs name n as their peer or leader, in the order of History.Nodes.
func (hist *History) nodesMentioning(n *Node) []*Node { return hist.index.mentioners[n] }

// LastShutdown returns the first line of a node's last orderly shutdown before a time, or nil.
func (hist *History) LastShutdown(node string, before time.Time) (stop *event.Match) {
	for _, m := range cmp.Or(hist.Node(node), &Node{}).Significant {
		stops := m.Effect == effect.Stopping || m.Effect == effect.RouterStopping
		if !stops || !m.At.Before(before) {
			continue
		}
		if stop == nil || m.At.Sub(stop.At) > event.Nearby {
			stop = m
		}
	}
	return stop
}

// NextLine returns the first matched record that a node's own process logged after a time, or nil.
func (hist *History) NextLine(node string, after time.Time) *event.Match {
	all := cmp.Or(hist.Node(node), &Node{}).Matches
	for _, m := range all[sort.Search(len(all), func(i int) bool { return all[i].At.After(after) }):] {
		if m.Level != event.LevelUnknown {
			return m
		}
	}
	return nil
}

// NextStart returns when a node's log first shows a startup after a time. It is zero if there is none.
func (hist *History) NextStart(node string, after time.Time) time.Time {
	if n := hist.Node(node); n != nil {
		for _, m := range n.Matches {
			if effect.IsStartup(m.Effect) && m.At.After(after) {
				return m.At
			}
		}
	}
	return time.Time{}
}

// LoggedSpan returns the times of a node's first and last lines, on its own clock.
func (hist *History) LoggedSpan(node string) (first, last time.Time) {
	if n := hist.Node(node); n != nil && !n.First.IsZero() {
		return n.First.Add(n.Offset), n.Last.Add(n.Offset)
	}
	return first, last
}

// Observed reports whether a node's log shows what it did up to a time: the log begins earlier, or with its startup.
func (hist *History) Observed(node string, at time.Time) bool {
	n := hist.Node(node)
	if n == nil || n.First.Before(at) {
		return true
	}
	start := hist.NextStart(node, time.Time{})
	return !start.IsZero() && start.Sub(n.First) <= event.Nearby
}

// indexMatches selects the subsets of Matches that are searched repeatedly.
func (hist *History) indexMatches() {
	hist.Significant = filterSignificant(hist.Matches)
	for _, m := range hist.Significant {
		if showsPeerContact(m) {
			hist.PeerContacts = append(hist.PeerContacts, m)
		}
	}
}
