package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
	"zlog/internal/model/raftlog"
)

// A Disruption is one instance of a situation, from its start to its end.
type Disruption struct {
	// The moment that describes it: the latest state that lasted, or for one that is over, the longest.
	Snapshot *Snapshot
	Subject  *Status   // the member that it is about; nil if it is about the cluster
	Members  []*Status // the members at fault
	Others   []*Status // of a partition: those that Members cannot reach
	Witness  *Status   // of a lost quorum: a member that has no leader or, if no voter runs, the last to go
	Removed  *Status   // of a lost quorum: the working voter whose removal caused it, if any

	candidates []*Status // of failed elections: the voters that run

	IsPartial  bool // of a partition: Members still reach some voters on the other side
	IsOneSided bool // of a lost quorum: the voters without a log may have a leader

	From, Last time.Time
	Until      time.Time // of the recovery; zero if the logs do not show one

	situation *situation
	first     time.Time     // when a snapshot first showed it, which is some seconds after From
	held      time.Duration // for how long snapshots showed it
}

// IsOver reports whether the logs show that t has ended.
func (d *Disruption) IsOver() bool { return !d.Until.IsZero() }

// End returns when t ended, or a time after all logs.
func (d *Disruption) End() time.Time { return cmp.Or(d.Until, nodes.Never) }

// LastShown returns the last time at which the history shows t.
func (d *Disruption) LastShown() time.Time {
	if d.IsOver() {
		return event.Later(d.From, event.Earlier(d.Last, d.Until.Add(-time.Millisecond)))
	}
	return d.Last
}

// IsRelapseOf reports whether d and another disruption are the same situation of the same members.
func (d *Disruption) IsRelapseOf(o *Disruption) bool {
	return d.situation == o.situation && slices.Equal(Names(d.Members), Names(o.Members))
}

// DisruptionIn returns the disruption that the first of some facts reports, or nil.
func (raft *Raft) DisruptionIn(evidence []*event.Match) *Disruption {
	for _, m := range evidence {
		if d := raft.DisruptionOf(m); d != nil {
			return d
		}
	}
	return nil
}

// DisruptionOf returns the disruption that a fact reports, or nil.
func (raft *Raft) DisruptionOf(fact *event.Match) *Disruption { return raft.roster.disruptions[fact] }

// LostQuorum returns the disruption that leaves the cluster without a leader at the end of the logs, or nil.
func (raft *Raft) LostQuorum() *Disruption { return raft.roster.lostQuorum() }

func (r *roster) lostQuorum() *Disruption {
	for _, d := range r.leaderless {
		if !d.IsOver() && !d.IsOneSided {
			return d
		}
	}
	return nil
}

// A tracker follows one situation of one subject through consecutive snapshots.
type tracker struct {
	*Disruption
	current       *Disruption // in the latest snapshot that showed it
	stretch       time.Duration
	longest, late *Disruption // the first snapshots of the longest stretch, and of the last one that lasted
	longestFor    time.Duration
}

// findDisruptions applies the situations to every moment at which anything changed, and returns the instances that
// matter.
func (r *roster) findDisruptions(table []situation) (found []*Disruption) {
	type key struct {
		situation *situation
		subject   *member
	}

	var all []*tracker
	active := map[key]*tracker{}
	times := r.moments
	for i, at := range times {
		next := times[min(i+1, len(times)-1)]
		snapshot := r.snapshotAt(at)
		open := snapshot.Members
		seen := map[*tracker]bool{}

		for row := range table {
			for _, d := range table[row].find(snapshot, open) {
				d.Snapshot = snapshot
				d.situation = &table[row]
				k := key{situation: d.situation}
				if d.Subject != nil {
					k.subject = d.Subject.member
				}

				if active[k] == nil || active[k].IsOver() && at.Sub(active[k].Until) > maxElectionPause {
					active[k] = r.newTracker(d)
					all = append(all, active[k])
				}
				active[k].add(d, next)
				seen[active[k]] = true
				open = generic.Filter(open, func(st *Status) bool { return !d.involves(st) })
			}
		}

		for _, tr := range active {
			if !seen[tr] && !tr.IsOver() && tr.situation.isOver(snapshot, tr.Disruption) {
				tr.Until = at
			}
		}
	}

	for _, tr := range all {
		if d := tr.result(); d.situation.matters(d) {
			found = append(found, d)
		}
	}
	found = joinAtLogStart(found)
	return slices.DeleteFunc(slices.Clone(found), func(d *Disruption) bool {
		return d.isPartOfLostQuorum(found) || slices.ContainsFunc(found, d.awaitsQuorumToReturn)
	})
}

