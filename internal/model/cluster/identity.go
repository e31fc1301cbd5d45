package cluster

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/streams"
)

// groupIntoNodes groups streams into nodes. Streams belong to one node if their names differ only in a rotation suffix,
// or if they have the same ID and do not overlap in time.
func groupIntoNodes(parts []*stream, network Network) []*Node {
	groups := map[string][]*stream{}
	ids := writerIDs(parts)
	named := map[string]string{} // group key of the log that states each ID
	for _, st := range parts {
		if id := ids[st]; id != "" && st.log().Host == "" && named[id] == "" {
			named[id] = st.fileKey() + id
		}
	}
	var names []string
	common := ambiguousStreamNames(parts, ids)
	for _, st := range parts {
		k := st.log().Host
		if k != "" && ids[st] == "" && named[k] != "" { // an event stream, named after the controller that wrote it
			ids[st] = k
			k = named[k]
		}
		if device := st.log().Device; device != "" {
			k = "device\x00" + device
		} else if d := st.deployment(); d != "" {
			k = groupKeyFor(groups, "pods\x00"+d, st, ids)
		} else if k == "" {
			k = st.fileKey() + ids[st]
		} else if common[k] {
			k = groupKeyFor(groups, k+st.fileKey()+st.log().Process, st, ids)
		} else if k == st.log().Host {
			k = groupKeyFor(groups, k+"\x00"+st.log().Process, st, ids)
		}
		if groups[k] == nil {
			names = append(names, k)
		}
		groups[k] = append(groups[k], st)
	}
	var out []*Node
	for _, k := range names {
		sts := groups[k]
		sortStreams(sts)
		n := &Node{streams: sts}
		for _, st := range sts {
			n.ID = cmp.Or(n.ID, ids[st])
			appendUnique(&n.Sources, st.key.Source)
		}
		out = append(out, n)
	}
	out = attachSupervisorLogs(mergeNodesByID(out))
	inferIDs(out)
	assignNames(out)
	for _, n := range out {
		n.joinPieces(network)
	}
	return out
}

// isCompanion reports whether another program than the tunneler of its device wrote s.
func (s *stream) isCompanion() bool { return s.pieces[0].Device.Role == diagnosis.CompanionLog }

// fileKey identifies the log of a stream that names no host.
func (s *stream) fileKey() string {
	return "\x00" + s.log().File + "\x00" + strconv.Itoa(s.log().Part) + "\x00"
}

// ambiguousStreamNames returns the stream names that different nodes use in different logs. Such a name does not
// identify a log's writer.
func ambiguousStreamNames(parts []*stream, ids map[*stream]string) map[string]bool {
	first := map[string]*stream{}
	out := map[string]bool{}
	for _, st := range parts {
		name := st.log().Host
		if name == "" || ids[st] == "" {
			continue
		}
		if o := first[name]; o == nil {
			first[name] = st
		} else if ids[o] != ids[st] && o.log().File != st.log().File {
			out[name] = true
		}
	}
	return out
}

// groupKeyFor returns the group key for a stream that a log collector named. Hosts and containers can share a name,
// such as "localhost", so two streams go into different groups if their IDs differ or they overlap in time.
func groupKeyFor(groups map[string][]*stream, name string, st *stream, ids map[*stream]string) string {
	fits := func(o *stream) bool {
		if o.key == st.key {
			return true
		}
		idsDiffer := ids[o] != ids[st] && ids[o] != "" && ids[st] != ""
		if idsDiffer {
			return false
		}
		concurrent := o.log() != st.log() && o.last.After(st.first) && st.last.After(o.first)
		return !concurrent || st.deployment() != "" && st.isPodReplacement(o)
	}
	for n, k := 0, name; ; k = name + "\x00" + strconv.Itoa(n) {
		n++
		if !slices.ContainsFunc(groups[k], func(o *stream) bool { return !fits(o) }) {
			return k
		}
	}
}

