// Package survey notes when each type of message appears in each log, at any level and with or without a rule. It runs
// in the first pass and sees only the first record of each kind in each hour; see event.Event.Novel.
package survey

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/input/streams"
)

const (
	maxTypes       = 5_000   // in one stream; later ones are not noted
	maxAppearances = 12      // of one type; the last one then lasts to the end of the log
	maxRecordBytes = 4 << 10 // longer records are stack traces and dumps
	maxCachedKinds = 20_000
	period         = event.KindPeriod * time.Second
)

// A Survey collects the appearances of all types of message. The zero value is ready for use.
type Survey struct {
	types    Types
	byKind   map[uint64]uint32 // numbers of types
	warnings *event.RecentKinds
	logs     []*log
	byKey    map[streams.Key]*log
	last     *log // the one that received the previous event
}

// A log is the survey of one stream.
type log struct {
	streams.Key
	begin, fullAt time.Time
	latest        map[uint32]*Appearance // by type
	all           []*Appearance
}

// An Appearance is a run of consecutive hours in which a log has some type of message.
type Appearance struct {
	Line  *event.Match // its first line, without a signature
	Type  string
	Until time.Time // the first line in its last hour
	// IsText is set for a line that is no log record, such as one from the kernel.
	IsText bool
	// Previous is the node's appearance of the same type before this one, or nil. It is set by ByNode.
	Previous *Appearance

	ordinal int // among those of its type and stream
}

// Add notes an event. Nothing of the event is kept.
func (s *Survey) Add(e *event.Event) {
	if e.Time.IsZero() || len(e.Text) > maxRecordBytes {
		return
	}
	mayBeProblem := e.Level >= event.LevelWarning || e.Loose
	isNovel := e.Novel != 0 || mayBeProblem && s.hasNovelError(e)
	if !isNovel {
		return
	}

	l := s.logOf(e)
	number := s.typeOf(e)
	last := l.latest[number]
	switch {
	case last == nil && len(l.latest) == maxTypes:
		l.fullAt = cmp.Or(l.fullAt, e.Time)
	case last != nil && last.includes(e.Time):
		if e.Time.Truncate(period).After(last.Until) {
			last.Until = e.Time
		}
	default:
		a := &Appearance{Type: s.types.names[number], Until: e.Time, IsText: e.Loose, Line: &event.Match{
			Source: l.Source, Stream: l.Stream, Line: e.Line, LoggedAt: e.Time, LastLoggedAt: e.Time, Level: e.Level,
			Count: 1,
			Clock: e.Clock, Untimed: e.Untimed, Text: strings.Clone(e.Text),
		}}
		if last != nil {
			a.ordinal = last.ordinal + 1
		}
		l.latest[number] = a
		l.all = append(l.all, a)
	}
}

// typeOf returns the number of the type of e. Below warning level, the kind of a record decides it.
func (s *Survey) typeOf(e *event.Event) uint32 {
	if e.Level >= event.LevelWarning || e.Loose {
		return s.types.Of(e)
	}
	number, known := s.byKind[e.Novel]
	if !known {
		if s.byKind == nil || len(s.byKind) == maxCachedKinds {
			s.byKind = map[uint64]uint32{}
		}
		number = s.types.Of(e)
		s.byKind[e.Novel] = number
	}
	return number
}

// includes reports whether a line at some time belongs to a. That is never the case if the time has stepped back.
func (a *Appearance) includes(at time.Time) bool {
	if a.ordinal == maxAppearances {
		return true
	}
	if at.Before(a.Until) {
		return !at.Before(a.Line.LoggedAt.Truncate(period))
	}
	return at.Truncate(period).Sub(a.Until) <= period
}

