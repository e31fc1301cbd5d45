package parser

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A source may hold several logs, or one log out of order. It is split wherever the writer may have changed: at a file
// header, at a change of host or program, and at a step back in time. Package streams decides what belongs together.
const (
	minStepBack = 3 * time.Second // after a stall, lines can be out of order by about a second
	maxCuts     = 2000            // per source; more means that the lines are in no order
	maxPieces   = 20_000          // per source; further ones are read, but not summarized
)

// A piece is the state of one diagnosis.Stream. It outlives the buffers of its stream, which may be evicted.
type piece struct {
	id          string
	key         pieceKey
	cut         *diagnosis.Cut
	clock       streamClock
	prefix      *prefixClock        // nil unless its records have prefixes without a zone
	looseClock  event.TimestampKind // the best of the lines that are not records
	lastLoose   timestamp           // of the last of them that has its own
	program     programInfo
	process     string // the first executable that was recognized
	workload    diagnosis.Workload
	mixed       bool
	units       []string // see diagnosis.Stream.Units
	envelope    diagnosis.Envelope
	wrapper     wrapperKind
	records     int
	firstLine   int // of the first record
	times       timeRange
	leap        timeRange // the longest step forward
	earlier     timeRange // times without the last record
	yearAssumed bool
	undatedRun  *diagnosis.Run
	earlierRun  diagnosis.Run // the last run that another one followed
	wasCut      bool          // its clock has moved on to the first record of the next piece
	fingerprint fingerprinter
	dump        dumpEnds
}

// A pieceKey identifies a writer as far as the lines do. process is empty for the first executable on a host.
type pieceKey struct{ file, host, process string }

// pieceSet holds the pieces of one source.
type pieceSet struct {
	all     []*piece
	current map[pieceKey]*piece
	hosts   map[string]bool
	file    string // from the last header
	cuts    int
}

// start begins a new piece.
func (ps *pieceSet) start(key pieceKey) *piece {
	p := &piece{id: key.host, key: key}
	if len(ps.all) == maxPieces {
		return p
	}

	if ps.hosts[key.host] {
		p.id += diagnosis.StreamSeparator + strconv.Itoa(len(ps.all))
	}
	ps.add(p)
	return p
}

func (ps *pieceSet) add(p *piece) {
	if ps.current == nil {
		ps.current = map[pieceKey]*piece{}
		ps.hosts = map[string]bool{}
	}

	ps.all = append(ps.all, p)
	ps.current[p.key] = p
	ps.hosts[p.key.host] = true
}

// cutBefore makes the record that is being read, whose time is to, the first of a new piece.
func (ps *pieceSet) cutBefore(st *stream, from, to time.Time) {
	if ps.cuts == maxCuts || len(ps.all) == maxPieces {
		return
	}
	ps.cuts++
	next := ps.start(st.key)
	next.cut = &diagnosis.Cut{After: st.id, From: from, To: to}
	landing := to.Sub(st.leap.first.time())
	next.cut.Returns = landing > -time.Second && landing < from.Sub(to)/20 &&
		from.Sub(st.leap.last.time()) < from.Sub(to)/20

	next.clock = st.clock
	next.prefix = st.prefix
	next.yearAssumed = st.yearAssumed
	if st.key.host != "" {
		next.process = st.process
	}

	next.dump.closed = true
	st.wasCut = true
	st.piece = next
}

// count adds a record to the piece.
func (p *piece) count(line int, at timestamp, wrapper wrapperKind) {
	p.records++
	if p.records == 1 {
		p.firstLine = line
	}

	p.earlier = p.times
	if last := p.times.last; at.sec-last.sec > p.leap.last.sec-p.leap.first.sec && last.hasDate() {
		p.leap = timeRange{last, at}
	}
	p.times.add(at)
	p.wrapper = wrapper
}

// noteUnit adds to diagnosis.Stream.Units.
func (p *piece) noteUnit(unit string) {
	const maxNames = 8
	if len(p.units) < maxNames && !slices.Contains(p.units, unit) {
		p.units = append(p.units, strings.Clone(unit))
	}
}

// noteEnvelope records the envelope of a line, which may have none.
func (a *recordAssembler) noteEnvelope(st *stream, envelope diagnosis.Envelope) {
	if st.envelope == "" && envelope != "" {
		st.envelope = envelope
		a.source.Envelope = cmp.Or(a.source.Envelope, envelope)
	}
}

// noteProcess records the executable that wrote ev. If another one takes over after a silence, a new piece starts with
// ev, unless the lines have process IDs that tell executables apart.
func (a *recordAssembler) noteProcess(ev *event.Event, st *stream, process string) {
	st.process = cmp.Or(st.process, process)
	if process == "" || process == st.process || st.mixed {
		return
	}

	tookOver := st.cut != nil && st.cut.To.After(st.cut.From) // a second change means that they share the log
	if ev.Silence == 0 || tookOver || st.key.host != "" {
		st.mixed = true
		return
	}

	at := st.times.last
	wrapper := st.wrapper
	st.times = st.earlier
	st.records--
	a.pieces.cutBefore(st, ev.Time.Add(-ev.Silence), ev.Time)
	st.count(ev.Line, at, wrapper)
	st.process = process
	ev.Stream = st.id
}