// involves reports whether t is about a member, or about an unmatched log that may be its own.
func (d *Disruption) involves(st *Status) bool {
	isSame := func(o *Status) bool { return o.mayBe(st) }
	return slices.ContainsFunc(d.Members, isSame) || slices.ContainsFunc(d.Others, isSame)
}

func (r *roster) newTracker(first *Disruption) *tracker {
	d := *first
	d.first = first.Snapshot.At
	d.From = first.onset()
	if d.Removed = r.decisiveRemoval(first); d.Removed != nil {
		d.From = d.Removed.Removal.At
	}
	return &tracker{Disruption: &d}
}

// add records that a snapshot shows t, and that nothing changes until next.
func (tr *tracker) add(d *Disruption, next time.Time) {
	if tr.current == nil || !tr.current.isLike(d) {
		tr.current = d
		tr.stretch = 0
	}

	length := next.Sub(d.Snapshot.At)
	tr.held += length
	tr.stretch += length
	tr.Last = next
	tr.Until = time.Time{}

	if tr.stretch >= tr.longestFor {
		tr.longest = d
		tr.longestFor = tr.stretch
		tr.Members = d.Members
		tr.Subject = d.Subject
	}
	if tr.stretch >= event.Nearby { // the logs end at different times, so their last seconds mislead
		tr.late = d
	}
}

// result returns the disruption with the snapshot that describes it.
func (tr *tracker) result() *Disruption {
	d := *tr.longest
	if tr.late != nil && !tr.IsOver() {
		d = *tr.late
	}

	d.From = tr.From
	d.Last = tr.Last
	d.Until = tr.Until
	d.Removed = tr.Removed
	d.first = tr.first
	d.held = tr.held
	return &d
}

// isLike reports whether two snapshots show a situation with the same members in the same states.
func (d *Disruption) isLike(o *Disruption) bool {
	if d.IsPartial != o.IsPartial || d.IsOneSided != o.IsOneSided {
		return false
	}

	same := func(a, b *Status) bool { return a.member == b.member && a.State == b.State }
	hasSameMembers := slices.EqualFunc(d.Members, o.Members, same) && slices.EqualFunc(d.Others, o.Others, same) &&
		slices.EqualFunc(d.candidates, o.candidates, same)
	return hasSameMembers && d.Snapshot.HasLeader() == o.Snapshot.HasLeader()
}

// onset returns when t began. Raft takes some seconds to notice that a member is gone, so that is when the last of the
// members at fault was lost, unless that was long ago.
func (d *Disruption) onset() time.Time {
	var lost time.Time
	switch {
	case d.Subject != nil && d.Subject.State.IsAway():
		return d.Subject.AwaySince
	case d.Witness != nil && len(d.Members) > 0:
		lost = d.LastLost().lostAt()
		// Nothing dates the loss of a member that runs, and a cut is noticed only when a dial has timed out.
		isOld := d.Snapshot.At.Sub(lost) > event.Nearby
		if d.LastLost().IsProven() || isOld && slices.ContainsFunc(d.Members, d.isSevered) {
			lost = event.Later(lost, d.Witness.Role.Since)
		}
	}

	if d.Snapshot.At.Sub(lost) > event.Nearby {
		return d.Snapshot.At
	}
	return lost
}

// isSevered reports whether a member is cut off from the witness of the lost quorum t.
func (d *Disruption) isSevered(st *Status) bool { return st.isSeveredFrom(d.Witness) }

