package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// directory finds nodes by what others call them. A story is gone through again and again, and there may be thousands of nodes.
type directory struct {
	names, ids, addresses map[string]*Node   // the first of them all
	all                   map[string][]*Node // by id
	rank                  map[*Node]int
	wrote                 map[streamKey]*Node // by stream, and by source alone the first of its writers
	sources               map[string]*diagnosis.Source
	begin, end            time.Time
	spoken                map[*Node][]*event.Match // see about
	speakers              map[*Node][]*Node
}

// enter makes the directory anew, once names, ids and times are known.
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

// dated says whether a time is of a day: some logs only count seconds, from midnight or from the start of the process.
func dated(t time.Time) bool { return t.Year() > 1970 }

// called notes a node's id.
func (d *directory) called(n *Node) {
	if n.ID == "" {
		return
	}
	if d.ids[n.ID] == nil {
		d.ids[n.ID] = n
	}
	d.all[n.ID] = append(d.all[n.ID], n)
}

// source gives the account of a stream's source, nil if there is none.
func (s *Story) source(st *stream) *diagnosis.Source { return s.by.sources[st.key.source] }

// NodeOf names the node that wrote a source's stream; for "" the source's first.
func (s *Story) NodeOf(source, name string) string {
	if n := s.by.wrote[streamKey{source, name}]; n != nil {
		return n.Name
	}
	return ""
}

// lives notes an address. Of several that have it the first node stands for it.
func (d *directory) lives(n *Node, address string) {
	if o := d.addresses[address]; o == nil || d.rank[n] < d.rank[o] {
		d.addresses[address] = n
	}
}

// learn notes an address under which a node was seen.
func (s *Story) learn(n *Node, address string) {
	if address != "" && !slices.Contains(n.Addresses, address) {
		n.Addresses = append(n.Addresses, address)
		s.by.lives(n, address)
	}
}

// End is the last moment of the story.
func (s *Story) End() time.Time { return s.by.end }

// EndOf gives when the log of a node ends, that of the whole story for "".
func (s *Story) EndOf(node string) time.Time {
	if n := s.node(node); n != nil {
		return n.Last
	}
	return s.End()
}

// Begin is its first.
func (s *Story) Begin() time.Time { return s.by.begin }

func (s *Story) node(name string) *Node { return s.by.names[name] }

// whose gives the node that another node calls id or address, nil if its log is not here.
func (s *Story) whose(id, address string) *Node {
	if n := s.by.ids[id]; n != nil {
		return n
	}
	return s.by.addresses[address]
}

// Called names the node that others call by an id or an address: a member whose log is not here by its id, "" if nobody knows it.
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

// about gives the matches of others that speak of a node as their peer or leader, in order.
func (s *Story) about(n *Node) []*event.Match { return s.by.spoken[n] }

// listen finds them, once it is known who is who.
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

// speakers gives the nodes that do, in their order.
func (s *Story) speakers(n *Node) []*Node { return s.by.speakers[n] }
