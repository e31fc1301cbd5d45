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

// addDisruptionFacts adds a fact for each disruption in the history, and the fact recovered for each that has ended.
func (r *roster) addDisruptionFacts() {
	r.disruptions = map[*event.Match]*Disruption{}
	found := r.findDisruptions(situations)
	r.leaderless = generic.Filter(found, func(d *Disruption) bool { return d.Witness != nil })
	for _, d := range found {
		d.situation.report(r, d)
	}
}

// keptLeader reports whether the cluster had a leader in the snapshot of t. If t is over, quorum must never have been
// lost during it. Otherwise enough voters must be left at the end of the logs, unless the whole cluster was stopped.
func (r *roster) keptLeader(d *Disruption) bool {
	if !d.IsOver() {
		voters := generic.Filter(r.snapshotAt(r.set.End()).Members, (*Status).MayVote)
		left := len(generic.Filter(voters, func(st *Status) bool { // nobody may be left to miss the subject
			return !st.State.IsAway() && st.member != d.Subject.member
		}))
		return d.Snapshot.HasLeader() && (left == 0 || left >= Quorum(len(voters)))
	}

	i := sort.Search(len(r.leaderless), func(i int) bool { return r.leaderless[i].End().After(d.From) })
	return d.Snapshot.HasLeader() && (i == len(r.leaderless) || !r.leaderless[i].From.Before(d.Until))
}

