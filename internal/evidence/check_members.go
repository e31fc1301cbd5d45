package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"zlog/internal/textutil"
)

func (r *Report) checkMemberLists() {
	for _, list := range r.set.memberLists {
		if len(list.voters()) == 0 { // an uninitialized controller
			continue
		}
		r.checkLeader(list)
		r.checkVersions(list)
		r.checkDisconnectedVoters(list)
	}
	for _, pair := range r.splitClusterPairs() {
		a, b := pair[0], pair[1]
		o := r.memberOutcome(SeparateClusters, a, *a.leader())
		other := r.memberOutcome(SeparateClusters, b, *b.leader())
		o.Nodes, o.Cited = append(o.Nodes, other.Nodes...), append(o.Cited, other.Cited...)
		o.Mentions = append(o.Mentions, other.Mentions...)
		o.fail("leader", o.Nodes[0], "voters", textutil.And(a.voters()),
			"other", o.Nodes[1], "other-voters", textutil.And(b.voters()))
		r.add(o)
	}
}

// splitClusterPairs returns the pairs of lists that have a controller in common but disagree on both the leader and the
// voters. Lists that differ only in the leader were taken before and after an election.
func (r *Report) splitClusterPairs() [][2]*MemberList {
	var distinct []*MemberList
	var pairs [][2]*MemberList
	for _, b := range r.set.memberLists {
		if b.leader() == nil || slices.ContainsFunc(distinct, func(a *MemberList) bool {
			return a.leader().Address == b.leader().Address && slices.Equal(a.voters(), b.voters())
		}) {
			continue
		}
		for _, a := range distinct {
			if a.leader().ID != b.leader().ID && !slices.Equal(a.voters(), b.voters()) && shareController(a, b) {
				pairs = append(pairs, [2]*MemberList{a, b})
				break
			}
		}
		distinct = append(distinct, b)
	}
	return pairs
}

// shareController reports whether two lists have a controller in common. Unrelated clusters often use the same IDs, so
// the host must match too.
func shareController(a, b *MemberList) bool {
	hosts := map[string]string{}
	for _, m := range a.Members {
		hosts[m.ID] = hostOf(m.Address)
	}
	return slices.ContainsFunc(b.Members, func(m Member) bool {
		host, ok := hosts[m.ID]
		return ok && host == hostOf(m.Address)
	})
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
	o.fail("disconnected", textutil.And(disconnected), "voters", strconv.Itoa(len(voters)),
		"needed", strconv.Itoa(len(voters)/2+1))
	r.add(o)
}

func (r *Report) checkVersions(list *MemberList) {
	var rows []Member
	var described []string
	listed, logged := map[string]bool{}, map[string]bool{}
	for _, m := range list.Members {
		if m.Version == "" {
			continue
		}
		rows, described = append(rows, m), append(described, r.memberName(m)+" runs "+m.Version)
		listed[m.Version] = true
		for _, n := range r.logs.Nodes {
			if n.ID == m.ID {
				m.Version = cmp.Or(n.Version, m.Version)
			}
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
	down := slices.DeleteFunc(slices.Clone(list.Members), func(m Member) bool { return !m.Voter || m.Connected })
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
	o.addValues("node", o.Nodes[0], "list", last(splitPath(list.Source)))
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
	for _, n := range r.logs.Nodes {
		if n.ID == m.ID && (n.Address == "" || n.Address == m.Address) {
			return n.Name
		}
	}
	if n := uniqueMatch(r.Nodes, func(n *Node) bool { return n.matchesMember(m) }); n != nil {
		return n.Name
	}
	return m.ID
}
