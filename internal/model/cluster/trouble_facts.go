package cluster

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/nodes"
)

// addTroubleFacts adds a fact for each trouble in the history, and the fact recovered for each that has ended.
func (r *roster) addTroubleFacts() {
	r.troubles = map[*event.Match]*Trouble{}
	found := r.findTroubles(situations)
	r.leaderless = generic.Filter(found, func(t *Trouble) bool { return t.Witness != nil })
	for _, t := range found {
		t.situation.report(r, t)
	}
}

// keptLeader reports whether the cluster had a leader in the snapshot of t. If t is over, quorum must never have been
// lost during it. Otherwise enough voters must be left at the end of the logs, unless the whole cluster was stopped.
func (r *roster) keptLeader(t *Trouble) bool {
	if !t.IsOver() {
		voters := generic.Filter(r.snapshotAt(r.set.End()).Members, (*Status).MayVote)
		left := len(generic.Filter(voters, func(st *Status) bool { // nobody may be left to miss the subject
			return !st.State.IsAway() && st.member != t.Subject.member
		}))
		return t.Snapshot.HasLeader() && (left == 0 || left >= Quorum(len(voters)))
	}

	i := sort.Search(len(r.leaderless), func(i int) bool { return r.leaderless[i].End().After(t.From) })
	return t.Snapshot.HasLeader() && (i == len(r.leaderless) || !r.leaderless[i].From.Before(t.Until))
}

// addFact adds the fact that reports t at a node. captures alternate between names and values.
func (r *roster) addFact(
	t *Trouble, kind *fact.Fact, at *member, because []*event.Match, captures ...string,
) *event.Match {
	key := t.situation.name
	if t.Subject != nil {
		key += " " + t.Subject.Name
	}
	if t.IsOver() {
		r.set.AddFact(fact.Recovered, at.name, t.Until, nodes.Fields("trouble", key), r.recoveryAt(t.Until))
	}

	length := textutil.ParsableDuration(cmp.Or(t.Until, t.Last).Sub(t.From))
	common := []string{"for", length, "trouble", key, "over", yesOrNo(t.IsOver())}
	fields := nodes.Fields(slices.Concat(captures, common)...)
	f := r.set.AddFact(kind, at.name, t.From, fields, because...)
	nodes.ExtendFact(f, t.LastShown())
	r.troubles[f] = t
	return f
}

// groups are lists of members, by the name of their capture.
type groups map[string][]*Status

// addTo adds each group to a fact, both as a capture and as a list.
func (g groups) addTo(fact *event.Match) {
	fact.Lists = map[string][]string{}
	for _, name := range textutil.SortedKeys(g) {
		fact.Lists[name] = Names(g[name])
		fact.Captures = append(fact.Captures, event.Field{Key: name, Value: textutil.And(fact.Lists[name])})
	}
}

// reporterOf returns a member itself if its log was provided, and otherwise the member whose log shows its state.
func (r *roster) reporterOf(st *Status) *member {
	if st.HasLog {
		return st.member
	}
	return r.writerOf(cmp.Or(st.announcement, st.Line))
}

// proofOf returns the lines that show the states of some members, and the failures to reach them.
func proofOf(members ...*Status) (lines []*event.Match) {
	for _, st := range members {
		if st.State != diagnosis.MemberRunning || !st.HasLog {
			lines = append(lines, st.Line)
		}
		for i := 0; i < len(st.member.mayBe) && st.isMissedUnderAnyID(); i++ {
			lost, _ := covering(st.member.mayBe[i].absences, st.at)
			lines = append(lines, lost.line)
		}
		for i := 0; i < len(st.failures) && !st.State.IsAway(); i++ {
			lines = append(lines, st.failures[i].line)
		}
		if lost, found := covering(st.member.absences, st.at); found && st.State.IsAway() {
			lines = append(lines, lost.line)
		}
	}
	return lines
}

// leaderlessProofOf returns the lines in which some members show that they have no leader at a time.
func leaderlessProofOf(at time.Time, members ...*Status) (lines []*event.Match) {
	for _, st := range members {
		if p, found := covering(st.member.leaderless, at); found {
			lines = append(lines, p.Evidence...)
		}
	}
	return lines
}

