package process

import (
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// Periods is the history of one node, in order. Each period lasts until the next begins, and the last has no end. Every
// statement about whether a node ran, and in which role, is read from this list.
//
//	running ─────────┤ stopped ├─ crash loop ─┤ running ──────┤ running when last seen · · ·
type Periods []Period

// A Period is a time in which nothing changes about a node's state, its role, or the evidence for them.
type Period struct {
	From  time.Time
	State diagnosis.MemberState
	Basis Basis
	// Since is when the state began, which may be before From. It is zero if the logs do not show that.
	Since time.Time
	Line  *event.Match // the line that shows the state; may be nil
	// LastSeen is set if nothing proves the state in this period. It is the time of the last sign of life.
	LastSeen time.Time
	// AwaySince is when a node that is away last took part. It precedes Since if a stopped node then fails to start.
	AwaySince time.Time

	Role    Role
	Process *Lifetime // the node's latest process; nil if its own log does not cover the period
}

// A Basis says how sure a state or a role is.
type Basis int

// The bases. A node that logs nothing may be idle, hung or down, so silence is no basis for any state.
const (
	Unproven Basis = iota // nothing in the period shows it; it may be what was last seen
	Inferred              // it follows from other lines, such as those of a peer
	Logged                // the node or its supervisor logged it
)

// A Role is the part that a running controller has in its cluster.
type Role struct {
	Name  RoleName // "" if the logs do not show it
	Basis Basis
	Since time.Time    // zero if the logs do not show when the role began
	Line  *event.Match // the line that shows the role; may be nil
	Term  string       // the last Raft term that the process logged, or ""
}

// RoleName is a role as the JSON report spells it.
type RoleName string

// The roles.
const (
	Starting  RoleName = "starting"
	Waiting   RoleName = "waiting" // it has no Raft state, and waits to be initialized or added
	Candidate RoleName = "candidate"
	Follower  RoleName = "follower"
	Leader    RoleName = "leader"
)

// IsProven reports whether some log shows that the node was running throughout the period.
func (p Period) IsProven() bool { return p.State == diagnosis.MemberRunning && p.LastSeen.IsZero() }

// IsFinalStop reports whether the period begins with the FinalStop of its process.
func (p Period) IsFinalStop() bool {
	return p.Process != nil && p.Line != nil && p.Line == p.Process.finalStop
}

// Loop returns the crash loop that the node's latest process is part of, or nil.
func (p Period) Loop() *CrashLoop {
	if p.Process == nil || p.IsFinalStop() {
		return nil
	}
	return p.Process.loop
}

// At returns the period that includes a time. Before the first one, the state is unknown.
func (all Periods) At(at time.Time) Period {
	if i := sort.Search(len(all), func(i int) bool { return all[i].From.After(at) }); i > 0 {
		return all[i-1]
	}
	return Period{State: diagnosis.MemberUnknown}
}

// Last returns the period with which the logs end.
func (all Periods) Last() Period {
	if len(all) == 0 {
		return Period{State: diagnosis.MemberUnknown}
	}
	return all[len(all)-1]
}

// Append returns the list with p at its end, unless p only continues the last period. The list stays in order even if
// a clock was set back.
func (all Periods) Append(p Period) Periods {
	if len(all) == 0 {
		return append(all, p)
	}

	last := all.Last()
	p.From = event.Later(p.From, last.From)
	last.From = p.From
	if last == p {
		return all
	}
	return append(all, p)
}
