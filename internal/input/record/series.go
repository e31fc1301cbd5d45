package record

import (
	"encoding/binary"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// A message is a set of signatures that match one line together.
type message struct {
	series   int
	sampled  int  // the number of samples that it has had
	frequent bool // some of its text has been dropped
}

// A series holds the lines of a message that are about one subject.
type series struct {
	message *message
	number  uint32
	role    role
	routine bool           // its lines are rarely quoted
	model   []*event.Match // its first line, with only the captures that all of its lines share
	last    *tick

	minuteStart time.Time
	minuteTicks int // since minuteStart

	runStart              int64
	runLength             *int // in ticks; shared with the samples of the run
	startups, transitions int  // the log's counts when the last tick was added

	givenUpFrom, givenUpTo time.Time // the last run of its lines that the budget has dropped

	// repeatsDials is set if its lines are also successful dials, whose own series has their times. Only the first
	// keeps its text.
	repeatsDials bool
}

const (
	maxTicksPerMinute = 12 // of one series; further lines are only counted
	// maxCountedSamples is how many lines of a message in one log keep their text, if only their number matters.
	maxCountedSamples = 1000
	// maxRunPause is the longest pause within a run, and that between two retries of one failure.
	maxRunPause = 2 * time.Minute
	// maxDetailedSeries is how many series of one message differ in details such as a port number or a session ID.
	maxDetailedSeries = 200
)

// A detail says what distinguishes the series of a message.
type detail int

const (
	allCaptures detail = iota
	subjectAndError
	subjectOnly
)

// seriesOf returns the series of a line, which it creates if necessary.
func (s *Store) seriesOf(l *Log, line []*event.Match) *series {
	var msg *message
	level := allCaptures
	if IsTraced(line[0]) && line[0].Level < event.LevelWarning { // all of the line's captures are subjects
		level = subjectOnly
	}

	for ; ; level++ {
		key, signatures := s.seriesKey(l, line, level)
		if of := l.byKey[string(key)]; of != nil {
			return of
		}

		msg = l.messages[string(signatures)]
		if msg == nil {
			msg = &message{}
			l.messages[string(signatures)] = msg
		}
		if level < subjectOnly && msg.series >= maxDetailedSeries*int(level+1) {
			continue
		}

		of := &series{message: msg, number: uint32(len(l.series)), role: s.roleOf(line)}
		of.routine = of.role <= success || of.role == networkState && line[0].Capture(capture.State) == "up"
		of.model = cloneLine(generic.Map(line, func(m *event.Match) *event.Match {
			subject := *m
			isInKey := func(c event.Field) bool { return s.inKey(l, m, c.Key, level) }
			subject.Captures = generic.Filter(m.Captures, isInKey)
			return &subject
		}), "")

		for _, m := range line {
			l.signatures[m.Signature] = true
		}
		l.byKey[string(key)] = of
		l.series = append(l.series, of)
		msg.series++
		s.used.Series++
		return of
	}
}

// seriesKey returns the key of a line's series, and the part of it that names the message.
func (s *Store) seriesKey(l *Log, line []*event.Match, level detail) (key, signatures []byte) {
	key = s.keyBuf[:0]
	for _, m := range line {
		key = append(append(key, m.Signature...), 0)
	}
	n := len(key)

	if level < subjectOnly && !IsTraced(line[0]) { // a flood of one message must not absorb the lines of another
		key = binary.LittleEndian.AppendUint32(key, line[0].Words)
	}
	for _, m := range line {
		key = binary.AppendVarint(append(key, byte(level)), int64(m.Wording))
		traced := IsTraced(m)
		for i := range m.Captures {
			switch c := &m.Captures[i]; {
			case traced && !inTracedKey(c.Key, level), !traced && !s.inKey(l, m, c.Key, level):
			case c.Key == capture.Error:
				key = appendInnermost(append(key, 0), c.Value)
			default:
				key = append(append(append(append(key, 0), c.Key...), 0), c.Value...)
			}
		}
	}

	s.keyBuf = key
	return key, key[:n]
}

// appendInnermost appends the last part of a chain of errors, without its numbers.
func appendInnermost(key []byte, chain string) []byte {
	for _, c := range []byte(chain[strings.LastIndexByte(chain, ':')+1:]) {
		if c < '0' || c > '9' {
			key = append(key, c)
		}
	}
	return key
}

// cloneLine returns copies that can be freed on their own. They may share kept, the text of an earlier copy.
func cloneLine(line []*event.Match, kept string) []*event.Match {
	out := make([]*event.Match, len(line))
	for i, m := range line {
		out[i] = m.Clone(kept)
		kept = out[i].Text
	}
	return out
}

// countInLastTick counts a line in the last tick of its series if that is a flood, and reports whether it did.
func (l *Log) countInLastTick(of *series, at time.Time) bool {
	if of.role.isTraced() {
		return false
	}

	isStartup := of.role == startup
	restarted := !isStartup && !l.startupFolded && of.startups != l.startups
	if restarted || at.Sub(of.minuteStart).Abs() > time.Minute {
		of.minuteStart = at
		of.minuteTicks = 0
	}
	of.minuteTicks++

	repeatsInRestartLoop := l.startupFolded && !isStartup && of.minuteTicks > 1
	floods := of.minuteTicks > maxTicksPerMinute || repeatsInRestartLoop || of.repeatsDials
	counted := floods && of.last != nil && of.last.absorb(&tick{at: at.UnixMicro(), count: 1})
	if isStartup {
		l.startupFolded = counted
	}
	return counted
}

// startsRun reports whether the next tick of a series needs a match of its own even after its text has been dropped.
func (l *Log) startsRun(of *series, t *tick) bool {
	switch {
	case of.role == startup:
		l.startups++
	case of.role == stateChange && l.lastState != of:
		l.transitions++
		l.lastState = of
	}

	restarted := of.startups != l.startups
	changed := of.transitions != l.transitions && (of.role == stateChange || of.role == stateFailure)
	of.startups = l.startups
	of.transitions = l.transitions

	switch {
	case of.last == nil || restarted || changed:
		return true
	case of.role == dialSuccess: // it never needs a match, and reading its last tick is a cache miss
		return false
	case of.role == counted || of.role == success:
		slept := time.Duration(t.silence)*time.Millisecond >= event.Settled
		return slept || micros(t.at-of.runStart).Abs() > 24*time.Hour
	}
	return (of.last.until(t.at) - of.last.duration()).Abs() > maxRunPause
}

// needsMatch reports whether a tick of the series counts toward Budget.Runs.
func (of *series) needsMatch(t *tick) bool { return t.startsRun() && of.role != dialSuccess }
