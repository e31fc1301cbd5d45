package nodes

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/input/inventory"
	"zlog/internal/input/streams"
)

// A Set holds the nodes of one cluster, or of several, and their lines on a common clock.
type Set struct {
	Nodes       []*Node
	Matches     []*event.Match // from all nodes, sorted by At and then by arrival
	Significant []*event.Match // the Matches that have an effect or a member list
	Facts       []*event.Match // sorted like Matches once the history is built
	Sources     []diagnosis.Source
	// Inventory has the identifiers of the nodes and members. The history adds the routers, services and clients.
	Inventory *inventory.Inventory

	// Indexes, because the analysis makes many passes and there may be thousands of nodes.
	byName        map[string]*Node
	rank          map[*Node]int
	writers       map[streams.Key]*Node // with an empty stream name, the source's first writer
	sourcesByName map[string]*diagnosis.Source
	mentions      map[*Node][]*event.Match // see MentionsOf
	mentioners    map[*Node][]*Node
	begin, end    time.Time
}

// NewSet returns the set of one cluster's nodes, and gives each its matches, addresses, version and lifetimes.
func NewSet(ns []*Node, sources []diagnosis.Source) *Set {
	var matches [][]*event.Match
	for _, n := range ns {
		n.collectMatches()
		n.findLifetimes()
		matches = append(matches, n.Matches)
	}

	s := newIndexedSet(ns, slices.Concat(matches...), sources)
	s.resolveIdentities()
	s.indexPeerMentions()
	s.inferFirstVersions()
	for _, n := range ns {
		n.findVersionChanges()
	}
	return s
}

// Merge returns the union of the sets of several clusters. It shares its nodes with them.
func Merge(parts []*Set, sources []diagnosis.Source) *Set {
	var ns []*Node
	var matches []*event.Match
	for _, p := range parts {
		ns = append(ns, p.Nodes...)
		matches = append(matches, p.Matches...)
	}

	s := newIndexedSet(ns, matches, sources)
	for _, p := range parts {
		s.Facts = append(s.Facts, p.Facts...)
		maps.Copy(s.mentions, p.mentions)
		maps.Copy(s.mentioners, p.mentioners)
	}
	slices.SortStableFunc(s.Facts, event.ByTime)
	return s
}

// newIndexedSet returns a set with all indexes but those of mentions. Names, IDs and times must already be set.
func newIndexedSet(ns []*Node, matches []*event.Match, sources []diagnosis.Source) *Set {
	slices.SortStableFunc(matches, event.ByTime)
	s := &Set{
		Nodes: ns, Matches: matches, Significant: filterSignificant(matches), Sources: sources,
		Inventory:     inventory.New(),
		byName:        map[string]*Node{},
		rank:          map[*Node]int{},
		writers:       map[streams.Key]*Node{},
		sourcesByName: make(map[string]*diagnosis.Source, len(sources)),
		mentions:      map[*Node][]*event.Match{},
		mentioners:    map[*Node][]*Node{},
	}

	for i := range s.Sources {
		if src := &s.Sources[i]; s.sourcesByName[src.Name] == nil {
			s.sourcesByName[src.Name] = src
		}
	}

	for address := range sharedAddresses(generic.Filter(ns, (*Node).mayBeController)) {
		s.Inventory.AddSharedAddress(address)
	}

	firstWriters := map[streams.Key]*Node{}
	for i, n := range s.Nodes {
		s.rank[n] = i
		s.byName[n.Name] = cmp.Or(s.byName[n.Name], n)
		s.Inventory.AddLog(n.Name, n.Alias)
		for _, name := range n.FormerNames {
			if name != n.Name {
				s.Inventory.AddOtherName(name, n.Name)
			}
		}
		s.Inventory.AddRaftID(n.Name, n.ID)
		if diagnosis.IsRunID(n.ID) {
			s.Inventory.AddRuns(n.Name, n.RunIDs())
		}

		for _, p := range n.Pieces() {
			first := streams.Key{Source: p.Source}
			s.writers[p.Key] = cmp.Or(s.writers[p.Key], n)
			firstWriters[first] = cmp.Or(firstWriters[first], n)
		}
		for _, a := range n.Addresses {
			s.Inventory.AddRaftAddress(n.Name, a)
		}

		s.end = event.Later(s.end, n.Last)
		if isBetterBegin(n.First, s.begin) {
			s.begin = n.First
		}
	}

	for source, n := range firstWriters {
		s.writers[source] = cmp.Or(s.writers[source], n)
	}
	return s
}

