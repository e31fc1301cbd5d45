package nodes

import (
	"cmp"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
	"zlog/internal/model/connection"
	"zlog/internal/model/intake"
	"zlog/internal/model/raftlog"
)

// RunIDs returns the IDs of n that lasted for only one run, in order.
func (n *Node) RunIDs() (ids []string) {
	for m := range n.Lines() {
		if m.Effect == effect.Started && diagnosis.IsRunID(m.Capture(capture.ID)) {
			ids = append(ids, m.Capture(capture.ID))
		}
	}
	return slices.Compact(ids)
}

// hasLastingID reports whether n has an ID that can serve as its name.
func (n *Node) hasLastingID() bool { return n.ID != "" && !diagnosis.IsRunID(n.ID) }

// Identifiers returns what tells n from its namesakes, if it may be a controller without a lasting ID.
func (n *Node) Identifiers() diagnosis.Identifiers {
	mayBeController := n.Kind() == diagnosis.Controller || n.Kind() == diagnosis.UnknownKind
	if n.hasLastingID() || !mayBeController {
		return diagnosis.Identifiers{}
	}
	return identifiersIn(n.Streams)
}

// identifiersIn returns the identifiers in some streams of one controller.
func identifiersIn(parts []*intake.Stream) (found diagnosis.Identifiers) {
	for _, st := range parts {
		if diagnosis.WrapperNamesHost(st.Pieces[0].Wrapper) {
			found.Host = cmp.Or(found.Host, st.Log().Host)
		}
	}
	if !slices.ContainsFunc(parts, func(st *intake.Stream) bool { return st.StatedID() != "" }) {
		return found
	}

	for _, st := range parts {
		for _, m := range st.Matches {
			if len(found.TrustDomains) < raftlog.MaxClues {
				textutil.AppendUnique(&found.TrustDomains, m.Capture(capture.GeneratedDomain))
			}
			if m.Capture(capture.ConnectionType) == string(connection.FromRouter) && len(found.Routers) < raftlog.MaxClues {
				textutil.AppendUnique(&found.Routers, m.Capture(capture.Remote))
			}
		}
	}
	return found
}

// areRunsOfOneController reports whether two nodes with the IDs of runs can be merged. Their lines must name the same
// host or container, or none.
func areRunsOfOneController(a, b *Node) bool {
	x, y := identifiersIn(a.Streams), identifiersIn(b.Streams)
	if a.Streams[0].Log().Host == "" {
		return x.Match(y)
	}
	return !x.Conflict(y)
}

// identifiersOfRuns returns the identifiers of each log whose writer has a new ID for each run.
func identifiersOfRuns(parts []*intake.Stream, ids map[*intake.Stream]string) map[streams.Log]diagnosis.Identifiers {
	logs := map[streams.Log][]*intake.Stream{}
	for _, st := range parts {
		if ids[st] == intake.AnyRun {
			logs[st.Log()] = append(logs[st.Log()], st)
		}
	}

	byLog := map[streams.Log]diagnosis.Identifiers{}
	for log, pieces := range logs {
		byLog[log] = identifiersIn(pieces)
	}
	return byLog
}