// addFact adds the fact that reports t at a node. captures alternate between names and values.
func (r *roster) addFact(
	d *Disruption, kind *fact.Fact, at *member, because []*event.Match, captures ...string,
) *event.Match {
	key := d.situation.name
	if d.Subject != nil {
		key += " " + d.Subject.Name
	}
	if d.IsOver() {
		r.set.AddFact(fact.Recovered, at.name, d.Until, nodes.Fields("trouble", key), r.recoveryAt(d.Until))
	}

	length := textutil.ParsableDuration(cmp.Or(d.Until, d.Last).Sub(d.From))
	common := []string{"for", length, "trouble", key, "over", yesOrNo(d.IsOver())}
	fields := nodes.Fields(slices.Concat(captures, common)...)
	f := r.set.AddFact(kind, at.name, d.From, fields, because...)
	nodes.ExtendFact(f, d.LastShown())
	r.disruptions[f] = d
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

func (r *roster) reportRemoved(d *Disruption) {
	st := d.Subject
	if r.set.HasConcurrentDuplicate(st.member.node) {
		return
	}

	because := slices.Concat([]*event.Match{st.Removal}, leaderlessProofOf(d.Snapshot.At, st))
	r.addFact(d, fact.RemovedRunning, st.member, because, "id", st.ID, "address", st.Address)
}

func (r *roster) reportMoved(d *Disruption) {
	st := d.Subject
	r.addFact(d, fact.AddressChanged, r.reporterOf(st), slices.Concat([]*event.Match{st.announcement}, proofOf(st)),
		append(r.seatCaptures(d), "new", st.NewAddress, "leader", d.Snapshot.Leader)...)
}

func (r *roster) reportNotListening(d *Disruption) {
	st := d.Subject
	r.addFact(d, fact.AddressLeft, st.failures[0].by, proofOf(st), r.seatCaptures(d)...)
}

// seatCaptures returns what the steps need to know to add the subject of t again. OpenZiti removes a member before it
// adds it, so another voter must lead, and the others cannot elect one unless they are a majority.
func (r *roster) seatCaptures(d *Disruption) []string {
	st := d.Subject
	s := d.Snapshot
	captures := []string{"member", st.Name, "old", st.Address}
	if st.Suffrage != "" {
		captures = append(captures, "voter", strconv.FormatBool(st.Suffrage == diagnosis.Voter))
	}

	if loss := r.lostQuorum(); loss != nil && !d.IsOver() && st.MayVote() && s.Leader != st.Name {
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

func (r *roster) reportPartition(d *Disruption) {
	scope := "all"
	if d.IsPartial {
		scope = "one"
	} else if d.mayHaveMoved() {
		scope = "inbound"
	}

	leader := "unknown"
	if d.Snapshot.HasLeader() {
		leader = "yes"
	} else if d.Snapshot.showsAllMembers() {
		leader = "no"
	}

	first, peer := d.Members[0], d.Others[0]
	reporter := r.reporterOf(first)
	if scope == "inbound" { // the direction to test is the one that fails
		first, peer = peer, first
	}
	peer = d.Snapshot.seatToTest(peer)

	because := slices.Concat(proofOf(d.Members...), proofOf(d.Others...),
		leaderlessProofOf(d.Snapshot.At, d.Members...))
	f := r.addFact(d, fact.Partition, reporter, because, "scope", scope,
		"leader", leader, "member", first.Name, "member-address", first.Address,
		"peer", peer.Name, "address", peer.Address)
	groups{"members": d.Members, "others": d.Others}.addTo(f)
}

// reportLostQuorum adds the fact quorum-lost if voters that are known to be down are enough to explain the loss, and
// otherwise quorum-unreachable. If all missing voters are running, it adds the fact partition instead.
func (r *roster) reportLostQuorum(d *Disruption) {
	if len(d.Others) > 0 {
		r.reportPartition(d)
		return
	}

	voters := len(d.Snapshot.Voters())
	need := Quorum(voters) - (voters - len(d.Members))

	// The last to go is the most likely to come back, and one that was merely stopped even more so.
	down := generic.Filter(d.Members, func(st *Status) bool { return st.State.IsDown() })
	slices.SortStableFunc(down, func(a, b *Status) int {
		stoppedFirst := generic.Btoi(b.State == diagnosis.MemberStopped) -
			generic.Btoi(a.State == diagnosis.MemberStopped)
		return cmp.Or(stoppedFirst, b.Since.Compare(a.Since))
	})
	hung := generic.Filter(d.Members, func(st *Status) bool { return st.State == diagnosis.MemberStalled })
	unreachable := generic.Filter(d.Members, func(st *Status) bool {
		return !st.State.IsDown() && st.State != diagnosis.MemberStalled
	})

	kind := fact.QuorumLost
	if voters-len(down) >= Quorum(voters) {
		kind = fact.QuorumUnreachable
	}

	captures := []string{
		"voters", strconv.Itoa(voters), "gone", strconv.Itoa(len(d.Members)), "need", strconv.Itoa(Quorum(voters)),
		"refused", strconv.Itoa(len(down)),
	}
	missing := groups{"members": d.Members, "unreachable": unreachable, "hung": hung}
	if d.IsOneSided {
		captures = append(captures, "one-sided", "yes")
	}
	if len(unreachable) > 0 {
		captures = append(captures, "address", unreachable[0].Address)
	}
	if voters == Quorum(voters) {
		captures = append(captures, "too-few-voters", "yes")
	}
	isStopped := func(st *Status) bool { return st.State == diagnosis.MemberStopped }
	if len(down) > 0 && generic.Every(d.Members, isStopped) {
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

	because := slices.Concat(leaderlessProofOf(d.Snapshot.At, d.Witness), proofOf(d.Members...))
	if d.Removed != nil {
		because = append(because, d.Removed.Removal)
		captures = append(captures, r.returnCaptures(d.Removed)...)
	}
	missing.addTo(r.addFact(d, kind, d.Witness.member, because, captures...))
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

func (r *roster) reportFailedElections(d *Disruption) {
	voters := len(d.Snapshot.Voters())
	because := slices.Concat(leaderlessProofOf(d.Snapshot.At, d.candidates...), proofOf(d.Members...))
	f := r.addFact(d, fact.ElectionsFailed, d.Witness.member, because,
		"voters", strconv.Itoa(voters), "need", strconv.Itoa(Quorum(voters)))
	groups{"away": d.Members, "candidates": d.candidates}.addTo(f)
}

func (r *roster) reportAbsence(d *Disruption) {
	st := d.Subject
	witness := r.reporterOf(st)
	if len(st.failures) > 0 {
		witness = st.failures[0].by
	}

	down := generic.Filter(d.Members, func(st *Status) bool { return st.State.IsDown() })
	unreachable := generic.Filter(d.Members, func(st *Status) bool { return !st.State.IsDown() })
	f := r.addFact(d, fact.MemberAway, r.reporterOf(st), proofOf(st),
		"member", st.Name, "id", st.ID, "address", st.Address, "state", string(st.State),
		"suffrage", string(st.Suffrage), "logged", yesOrNo(st.HasLog), "witness", witness.name,
		"leader", yesOrNo(r.keptLeader(d)), "removed", yesOrNo(d.IsOver() && r.removalOf(st.member, d.Until) != nil))
	groups{"start": down, "unreachable": unreachable}.addTo(f)
}

func yesOrNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}