// writerIDs returns the ID of each stream's writer. It prefers the ID that the stream states. A rotated file inherits
// the ID of the previous file, or of the first that has one. A separate Raft log (raft.logFile) gets the ID of the
// member at Raft's local address.
func writerIDs(parts []*stream) map[*stream]string {
	ids := map[*stream]string{}
	named := map[string]bool{}
	logs := map[streams.Log][]*stream{}
	members := map[string]string{}
	for _, st := range parts {
		ids[st] = statedID(st)
		named[ids[st]] = true
		for _, m := range st.matches {
			for _, sv := range ParseServers(m.Capture("servers")) {
				members[sv.Address] = sv.ID
			}
		}
		logs[st.log()] = append(logs[st.log()], st)
	}
	for _, sts := range logs {
		sortStreams(sts)
		id := ""
		for _, st := range sts {
			id = cmp.Or(id, ids[st])
		}
		for _, st := range sts {
			id = cmp.Or(ids[st], id)
			ids[st] = id
		}
	}
	for _, st := range parts {
		for i := 0; i < len(st.matches) && ids[st] == ""; i++ {
			if id := members[st.matches[i].Capture("self")]; id != "" && named[id] {
				ids[st] = id
			}
		}
	}
	return ids
}

// sortStreams sorts streams by their first timestamp. Streams without one come last, and then companions.
func sortStreams(streams []*stream) {
	sort.SliceStable(streams, func(i, j int) bool {
		if streams[i].isCompanion() != streams[j].isCompanion() {
			return streams[j].isCompanion()
		}
		a, b := streams[i].first, streams[j].first
		return !a.IsZero() && (b.IsZero() || a.Before(b))
	})
}

// splitByID splits a stream wherever a process with a different ID starts. It does not modify st, which may still grow.
func splitByID(st *stream) []*stream {
	out := []*stream{st}
	id := ""
	from := 0
	all := st.matches
	for i, m := range all {
		if m.Effect != effect.Started {
			continue
		}
		got := m.Capture("id")
		if got == "" || got == id {
			continue
		}
		if id != "" {
			// A process logs a few lines before the one with its ID. If time jumps backward shortly before that line,
			// the new log starts at the jump.
			cut := i
			for j := i; j > from && i-j < 8; j-- {
				if all[j].Time.Before(all[j-1].Time.Add(-2 * time.Second)) {
					cut = j
					break
				}
			}
			last := out[len(out)-1]
			if last == st {
				part := *st
				last = &part
				out[0] = &part
			}
			next := &stream{key: st.key, pieces: st.pieces, failed: st.failed, continues: st.continues}
			next.matches = all[cut:]
			last.matches = all[from:cut]
			line := next.matches[0].Line
			for k, a := range last.applied {
				if a.line >= line {
					next.applied = last.applied[k:]
					last.applied = last.applied[:k]
					break
				}
			}
			last.first, last.last = timeRange(last.matches)
			last.continues = false
			last.stub = false
			next.first, next.last = timeRange(next.matches)
			out = append(out, next)
			from = cut
		}
		id = got
	}
	return out
}

func timeRange(ms []*event.Match) (first, last time.Time) {
	for _, m := range ms {
		if m.Time.IsZero() {
			continue
		}
		if first.IsZero() {
			first = m.Time
		}
		last = m.Last
	}
	return first, last
}

// statedID returns the ID that a stream's writer logs for itself, or "".
func statedID(st *stream) string {
	for _, m := range st.matches {
		if m.Effect == effect.Started || m.Effect == effect.Named {
			if id := m.Capture("id"); id != "" {
				return id
			}
		}
	}
	return ""
}

// mergeNodesByID merges nodes that have the same ID and do not overlap in time, since they are parts of one log. The
// exception is a log that ends at its startup line while the other shows a process that got further. Regardless of the
// clocks, that may be a second process waiting for the first one's database lock, unless it started soon after the
// other log broke off.
func mergeNodesByID(in []*Node) []*Node {
	var out []*Node
	by := map[string][]*Node{}
next:
	for _, n := range in {
		for _, o := range by[n.ID] {
			if n.streams[0].log().Host != o.streams[0].log().Host || haveDifferentAddresses(n, o) {
				continue
			}
			consecutive := disjointInTime(n, o) && !mayAwaitDBLockHeldBy(n, o) &&
				!mayAwaitDBLockHeldBy(o, n)
			if consecutive || !logsOwnID(n) || !logsOwnID(o) {
				o.streams = append(o.streams, n.streams...)
				sortStreams(o.streams)
				o.Sources = append(o.Sources, n.Sources...)
				continue next
			}
		}
		out = append(out, n)
		if n.ID != "" {
			by[n.ID] = append(by[n.ID], n)
		}
	}
	return out
}

