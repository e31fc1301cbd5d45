package cluster

import (
	"path"
	"slices"
	"strings"
	"time"
	"zlog/internal/event/effect"
)

// logSummary summarizes one writer's log, including its rotated files, for grouping logs by cluster.
type log struct {
	streams  []*stream
	dir      string
	first    time.Time
	last     time.Time
	ids      []string        // the writer's own IDs
	at       []string        // the writer's own addresses
	clusters []string        // the writer's own cluster IDs
	refused  []string        // IDs of the clusters whose members it rejected
	founded  []string        // times at which it bootstrapped a cluster
	names    []string        // the controllers, addresses and clusters that it mentions, prefixed by type
	named    map[string]bool // the set of keys
	members  []string        // "id at address" of other controllers
	lists    bool            // it has a member list
	starts   bool            // it shows a controller starting
	whole    bool            // it is a controller's main log, not a separate Raft log
	blank    bool            // its storage was empty when first opened
	waits    bool            // it waited to be added to a cluster
	follows  bool            // it followed a leader
	index    uint64          // the last Raft index that it applied
}

// summarizeLogs groups streams by writer and location, and summarizes each group.
func readLogs(parts []*stream) []*log {
	type place struct{ stem, name, id string }
	by, known, ids := map[place]*log{}, map[string][]server{}, owners(parts)
	var out []*log
	for _, st := range parts {
		stem := st.stem()
		p := place{stem, st.key.name, ids[st]}
		l := by[p]
		if l == nil {
			l = &log{dir: path.Dir(strings.ReplaceAll(stem, `\`, "/")), named: map[string]bool{}}
			by[p] = l
			out = append(out, l)
		}
		l.own(ids[st], "")
		l.read(st, known)
	}
	for _, l := range out {
		for _, at := range l.founded {
			l.name("founded ", strings.Join(l.ids, " ")+" "+at)
		}
	}
	return out
}

// addStream adds a stream to the summary. known caches parsed member lists, which controllers log repeatedly.
func (l *log) read(st *stream, known map[string][]server) {
	l.streams = append(l.streams, st)
	if !st.first.IsZero() && (l.first.IsZero() || st.first.Before(l.first)) {
		l.first = st.first
	}
	l.last = later(l.last, st.last)
	for _, m := range st.matches {
		switch m.Effect {
		case effect.Started, effect.Named, effect.Waiting:
			l.own(m.Capture("id"), m.Capture("address"))
			l.starts, l.waits = true, l.waits || m.Effect == effect.Waiting
		case effect.PeerConnected, effect.PeerDisconnected:
			l.whole = true
		case effect.Starting, effect.StartFailed, effect.Panicked:
			l.starts = true
		case effect.Blank:
			l.blank = l.blank || !l.lists && l.index == 0
		case effect.ClusterID:
			add(&l.clusters, m.Capture("cluster"))
		case effect.RefusedCluster:
			add(&l.clusters, m.Capture("ours"))
			add(&l.refused, m.Capture("theirs"))
		case effect.Founded:
			l.founded = append(l.founded, m.Time.UTC().Format(time.RFC3339Nano))
		}
		l.follows = l.follows || m.Effect == effect.BecameFollower && m.Capture("leader") != ""
		l.own("", m.Capture("self"))
		if ofPeers[m.Effect] || m.Effect == effect.RefusedCluster || m.Effect == effect.LostLeader || m.Effect == effect.BecameFollower || m.Effect == effect.MembersChanged {
			for _, k := range []string{"peer", "leader", "member"} {
				if id := m.Capture(k); !strings.Contains(id, ":") {
					l.name("controller ", id)
				}
			}
			if id, at := m.Capture("peer")+m.Capture("member"), m.Capture("address"); id != "" && at != "" {
				l.name("address ", at)
				add(&l.members, id+" at "+at)
			}
		}
		l.name("address ", m.Capture("endpoint")) // the controller that a router dials
		for _, k := range []string{"servers", "list"} {
			text := m.Capture(k)
			if text == "" {
				continue
			}
			sv, ok := known[text]
			if !ok {
				sv = servers(text)
				known[text] = sv
			}
			for _, s := range sv {
				l.lists = true
				l.name("controller ", s.id)
				l.name("address ", s.address)
				add(&l.members, s.id+" at "+s.address)
			}
		}
	}
	if n := len(st.applied); n > 0 {
		l.whole = true
		l.index = max(l.index, st.applied[n-1].index)
	}
	for _, c := range l.refused {
		l.name("cluster ", c)
	}
	if len(l.members) == 0 {
		for _, c := range l.clusters {
			l.name("cluster ", c)
		}
	}
}

// addSelf records the writer's own ID and address, either of which may be empty.
func (l *log) own(id, address string) {
	add(&l.ids, id)
	add(&l.at, address)
	l.name("controller ", id)
	l.name("address ", address)
}

func (l *log) name(kind, what string) {
	if name := kind + what; what != "" && !l.named[name] {
		l.named[name] = true
		l.names = append(l.names, name)
	}
}

func add(list *[]string, s string) {
	if s != "" && !slices.Contains(*list, s) {
		*list = append(*list, s)
	}
}

// conflictsWith reports whether the log has a different command than entries at any index.
func (l *log) disagrees(entries map[uint64]int32) bool {
	for _, st := range l.streams {
		for _, a := range st.applied {
			if kind := entries[a.index]; kind != a.kind && kind != 0 && a.kind != 0 {
				return true
			}
		}
	}
	return false
}

func (l *log) enter(entries map[uint64]int32) {
	for _, st := range l.streams {
		for _, a := range st.applied {
			entries[a.index] = a.kind
		}
	}
}

// isDifferentController reports whether two logs from different directories have the same ID but different writers.
// That is so if they share neither an address nor a peer (with a common peer, the controller may have moved), or if the
// later one started empty and was never contacted.
func (l *log) isAnother(o *log) bool {
	if l.dir == o.dir || !inBoth(l.ids, o.ids) {
		return false
	}
	return len(l.at) > 0 && len(o.at) > 0 && !inBoth(l.at, o.at) && !inBoth(l.members, o.members) || l.comesAfter(o) || o.comesAfter(l)
}

// showsMembership reports whether the writer was in a cluster. A connection alone is not enough for a controller that
// is waiting to join, since a member may have dialed it.
func (l *log) tookPart() bool {
	return l.lists || len(l.members) > 0 && (!l.waits || l.follows || l.index > 0)
}

func (l *log) comesAfter(o *log) bool {
	return l.blank && len(l.members) == 0 && o.lists && o.last.Before(l.first)
}

// minOverlap is how long two logs must overlap to count as concurrent. Clocks differ, and rotated files may overlap
// slightly.
const together = 10 * time.Second

// isConcurrentWith reports whether two processes wrote the logs at the same time. A separate Raft log does not count as
// another process.
func (l *log) beside(o *log) bool {
	return l.whole && o.whole && minTime(l.last, o.last).Sub(later(l.first, o.first)) > together
}

// indexRegressesIn reports whether o starts after l ends but has a shorter Raft log.
func (l *log) before(o *log) bool { return l.last.Before(o.first) && l.index > o.index && o.index > 0 }

func inBoth(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
}
