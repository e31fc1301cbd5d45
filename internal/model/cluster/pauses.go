package cluster

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/nodes"
)

// minPause is longer than a voter that is cut off stays silent before its next election.
const minPause = 2 * maxElectionPause

// findPauses returns the periods in which a member's process logged nothing of note while it could not be reached,
// and after which the same process went on. Its host was paused or stalled, or it was cut off without noticing.
//
//	peers   ··✗ timeout ✗✗✗✗✗✗✗✗✗✗✗✗·······
//	member  ──┤       silence       ├─ continues, no restart
func (r *roster) findPauses(mb *member) (all []*failure) {
	minSilence := minPause
	if slices.ContainsFunc(r.set.Significant, isRaftDial) { // 2.1 logs no elections
		minSilence = maxRedialPause
	}
	var logged time.Time // the last line before m
	for i := 0; mb.node != nil && i < len(mb.node.Matches); i++ {
		m := mb.node.Matches[i]
		from := logged
		if n := mb.writesUntil(m.At.Add(-event.Simultaneous)); n > 0 {
			from = event.Later(from, mb.writes[n-1])
		}
		logged = event.Later(logged, m.LastAt)
		if i == 0 || m.At.Sub(from) < minSilence || m.Effect == effect.Started || m.Effect == effect.Starting ||
			mb.node.LifetimeAt(from) != mb.node.LifetimeAt(m.At) || mb.node.HasHole(from, m.At) {
			continue
		}
		var first *failure
		for _, by := range r.members {
			f, found := covering(mb.failures[by], m.At.Add(-minPause/2))
			if found && f.isSilence() && (first == nil || f.from.Before(first.from)) &&
				(r.isMissedBy(mb, f, from) || r.awaitsElection(mb, event.Later(from, f.from), m.At)) {
				first = f
			}
		}
		if first != nil && m.At.Sub(first.from) >= minPause {
			pause := *first
			pause.from, pause.until = event.Later(from, first.from), m.At
			all = append(all, &pause)
		}
	}
	return all
}

// findMissedElections returns the periods in which a voter had given up its own election and started no other, although
// nobody led and another member that could reach it kept campaigning. Raft stores each vote before it goes on, so a
// stalled disk has this effect, while the rest of the process keeps logging.
//
//	peer    ── election ── election ── election ── election ──
//	member  ── election ─┤ follower of nobody, applies nothing
func (r *roster) findMissedElections(mb *member) (all []period) {
	for i, p := range mb.leaderless {
		l := mb.node.LifetimeAt(p.To)
		if !p.found || !p.settledAt.Equal(p.To) || l == nil {
			continue
		}
		until := event.Earlier(l.Ended.At, cmp.Or(mb.writeAfter(p.To), nodes.Never))
		if i+1 < len(mb.leaderless) {
			until = event.Earlier(until, mb.leaderless[i+1].From)
		}
		if next := latest(r.leaders, p.To) + 1; next < len(r.leaders) {
			until = event.Earlier(until, r.leaders[next].At)
		}
		at := until.Add(-minPause / 2)
		campaigns := func(peer *member) bool {
			_, isSeeking := covering(peer.leaderless, at)
			f, fails := covering(mb.failures[peer], at)
			return isSeeking && (!fails || !f.lastDial.After(p.To))
		}
		if r.awaitsElection(mb, p.To, until) && slices.ContainsFunc(r.members, campaigns) {
			all = append(all, period{p.To, until})
		}
	}
	return all
}

// isMissedBy reports whether a failure to reach mb shows that it took no part in the cluster. An idle follower is
// silent too, and only a candidate that is cut off fails to reach it.
func (r *roster) isMissedBy(mb *member, f *failure, silentSince time.Time) bool {
	at := event.Later(f.from, silentSince.Add(maxElectionPause))
	i := latest(r.leaders, event.Later(f.from, silentSince))
	if i < 0 || r.leaders[i].leader == nil {
		return false
	}
	leader := r.leaders[i].leader
	return leader == mb || leader == f.by || leader.ownPeriods().At(at).State.IsDown()
}

// awaitsElection reports whether mb is a voter, and the logs of all members show no leader between two times. A voter
// that ran would then have started an election.
func (r *roster) awaitsElection(mb *member, from, until time.Time) bool {
	i := latest(r.leaders, until.Add(-event.Simultaneous))
	if i < 0 || r.leaders[i].leader != nil || until.Sub(event.Later(from, r.leaders[i].At)) < minPause {
		return false
	}
	config := r.configurationAt(from)
	place := config.seatOf(mb)
	return place != nil && place.suffrage == diagnosis.Voter &&
		generic.Every(r.members, func(o *member) bool { return o.node != nil || config.seatOf(o) == nil })
}