// haveDifferentAddresses reports whether both nodes log addresses of their own and have none in common.
func haveDifferentAddresses(a, b *Node) bool {
	x, y := a.ownAddresses(), b.ownAddresses()
	return len(x) > 0 && len(y) > 0 && !textutil.Intersect(x, y)
}

// ownAddresses returns the addresses that a node logs for itself.
func (n *Node) ownAddresses() []string {
	var out []string
	for m := range n.lines() {
		if m.Effect == effect.Started || m.Effect == effect.Named || m.Effect == effect.Waiting {
			appendUnique(&out, m.Capture("address"))
		}
	}
	return out
}

// maxRestartDelay is the longest that a supervisor takes to restart a process.
const maxRestartDelay = 5 * time.Minute

// mayAwaitDBLockHeldBy reports whether a may be a second process waiting for b's database lock: a's log ends at a
// startup line, b had opened its storage, and a does not look like a supervisor's
// restart of b.
func mayAwaitDBLockHeldBy(a, b *Node) bool {
	if !a.endsAtStartup() {
		return false
	}
	opened := false
	stopped := false
	var last time.Time
	for _, st := range b.streams {
		last = event.Later(last, st.last)
		for _, m := range st.matches {
			opened = opened || opensStorage(m.Effect)
			stops := m.Effect == effect.Stopping || m.Effect == effect.Stopped
			stopped = stops || stopped && m.Effect != effect.Started
		}
	}
	gap := a.streams[0].first.Sub(last)
	looksLikeRestart := !stopped && gap >= 0 && gap <= maxRestartDelay
	return opened && !looksLikeRestart
}

// endsAtStartup reports whether the node has one log, which ends at a startup line.
func (n *Node) endsAtStartup() bool {
	return n.streams[len(n.streams)-1].stub && len(n.streamsByLog()) == 1
}

// logsOwnID reports whether one of the node's streams states its ID. A concurrent stream that does not is a second log
// of the same process.
func logsOwnID(n *Node) bool {
	return slices.ContainsFunc(n.streams, func(st *stream) bool { return statedID(st) != "" })
}

func disjointInTime(a, b *Node) bool {
	for _, x := range a.streams {
		for _, y := range b.streams {
			if !x.last.Before(y.first) && !y.last.Before(x.first) {
				return false
			}
		}
	}
	return true
}

// resolveIdentities sets each node's addresses, version and cluster ID from its own log and those of its peers. The
// values apply to the whole log, including earlier lines.
func (hist *History) resolveIdentities() {
	hist.adoptNamesAsIDs()
	for _, n := range hist.Nodes {
		for _, m := range n.Significant {
			switch m.Effect {
			case effect.Started:
				n.Version = cmp.Or(m.Capture("version"), n.Version)
				hist.addNodeAddress(n, m.Capture("address"))
			case effect.Named, effect.Waiting:
				hist.addNodeAddress(n, m.Capture("address"))
			case effect.ClusterID:
				n.ClusterID = m.Capture("cluster")
			}
		}
	}
	for _, m := range hist.Significant {
		if m.Effect == effect.PeerConnected && m.Capture("peer") != "" {
			if n := hist.FindNode(m.Capture("peer"), ""); n != nil && n.Name != m.Node {
				hist.addNodeAddress(n, m.Capture("address"))
			}
		}
		for _, sv := range ParseServers(m.Capture("servers")) {
			if n := hist.FindNode(sv.ID, ""); n != nil {
				hist.addNodeAddress(n, sv.Address)
			}
		}
	}
	for _, n := range hist.Nodes {
		if len(n.Addresses) > 0 {
			n.Address = n.Addresses[0]
		}
	}
}
