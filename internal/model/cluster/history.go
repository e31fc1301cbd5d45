package cluster

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/input/streams"
	"zlog/internal/model/health"
)

// History is the reconstructed history of a cluster. It does not change after it is built.
type History struct {
	Nodes   []*Node
	Matches []*event.Match // from all nodes, sorted by At and then by arrival
	Facts   []*event.Match // sorted by At
	Sources []diagnosis.Source
	Plan    *streams.Plan // nil in the history of one of several clusters
	// Inventory has the identifiers of the nodes and members. The analysis adds the other entities before deciding.
	Inventory *inventory.Inventory

	index             *nodeIndex
	growing           bool           // the logs are being followed
	Since             time.Time      // where moments start; zero for the start of the logs
	Significant       []*event.Match // the Matches that affect the history; see filterSignificant
	PeerContacts      []*event.Match // the matches that show a working connection to a Raft peer
	commandNames      []string       // command type names, indexed by appliedEntry.kind
	Memberships       []Membership
	interleaved       map[string][]string // IDs of the interleaved nodes, by source
	usesMemberLists   bool                // memberships come from controllers' member lists, not from Raft
	Tenures           []*Tenure
	parts             []Part // set if the logs are from several clusters
	crossClusterFacts []*event.Match
	resolvedOutages   map[*Outage]bool // cache for outageResolved
}

// Node is a controller, router or client whose log was provided.
type Node struct {
	Name      string
	Alias     string // the name of its file or host, if Name is its router or identity name instead
	ID        string
	Address   string
	Addresses []string // every address at which it was seen, in order of appearance
	Version   string
	ClusterID string
	Sources   []string
	First     time.Time // time of its first line, on the common clock
	Last      time.Time
	Offset    time.Duration // its clock minus the common clock
	Pairs     int           // number of Raft events that support Offset
	Lifetimes []*ProcessLifetime
	State     string // at the end of its log: leader, follower, candidate, stopped, waiting, running, unknown

	dialPairs     int    // number of circuits and links that support Offset
	HasController bool   // if set, router startups and shutdowns are those of an embedded router
	baseName      string // Name without the suffix that distinguishes clusters
	streams       []*stream
	Matches       []*event.Match
	Significant   []*event.Match // the matches that affect the history
	dropped       []*event.Match // the matches that report dropped log lines
	lineTimes     []time.Time    // in order; cache for silenceBounds
	sorted        []appliedEntry // cache for sortedEntries
	outages       []*Outage      // cache for History.outages
	Gaps          []Gap          // in time order
	witnesses     []*Node        // the nodes that its log is compared with
	configIDs     []int          // the Raft configurations that it appears in, sorted
	clockJump     time.Duration  // how far its clock jumped; negative for backward, 0 for no jump
	jumpLine      int            // line number of the jump
	beforeJump    *event.Match   // the last match before the jump

	Connections health.Spans // see History.AttachConnections
	raftPeers   health.Spans // cache for History.RaftSpans
}

// ProcessLifetime is the period from one start of a node's process to its exit.
type ProcessLifetime struct {
	Start   *event.Match // the startup line with its ID; nil if the log does not include it
	From    time.Time
	To      time.Time // time of its last line
	Exit    ExitKind
	End     *event.Match // the line that shows how it exited, or nil
	Version string
	Blank   *event.Match // the line that shows it started without Raft state, or nil
	Failed  bool         // it failed during startup

	FirstLine       *event.Match // its very first line, if the log includes that
	LastStartupLine *event.Match // its last startup line
	lastSnapshot    *event.Match // the last snapshot that it installed or restored
}

// ExitKind describes how a process exited.
type ExitKind string

// Exit kinds. ExitLogEnd means that the log ends while the process may still be running. ExitInGap means that the lines
// about the exit are missing from the middle of the log.
const (
	ExitClean    ExitKind = "clean"
	ExitPanic    ExitKind = "panic"
	ExitAborted  ExitKind = "aborted"
	ExitSnapshot ExitKind = "snapshot"
	ExitSilent   ExitKind = "none"
	ExitLogEnd   ExitKind = "log-end"
	ExitInGap    ExitKind = "unseen"
)