// isBetterBegin reports whether t should replace begin as the start of the logs. A time with a date is preferred to
// one without, and otherwise the earlier time.
func isBetterBegin(t, begin time.Time) bool {
	switch {
	case t.IsZero():
		return false
	case begin.IsZero():
		return true
	case event.HasDate(t) != event.HasDate(begin):
		return event.HasDate(t)
	}
	return t.Before(begin)
}

// NodeOf returns the name of the node that wrote a stream. If name is "", it returns the source's first writer.
func (s *Set) NodeOf(source, name string) string {
	if n := s.writers[streams.Key{Source: source, Stream: name}]; n != nil {
		return n.Name
	}
	return ""
}

// addNodeAddress records an address at which n was seen.
func (s *Set) addNodeAddress(n *Node, address string) {
	if address != "" && !slices.Contains(n.Addresses, address) {
		n.Addresses = append(n.Addresses, address)
		s.Inventory.AddRaftAddress(n.Name, address)
	}
}

// End returns the time of the last line in any log.
func (s *Set) End() time.Time { return s.end }

// EndOf returns when a node's log ends, or End if there is no such node.
func (s *Set) EndOf(node string) time.Time {
	if n := s.Node(node); n != nil {
		return n.Last
	}
	return s.End()
}

// Begin returns the time of the first line in any log.
func (s *Set) Begin() time.Time { return s.begin }

// Node returns the node with the given name, which may lack its mark, or nil.
func (s *Set) Node(name string) *Node {
	if n := s.byName[name]; n != nil {
		return n
	}
	return s.byName[name+diagnosis.NameMark]
}

// Source returns the summary of a source, or nil.
func (s *Set) Source(name string) *diagnosis.Source { return s.sourcesByName[name] }

// FindNode returns the node with the given ID or, failing that, address. It returns nil if that node's log was not
// provided.
func (s *Set) FindNode(id, address string) *Node {
	return s.Node(s.Inventory.LoggedController(id, address))
}

// PeerOf returns the node that m names as its peer, or nil.
func (s *Set) PeerOf(m *event.Match) *Node {
	return s.FindNode(m.Capture(capture.Peer), m.Capture(capture.Address))
}

// WithID returns every node that has an ID.
func (s *Set) WithID(id string) []*Node {
	var nodes []*Node
	for _, name := range s.Inventory.WithID(id) {
		nodes = append(nodes, s.Node(name))
	}
	return nodes
}

// Compare orders two nodes as they are in Nodes.
func (s *Set) Compare(a, b *Node) int {
	return cmp.Compare(s.rank[a], s.rank[b])
}

// MentionsOf returns, in order, the matches in which other nodes name n as their peer or leader.
func (s *Set) MentionsOf(n *Node) []*event.Match { return s.mentions[n] }

// indexPeerMentions builds the index behind MentionsOf and Mentioning. Node IDs and addresses must already be
// resolved.
func (s *Set) indexPeerMentions() {
	for _, m := range s.Significant {
		peer := s.PeerOf(m)
		for i, n := range []*Node{peer, s.FindNode(m.Capture(capture.Leader), "")} {
			alreadyIndexed := i > 0 && n == peer
			if n != nil && n.Name != m.Node && !alreadyIndexed {
				s.mentions[n] = append(s.mentions[n], m)
			}
		}
	}

	for n, mentions := range s.mentions {
		writers := map[*Node]bool{}
		for _, m := range mentions {
			writers[s.Node(m.Node)] = true
		}
		s.mentioners[n] = slices.SortedFunc(maps.Keys(writers), s.Compare)
	}
}

