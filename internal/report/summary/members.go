package summary

import (
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A MemberList is the member table of a cluster as a reader sees it. Its texts are not escaped.
type MemberList struct {
	Title string
	Rows  []MemberRow
}

// A MemberRow is one member. Suffrage is "member" if the logs do not show whether it votes.
type MemberRow struct {
	Name, Suffrage, State string
	IsAway                bool
}

// Members returns the rows of a table, or nil if there is none. isPast means that the cluster has changed since.
func (c Clock) Members(t *diagnosis.MemberTable, isPast bool) *MemberList {
	if t == nil || len(t.Members) == 0 {
		return nil
	}

	list := &MemberList{Title: "Members"}
	if isPast {
		list.Title = "Members during the incident"
	} else if t.BeforeShutdown {
		list.Title = "Members before the shutdown"
	}

	for i := range t.Members {
		m := &t.Members[i]
		row := MemberRow{Name: m.Name, Suffrage: string(m.Suffrage), State: c.describeMember(t, m)}
		row.IsAway = m.State.IsAway() || isAtFaultInPartition(t, m)
		if m.Suffrage == "" {
			row.Suffrage = "member"
		}
		if !m.Logged && !m.MayBeLogged {
			row.State += "; its log is missing"
		}
		list.Rows = append(list.Rows, row)
	}
	return list
}

// isAtFaultInPartition reports whether a member is cut off, or unreachable from one that is not. The members that only
// the minority cannot reach are healthy.
func isAtFaultInPartition(t *diagnosis.MemberTable, m *diagnosis.Member) bool {
	isInMajority := func(name string) bool { return !isCutOff(t, name) }
	return isCutOff(t, m.Name) || slices.ContainsFunc(m.UnreachableFrom, isInMajority)
}

// isCutOff reports whether a member fails to reach others, and is in the minority: it lacks the leader that they have,
// or it misses too many of them to form a majority. If it misses only one, either end may be at fault.
func isCutOff(t *diagnosis.MemberTable, name string) bool {
	missed, isLeaderless := 0, false
	for i := range t.Members {
		m := &t.Members[i]
		isLeaderless = isLeaderless || m.Name == name && m.Leaderless
		if slices.Contains(m.UnreachableFrom, name) {
			missed++
		}
	}

	if missed == 0 || name == t.Leader {
		return false
	}
	missesLeader := isLeaderless && t.Leader != ""
	missesHalf := missed > 1 && 2*missed >= len(t.Members)
	return missesLeader || missesHalf
}

// Leads returns the name and the suffrage of each row, padded to one width.
func (l *MemberList) Leads() (leads []string) {
	names, suffrages := 0, 0
	for _, r := range l.Rows {
		names = max(names, textutil.Width(r.Name))
		suffrages = max(suffrages, len(r.Suffrage))
	}

	for _, r := range l.Rows {
		leads = append(leads, textutil.Pad(r.Name, names+2)+textutil.Pad(r.Suffrage, suffrages+2))
	}
	return leads
}

// awayPhrases describe the states that began at a time.
var awayPhrases = map[diagnosis.MemberState]string{
	diagnosis.MemberStopped:  "stopped at ",
	diagnosis.MemberCrashed:  "exited without a clean shutdown at ",
	diagnosis.MemberExited:   "exited to load a snapshot at ",
	diagnosis.MemberStalled:  "hung since ",
	diagnosis.MemberRefusing: "refusing connections since ",
	diagnosis.MemberSilent:   "unreachable since ",
}

// openAwayPhrases describe the states that other logs can show, if they began at a time or earlier.
var openAwayPhrases = map[diagnosis.MemberState]string{
	diagnosis.MemberCrashed:  "down since at least ",
	diagnosis.MemberStalled:  "hung since at least ",
	diagnosis.MemberRefusing: "refusing connections since at least ",
	diagnosis.MemberSilent:   "unreachable since at least ",
}

func (c Clock) describeMember(t *diagnosis.MemberTable, m *diagnosis.Member) string {
	if loop := m.CrashLoop; loop != nil && m.State == diagnosis.MemberCrashed {
		return "in a crash loop since " + c.At(loop.Since) + " (" + textutil.Thousands(loop.Count) + " crashes)"
	}
	if m.SinceAtLeast {
		return openAwayPhrases[m.State] + c.At(m.Since)
	}
	if m.State.IsAway() {
		return awayPhrases[m.State] + c.At(m.Since)
	}

	state := "running"
	switch {
	case m.State == diagnosis.MemberUnknown:
		state = "state unknown"
	case !m.LastSeen.IsZero() && (!m.Logged || t.At.Sub(m.LastSeen.Time) > event.Settled):
		state = "last seen at " + c.At(m.LastSeen)
	}

	switch {
	case m.NewAddress != "":
		return state + ", now at " + m.NewAddress
	case m.Uninitialized:
		state += ", uninitialized"
	case m.Name == t.Leader && state != "running":
		state = "leader when " + state
	case m.Name == t.Leader:
		state += ", leader"
	case m.Leaderless:
		state += ", no leader"
	}
	if len(m.UnreachableFrom) > 0 {
		state += ", unreachable from " + textutil.And(m.UnreachableFrom)
	}
	return state
}

// maxChangesTold limits the sentences about changes to the membership. The latest are the ones that a reader checks.
const maxChangesTold = 3

// changeSentences describe a change for one member and for several, given the names and the time.
var changeSentences = map[string][2]string{
	"joined voter":     {"%s joined as a voter %s.", "%s joined as voters %s."},
	"joined non-voter": {"%s joined as a non-voter %s.", "%s joined as non-voters %s."},
	"joined":           {"%s joined the cluster %s.", "%s joined the cluster %s."},
	"removed":          {"%s was removed from the cluster %s.", "%s were removed from the cluster %s."},
	"moved":            {"%s moved to a new address %s.", "%s moved to new addresses %s."},
	"promoted":         {"%s became a voter %s.", "%s became voters %s."},
	"demoted":          {"%s became a non-voter %s.", "%s became non-voters %s."},
}

// membershipNotes say what was done to the members of the only cluster, and how many voters it has since.
func (c Clock) membershipNotes(r *diagnosis.Result) (notes []string) {
	if len(r.Memberships) != 1 || len(r.Memberships[0].Changes) == 0 {
		return nil
	}

	kindOf := func(change diagnosis.MembershipChange) string {
		if change.Kind == diagnosis.Joined {
			return join(" ", string(change.Kind), string(change.Suffrage))
		}
		return string(change.Kind)
	}

	for changes := r.Memberships[0].Changes; len(changes) > 0; {
		var names []string
		first := changes[0]
		when := "at " + c.At(changes[0].Time)
		for len(changes) > 0 && kindOf(changes[0]) == kindOf(first) &&
			changes[0].Time.Sub(first.Time.Time) <= time.Minute {
			textutil.AppendUnique(&names, changes[0].Member)
			if last := c.At(changes[0].Time); last != c.At(first.Time) {
				when = "between " + c.At(first.Time) + " and " + last
			}
			changes = changes[1:]
		}

		form := changeSentences[kindOf(first)]
		notes = append(notes, fmt.Sprintf(textutil.Plural(len(names), form[0], form[1]), textutil.And(names), when))
	}
	notes = notes[max(0, len(notes)-maxChangesTold):]

	t := r.Memberships[0].Table
	if t.Listed && !slices.ContainsFunc(t.Members, func(m diagnosis.Member) bool { return m.State.IsAway() }) {
		notes = append(notes, describeTolerance(t))
	}
	return notes
}

func describeTolerance(t diagnosis.MemberTable) string {
	switch {
	case t.Voters == 1:
		return "The cluster now has a single voter."
	case t.Voters == t.Quorum:
		return fmt.Sprintf("The cluster now has %d voters, and loses quorum if either is down.", t.Voters)
	}
	return fmt.Sprintf("The cluster now has %d voters, and can lose %d.", t.Voters, t.Voters-t.Quorum)
}
