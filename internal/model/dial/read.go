package dial

import (
	"cmp"
	"maps"
	"time"

	"zlog/internal/base/panics"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/input/inventory"
	"zlog/internal/input/record"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
)

// Lines holds the lines of some nodes about dials while a history is being built. New turns it into a Network.
type Lines struct{ logSet }

// A logSet holds the logs of some processes, and what their lines say about the network.
type logSet struct {
	logs        map[streams.Key]*processLog // by each of their pieces
	orderedLogs []*processLog
	names       *inventory.Names
	failed      bool // at least one dial failed

	changeLines []*changeLine
	terminators map[string]map[string]bool // IDs of the routers that had a terminator, by service name or ID
	listed      []string                   // the services in lists of terminators
	registered  []*event.Match             // the lines that report a new terminator
}

// A Listed is a row of a terminator list, or of a router list if it has no service. Such lists supply the names that
// circuit events lack.
type Listed struct{ ServiceID, ServiceName, RouterID, RouterName string }

// Read returns the lines of some nodes about dials, each with the service that its circuit shows. It needs neither the
// clocks nor the final names of the nodes.
func Read(store *record.Store, writers []*nodes.Node, listed []Listed) *Lines {
	readers := newReaders(store, writers)
	recent := max(minRecentLines, maxRecentLines/max(1, len(readers)))
	panics.Each(len(readers), len(readers), func() func(int) {
		return func(i int) { readers[i].read(recent) }
	})

	lines := &Lines{newLogSet()}
	for _, r := range readers {
		for _, l := range r.orderedLogs { // at most one
			l.node = r.node
			for _, name := range l.identities {
				l.node.AddIdentity(name)
			}
			l.identities = nil
		}
		lines.merge(&r.logSet)
	}
	for _, row := range listed {
		lines.addListed(row)
	}

	lines.nameServices()
	lines.useServiceNames()
	fillServices(lines.orderedLogs...)
	return lines
}

func newLogSet() logSet {
	return logSet{
		logs: map[streams.Key]*processLog{}, names: inventory.NewNames(), terminators: map[string]map[string]bool{},
	}
}

// A reader reads the consecutive pieces of one log into a logSet of its own. It must not touch its node, which
// other readers may share.
type reader struct {
	logSet
	node   *nodes.Node
	pieces []*record.Log
	kinds  [][]*kind // see kindsOf
}

// newReaders returns a reader for each sequence of pieces that some nodes wrote. A piece that several nodes share, as
// when their logs were concatenated, is read for the first of them.
func newReaders(store *record.Store, writers []*nodes.Node) (readers []*reader) {
	taken := map[*record.Log]bool{nil: true}
	for _, node := range writers {
		for _, keys := range node.Sequences {
			r := &reader{logSet: newLogSet(), node: node}
			for _, key := range keys {
				if piece := store.Log(key); !taken[piece] {
					taken[piece] = true
					r.pieces = append(r.pieces, piece)
				}
			}
			if len(r.pieces) > 0 {
				readers = append(readers, r)
			}
		}
	}
	return readers
}

// read reads all lines. Those that have text, and the recent last ones of each piece, are not folded.
func (r *reader) read(recent int) {
	f := &folder{counted: map[sighting]bool{}, began: map[socket]time.Time{}}
	for _, piece := range r.pieces {
		r.kinds = nil
		for line := range piece.Traced() {
			r.add(line, f, !line.HasText() && line.Later >= recent)
		}
	}
	f.flush(len(f.pending))

	for _, l := range r.orderedLogs { // at most one
		for _, piece := range r.pieces {
			r.logs[piece.Key] = l
		}
	}
}

// add adds the matches of one line. canFold says that its observations need not stay separate.
func (r *reader) add(line *record.Line, f *folder, canFold bool) {
	for i, k := range r.kindsOf(line) {
		if k != nil {
			o := f.newObservation()
			o.kind = k
			o.canFold = canFold
			r.observe(o, line, i)
			f.add(o)
			continue
		}

		l := r.ensureLog(line.Model[i])
		l.latest = line.Time
		m := line.Match(i)
		if m.Effect == effect.DialName {
			r.recordNamesAndState(l, m)
		} else {
			r.addChange(l, m)
		}
		l.connections.Add(m)
		if l.connections.EndsWithReplacement() {
			l.authFailure = nil
		}
	}
}

// merge adds the logs of later to s. later must not be used afterward.
func (s *logSet) merge(later *logSet) {
	for _, l := range later.orderedLogs {
		l.order = len(s.orderedLogs)
		s.orderedLogs = append(s.orderedLogs, l)
	}
	maps.Copy(s.logs, later.logs)

	s.names.Merge(later.names)
	for service, routers := range later.terminators {
		for router := range routers {
			s.addTerminator(service, router)
		}
	}
	s.registered = append(s.registered, later.registered...)
	s.changeLines = append(s.changeLines, later.changeLines...)
	s.failed = s.failed || later.failed
}

// addListed adds the names and the terminator in one row of a list.
func (s *logSet) addListed(row Listed) {
	if service := cmp.Or(row.ServiceID, row.ServiceName); service != "" {
		s.listed = append(s.listed, service)
		if row.ServiceID == "" { // a table has no IDs to name
			return
		}
	}
	if row.RouterName != row.RouterID {
		s.names.Routers.Add(row.RouterName, row.RouterID)
	}
	if s.names.Services.Name(row.ServiceID) == row.ServiceID && row.ServiceName != row.ServiceID {
		s.names.Services.Add(row.ServiceName, row.ServiceID)
	}
	if row.ServiceID != "" {
		s.addTerminator(row.ServiceID, row.RouterID)
	}
}

func (s *logSet) addTerminator(service, router string) {
	if s.terminators[service] == nil {
		s.terminators[service] = map[string]bool{}
	}
	s.terminators[service][router] = true
}
