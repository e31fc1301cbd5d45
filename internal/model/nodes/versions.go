package nodes

import (
	"cmp"
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/data/event/fact"
)

// inferFirstVersions sets the version of each controller's first process, if the log lacks its startup. Controllers log
// each other's versions when these differ.
func (s *Set) inferFirstVersions() {
	var all []string
	for _, m := range s.Significant {
		if m.Effect == effect.Started || m.Effect == effect.ReadOnly {
			all = addClue(all, m.Capture(capture.Version))
		}
	}

	for _, n := range s.Nodes {
		if len(n.Lifetimes) == 0 || n.Lifetimes[0].Start() != nil {
			continue
		}

		until := Never
		if len(n.Lifetimes) > 1 {
			until = n.Lifetimes[1].From().Add(-event.Simultaneous)
		}
		n.Lifetimes[0].SetVersion(s.versionBefore(n, until, all))
		if len(n.Lifetimes) == 1 {
			n.Version = n.Lifetimes[0].Version()
		}
	}

	// A member whose version is unknown may have been skipped, so the others' changes must not pass as a whole upgrade.
	if slices.ContainsFunc(s.Nodes, func(n *Node) bool { return n.Version == "" && n.IsActiveController() }) {
		for _, n := range s.Nodes {
			if len(n.Lifetimes) > 1 && n.Lifetimes[0].Start() == nil {
				n.Lifetimes[0].SetVersion("")
			}
		}
	}
}

// versionBefore returns the version that the last line about a mismatch before a time shows for n, or "". all has every
// version in the logs.
func (s *Set) versionBefore(n *Node, until time.Time, all []string) (version string) {
	isMismatch := func(m *event.Match) bool { return m.Effect == effect.ReadOnly && m.At.Before(until) }
	for _, m := range generic.Filter(n.Significant, isMismatch) {
		others := generic.Filter(all, func(v string) bool { return v != m.Capture(capture.Version) })
		if len(all) == 2 && len(others) == 1 { // 1.6 logs its own version as {}
			version = others[0]
		}
		version = cmp.Or(m.Capture(capture.Local), version)
	}

	for _, m := range generic.Filter(s.MentionsOf(n), isMismatch) {
		version = cmp.Or(m.Capture(capture.Version), version)
	}
	return version
}

// addVersionFacts adds the fact versions-differ: two nodes ran different versions at the same time. Its capture "over"
// is "yes" if both end on the same version, and "unknown" if a gap may hide an upgrade.
func (s *Set) addVersionFacts() {
	reported := map[string]bool{}
	var known []*Node // usually few, even among thousands of log fragments
	for _, n := range s.Nodes {
		if n.Version != "" {
			known = append(known, n)
		}
	}

	for i, a := range known {
		for _, b := range known[i+1:] {
			for _, runA := range a.Lifetimes {
				for _, runB := range b.Lifetimes {
					versionsDiffer := runA.Version() != "" && runB.Version() != "" && runA.Version() != runB.Version()
					if !versionsDiffer || reported[a.Name+"\x00"+b.Name] {
						continue
					}
					if runA.To().Before(runB.From()) || runB.To().Before(runA.From()) {
						continue
					}

					reported[a.Name+"\x00"+b.Name] = true
					over := "no"
					switch {
					case a.Version == b.Version:
						over = "yes"
					case a.HasHole(a.LastLifetime().From(), s.End()) || b.HasHole(b.LastLifetime().From(), s.End()):
						over = "unknown"
					}
					captures := Fields("version", runB.Version(), "other", a.Name, "other-version", runA.Version(),
						"over", over)
					since := event.Later(runA.From(), runB.From())
					s.AddFact(fact.VersionsDiffer, b.Name, since, captures, runB.Start(), runA.Start())
				}
			}
		}
	}
}

// ControllerVersions returns the last known version of each controller by name, including those without a log. It is
// "" if unknown. A controller that enters read-only mode logs its own version and that of its peer.
func (s *Set) ControllerVersions() map[string]string {
	versions := map[string]string{}
	asOf := map[string]time.Time{}
	note := func(name, version string, at time.Time) {
		if name != "" && version != "" && !at.Before(asOf[name]) {
			versions[name] = version
			asOf[name] = at
		}
	}

	for _, n := range s.Nodes {
		if _, known := versions[n.Name]; !known && (n.IsController() || n.IsActiveController()) {
			versions[n.Name] = ""
		}
		for _, m := range n.Matches {
			if m.Effect == effect.Started {
				note(n.Name, m.Capture(capture.Version), m.At)
			} else if m.Effect == effect.ReadOnly {
				note(n.Name, m.Capture(capture.Local), m.LastAt)
				peer := m.Capture(capture.Peer)
				note(cmp.Or(s.Inventory.ControllerName(peer), peer), m.Capture(capture.Version), m.LastAt)
			}
		}
	}
	return versions
}

// VersionAt returns the version of the process that ran at a time, or "" if that is unknown. A later start may have
// been an upgrade.
func (n *Node) VersionAt(at time.Time) string {
	switch l := n.LifetimeAt(at); {
	case l != nil && l.Version() != "":
		return l.Version()
	case l != nil && l != n.LastLifetime() && l.StartLine() == nil:
		return ""
	}
	return n.LastVersion()
}

// LastVersion returns the OpenZiti version in a controller's last startup line or, failing that, the last one that the
// node logged elsewhere, or "".
func (n *Node) LastVersion() string {
	if n.Version != "" {
		return n.Version
	}

	for _, m := range slices.Backward(n.Matches) {
		if v := m.Capture(capture.Release); v != "" {
			return v
		}
		if v := m.Capture(capture.Local); v != "" && m.Effect == effect.ReadOnly {
			return v
		}
	}

	for _, p := range slices.Backward(n.Pieces()) {
		if p.Version != "" {
			return p.Version
		}
	}
	return ""
}
