package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/textutil"
)

func (r *Report) checkMemberLists() {
	settled := map[Member]bool{} // the leaders for which some list shows which voters are connected
	for _, list := range r.set.memberLists {
		if leader := list.leader(); leader != nil && (list.Owner == leader.ID || len(list.disconnectedVoters()) == 0) {
			settled[Member{ID: leader.ID, Address: leader.Address}] = true
		}
	}

	joined := map[string]bool{} // the sources whose last list has voters, as after a session's `cluster init`
	for _, list := range r.set.memberLists {
		joined[list.Source+"\x00"+list.label] = len(list.voters()) > 0
	}

	for _, list := range r.set.memberLists {
		if len(list.voters()) == 0 {
			if !joined[list.Source+"\x00"+list.label] {
				r.skip(list.Source, ListWithoutVoters)
			}
			continue
		}

		r.checkLeader(list)
		r.checkVersions(list)
		r.checkDisconnectedVoters(list)

		switch leader := list.leader(); {
		case leader == nil || settled[Member{ID: leader.ID, Address: leader.Address}]:
		case list.Owner == "":
			for _, m := range list.disconnectedVoters() {
				r.skip(list.Source, ListOriginUnknown, r.memberName(m))
			}
		default:
			r.skip(list.Source, ListFromFollower)
		}
	}

	for _, pair := range r.splitClusterPairs() {
		a, b := pair[0], pair[1]
		o := r.memberOutcome(SeparateClusters, a, *a.leader())
		other := r.memberOutcome(SeparateClusters, b, *b.leader())
		o.Nodes = append(o.Nodes, other.Nodes...)
		o.Cited = append(o.Cited, other.Cited...)
		o.Mentions = append(o.Mentions, other.Mentions...)
		o.fail("leader", o.Nodes[0], "voters", textutil.And(a.voters()),
			"other", o.Nodes[1], "other-voters", textutil.And(b.voters()))
		r.add(o)
	}
}

// splitClusterPairs returns the pairs of lists that have a controller in common but disagree on both the leader and the
// voters. Lists that differ only in the leader were taken before and after an election.
func (r *Report) splitClusterPairs() [][2]*MemberList {
	// Unrelated clusters often use the same IDs, so the host must match too.
	type controller struct{ id, host string }
	type view struct {
		*MemberList
		order          int
		leader, voters string
	}

	views := map[controller][]view{}
	seen := map[[2]string]bool{}
	var pairs [][2]*MemberList
	for i, list := range r.set.memberLists {
		leader := list.leader()
		if leader == nil {
			continue
		}

		b := view{list, i, leader.ID, strings.Join(list.voters(), "\x00")}
		key := [2]string{leader.Address, b.voters}
		if seen[key] {
			continue
		}
		seen[key] = true

		first := b
		for _, m := range list.Members {
			c := controller{m.ID, hostOf(m.Address)}
			for _, a := range firstFew(views[c]) {
				if a.leader != b.leader && a.voters != b.voters && a.order < first.order {
					first = a
				}
			}
			views[c] = append(views[c], b)
		}
		if first != b {
			pairs = append(pairs, [2]*MemberList{first.MemberList, list})
		}
	}
	return pairs
}

// isNewerThanLogs reports whether a list is known to be newer than the logs.
func (r *Report) isNewerThanLogs(list *MemberList) bool {
	return r.TimeSource == "collection" && (list.summarized || r.set.inCollection(list.Source))
}

func (r *Report) checkLeader(list *MemberList) {
	if leader := list.leader(); leader != nil {
		r.add(r.memberOutcome(NoLeader, list, *leader))
		return
	}
	if r.logs.HasLeader && !r.isNewerThanLogs(list) {
		return
	}

	voters := slices.DeleteFunc(slices.Clone(list.Members), func(m Member) bool { return !m.Voter })
	var disconnected []string
	for _, m := range voters {
		if !m.Connected {
			disconnected = append(disconnected, r.memberName(m))
		}
	}

	o := r.memberOutcome(NoLeader, list, voters...)
	o.Lists = map[string][]string{"disconnected": disconnected}
	o.fail("disconnected", textutil.And(disconnected), "voters", strconv.Itoa(len(voters)),
		"needed", strconv.Itoa(len(voters)/2+1))
	r.add(o)
}

func (r *Report) checkVersions(list *MemberList) {
	var rows []Member
	var described []string
	listed := map[string]bool{}
	logged := map[string]bool{}
	for _, m := range list.Members {
		if m.Version == "" {
			continue
		}
		rows = append(rows, m)
		described = append(described, r.memberName(m)+" runs "+m.Version)
		listed[m.Version] = true
		for _, n := range r.loggedNodes(r.logs.Inventory.WithID(m.ID)) {
			m.Version = cmp.Or(n.Version, m.Version)
		}
		logged[m.Version] = true
	}

	recovered := (r.logs.Writable || len(logged) == 1) && !r.isNewerThanLogs(list)
	if len(rows) < 2 || len(listed) > 1 && recovered {
		return
	}

	o := r.memberOutcome(MixedVersions, list, rows...)
	if len(listed) > 1 {
		o.fail("versions", textutil.And(described))
	}
	r.add(o)
}

// checkDisconnectedVoters looks for disconnected voters in the leader's list only. Controllers connect on demand, so
// followers are often not connected to each other.
func (r *Report) checkDisconnectedVoters(list *MemberList) {
	leader := list.leader()
	if leader == nil {
		return
	}

	down := list.disconnectedVoters()
	if len(down) == 0 {
		r.add(r.memberOutcome(VoterDisconnected, list, *leader))
	}
	if list.Owner != leader.ID {
		return
	}

	voters := len(list.voters())
	for _, m := range down {
		o := r.memberOutcome(VoterDisconnected, list, m)
		o.fail("leader", r.memberName(*leader), "address", m.Address, "connected", strconv.Itoa(voters-len(down)),
			"voters", strconv.Itoa(voters), "needed", strconv.Itoa(voters/2+1))
		r.add(o)
	}
}

// memberOutcome returns a new Outcome of check that cites the given rows of a member list.
func (r *Report) memberOutcome(check Check, list *MemberList, rows ...Member) Outcome {
	o := Outcome{Check: check, Version: rows[0].Version}
	for _, m := range rows {
		o.Nodes = append(o.Nodes, r.memberName(m))
		o.Mentions = append(o.Mentions, m.ID, m.Address)
		o.Cited = append(o.Cited, r.citeMember(list, m))
	}
	o.addValues("node", o.Nodes[0], "list", baseName(list.Source))
	return o
}

func (r *Report) citeMember(list *MemberList, m Member) Citation {
	text := fmt.Sprintf("%s voter=%t leader=%t connected=%t", m.ID, m.Voter, m.Leader, m.Connected)
	if m.Version != "" {
		text += " version=" + m.Version
	}
	return Citation{Position{list.Source, m.Line}, KindMembers, r.memberName(m), text}
}

// memberName returns the name that the logs or the configurations have for a member, or else its ID.
func (r *Report) memberName(m Member) string {
	for _, n := range r.loggedNodes(r.logs.Inventory.WithID(m.ID)) {
		if n.Address == "" || n.Address == m.Address {
			return n.Name
		}
	}
	if nodes := r.nodesOf(m); len(nodes) == 1 {
		return nodes[0].Name
	}
	return m.ID
}
