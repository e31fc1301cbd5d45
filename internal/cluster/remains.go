package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event/effect"
	"zlog/internal/textutil"
)

// AnnotateQuorumRisk adds a warning to each step that stops, removes or resets a member, describing the effect on
// quorum as of the end of the logs. Steps are simulated in order, so a member that an earlier step removed no longer
// votes.
func (s *Story) Weigh(ds []diagnosis.Diagnosis) {
	for i := range ds {
		d := &ds[i]
		var now *standing
		steps := d.Remediation
		for k := range steps {
			if steps[k].Takes == "" {
				continue
			}
			if now == nil {
				now = s.standing(taken(d))
			}
			if says := now.take(steps[k].Takes, membersOf(d, &steps[k])); says != "" {
				steps[k].Danger = sentences(steps[k].Danger, says)
			}
		}
	}
}

// stepTargets returns the members that a step acts on.
func membersOf(d *diagnosis.Diagnosis, st *diagnosis.Step) []string {
	if st.Member == "" {
		return d.Nodes
	}
	return []string{st.Member}
}

// disruptedMembers returns the members that any step of d stops, removes or resets.
func taken(d *diagnosis.Diagnosis) []string {
	var out []string
	for i := range d.Remediation {
		if d.Remediation[i].Takes != "" {
			out = append(out, membersOf(d, &d.Remediation[i])...)
		}
	}
	return out
}

// appendSentence appends a sentence to a warning, adding a period to the warning if needed.
func sentences(danger, more string) string {
	danger = strings.TrimSpace(danger)
	if danger != "" && !strings.ContainsAny(danger[len(danger)-1:], ".!?") {
		danger += "."
	}
	return strings.TrimSpace(danger + " " + more)
}

// quorumState is the state of a cluster's voters at the end of the logs, or just before the whole cluster was shut
// down.
type standing struct {
	story  *Story
	at     time.Time
	voters []voter
	gone   []string // IDs and names of the members that earlier steps removed
}

// voter is a voting member of the cluster.
type voter struct {
	id, name, address string
	state             voting
}

type voting int

const (
	unseen voting = iota // the logs do not show it
	runs
	down
)

// quorumState returns the state of the voters, as seen by the members that are not among the targets.
func (s *Story) standing(taken []string) *standing {
	st := &standing{story: s, at: s.lastStanding()}
	for _, sv := range s.lastVoters(st.at, taken) {
		v := voter{id: sv.id, name: sv.id, address: sv.address, state: s.votes(sv, st.at)}
		if n := s.whose(sv.id, sv.address); n != nil {
			v.name = n.Name
		}
		st.voters = append(st.voters, v)
	}
	return st
}

// lastOperatingTime returns the end of the logs or, if all controllers were stopped at the end, the moment before that.
// Operators often stop a cluster before collecting its logs.
func (s *Story) lastStanding() time.Time {
	end, first := s.End(), time.Time{}
	for _, n := range s.Nodes {
		last := lastRun(n)
		if !isController(n) || last == nil || last.To.Before(end.Add(-time.Minute)) {
			continue
		}
		if last.How == LogEnd {
			return end
		}
		for _, m := range n.telling {
			if (m.Effect == effect.Stopping || m.Effect == effect.Stopped) && !m.At.Before(last.From) {
				if first.IsZero() || m.At.Before(first) {
					first = m.At
				}
				break
			}
		}
	}
	if first.IsZero() {
		return end
	}
	return first.Add(-time.Millisecond)
}

// lastVoters returns the voters in the latest configuration, preferring the last leader's and avoiding those of the
// targets. A removed member has an outdated configuration, and one that bootstrapped its own cluster has a different
// one.
func (s *Story) lastVoters(at time.Time, taken []string) []server {
	leader := ""
	for _, r := range s.reigns {
		if !r.from.After(at) && !slices.Contains(taken, r.node) {
			leader = r.node
		}
	}
	var found []server
	best := -1
	for _, m := range s.members {
		rank := 1
		switch {
		case m.at.After(at):
			continue
		case m.node == leader:
			rank = 2
		case slices.Contains(taken, m.node):
			rank = 0
		}
		if rank >= best {
			best, found = rank, m.servers
		}
	}
	return slices.DeleteFunc(slices.Clone(found), func(sv server) bool { return !sv.voter })
}

// voterStateAt returns whether a member was up at a time, according to its own log and those of its peers.
func (s *Story) votes(sv server, at time.Time) voting {
	for _, n := range s.Nodes {
		for _, o := range s.outages(n) {
			if o.id == sv.id && !o.from.After(at) && (o.shut == nil || o.to.After(at)) && !s.heardOf(o) {
				return down
			}
		}
	}
	if n := s.whose(sv.id, sv.address); n != nil {
		run := n.runAt(at)
		switch {
		case run == nil:
			return unseen
		case run.To.Before(at) && (run != lastRun(n) || run.How != LogEnd) || s.dead()[n.Name]:
			return down
		}
		return runs
	}
	for _, m := range s.telling {
		if !m.At.After(at) && (m.Effect == effect.PeerConnected && m.Capture("peer") == sv.id || m.Effect == effect.BecameFollower && m.Capture("leader") == sv.id) {
			return runs
		}
	}
	return unseen
}

