package describe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/cluster"
	"zlog/internal/model/raftlog"
	"zlog/internal/pipeline/decide/finding"
)

// addMembers gives a finding about the cluster its member table. A finding about one controller's process gets the
// table and the count if a member is missing at the time.
func addMembers(d *diagnosis.Diagnosis, c *finding.Linked) {
	if t := c.Disruption(); t != nil {
		d.Members = t.Snapshot.Table()
		markLosses(d, t)
		return
	}

	h := c.Scope.History
	if !c.IsProblem() || c.Rule.EffectiveLayer().Depth() > diagnosis.ProcessLayer.Depth() || c.From.IsZero() {
		return
	}

	snapshot := h.Now()
	if c.Status() == diagnosis.Resolved {
		from, until := c.From.Time, c.Until.Time
		// If it happened several times, the table shows the time that the text describes.
		if told := c.Best.Evidence[0]; told.LastAt.After(told.At) && !told.At.Before(from) {
			from, until = told.At, told.LastAt
		}
		snapshot = h.At(from.Add(until.Sub(from) / 2))
	}

	isMissing := func(st *cluster.Status) bool { return st.State.IsAway() && slices.Contains(c.Nodes, st.Name) }
	if len(snapshot.Members) > 1 && slices.ContainsFunc(snapshot.Members, isMissing) {
		d.Members = snapshot.Table()
		if c.Status() == diagnosis.Ongoing && snapshot.HasLeader() {
			d.Summary = strings.TrimSpace(d.Summary + " " + describeMargin(snapshot, false))
		}
	}
}

// markLosses points out the lines that show since when each member has been missing.
func markLosses(d *diagnosis.Diagnosis, t *cluster.Disruption) {
	mark := func(line *event.Match, note string) {
		i := slices.IndexFunc(d.Evidence, func(e diagnosis.Evidence) bool {
			return e.Source == line.Source && e.Line == line.Quotable().Line
		})
		if i >= 0 {
			d.Evidence[i].Note = note
		}
	}

	for _, st := range t.Members {
		switch {
		case !st.State.IsAway() || st.Line == nil:
		case st.WasAwayAlready():
			mark(st.Line, st.Name+" is already missing")
		case t.Witness != nil && t.Removed == nil && st == t.LastLost():
			mark(st.Line, "quorum is lost")
		default:
			mark(st.Line, st.Name+" is lost")
		}
	}
	if t.Removed != nil {
		mark(t.Removed.Removal, t.Removed.Name+" is removed, and quorum is lost")
	}
}

// missingMembers says which members of the disruption of c are missing, and in what state.
func missingMembers(c *finding.Linked) string {
	d := c.Disruption()
	if d == nil {
		return ""
	}

	missing := describeMissing(d.Members, c.Status() == diagnosis.Resolved)
	if d.Removed != nil {
		return fmt.Sprintf("%s was removed, and %s", d.Removed.Name, missing)
	}
	return missing
}

// memberLosses says when and how each member of the disruption of c was lost.
func memberLosses(c *finding.Linked) string {
	d := c.Disruption()
	if d == nil {
		return ""
	}

	losses := describeLosses(d, c.Scope.History.Begin(), c.Status() == diagnosis.Resolved)
	if d.Removed != nil {
		return fmt.Sprintf("%s The others kept quorum until the working voter %s was removed at %s.",
			losses, diagnosis.Bare(d.Removed.Name), d.From.UTC().Format(time.RFC3339))
	}
	return losses
}

// voterCount compares the voters that are left in the disruption of c with the quorum.
func voterCount(c *finding.Linked) string {
	d := c.Disruption()
	past := c.Status() == diagnosis.Resolved
	switch {
	case d == nil:
		return ""
	case d.Witness != nil:
		return describeShortfall(d, past)
	case d.Snapshot.HasLeader():
		return describeMargin(d.Snapshot, past, d.Members...)
	}
	return "The logs do not show whether the other members have a leader."
}

// be returns the form of "to be" for a number of subjects.
func be(n int, past bool) string {
	if past {
		return textutil.Plural(n, "was", "were")
	}
	return textutil.Plural(n, "is", "are")
}

// describeMissing returns one clause for each way in which members are missing.
func describeMissing(members []*cluster.Status, past bool) string {
	names := map[string][]string{}
	for _, st := range members {
		word := "unreachable"
		if st.State == diagnosis.MemberStopped {
			word = "stopped"
		} else if st.State.IsDown() {
			word = "down"
		} else if st.State == diagnosis.MemberStalled {
			word = "unresponsive"
		}
		names[word] = append(names[word], st.Name)
	}

	var clauses []string
	for _, word := range textutil.SortedKeys(names) {
		clauses = append(clauses, fmt.Sprintf("%s %s %s", listNames(names[word]), be(len(names[word]), past), word))
	}
	return textutil.And(clauses)
}

// lossClauses say how members were lost, given their names and the time with its preposition.
var lossClauses = map[diagnosis.MemberState]string{
	diagnosis.MemberStopped:  "%s shut down %s",
	diagnosis.MemberCrashed:  "%s exited without a clean shutdown %s",
	diagnosis.MemberExited:   "%s exited to load a Raft snapshot %s",
	diagnosis.MemberStalled:  "%s hung %s",
	diagnosis.MemberRefusing: "%s began to refuse connections %s",
	diagnosis.MemberSilent:   "%s became unreachable %s",
}