// A Network is what the lines about dials and connections add to a history.
type Network interface {
	// Join makes one log of the consecutive pieces that a process wrote.
	Join(pieces []streams.Key)
	// LogName returns the router or identity name of the process that wrote a stream, or "" if it is unknown.
	LogName(source, stream string) string
	// SharedEvents yields the events that two streams logged, with how far the time in b is ahead of that in a.
	SharedEvents(yield func(a, b streams.Key, ahead time.Duration, exact bool))
}

// Build returns the history of everything added so far.
func (b *Builder) Build() *History { return b.BuildWith(nil, streams.Overlaps{}) }

// BuildWith is like Build, for sources whose overlapping lines were added only once. network may be nil.
func (b *Builder) BuildWith(network Network, overlaps streams.Overlaps) *History {
	plan := streams.Arrange(b.sources, overlaps)
	placed := b.placeStreams(plan)
	in := &buildInput{network: network}
	in.sources = slices.DeleteFunc(slices.Clone(b.sources),
		func(s diagnosis.Source) bool { return plan.IsRepeat(s.Name) })
	plan.Annotate(in.sources)
	var parts []*stream
	mixed := map[string][]string{}
	for _, st := range placed {
		st.stub = !b.growing && st.endsAtStartup()
		if ids := st.interleavedIDs(); ids != nil {
			mixed[st.key.Source] = ids
			st = st.withoutEffects()
		}
		parts = append(parts, splitByID(st)...)
	}
	var s *History
	if clusters, loose := partitionByCluster(parts); len(clusters) > 1 || len(loose) > 0 {
		s = b.buildMultiCluster(clusters, loose, in)
	} else {
		s = b.buildCluster(b.identifyNodes(parts, in), in.sources)
	}
	s.interleaved = mixed
	s.Since = b.from
	s.Plan = plan
	return s
}

// buildInput is what the histories of all clusters are built from, besides their streams.
type buildInput struct {
	network Network
	sources []diagnosis.Source
}

// identifyNodes returns the nodes that wrote the streams of one cluster, with their names and clocks.
func (b *Builder) identifyNodes(parts []*stream, in *buildInput) []*Node {
	nodes := groupIntoNodes(parts, in.network)
	alignClocks(nodes, in.network)
	rename(nodes, in.network)
	for _, n := range nodes {
		n.baseName = n.Name
		if n.Pairs+n.dialPairs == 0 { // the evidence may lie after the time range
			n.Offset = cmp.Or(n.Offset, b.offsets[n.streams[0].pieces[0].Key])
		}
	}
	return nodes
}

// buildCluster builds the history of one cluster.
func (b *Builder) buildCluster(ns []*Node, sources []diagnosis.Source) *History {
	s := &History{Nodes: ns, Sources: sources, commandNames: b.commandNames, growing: b.growing,
		Inventory: inventory.New()}
	all := 0
	for _, n := range s.Nodes {
		n.collectMatches()
		all += len(n.Matches)
	}
	s.Matches = make([]*event.Match, 0, all)
	for _, n := range s.Nodes {
		s.Matches = append(s.Matches, n.Matches...)
	}
	slices.SortStableFunc(s.Matches, event.ByTime)
	s.indexMatches()
	s.indexNodes()
	s.resolveIdentities()
	s.indexPeerMentions()
	for _, n := range s.Nodes {
		n.findLifetimes()
	}
	s.collectMemberships()
	s.indexMemberships()
	s.findTenures()
	s.detectClockJumps()
	s.findGaps()
	s.deriveFacts()
	slices.SortStableFunc(s.Facts, event.ByTime)
	for _, n := range s.Nodes {
		n.State = n.finalState()
	}
	return s
}

// breakLastMatchTieByText moves the last match into text order among those with the same signature, source and time.
// Log stores do not preserve the order of simultaneous lines, and the choice of evidence must not depend on it. Lines
// with different signatures keep their order, as do lines with whole-second timestamps.
func breakLastMatchTieByText(ms []*event.Match) {
	at := len(ms) - 1
	if ms[at].Time.Nanosecond() == 0 {
		return
	}
	for i := at - 1; i >= 0 && ms[i].At.Equal(ms[at].At); i-- {
		a, b := ms[i], ms[at]
		if a.Signature != b.Signature || a.Source != b.Source {
			continue
		}
		if a.Text <= b.Text {
			return
		}
		if a.Seq < b.Seq { // already swapped if Build ran before
			a.Seq, b.Seq = b.Seq, a.Seq
			a.Silence, b.Silence = b.Silence, a.Silence // the silence precedes the first of them
		}
		ms[i], ms[at] = b, a
		at = i
	}
}