// simulate applies a step's disruption to the state and returns a warning about its effect on quorum, or "".
func (st *standing) take(what diagnosis.Taking, members []string) string {
	if what == diagnosis.TakesData {
		return st.takeData(members)
	}
	if len(st.voters) == 0 {
		if what == diagnosis.TakesProcess && len(st.story.absent()) == 0 && len(st.story.Nodes) < 2 {
			return "" // a standalone controller
		}
		return "The logs do not show the voters, so check the member list first."
	}
	at := slices.IndexFunc(st.voters, func(v voter) bool {
		return slices.Contains(members, v.name) || slices.Contains(members, v.id) || slices.Contains(members, v.address)
	})
	all := len(st.voters)
	if at < 0 && !st.known(members) {
		return "The logs do not show whether this member is a voter, so check the member list first."
	}
	if at < 0 {
		return "This member is not a voter."
	}
	if what == diagnosis.TakesProcess && (all == 1 || st.voters[at].state == down) {
		return "" // it is the only voter, or is already down
	}
	stay, away, dark := st.without(at)
	need, before := all/2+1, len(stay)+len(dark)
	if st.voters[at].state != down {
		before++
	}
	if what == diagnosis.TakesProcess && before < need { // advising to wait for quorum would block recovery
		return "The logs show that quorum is already lost."
	}
	if what == diagnosis.TakesVote {
		if all == 1 {
			return "The only voter cannot be removed."
		}
		if before < need {
			if st.voters[at].state == down {
				away = append(away, st.voters[at].name)
			}
			return fmt.Sprintf("Wait: the logs show that %s down, and no member can be removed without quorum.",
				subject(away, "is", "are"))
		}
		need = (all-1)/2 + 1
		st.gone = append(st.gone, st.voters[at].id, st.voters[at].name)
		st.voters = slices.Delete(st.voters, at, at+1)
	} else {
		st.voters[at].state = down
	}
	left := fmt.Sprintf("%d of %d voters", len(stay), all)
	switch {
	case len(stay) >= need && len(members) > 1:
		return fmt.Sprintf("Quorum holds with %s if you do one member at a time and the others are still up.", left)
	case len(stay) >= need:
		return fmt.Sprintf("Quorum holds with %s if the others are still up.", left)
	case len(stay)+len(dark) >= need:
		return fmt.Sprintf("Confirm first that %s up; otherwise this leaves %s and loses quorum.",
			subject(dark, "is", "are"), left)
	case len(away) > 0:
		return fmt.Sprintf("Wait: the logs show that %s down, so this leaves %s and loses quorum.",
			subject(away, "is", "are"), left)
	}
	return fmt.Sprintf("This leaves %s, so writes fail until the member is back.", left)
}

// allKnown reports whether every member is a controller whose log was provided, or was removed by an earlier step.
func (st *standing) known(members []string) bool {
	return !slices.ContainsFunc(members, func(m string) bool {
		n := st.story.node(m)
		if n == nil {
			n = st.story.whose(m, m)
		}
		return !slices.Contains(st.gone, m) && (n == nil || !isController(n))
	})
}

// otherVoters returns the names of all voters except the one at the given index, grouped by state.
func (st *standing) without(at int) (stay, away, dark []string) {
	for i, o := range st.voters {
		switch {
		case i == at:
		case o.state == runs:
			stay = append(stay, o.name)
		case o.state == down:
			away = append(away, o.name)
		default:
			dark = append(dark, o.name)
		}
	}
	return stay, away, dark
}

// describeDataCopies returns a sentence on which other members have a copy of a member's data.
func (st *standing) takeData(members []string) string {
	for _, m := range members {
		n := st.story.node(m)
		if n == nil {
			n = st.story.whose(m, "")
		}
		if n == nil {
			continue
		}
		var have []string
		for _, v := range st.voters {
			if o := st.story.node(v.name); o != nil && o != n && v.state == runs && o.hasAllOf(n) {
				have = append(have, v.name)
			}
		}
		if len(have) == 0 {
			return "No log shows another member with all of its changes, so this may be the only copy."
		}
		return fmt.Sprintf("The logs show that %s all of its changes.", subject(have, "has", "have"))
	}
	return ""
}

// withVerb joins names and appends the singular or plural verb.
func subject(names []string, one, several string) string {
	if len(names) > 1 {
		return textutil.And(names) + " " + several
	}
	return textutil.And(names) + " " + one
}

func both(names []string) string {
	if n := len(names) - 1; n > 0 {
		return strings.Join(names[:n], ", ") + " and " + names[n]
	}
	return strings.Join(names, "")
}

// hasAllEntriesOf reports whether n applied at least as many entries as o, and none that conflict with o's.
func (n *Node) hasAllOf(o *Node) bool {
	last, known := n.lastIndex(n.Last)
	want, wanted := o.lastIndex(o.Last)
	if !known || !wanted || last < want {
		return false
	}
	entries := map[uint64]int32{}
	for _, st := range n.streams {
		for _, a := range st.applied {
			entries[a.index] = a.kind
		}
	}
	return !(&log{streams: o.streams}).disagrees(entries)
}