// describeLosses tells how each member was lost, in order. Those that went in the same second share a clause.
func describeLosses(d *cluster.Disruption, logsBegin time.Time, past bool) string {
	members := d.Members
	at := d.Snapshot.At
	lost := slices.DeleteFunc(slices.Clone(members), func(st *cluster.Status) bool { return !st.State.IsAway() })
	slices.SortStableFunc(lost, func(a, b *cluster.Status) int { return a.Since.Compare(b.Since) })

	var clauses []string
	for len(lost) > 0 {
		first := lost[0]
		n := 1
		for n < len(lost) && wereLostAlike(first, lost[n], at) {
			n++
		}

		names := listNames(slices.Sorted(slices.Values(cluster.Names(lost[:n]))))
		preposition := "at "
		if first.WasAwayAlready() {
			preposition = "by "
		}
		clause := fmt.Sprintf(lossClauses[first.State], names, preposition+lost[n-1].Since.UTC().Format(time.RFC3339))
		wasSeen := slices.ContainsFunc(lost[:n], (*cluster.Status).WasSeen)
		switch loop := first.CrashLoopAt(at); {
		case loop != nil:
			clause = fmt.Sprintf("%s crashed %s times, starting at %s",
				names, textutil.Thousands(loop.Count), loop.Since.UTC().Format(time.RFC3339))
		case first.Since.Sub(logsBegin) <= raftlog.MaxDetectionTime && !wasSeen:
			clause = fmt.Sprintf("%s %s already missing when the logs begin", names, be(n, true))
		case first.LogBeginsLater(), first.WasAwayAlready(): // it may have logged anything meanwhile
		case first.State == diagnosis.MemberSilent && first.HasLog && !first.LastSeen.IsZero():
			clause += textutil.Plural(n, ", and has logged nothing since", ", and have logged nothing since")
		}

		clauses = append(clauses, clause)
		lost = lost[n:]
	}

	running := slices.DeleteFunc(slices.Clone(members), func(st *cluster.Status) bool { return st.State.IsAway() })
	if len(running) > 0 {
		clause := fmt.Sprintf("%s %s running, but the other members could not connect",
			listNames(cluster.Names(running)), be(len(running), past))
		since := running[0].UnreachableSince()
		if len(running) == 1 && since.Sub(logsBegin) > raftlog.MaxDetectionTime {
			clause += " from " + since.UTC().Format(time.RFC3339) + " on"
		}
		clauses = append(clauses, clause)
	}
	return joinClauses(clauses)
}

// joinClauses makes one sentence of independent clauses, or returns "" if there are none.
func joinClauses(clauses []string) string {
	hasComma := func(clause string) bool { return strings.Contains(clause, ",") }
	switch {
	case len(clauses) == 0:
		return ""
	case len(clauses) == 2 && !slices.ContainsFunc(clauses, hasComma):
		return clauses[0] + ", and " + clauses[1] + "."
	}
	return strings.Join(clauses, "; ") + "."
}

// wereLostAlike reports whether one sentence can tell the loss of two members, as of the time at.
func wereLostAlike(a, b *cluster.Status, at time.Time) bool {
	if a.State != b.State || a.HasLog != b.HasLog || a.WasAwayAlready() != b.WasAwayAlready() {
		return false
	}
	if a.CrashLoopAt(at) != nil || b.CrashLoopAt(at) != nil {
		return false // each loop has its own count
	}
	return a.Since.Truncate(time.Second).Equal(b.Since.Truncate(time.Second))
}

// describeShortfall counts the voters of a cluster that has too few.
func describeShortfall(d *cluster.Disruption, past bool) string {
	voters := len(d.Snapshot.Voters())
	missing := len(d.Members)
	switch {
	case voters == 1 && d.Snapshot.Listed:
		return fmt.Sprintf("%s %s the only voter.", d.Members[0].Name, be(1, past))
	case voters == 1:
		return fmt.Sprintf("%s is the only voter that the logs show.", d.Members[0].Name)
	case d.Snapshot.Listed:
		return fmt.Sprintf("%d of %d voters %s missing, and quorum requires %d.",
			missing, voters, be(missing, past), cluster.Quorum(voters))
	}
	return fmt.Sprintf("The logs show %d voters, of which %d %s missing; no log has the full member list.",
		voters, missing, be(missing, past))
}

// describeMargin says how many more voters a cluster that has a leader can lose. cutOff are members that run, but take
// no part. Without a list of the members, each that may vote counts.
func describeMargin(s *cluster.Snapshot, past bool, cutOff ...*cluster.Status) string {
	voters, missing := 0, 0
	for _, st := range s.Members {
		if st.MayVote() {
			voters++
		}
		if st.MayVote() && (st.State.IsAway() || slices.Contains(cutOff, st)) {
			missing++
		}
	}

	spare := voters - missing - cluster.Quorum(voters)
	margin := "the cluster cannot lose another"
	if spare > 0 {
		margin = fmt.Sprintf("the cluster can lose %d more", spare)
	}
	count := fmt.Sprintf("%d of %d voters %s missing, and quorum requires %d",
		missing, voters, be(missing, past), cluster.Quorum(voters))

	switch {
	case missing == 0:
		return "Non-voters do not count toward quorum."
	case spare < 0 && s.Listed: // the leader is about to step down
		return count + "."
	case spare < 0 || past && !s.Listed:
		return "The other members kept a leader."
	case !s.Listed:
		return fmt.Sprintf("No log lists the members; if there are %d voters, %s.", voters, margin)
	case past:
		return count + "."
	}
	return count + ", so " + margin + "."
}
