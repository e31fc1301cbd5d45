package evidence

import (
	"cmp"
	"slices"

	"zlog/internal/data/diagnosis"
)

// memberKey is how a member list refers to a node: by address or, if that is unknown, by ID.
type memberKey struct{ address, id string }

func (m Member) keys() []memberKey { return []memberKey{{address: m.Address}, {id: m.ID}} }

// memberKey returns the key of the rows that describe the node. The second result is false if no row can.
func (n *Node) memberKey() (memberKey, bool) {
	key := memberKey{id: cmp.Or(n.ID, diagnosis.Unmarked(n.Name))}
	if n.Advertise.Value != "" && !n.Advertise.usesEnvVar() {
		key = memberKey{address: n.Advertise.Value}
	}
	return key, n.Kind == diagnosis.Controller
}

// matchesMember reports whether a row of a member list describes the node.
func (n *Node) matchesMember(m Member) bool {
	key, ok := n.memberKey()
	return ok && slices.Contains(m.keys(), key)
}

// membership is what the member lists say about one controller.
type membership struct {
	lists     []*MemberList
	version   string
	voter     bool // in any list
	soleVoter bool // in any list
}

// index lets a check find the files and logs of one node without searching all of them.
type index struct {
	members   map[memberKey]membership
	nodes     map[memberKey][]*Node
	logged    map[string]*diagnosis.Node // by name
	logsAt    map[logPlace][]string      // node names
	clustered []*Node
	unplaced  []*Node // clustered, but not established voters
}

func (r *Report) indexMembersAndLogs() {
	r.index = index{
		members: map[memberKey]membership{}, nodes: map[memberKey][]*Node{},
		logged: map[string]*diagnosis.Node{}, logsAt: map[logPlace][]string{},
	}
	for _, list := range r.set.memberLists {
		voters := len(list.voters())
		for _, row := range list.Members {
			for _, key := range row.keys() {
				m := r.index.members[key]
				m.lists = append(m.lists, list)
				m.version = cmp.Or(m.version, row.Version)
				m.voter = m.voter || row.Voter
				m.soleVoter = m.soleVoter || row.Voter && voters == 1
				r.index.members[key] = m
			}
		}
	}
	for i := range r.logs.Nodes {
		n := &r.logs.Nodes[i]
		r.index.logged[n.Name] = n
		for _, s := range n.Sources {
			for _, place := range []logPlace{{dir: dirOf(s)}, {dirOf(s), stem(s)}} {
				if known := r.index.logsAt[place]; len(known) == 0 || last(known) != n.Name {
					r.index.logsAt[place] = append(known, n.Name)
				}
			}
		}
	}
}

// A logPlace is the directory of a log and, optionally, the stem of its file name.
type logPlace struct{ dir, stem string }

// loggedNodes returns the nodes in the logs that have the given names.
func (r *Report) loggedNodes(names []string) []*diagnosis.Node {
	var nodes []*diagnosis.Node
	for _, name := range names {
		if n := r.index.logged[name]; n != nil {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// indexNodes requires the nodes to have their final names and versions.
func (r *Report) indexNodes() {
	for i, n := range r.Nodes {
		n.order = i
		if key, ok := n.memberKey(); ok {
			r.index.nodes[key] = append(r.index.nodes[key], n)
		}
		if n.clustered() {
			r.index.clustered = append(r.index.clustered, n)
			if !r.isEstablishedVoter(n) {
				r.index.unplaced = append(r.index.unplaced, n)
			}
		}
	}
}

func (r *Report) membershipOf(n *Node) membership {
	if key, ok := n.memberKey(); ok {
		return r.index.members[key]
	}
	return membership{}
}

// nodesOf returns the nodes that a row of a member list describes, up to maxPeers for each of its keys.
func (r *Report) nodesOf(m Member) []*Node {
	keys := m.keys()
	return slices.Concat(firstFew(r.index.nodes[keys[0]]), firstFew(r.index.nodes[keys[1]]))
}

// isVoter reports whether any member list has the node as a voter.
func (r *Report) isVoter(n *Node) bool { return r.membershipOf(n).voter }

// isEstablishedVoter reports whether a list shows the node as one of several voters, and none shows it as the only
// voter.
func (r *Report) isEstablishedVoter(n *Node) bool {
	m := r.membershipOf(n)
	return m.voter && !m.soleVoter
}

// maxPeers bounds the controllers with which each one is compared. It is far more than a Raft cluster has.
const maxPeers = 32

func firstFew[T any](list []T) []T { return list[:min(len(list), maxPeers)] }

// peers returns the other clustered controllers, except those that the member lists place in another cluster.
func (r *Report) peers(n *Node) []*Node {
	if !n.clustered() {
		return nil
	}
	peers := slices.Clone(firstFew(r.index.clustered))
	if r.isEstablishedVoter(n) {
		peers = slices.Clone(firstFew(r.index.unplaced))
		for _, list := range firstFew(r.membershipOf(n).lists) {
			for _, m := range firstFew(list.Members) {
				peers = append(peers, r.nodesOf(m)...)
			}
		}
		slices.SortFunc(peers, func(a, b *Node) int { return a.order - b.order })
	}
	return slices.DeleteFunc(slices.Compact(peers), func(p *Node) bool {
		if p == n || !p.clustered() {
			return true
		}
		return p.Advertise.Value == n.Advertise.Value && !n.Advertise.usesEnvVar()
	})
}

// inSeparateClusters reports whether the member lists place two controllers in different clusters.
func (r *Report) inSeparateClusters(a, b *Node) bool {
	return r.isEstablishedVoter(a) && r.isEstablishedVoter(b) &&
		!slices.ContainsFunc(firstFew(r.membershipOf(a).lists),
			func(l *MemberList) bool { return l.find(b.matchesMember) != nil })
}