// hasNovelError reports whether a warning or a line of text ends with an error that its call site has not had in this
// hour.
func (s *Survey) hasNovelError(e *event.Event) bool {
	const endBytes = 16
	if s.warnings == nil {
		s.warnings = new(event.RecentKinds)
	}

	text, found := e.Field("error")
	if !found {
		text = e.Msg
	}

	hash := event.HashText(event.HashText(event.HashText(1, e.Source), e.Stream), e.Func[max(0, len(e.Func)-endBytes):])
	hash = event.HashLetters(hash, text[max(0, len(text)-endBytes):])
	return s.warnings.Add(event.HashPeriod(hash, e.Time.Unix()), 0)
}

func (s *Survey) logOf(e *event.Event) *log {
	l := s.last
	if key := (streams.Key{Source: e.Source, Stream: e.Stream}); l == nil || l.Key != key {
		l = s.byKey[key]
	}
	if l == nil {
		key := streams.Key{Source: strings.Clone(e.Source), Stream: strings.Clone(e.Stream)}
		l = &log{Key: key, begin: e.Time, latest: map[uint32]*Appearance{}}
		if s.byKey == nil {
			s.byKey = map[streams.Key]*log{}
		}
		s.byKey[key] = l
		s.logs = append(s.logs, l)
	}

	l.begin = event.Earlier(l.begin, e.Time)
	s.last = l
	return l
}

// Merge adds the logs of other, which must not be used afterwards.
func (s *Survey) Merge(other *Survey) {
	for _, l := range other.logs {
		l.latest = nil
		s.logs = append(s.logs, l)
	}
}

// A Node is the survey of the logs of one node, on the common clock.
type Node struct {
	Begin       time.Time
	FullAt      time.Time     // when it had too many types to note any more; zero if it never had
	Appearances []*Appearance // of log records, in order
	Texts       []*Appearance // of other lines, in order
}

// A Resolver says which node wrote a stream, and how far its clock is ahead.
type Resolver interface {
	NodeOf(source, stream string) string
	OffsetOf(source, stream string) time.Duration
}

// ByNode returns a function that returns the survey of a node, which is empty if the node has no log.
func (s *Survey) ByNode(r Resolver) func(node string) *Node {
	var logs map[string][]*log
	done := map[string]*Node{}
	return func(name string) *Node {
		if logs == nil {
			logs = map[string][]*log{}
			for _, l := range s.logs {
				node := r.NodeOf(l.Source, l.Stream)
				logs[node] = append(logs[node], l)
			}
		}
		if done[name] == nil {
			done[name] = join(name, logs[name], r)
		}
		return done[name]
	}
}

// join combines the streams of a node. An appearance that continues in the next file is one appearance.
func join(name string, logs []*log, r Resolver) *Node {
	n := &Node{}
	var all []*Appearance
	for _, l := range logs {
		offset := r.OffsetOf(l.Source, l.Stream)
		n.Begin = event.Earlier(cmp.Or(n.Begin, l.begin.Add(-offset)), l.begin.Add(-offset))
		if !l.fullAt.IsZero() {
			n.FullAt = cmp.Or(n.FullAt, l.fullAt.Add(-offset))
		}

		for _, a := range l.all {
			line := *a.Line
			line.Node = name
			line.At = line.LoggedAt.Add(-offset)
			line.LastAt = line.LoggedAt.Add(-offset)
			all = append(all, &Appearance{Line: &line, Type: a.Type, Until: a.Until.Add(-offset), IsText: a.IsText})
		}
	}

	slices.SortStableFunc(all, func(a, b *Appearance) int { return a.Line.At.Compare(b.Line.At) })
	latest := map[string]*Appearance{}
	for _, a := range all {
		if last := latest[a.Type]; last != nil && a.Line.At.Truncate(period).Sub(last.Until) <= period {
			last.Until = event.Later(last.Until, a.Until)
			continue
		}

		a.Previous = latest[a.Type]
		latest[a.Type] = a
		if a.IsText {
			n.Texts = append(n.Texts, a)
		} else {
			n.Appearances = append(n.Appearances, a)
		}
	}
	return n
}
