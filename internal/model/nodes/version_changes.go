package nodes

import (
	"cmp"
	"sort"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
	"zlog/internal/model/process"
	"zlog/internal/model/raftlog"
	"zlog/rules"
)

// A VersionChange is the first start of a node with another version than before.
type VersionChange struct {
	From        string // "" if only the migration shows the change
	To          string
	Start       *event.Match
	FormerStart *event.Match // the first start with From, or nil

	Migration *event.Match // the line with which the new version migrated the database, or nil
	// Snapshot is the path of the copy that preceded Migration, or "". No other copy allows a rollback: a refused
	// downgrade writes one too, but of the migrated data (storage/boltz/migration.go).
	Snapshot string
	Opened   bool // the new version has opened the database
	LeftRaft bool // the former process ran Raft, and the new version first opened its database without it
}

// IsUpgrade reports whether the new version is the later one.
func (c *VersionChange) IsUpgrade() bool { return rules.CompareVersions(c.To, c.From) > 0 }

// Phrase returns the words that follow "started" in a sentence about the change.
func (c *VersionChange) Phrase() string {
	return "with " + c.To + " instead of " + cmp.Or(c.From, "an older version")
}

// VersionChangeAt returns the change with which the node started at about a time, or nil. n may be nil.
func (n *Node) VersionChangeAt(start time.Time) *VersionChange {
	if n == nil {
		return nil
	}

	all := n.VersionChanges
	i := sort.Search(len(all), func(i int) bool { return start.Sub(all[i].Start.At) < time.Second })
	if i == len(all) || all[i].Start.At.Sub(start) > event.Simultaneous {
		return nil
	}
	return all[i]
}

// LastVersionChange returns the change to the version with which the node last started, or nil.
func (n *Node) LastVersionChange() *VersionChange {
	if len(n.VersionChanges) == 0 {
		return nil
	}
	return n.VersionChanges[len(n.VersionChanges)-1]
}

// CrashesSinceUpgrade reports whether the node is in a crash loop that began with the first process of a newer version,
// and how long that process ran.
func (n *Node) CrashesSinceUpgrade() (firstRun time.Duration, crashes bool) {
	change := n.LastVersionChange()
	loop := n.LastPeriod().Loop()
	if change == nil || !change.IsUpgrade() || loop == nil {
		return 0, false
	}

	i := n.LifetimeIndexAt(change.Start.At)
	if crashedBefore := i > 0 && n.Lifetimes[i-1].CrashLine() != nil; i < 0 || crashedBefore {
		return 0, false
	}

	first := n.Lifetimes[i]
	firstRun = first.Ended.At.Sub(change.Start.At)
	return firstRun, first.Loop == loop && firstRun <= event.Related
}

// findVersionChanges compares the versions in the node's startup lines.
func (n *Node) findVersionChanges() {
	var (
		current           = &VersionChange{} // the version that runs; it is listed once it is known to be a change
		snapshot          string
		ranRaft, runsRaft bool
	)

	for _, m := range n.Matches {
		switch version := n.versionAtStart(m); {
		case version != "":
			if version != current.To {
				current = &VersionChange{From: current.To, To: version, Start: m, FormerStart: current.Start}
				ranRaft = runsRaft
			}
			snapshot = ""
			runsRaft = false
		case raftlog.OpensStorage(m.Effect), m.Effect == effect.BecameLeader, m.Effect == effect.BecameFollower:
			runsRaft = true
		case m.Effect == effect.OperationSucceeded:
			snapshot = m.Capture(capture.Path)
		case m.Effect == effect.ModelMigrated && !raftlog.CreatesDatabase(m) && current.Migration == nil:
			current.Migration = m
			current.Snapshot = snapshot
		case m.Effect == effect.ModelOpened && !current.Opened:
			current.Opened = true
			current.LeftRaft = ranRaft && !runsRaft
		}

		isChange := current.Start != nil && (current.From != "" || current.Migration != nil)
		if isChange && current != n.LastVersionChange() {
			n.VersionChanges = append(n.VersionChanges, current)
		}
	}
}

// versionAtStart returns the version in a startup line of the node's own process, or "" for any other line.
func (n *Node) versionAtStart(m *event.Match) string {
	if !process.IsStartup(m, n.HasController) {
		return ""
	}
	return cmp.Or(m.Capture(capture.Version), m.Capture(capture.Release))
}

// addVersionChangeFacts adds the fact version-changed.
func (s *Set) addVersionChangeFacts() {
	for _, n := range s.Nodes {
		for _, c := range n.VersionChanges {
			direction := "downgraded"
			if c.IsUpgrade() {
				direction = "upgraded"
			}

			captures := Fields("from", c.From, "to", c.To, "direction", direction, "kind", string(n.Kind()))
			if c.Migration != nil {
				captures = append(captures, Fields("migrated", "yes", "path", c.Snapshot)...)
			}
			if c.LeftRaft {
				captures = append(captures, Fields("left-raft", "yes")...)
			}
			s.AddFact(fact.VersionChanged, n.Name, c.Start.At, captures, c.Start, c.FormerStart, c.Migration)
		}
	}
}