// collectMatches gathers the node's matches from its streams, converts them to the common clock and orders them. Lines
// can be logged about 100ms out of order, so a match moves ahead of earlier lines that are up to two seconds newer.
func (n *Node) collectMatches() {
	var latest time.Time
	all := 0
	for _, st := range n.streams {
		all += len(st.matches)
	}
	n.Matches = make([]*event.Match, 0, all)
	overlapping := false // the process writes two logs, such as a separate Raft log
	for _, st := range n.streams {
		overlapping = overlapping || st.first.Before(latest)
		latest = event.Later(latest, st.last)
		for _, m := range st.matches {
			m.Node = n.Name
			m.At = m.Time.Add(-n.Offset)
			m.LastAt = m.Last.Add(-n.Offset)
			if m.Effect == effect.LinesDropped {
				n.dropped = append(n.dropped, m)
			}
			n.Matches = append(n.Matches, m)
			for i := len(n.Matches) - 1; i > 0; i-- {
				early := n.Matches[i-1].At.Sub(n.Matches[i].At)
				if early <= 0 || early > 2*time.Second {
					break
				}
				n.Matches[i-1], n.Matches[i] = n.Matches[i], n.Matches[i-1]
			}
			breakLastMatchTieByText(n.Matches)
		}
		if f := st.first.Add(-n.Offset); !st.first.IsZero() && (n.First.IsZero() || f.Before(n.First)) {
			n.First = f
		}
		if l := st.last.Add(-n.Offset); !st.last.IsZero() && l.After(n.Last) {
			n.Last = l
		}
	}
	if overlapping {
		slices.SortStableFunc(n.Matches, event.ByTime)
	}
	n.Significant = filterSignificant(n.Matches)
}

// filterSignificant returns the matches that have an effect or a member list. Most have neither, and skipping them
// speeds up every later pass.
func filterSignificant(all []*event.Match) []*event.Match {
	out := make([]*event.Match, 0, len(all)/2)
	for _, m := range all {
		if m.Effect != "" || m.Capture("servers") != "" || m.Capture("list") != "" {
			out = append(out, m)
		}
	}
	return out
}

// addFact adds and returns a fact. because lists the supporting matches, most important first; nil entries are ignored.
func (hist *History) addFact(
	name, node string,
	at time.Time,
	captures []event.Field,
	because ...*event.Match,
) *event.Match {
	f := &event.Match{Signature: "fact:" + name, Node: node, Time: at, At: at, Last: at, LastAt: at, Count: 1,
		Captures: captures}
	for _, m := range because {
		if m != nil {
			f.Because = append(f.Because, m)
		}
	}
	if len(f.Because) > 0 {
		f.Time = f.Because[0].Time
		f.Source, f.Line = f.Because[0].Source, f.Because[0].Line
		f.Seq = f.Because[0].Seq
	}
	hist.Facts = append(hist.Facts, f)
	return f
}

// fields returns the captures for a fact, given alternating keys and values.
func fields(keysAndValues ...string) []event.Field {
	out := make([]event.Field, 0, len(keysAndValues)/2)
	for pair := range slices.Chunk(keysAndValues, 2) {
		out = append(out, event.Field{Key: pair[0], Value: pair[1]})
	}
	return out
}

// extendFact extends a fact's duration to until.
func extendFact(f *event.Match, until time.Time) {
	if until.After(f.LastAt) {
		f.Last = f.Last.Add(until.Sub(f.LastAt))
		f.LastAt = until
	}
}

// significantMatchesBetween returns the significant matches from one time to another, inclusive.
func (hist *History) significantMatchesBetween(from, to time.Time) []*event.Match {
	i := sort.Search(len(hist.Significant), func(i int) bool { return !hist.Significant[i].At.Before(from) })
	n := sort.Search(len(hist.Significant)-i, func(n int) bool { return hist.Significant[i+n].At.After(to) })
	return hist.Significant[i : i+n]
}
