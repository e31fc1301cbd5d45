package parser

import (
	"bytes"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// journalctl and syslog put the host's local time in front of a line, and a record may have its own in another zone:
//
//	Jan 05 02:00:52 alder systemd[1]: Started ziti-router.service - OpenZiti Router.
//	Jan 05 02:00:54 alder ziti[1004]: {"msg":"starting ziti router","time":"2027-01-04T20:30:54.032Z"}
//
// A line with both shows the difference, which moves the lines that have only a prefix to the clock of the records.
// That does not show the zone of either. If a difference is learned too late, Calendar supplies it to the next reading.

const (
	maxShift  = 26 * time.Hour // between UTC-12 and UTC+14
	maxShifts = 100            // per writer; more means that its prefixes and its records are unrelated
)

// prefixClock is a diagnosis.PrefixClock under construction.
type prefixClock struct {
	diagnosis.PrefixClock
	last     timestamp // of the last record that showed a shift
	lastLine int
}

// journalHost is what the writers on one host share.
type journalHost struct {
	name       string
	lead       *prefixClock // that of the first writer, for those whose records show no shift
	lastPrefix timestamp
	isSetBack  bool // the prefixes went back by an hour, and no record has followed
	lastDated  int  // the last line that was dated by its prefix
}

// prefixClocks holds the clocks of one source.
type prefixClocks struct {
	byWriter map[pieceKey]*prefixClock
	hosts    map[Origin]*journalHost
}

// learn adds the clocks that an earlier reading of the same lines has found.
func (pc *prefixClocks) learn(streams []diagnosis.Stream) {
	for _, s := range streams {
		if s.Prefix != nil && len(s.Prefix.Shifts) > 0 {
			known := *s.Prefix
			known.Shifts, known.IsLate = slices.Clone(known.Shifts), false
			pc.add(pieceKey{s.File, s.Host, known.Process}, &prefixClock{PrefixClock: known})
		}
	}
}

func (pc *prefixClocks) add(key pieceKey, c *prefixClock) {
	if pc.byWriter == nil {
		pc.byWriter = map[pieceKey]*prefixClock{}
	}
	pc.byWriter[key] = c

	host := pc.host(key.file, c.Machine)
	if host.lead == nil || c.Shifts[0].Line <= host.lead.Shifts[0].Line {
		host.lead = c
	}
}

func (pc *prefixClocks) host(file, name string) *journalHost {
	if pc.hosts == nil {
		pc.hosts = map[Origin]*journalHost{}
	}

	origin := Origin{File: file, Host: name}
	host := pc.hosts[origin]
	if host == nil {
		host = &journalHost{name: name}
		if len(pc.hosts) < maxPieces {
			pc.hosts[origin] = host
		}
	}
	return host
}

// attach finds the host of st and its own clock, if it has one.
func (pc *prefixClocks) attach(st *stream) {
	if st.machine == nil {
		st.machine = pc.host(st.key.file, st.key.host)
	}
	if st.prefix == nil {
		st.prefix = pc.byWriter[st.key]
	}
}

// lacksZone reports whether a wrapper has a time, but no zone.
func lacksZone(wrap timestamp) bool {
	return wrap.clock == event.ClockDay || wrap.clock == event.ClockLocal
}

// measureShift notes the difference between the time of a record and that of its prefix. A record that reached the
// journal late shows none, and the previous one still holds.
func (a *recordAssembler) measureShift(st *stream, own, prefix timestamp) {
	a.prefixClocks.attach(st)
	host, c, line := st.machine, st.prefix, a.source.Lines
	host.lastPrefix = prefix

	by, ok := c.confirmedShift(own, prefix)
	if !ok {
		near := streamClock{last: own}
		if by, ok = zoneDifference(own, near.withYear(prefix)); !ok || by.Abs() > maxShift {
			return
		}
	}
	host.isSetBack = false

	shift := diagnosis.PrefixShift{By: by, Zoned: own.clock == event.ClockZoned, Line: line}
	if c == nil {
		shift.At = own.time()
		c = &prefixClock{}
		c.Machine, c.Process, c.Shifts = host.name, st.key.process, []diagnosis.PrefixShift{shift}
		c.IsLate = host.lastDated > 0 && a.changesEarlierLines(host, shift)
		st.prefix = c
		a.prefixClocks.add(st.key, c)
	} else if latest := &c.Shifts[len(c.Shifts)-1]; by != latest.By && line > latest.Line {
		shift.At, shift.PreviousAt, shift.PreviousLine = own.time(), c.last.time(), c.lastLine
		c.Shifts = append(c.Shifts[:min(len(c.Shifts), maxShifts-1)], shift)
		c.IsLate = c.IsLate || host.lastDated > c.lastLine
	}
	c.last, c.lastLine = own, line
}

// changesEarlierLines reports whether the first shift of a writer differs from what its earlier lines were dated with.
func (a *recordAssembler) changesEarlierLines(host *journalHost, first diagnosis.PrefixShift) bool {
	var used diagnosis.PrefixShift
	if host.lead != nil {
		used = host.lead.Shifts[0]
	}
	return first.By != used.By || first.Zoned != used.Zoned && a.convertsTimes()
}

// confirmedShift returns the latest shift, if a record agrees with it. This saves finding the year of each prefix. c
// may be nil.
func (c *prefixClock) confirmedShift(own, prefix timestamp) (by time.Duration, ok bool) {
	if c == nil {
		return 0, false
	}
	by = c.Shifts[len(c.Shifts)-1].By
	return by, ((own.since(prefix) - by) % (24 * time.Hour)).Abs() <= maxWrapperDelay
}

// timeOfPrefix returns the time of a wrapper on the clock of the records, for a line that has no date of its own.
func (a *recordAssembler) timeOfPrefix(st *stream, prefix timestamp) timestamp {
	if !lacksZone(prefix) {
		return prefix
	}

	a.prefixClocks.attach(st)
	host := st.machine
	if back := host.lastPrefix.since(prefix); back > 50*time.Minute && back <= time.Hour {
		host.isSetBack = true
	}
	host.lastPrefix, host.lastDated = prefix, a.source.Lines

	c := st.prefix
	if c == nil {
		c = host.lead
	}
	return c.convert(st.clock.withYear(prefix), a.source.Lines, host.isSetBack)
}

// convert applies the shift of a line to its prefix. c may be nil.
func (c *prefixClock) convert(prefix timestamp, line int, isSetBack bool) timestamp {
	if c == nil || !prefix.hasDate() {
		return prefix
	}

	next := max(1, sort.Search(len(c.Shifts), func(i int) bool { return c.Shifts[i].Line > line }))
	shift := c.Shifts[next-1]
	switch {
	case next < len(c.Shifts) && line > c.Shifts[next].PreviousLine: // the clocks changed before or after this line
		change, t := c.Shifts[next], prefix.time()
		if misfit(t.Add(change.By), change) < misfit(t.Add(shift.By), change) {
			shift = change
		}
	case isSetBack && shift.By != 0: // without a shift, the records go back too
		shift.By += time.Hour
	}

	at := prefix.addSeconds(int64(shift.By / time.Second))
	if shift.Zoned {
		at.clock = event.ClockZoned
	}
	return at
}

// misfit rates t as the time of a line between the records on either side of a change. A time between theirs is better
// than any other, and then one that is close to either.
func misfit(t time.Time, change diagnosis.PrefixShift) time.Duration {
	distance := min(t.Sub(change.PreviousAt).Abs(), t.Sub(change.At).Abs())
	isBetween := t.After(change.PreviousAt) && t.Before(change.At)
	if isBetween || distance <= maxWrapperDelay {
		return distance
	}
	return distance + 2*maxShift
}

// summary returns a copy of the clock. c may be nil.
func (c *prefixClock) summary() *diagnosis.PrefixClock {
	if c == nil {
		return nil
	}
	copied := c.PrefixClock
	copied.Shifts = slices.Clone(c.Shifts)
	return &copied
}

// maxPreviewBytes is how much of a growing journal is searched for its first shift.
const maxPreviewBytes = 4 << 20

// previewShifts reads the next bytes of a journal ahead until a shift is known, because a log that is followed is not
// read again.
func (l *LiveReader) previewShifts(p []byte) {
	a := l.assembler
	if len(a.prefixClocks.byWriter) > 0 || l.previewed >= maxPreviewBytes {
		return
	}
	p = p[:min(len(p), maxPreviewBytes-l.previewed)]
	l.previewed += len(p)

	_, second, _ := bytes.Cut(p, []byte("\n")) // the first line may be partial, or journalctl's heading
	if _, _, isJournal := parseSyslogTime(second); !isJournal {
		return
	}

	ahead := NewLiveReader(a.source.Name, Options{Filter: a.filter, ReuseBuffers: true}, func(*event.Event) {})
	ahead.started, ahead.previewed = true, maxPreviewBytes
	ahead.assembler.source.Lines = a.source.Lines
	_, _ = ahead.Write(p) // only a reader that has not started fails
	a.prefixClocks.learn(ahead.Summary().Streams)
}