// Mentioning returns the nodes whose logs name n as their peer or leader, in the order of Nodes.
func (s *Set) Mentioning(n *Node) []*Node { return s.mentioners[n] }

// NextLine returns the first matched record that a node's own process logged after a time, or nil.
func (s *Set) NextLine(node string, after time.Time) *event.Match {
	all := cmp.Or(s.Node(node), &Node{}).Matches
	for _, m := range all[sort.Search(len(all), func(i int) bool { return all[i].At.After(after) }):] {
		if m.Level != event.LevelUnknown {
			return m
		}
	}
	return nil
}

// LoggedSpan returns the times of a node's first and last lines, on its own clock.
func (s *Set) LoggedSpan(node string) (first, last time.Time) {
	if n := s.Node(node); n != nil && !n.First.IsZero() {
		return n.First.Add(n.Offset), n.Last.Add(n.Offset)
	}
	return first, last
}

// OffsetOf returns how far the clock of a source and stream is ahead of the common clock.
func (s *Set) OffsetOf(source, stream string) time.Duration {
	if n := s.Node(s.NodeOf(source, stream)); n != nil {
		return n.Offset
	}
	return 0
}

// Period returns the start and the end on which most of the logs agree. It returns zero times unless there are three
// logs, of which two end together. Quiet logs agree on the last outage, so they count only if the others end no later.
func (s *Set) Period() (from, to time.Time) {
	var all, verbose [][2]time.Time
	for _, n := range s.Nodes {
		if n.First.IsZero() {
			continue
		}
		all = append(all, [2]time.Time{n.First, n.Last})
		if !n.Quiet {
			verbose = append(verbose, all[len(all)-1])
		}
	}

	from, to = commonPeriod(all)
	if start, end := commonPeriod(verbose); end.After(to) {
		return start, end
	}
	return from, to
}

func commonPeriod(spans [][2]time.Time) (from, to time.Time) {
	var period [2]time.Time
	var most [2]int
	for side := range period {
		times := make([]time.Time, len(spans))
		for i := range spans {
			times[i] = spans[i][side]
		}
		slices.SortFunc(times, time.Time.Compare)
		if side == 1 {
			slices.Reverse(times) // prefer the widest period
		}

		for i, j := 0, 0; i < len(times); i++ {
			for j < len(times) && times[j].Sub(times[i]).Abs() <= 2*event.Related {
				j++
			}
			if j-i > most[side] {
				period[side] = times[i]
				most[side] = j - i
			}
		}
	}

	if len(spans) < 3 || most[1] < 2 {
		return from, to
	}
	return period[0], period[1]
}

// Controller returns the node with the given name, ID or address. Without a log, the node has only a name.
func (s *Set) Controller(name string) *Node {
	return cmp.Or(s.Node(name), s.FindNode(name, name), &Node{Name: name})
}

// Controllers returns the nodes that are known to be controllers.
func (s *Set) Controllers() []*Node {
	return generic.Filter(s.Nodes, func(n *Node) bool { return n.Kind() == diagnosis.Controller })
}

// Texts returns the text of the first limit matches of a node.
func (s *Set) Texts(node string, limit int) []string {
	matches := s.Controller(node).Matches
	texts := make([]string, min(len(matches), limit))
	for i := range texts {
		texts[i] = matches[i].Text
	}
	return texts
}

// HasConcurrentDuplicate reports whether another node with the same ID ran at the same time as n.
func (s *Set) HasConcurrentDuplicate(n *Node) bool {
	return n.ID != "" && slices.ContainsFunc(s.WithID(n.ID), func(o *Node) bool {
		return o != n && o.First.Before(n.Last) && n.First.Before(o.Last)
	})
}

// SignificantBetween returns the significant matches from one time to another, inclusive.
func (s *Set) SignificantBetween(from, to time.Time) []*event.Match {
	i := sort.Search(len(s.Significant), func(i int) bool { return !s.Significant[i].At.Before(from) })
	n := sort.Search(len(s.Significant)-i, func(n int) bool { return s.Significant[i+n].At.After(to) })
	return s.Significant[i : i+n]
}