func (r *roster) reportRemoved(t *Trouble) {
	st := t.Subject
	if r.set.HasConcurrentDuplicate(st.member.node) {
		return
	}

	because := slices.Concat([]*event.Match{st.Removal}, leaderlessProofOf(t.Snapshot.At, st))
	r.addFact(t, fact.RemovedRunning, st.member, because, "id", st.ID, "address", st.Address)
}

func (r *roster) reportMoved(t *Trouble) {
	st := t.Subject
	r.addFact(t, fact.AddressChanged, r.reporterOf(st), slices.Concat([]*event.Match{st.announcement}, proofOf(st)),
		append(r.seatCaptures(t), "new", st.NewAddress, "leader", t.Snapshot.Leader)...)
}

func (r *roster) reportNotListening(t *Trouble) {
	st := t.Subject
	r.addFact(t, fact.AddressLeft, st.failures[0].by, proofOf(st), r.seatCaptures(t)...)
}

// seatCaptures returns what the steps need to know to add the subject of t again. OpenZiti removes a member before it
// adds it, so another voter must lead, and the others cannot elect one unless they are a majority.
func (r *roster) seatCaptures(t *Trouble) []string {
	st := t.Subject
	s := t.Snapshot
	captures := []string{"member", st.Name, "old", st.Address}
	if st.Suffrage != "" {
		captures = append(captures, "voter", strconv.FormatBool(st.Suffrage == diagnosis.Voter))
	}

	if loss := r.lostQuorum(); loss != nil && !t.IsOver() && st.MayVote() && s.Leader != st.Name {
		return append(captures, displacedCaptures(st, loss.Snapshot)...)
	}
	if !st.MayVote() {
		return append(captures, "non-voter", "yes", "other", s.Leader)
	}
	if s.Leader != st.Name {
		return append(captures, "other", s.Leader)
	}

	others := generic.Filter(s.Voters(), func(o *Status) bool {
		return o != st && !o.State.IsAway() && o.NewAddress == ""
	})
	if s.Listed && len(others) < Quorum(len(s.Voters())) {
		return append(captures, "irreplaceable", "yes")
	}
	return append(captures, "leads", "yes")
}

// displacedCaptures lists the voters that a cluster without a leader misses at their stored addresses, beginning with
// subject.
func displacedCaptures(subject *Status, s *Snapshot) []string {
	displaced := []*Status{subject}
	for _, st := range s.Voters() {
		isRefusing := st.IsProven() && slices.ContainsFunc(st.failures, (*failure).isRefusal)
		if st.member != subject.member && (st.NewAddress != "" || isRefusing) {
			displaced = append(displaced, st)
		}
	}

	var addresses []string
	for _, st := range displaced {
		addresses = append(addresses, st.Address)
	}
	return []string{
		"displaced", textutil.And(Names(displaced)), "stored", textutil.And(addresses),
		"several", valueIf(len(displaced) > 1, "yes"),
	}
}

func (r *roster) reportPartition(t *Trouble) {
	scope := "all"
	if t.IsPartial {
		scope = "one"
	} else if t.mayHaveMoved() {
		scope = "inbound"
	}

	leader := "unknown"
	if t.Snapshot.HasLeader() {
		leader = "yes"
	} else if t.Snapshot.showsAllMembers() {
		leader = "no"
	}

	first, peer := t.Members[0], t.Others[0]
	reporter := r.reporterOf(first)
	if scope == "inbound" { // the direction to test is the one that fails
		first, peer = peer, first
	}
	peer = t.Snapshot.seatToTest(peer)

	because := slices.Concat(proofOf(t.Members...), proofOf(t.Others...),
		leaderlessProofOf(t.Snapshot.At, t.Members...))
	f := r.addFact(t, fact.Partition, reporter, because, "scope", scope,
		"leader", leader, "member", first.Name, "member-address", first.Address,
		"peer", peer.Name, "address", peer.Address)
	groups{"members": t.Members, "others": t.Others}.addTo(f)
}