// parseFileHeader returns the name in a line that tail and head print above each file:
//
//	==> /var/log/ziti/ctrl1.log <==
func parseFileHeader(p []byte) (name []byte, ok bool) {
	if name, ok = bytes.CutPrefix(p, []byte("==> ")); !ok {
		return nil, false
	}
	return bytes.CutSuffix(trimTrailingSpace(name), []byte(" <=="))
}

// switchFile makes the lines that follow those of another file. With tail -f, that may be an earlier one.
func (a *recordAssembler) switchFile(name string) {
	for _, st := range a.sortedStreams() {
		a.completeAllPartials(st)
		st.noteOpenDump()
		a.flush(st)
	}

	clear(a.streams)
	a.pieces.file = name
	a.lastStream, a.root = nil, nil
	a.root = a.streamFor(nil)

	a.unwrapper.lastKind = wrapNone
	a.inspectUntil = a.source.Lines + inspectFirstLines
}

// zoneBasis says how the zone of the piece's times is known. isGiven is whether the user has named it.
func (p *piece) zoneBasis(isGiven bool) diagnosis.ZoneBasis {
	switch clock := cmp.Or(p.times.last.clock, p.looseClock); {
	case clock < event.ClockLocal:
		return diagnosis.NoZone
	case clock == event.ClockZoned || isGiven:
		return diagnosis.StatedZone
	}
	return diagnosis.AssumedZone
}

// summarize returns the pieces that have any lines.
func (ps *pieceSet) summarize(isZoneGiven bool) []diagnosis.Stream {
	programs, _ := loadPrograms()
	var all []diagnosis.Stream
	for _, p := range ps.all {
		dump := p.dump.summary()
		if p.records == 0 && p.key == (pieceKey{}) && strings.TrimSpace(dump.Rest) == "" {
			continue
		}

		s := diagnosis.Stream{
			ID:          p.id,
			Host:        p.key.host,
			File:        p.key.file,
			Process:     p.process,
			Version:     p.program.version,
			Wrapper:     wrappers[p.wrapper].name,
			Records:     p.records,
			Cut:         p.cut,
			Mixed:       p.mixed,
			Workload:    p.workload,
			First:       p.times.first.time(),
			Last:        p.times.last.time(),
			Zoned:       p.times.last.clock == event.ClockZoned,
			ZoneBasis:   p.zoneBasis(isZoneGiven),
			Prefix:      p.prefix.summary(),
			YearAssumed: p.yearAssumed,
			FirstLine:   p.firstLine,
			Fingerprint: p.fingerprint.summary(),
			UndatedRun:  p.undatedRun,
			LastRun:     p.clock.run(),
			Dump:        dump,
			Units:       p.units,
			Envelope:    p.envelope,
		}
		if p.wasCut {
			s.LastRun = p.earlierRun
		}
		if p.program.number > 0 {
			s.Program = programs[p.program.number-1].Name
			s.Kind = programs[p.program.number-1].Kind
		}

		all = append(all, s)
	}
	return all
}

// restore is the inverse of summarize, for the pieces that later lines continue.
func (ps *pieceSet) restore(streams []diagnosis.Stream) {
	programs, _ := loadPrograms()
	*ps = pieceSet{}
	ps.start(pieceKey{})

	for _, saved := range streams {
		p := &piece{
			id:          saved.ID,
			key:         pieceKey{file: saved.File, host: saved.Host},
			cut:         saved.Cut,
			process:     saved.Process,
			mixed:       saved.Mixed,
			workload:    saved.Workload,
			units:       saved.Units,
			records:     saved.Records,
			yearAssumed: saved.YearAssumed,
			wrapper:     wrapperNamed(saved.Wrapper),
			fingerprint: resumeFingerprint(saved.Fingerprint),
		}
		if saved.Workload.Name != "" {
			p.key.process = workloadKey(saved.Workload)
		} else if first := ps.current[p.key]; first != nil && saved.Host != "" && first.process != saved.Process {
			p.key.process = saved.Process
		}

		p.program.version = saved.Version
		p.program.number = 1 + slices.IndexFunc(programs, func(candidate program) bool {
			return candidate.Kind == saved.Kind && (candidate.Process == saved.Process || saved.Mixed)
		})

		if !saved.First.IsZero() {
			p.times = timeRange{fromTime(saved.First), fromTime(saved.Last)}
		}
		if !saved.LastRun.Start.IsZero() {
			p.clock.continueRun(saved.LastRun)
		}
		if saved.Zoned {
			p.times.last.clock = event.ClockZoned
		}

		ps.file = saved.File
		if saved.ID == "" {
			*ps.all[0] = *p
		} else {
			ps.add(p)
		}
	}
}

// wrapperNamed returns the wrapper that is reported under a name, or wrapNone.
func wrapperNamed(name string) wrapperKind {
	return wrapperKind(max(0, slices.IndexFunc(wrappers[:], func(w wrapperSpec) bool { return w.name == name })))
}
