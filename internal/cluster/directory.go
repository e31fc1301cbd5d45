package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// nodeIndex provides constant-time lookups of nodes and sources. The analysis makes many passes, and there may be
// thousands of nodes.
type directory struct {
	names, ids, addresses map[string]*Node   // the first node with each name, ID or address
	all                   map[string][]*Node // every node with each ID
	rank                  map[*Node]int
	// the writer of each stream; with an empty stream name, the source's first writer
	wrote      map[streamKey]*Node
	sources    map[string]*diagnosis.Source
	begin, end time.Time
	spoken     map[*Node][]*event.Match // see History.mentionsOf
	speakers   map[*Node][]*Node
}

// indexNodes builds the node index. Names, IDs and times must already be set.
func (s *Story) enter() {
	d := &directory{names: map[string]*Node{}, ids: map[string]*Node{}, addresses: map[string]*Node{}, rank: map[*Node]int{}, all: map[string][]*Node{},
		wrote: map[streamKey]*Node{}, sources: make(map[string]*diagnosis.Source, len(s.Sources))}
	s.by = d
	for i := range s.Sources {
		if src := &s.Sources[i]; d.sources[src.Name] == nil {
			d.sources[src.Name] = src
		}
	}
	for i, n := range s.Nodes {
		d.rank[n] = i
		if d.names[n.Name] == nil {
			d.names[n.Name] = n
		}
		d.called(n)
		for _, st := range n.streams {
			for _, k := range []streamKey{st.key, {source: st.key.source}} {
				if d.wrote[k] == nil {
					d.wrote[k] = n
				}
			}
		}
		for _, a := range n.Addresses {
			d.lives(n, a)
		}
		d.end = later(d.end, n.Last)
		if t := n.First; !t.IsZero() && (d.begin.IsZero() || dated(t) && !dated(d.begin) || dated(t) == dated(d.begin) && t.Before(d.begin)) {
			d.begin = n.First
		}
	}
}

// hasDate reports whether t has a real date. Some logs only count seconds since midnight or since startup.
func dated(t time.Time) bool { return t.Year() > 1970 }

// addID indexes n by its ID, if it has one.
func (d *directory) called(n *Node) {
	if n.ID == "" {
		return
	}
	if d.ids[n.ID] == nil {
		d.ids[n.ID] = n
	}
	d.all[n.ID] = append(d.all[n.ID], n)
}

// source returns the summary of a stream's source, or nil.
func (s *Story) source(st *stream) *diagnosis.Source { return s.by.sources[st.key.source] }

// NodeOf returns the name of the node that wrote a stream. If name is "", it returns the source's first writer.
func (s *Story) NodeOf(source, name string) string {
	if n := s.by.wrote[streamKey{source, name}]; n != nil {
		return n.Name
	}
	return ""
}

// addAddress indexes n by address. If several nodes share the address, the first in History.Nodes wins.
func (d *directory) lives(n *Node, address string) {
	if o := d.addresses[address]; o == nil || d.rank[n] < d.rank[o] {
		d.addresses[address] = n
	}
}

// addNodeAddress records an address at which n was seen.
func (s *Story) learn(n *Node, address string) {
	if address != "" && !slices.Contains(n.Addresses, address) {
		n.Addresses = append(n.Addresses, address)
		s.by.lives(n, address)
	}
}

// End returns the time of the last line in any log.
func (s *Story) End() time.Time { return s.by.end }

// EndOf returns when a node's log ends, or End if there is no such node.
func (s *Story) EndOf(node string) time.Time {
	if n := s.node(node); n != nil {
		return n.Last
	}
	return s.End()
}

// Begin returns the time of the first line in any log.
func (s *Story) Begin() time.Time { return s.by.begin }

func (s *Story) node(name string) *Node { return s.by.names[name] }

// findNode returns the node with the given ID or, failing that, address. It returns nil if that node's log was not
// provided.
func (s *Story) whose(id, address string) *Node {
	if n := s.by.ids[id]; n != nil {
		return n
	}
	return s.by.addresses[address]
}

// ResolveName returns the name of the node with the given ID or address. For a member whose log was not provided it
// returns the member's ID, and for an unknown node "".
func (s *Story) Called(by string) string {
	if n := s.whose(by, by); n != nil {
		return n.Name
	}
	for _, m := range s.members {
		for _, sv := range m.servers {
			if by != "" && (sv.id == by || sv.address == by) {
				return sv.id
			}
		}
	}
	return ""
}

// mentionsOf returns, in order, the matches in which other nodes name n as their peer or leader.
func (s *Story) about(n *Node) []*event.Match { return s.by.spoken[n] }

// indexPeerMentions builds the index behind mentionsOf and nodesMentioning. Node IDs and addresses must already be
// resolved.
func (s *Story) listen() {
	s.by.spoken, s.by.speakers = map[*Node][]*event.Match{}, map[*Node][]*Node{}
	for _, m := range s.telling {
		peer := s.whose(m.Capture("peer"), m.Capture("address"))
		for i, n := range []*Node{peer, s.whose(m.Capture("leader"), "")} {
			if n != nil && n.Name != m.Node && (i == 0 || n != peer) {
				s.by.spoken[n] = append(s.by.spoken[n], m)
			}
		}
	}
	for n, about := range s.by.spoken {
		seen, list := map[*Node]bool{}, []*Node(nil)
		for _, m := range about {
			if o := s.node(m.Node); !seen[o] {
				seen[o] = true
				list = append(list, o)
			}
		}
		slices.SortFunc(list, func(a, b *Node) int { return cmp.Compare(s.by.rank[a], s.by.rank[b]) })
		s.by.speakers[n] = list
	}
}

// nodesMentioning returns the nodes whose logs name n as their peer or leader, in the order of History.Nodes.
func (s *Story) speakers(n *Node) []*Node { return s.by.speakers[n] }
