package cluster

import (
	"path"
	"slices"
	"strings"
	"time"
	"zlog/internal/event/effect"
)

// log is what one writer wrote into one place: a file with what rotation made of it.
type log struct {
	streams  []*stream
	dir      string
	first    time.Time
	last     time.Time
	ids      []string        // the writer's own
	at       []string        // its own addresses
	clusters []string        // whose ids it has for its own
	refused  []string        // clusters whose members it met
	founded  []string        // when it founded one
	names    []string        // what it names: controllers, addresses, clusters, each with what it is before it
	named    map[string]bool // the set of names
	members  []string        // "id at address" of other controllers
	lists    bool            // it has a list of members
	starts   bool            // it shows the start of a controller
	whole    bool            // it has a controller's own lines, not those of raft alone
	blank    bool            // whose storage was empty when it was first opened
	waits    bool            // it waited to be told of its cluster
	follows  bool            // it had a leader
	index    uint64          // the last raft entry that it applied
}

// readLogs gathers what each log tells of who belongs to whom.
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

// read takes what a stream tells. known keeps the lists of members that were read already: each controller has them again and again.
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
		l.name("address ", m.Capture("endpoint")) // a router's line about a controller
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

// own notes what the writer calls itself.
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

// disagrees says whether a log has another entry under the index of one of these.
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

// isAnother says whether the writers of two logs from different folders have one id and yet are two controllers: they have other
// addresses, and know nobody in common, or else one of them may have moved; or the later one began without data, and nobody came to it.
func (l *log) isAnother(o *log) bool {
	if l.dir == o.dir || !inBoth(l.ids, o.ids) {
		return false
	}
	return len(l.at) > 0 && len(o.at) > 0 && !inBoth(l.at, o.at) && !inBoth(l.members, o.members) || l.comesAfter(o) || o.comesAfter(l)
}

// tookPart says whether its writer shows itself to be in a cluster. Who only waits for one may have been dialed by a member.
func (l *log) tookPart() bool {
	return l.lists || len(l.members) > 0 && (!l.waits || l.follows || l.index > 0)
}

func (l *log) comesAfter(o *log) bool {
	return l.blank && len(l.members) == 0 && o.lists && o.last.Before(l.first)
}

// together is how long two logs must have been written at one time before that means something: clocks differ, and what follows a
// rotation may begin before the other ends.
const together = 10 * time.Second

// beside says whether two processes wrote two logs at one time. One may write two: raft's lines go to a file of their own if that is set.
func (l *log) beside(o *log) bool {
	return l.whole && o.whole && minTime(l.last, o.last).Sub(later(l.first, o.first)) > together
}

// before says whether a log ends before another begins, whose raft log nevertheless is shorter.
func (l *log) before(o *log) bool { return l.last.Before(o.first) && l.index > o.index && o.index > 0 }

func inBoth(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
}