// reportLostQuorum adds the fact quorum-lost if voters that are known to be down are enough to explain the loss, and
// otherwise quorum-unreachable. If all missing voters are running, it adds the fact partition instead.
func (r *roster) reportLostQuorum(t *Trouble) {
	if len(t.Others) > 0 {
		r.reportPartition(t)
		return
	}

	voters := len(t.Snapshot.Voters())
	need := Quorum(voters) - (voters - len(t.Members))

	// The last to go is the most likely to come back, and one that was merely stopped even more so.
	down := generic.Filter(t.Members, func(st *Status) bool { return st.State.IsDown() })
	slices.SortStableFunc(down, func(a, b *Status) int {
		stoppedFirst := generic.Btoi(b.State == diagnosis.MemberStopped) -
			generic.Btoi(a.State == diagnosis.MemberStopped)
		return cmp.Or(stoppedFirst, b.Since.Compare(a.Since))
	})
	hung := generic.Filter(t.Members, func(st *Status) bool { return st.State == diagnosis.MemberStalled })
	unreachable := generic.Filter(t.Members, func(st *Status) bool {
		return !st.State.IsDown() && st.State != diagnosis.MemberStalled
	})

	kind := fact.QuorumLost
	if voters-len(down) >= Quorum(voters) {
		kind = fact.QuorumUnreachable
	}

	captures := []string{
		"voters", strconv.Itoa(voters), "gone", strconv.Itoa(len(t.Members)), "need", strconv.Itoa(Quorum(voters)),
		"refused", strconv.Itoa(len(down)),
	}
	missing := groups{"members": t.Members, "unreachable": unreachable, "hung": hung}
	if t.IsOneSided {
		captures = append(captures, "one-sided", "yes")
	}
	if len(unreachable) > 0 {
		captures = append(captures, "address", unreachable[0].Address)
	}
	if voters == Quorum(voters) {
		captures = append(captures, "too-few-voters", "yes")
	}
	isStopped := func(st *Status) bool { return st.State == diagnosis.MemberStopped }
	if len(down) > 0 && generic.Every(t.Members, isStopped) {
		captures = append(captures, "all-stopped", "yes")
	}

	if len(down) >= need {
		missing["start"] = down[:need]
		missing["start-later"] = down[need:]
		missing["spare"] = unreachable
		if len(generic.Filter(down, isStopped)) >= need {
			captures = append(captures, "merely-stopped", "yes")
		}
		if generic.Every(down[:need], func(st *Status) bool { return st.State == diagnosis.MemberExited }) {
			missing["exited"] = down[:need]
		}
	} else {
		missing["start-first"] = down
	}

	because := slices.Concat(leaderlessProofOf(t.Snapshot.At, t.Witness), proofOf(t.Members...))
	if t.Removed != nil {
		because = append(because, t.Removed.Removal)
		captures = append(captures, r.returnCaptures(t.Removed)...)
	}
	missing.addTo(r.addFact(t, kind, t.Witness.member, because, captures...))
}

// returnCaptures returns what the steps need to add a removed voter back. It returns nothing if the voter is a member
// again, or was stopped after its removal, as one that is being retired is.
func (r *roster) returnCaptures(removed *Status) []string {
	now := r.snapshotAt(r.set.End()).Find(removed.Name)
	if now.Removal == nil || now.State == diagnosis.MemberStopped {
		return nil
	}
	return []string{"removed", removed.Name}
}

func (r *roster) reportFailedElections(t *Trouble) {
	voters := len(t.Snapshot.Voters())
	because := slices.Concat(leaderlessProofOf(t.Snapshot.At, t.candidates...), proofOf(t.Members...))
	f := r.addFact(t, fact.ElectionsFailed, t.Witness.member, because,
		"voters", strconv.Itoa(voters), "need", strconv.Itoa(Quorum(voters)))
	groups{"away": t.Members, "candidates": t.candidates}.addTo(f)
}

func (r *roster) reportAbsence(t *Trouble) {
	st := t.Subject
	witness := r.reporterOf(st)
	if len(st.failures) > 0 {
		witness = st.failures[0].by
	}

	down := generic.Filter(t.Members, func(st *Status) bool { return st.State.IsDown() })
	unreachable := generic.Filter(t.Members, func(st *Status) bool { return !st.State.IsDown() })
	f := r.addFact(t, fact.MemberAway, r.reporterOf(st), proofOf(st),
		"member", st.Name, "id", st.ID, "address", st.Address, "state", string(st.State),
		"suffrage", string(st.Suffrage), "logged", yesOrNo(st.HasLog), "witness", witness.name,
		"leader", yesOrNo(r.keptLeader(t)), "removed", yesOrNo(t.IsOver() && r.removalOf(st.member, t.Until) != nil))
	groups{"start": down, "unreachable": unreachable}.addTo(f)
}

func yesOrNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}
