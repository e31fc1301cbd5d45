package dial

import (
	"maps"
	"slices"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
	"zlog/internal/model/health"
)

// A Network holds what a set of logs says about dials. Trace creates it, and Attach completes it.
type Network struct {
	nodes Nodes

	processes [][]*record.Log // the files of each process, in order
	listed    []Listed

	logs        map[logKey]*processLog
	orderedLogs []*processLog
	last        *processLog // the log that received the previous match
	names       *inventory.Names
	kinds       [][]*kind                       // see kindsOf
	failed      bool                            // at least one dial failed
	onlyClient  *diagnosis.Subject              // see OfClient
	others      map[string]*diagnosis.DialState // by service; see OfClient

	changes     []*change
	terminators map[string]map[string]bool // IDs of the routers that had a terminator, by service name or ID
	registered  []*event.Match             // the lines that report a new terminator
	hostedAt    map[string][]time.Time     // the times of registered, in order, by service; set by correlate
	successes   map[route][]time.Time      // cache for successesOn
	byService   map[string][]*observation  // by service, in time order; set by correlate
	lastLine    time.Time                  // the time of the last line of any log; set by correlate
	routerNode  map[string]string          // the node of each router that has a log, by its name
	outcomesOf  map[string][]*observation  // cache for outcomes

	isolatedInNetwork func() health.Periods // isolatedAmong for all dials, computed once

	linkEnds map[string][2]string    // the IDs of the routers of each link; set by correlate
	spans    map[string]health.Spans // the connections of each node
}

// A Listed is a row of a terminator list, or of a router list if it has no service. Such lists supply the names that
// circuit events lack.
type Listed struct{ ServiceID, ServiceName, RouterID, RouterName string }

// Trace returns what the lines in a store say about dials. Each element of rotated lists the consecutive files of one
// process, which are read as one log.
func Trace(store *record.Store, listed []Listed, rotated ...[]streams.Key) *Network {
	return trace(piecesByProcess(store, rotated), listed)
}

// Only returns a new Network for the selected logs, as if there were no others.
func (n *Network) Only(selected func(source, stream string) bool) *Network {
	return trace(slices.DeleteFunc(slices.Clone(n.processes),
		func(pieces []*record.Log) bool { return !selected(pieces[0].Source, pieces[0].Stream) }), n.listed)
}

// trace reads the logs of some processes in parallel, and correlates them.
func trace(processes [][]*record.Log, listed []Listed) *Network {
	parts := make([]*Network, len(processes))
	panics.Each(len(parts), len(parts), func() func(int) {
		f := &folder{counted: map[sighting]bool{}, began: map[socket]time.Time{}}
		return func(i int) {
			parts[i] = emptyNetwork()
			recent := max(minRecentLines, maxRecentLines/len(processes))
			for _, piece := range processes[i] {
				parts[i].kinds = nil
				for line := range piece.Traced() {
					parts[i].add(line, f, !line.HasText() && line.Later >= recent)
				}
			}
			f.flush(len(f.pending))
		}
	})
	n := emptyNetwork()
	n.processes, n.listed = processes, listed
	for _, part := range parts {
		n.merge(part)
	}
	for _, row := range listed {
		n.addListed(row)
	}
	n.correlate()
	return n
}

// piecesByProcess groups the logs of a store by the process that wrote them.
func piecesByProcess(store *record.Store, rotated [][]streams.Key) (processes [][]*record.Log) {
	chains := map[*record.Log][]*record.Log{}
	for _, keys := range rotated {
		var chain []*record.Log
		for _, key := range keys {
			if piece := store.Log(key); piece != nil && !slices.Contains(chain, piece) {
				chain = append(chain, piece)
			}
		}
		for _, piece := range chain {
			chains[piece] = chain
		}
	}
	for _, piece := range store.Logs() {
		if chain := chains[piece]; chain == nil {
			processes = append(processes, []*record.Log{piece})
		} else if chain[0] == piece {
			processes = append(processes, chain)
		}
	}
	return processes
}

func emptyNetwork() *Network {
	return &Network{
		nodes:       Nodes{NameOf: func(_, stream string) string { return stream }},
		logs:        map[logKey]*processLog{},
		names:       inventory.NewNames(),
		terminators: map[string]map[string]bool{},
	}
}

// add adds the matches of one line. canFold says that its observations need not stay separate.
func (n *Network) add(line *record.Line, f *folder, canFold bool) {
	for i, k := range n.kindsOf(line) {
		if k != nil {
			o := f.newObservation()
			o.kind = k
			o.canFold = canFold
			n.observe(o, line, i)
			f.add(o)
			continue
		}
		l := n.ensureLog(line.Model[i])
		l.latest = line.Time
		m := line.Match(i)
		if m.Effect == effect.DialName {
			n.recordNamesAndState(l, m)
		} else {
			n.addChange(l, m)
		}
		l.connections.Add(m)
	}
}

// merge adds the logs of later to n. later must not be used afterward.
func (n *Network) merge(later *Network) {
	for _, l := range later.orderedLogs {
		l.order = len(n.orderedLogs)
		n.orderedLogs = append(n.orderedLogs, l)
	}
	maps.Copy(n.logs, later.logs)
	n.names.Merge(later.names)
	for service, routers := range later.terminators {
		for router := range routers {
			n.addTerminator(service, router)
		}
	}
	n.registered = append(n.registered, later.registered...)
	n.changes = append(n.changes, later.changes...)
	n.failed = n.failed || later.failed
}

// addListed adds the names and the terminator in one row of a list.
func (n *Network) addListed(row Listed) {
	if row.RouterName != row.RouterID {
		n.names.Routers.Add(row.RouterName, row.RouterID)
	}
	if n.names.Services.Name(row.ServiceID) == row.ServiceID && row.ServiceName != row.ServiceID {
		n.names.Services.Add(row.ServiceName, row.ServiceID)
	}
	if row.ServiceID != "" {
		n.addTerminator(row.ServiceID, row.RouterID)
	}
}

func (n *Network) addTerminator(service, router string) {
	if n.terminators[service] == nil {
		n.terminators[service] = map[string]bool{}
	}
	n.terminators[service][router] = true
}