// LastLost returns the member at fault that was the last to go.
func (d *Disruption) LastLost() *Status {
	return slices.MaxFunc(d.Members, func(a, b *Status) int { return a.lostAt().Compare(b.lostAt()) })
}

// lostAt returns when a member that is away was lost, or when one that cannot be reached was started.
func (st *Status) lostAt() time.Time { return cmp.Or(st.AwaySince, st.Since) }

// isPartOfLostQuorum reports whether a loss of quorum among some disruptions tells d too. It tells the absence or the
// partition of voters that it counts as missing, unless that goes on long after quorum has returned. While it lasts, it
// also takes the place of one that has not ended, whose account of the cluster would be out of date.
func (d *Disruption) isPartOfLostQuorum(all []*Disruption) bool {
	isAbsence := d.situation.name == "member-away"
	lost := d.Members
	if isAbsence {
		lost = []*Status{d.Subject}
	}

	return (isAbsence || d.situation.name == "partition") && slices.ContainsFunc(all, func(q *Disruption) bool {
		isMissing := func(name string) bool { return slices.Contains(Names(q.Members), name) }
		switch {
		case q.Witness == nil:
			return false
		case !q.IsOver() && !d.IsOver() && d.Last.Sub(q.first) <= event.Nearby:
			return true
		case !generic.Every(Names(lost), isMissing) || !d.End().After(q.From):
			return false
		case !isAbsence && q.From.Sub(d.From) > event.Related/2: // the partition had been an outage of its own
			return false
		}
		return !q.IsOver() || d.From.Before(q.Until) && d.End().Sub(q.Until) <= event.Related/2
	})
}

// awaitsQuorumToReturn reports whether t is about a removed member that still runs, and its removal caused the ongoing
// loss of quorum q. The member cannot be added back until q ends, and should not be stopped meanwhile.
func (d *Disruption) awaitsQuorumToReturn(q *Disruption) bool {
	if d.situation.name != "removed-running" || q.Removed == nil || q.IsOver() {
		return false
	}
	return q.Removed.Removal == d.Subject.Removal
}

// momentsOfChange returns the times at which a snapshot can differ from the one before, and the end of the logs.
func (r *roster) momentsOfChange() []time.Time {
	times := []time.Time{r.set.End()}
	add := func(p period) { times = append(times, p.from, p.until) }
	for _, c := range r.configurations {
		times = append(times, c.from)
	}

	for _, mb := range r.members {
		for _, p := range mb.ownPeriods() {
			times = append(times, p.From)
		}
		for _, p := range mb.leaderless {
			times = append(times, p.From, p.To, p.To.Add(1))
		}
		for _, p := range mb.uninitialized {
			add(p.period)
		}
		times = append(times, mb.stallBoundaries()...)

		for _, by := range r.members {
			for _, f := range mb.failures[by] {
				add(f.period)
			}
		}
		for _, c := range mb.contacts {
			times = append(times, c.At)
			if c.Effect == effect.VoteRequested {
				times = append(times, c.LastAt.Add(maxElectionPause))
			}
		}
		for _, a := range mb.announcements {
			times = append(times, a.At)
		}
	}

	times = slices.DeleteFunc(times, func(t time.Time) bool { return t.IsZero() || t.After(r.set.End()) })
	slices.SortFunc(times, time.Time.Compare)
	return slices.CompactFunc(times, time.Time.Equal)
}

// recoveryAt returns the line that shows a recovery at a time, or nil if only an applied entry does.
func (r *roster) recoveryAt(at time.Time) *event.Match {
	for _, m := range r.set.SignificantBetween(at.Add(-time.Millisecond), at) {
		isGoodNews := m.Effect == effect.BecameLeader || m.Effect == effect.Started || m.Effect == effect.MembersChanged
		if isGoodNews || raftlog.FollowsLeader(m) || raftlog.ShowsPeerContact(m) {
			return m
		}
	}
	return nil
}
