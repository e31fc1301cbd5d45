package health

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/connection"
)

// A Span is a period in which one connection of a node stayed up, down or removed. It embeds the event that began it.
type Span struct {
	connection.Event
	Previous connection.Status // "" for the first span of a process
	Last     time.Time         // of the last line that shows this state
	Until    time.Time         // when the next span began or the process exited; zero if neither is logged
	Recovery *Span             // the next span, if the connection came up
	Attempts []*event.Match    // the failed attempts to connect
	Witness  string            // the node that logged the change, if the connection is another node's
}

// Spans are those of one node, in order of their start.
type Spans []*Span

// An Exit ends all connections of a process.
type Exit struct {
	At   time.Time
	Next time.Time // events from this time on belong to the next process
}

// MaxRedialPause is longer than any pause between two attempts to reach a Raft peer that is down.
const MaxRedialPause = 15 * time.Minute

// Replay turns the events of one node into spans. Both lists must be in order.
func Replay(events []connection.Event, exits []Exit) Spans {
	r := replay{current: map[connection.Key]*Span{}, instances: map[connection.Key]map[string]bool{}}
	for i := range events {
		for ; len(exits) > 0 && !exits[0].Next.After(events[i].Time); exits = exits[1:] {
			r.exit(exits[0].At)
		}
		r.add(&events[i])
	}

	if len(exits) > 0 {
		r.exit(exits[0].At)
	}
	return r.spans
}

// Covers reports whether a time is within s.
func (s *Span) Covers(at time.Time) bool {
	return !s.Time.After(at) && (s.Until.IsZero() || s.Until.After(at))
}

// Retry returns the first failed attempt after the line that began s, or nil.
func (s *Span) Retry() *event.Match {
	if i := slices.IndexFunc(s.Attempts, func(m *event.Match) bool { return m != s.Match }); i >= 0 {
		return s.Attempts[i]
	}
	return nil
}

// FailedUntil returns the end of the failed attempts of a Raft member in s, and whether a recovery shows it. Raft logs
// none after a stall, so a much later connection dates the end only if a dial had failed.
func (s *Span) FailedUntil(dialFailed bool) (until time.Time, recovered bool) {
	until = s.Attempts[len(s.Attempts)-1].LastAt
	until = event.Earlier(until, cmp.Or(s.Until, until))
	if s.Recovery != nil && (dialFailed || s.Until.Sub(until) <= MaxRedialPause) {
		return s.Until, true
	}
	return until, false
}

// Flapping returns the outages of one connection from the one at which it began to flap, or none if it is not flapping.
func (all Spans) Flapping() Spans {
	const minPerHour = 4
	first := len(all) - minPerHour
	if first < 0 || all[len(all)-1].Time.Sub(all[first].Time) > time.Hour {
		return nil
	}

	for first > 0 && all[first].Time.Sub(all[first-1].Time) <= maxRelatedPause {
		first--
	}
	return all[first:]
}

// After returns the spans that begin after a time.
func (all Spans) After(at time.Time) Spans {
	return all[sort.Search(len(all), func(i int) bool { return all[i].Time.After(at) }):]
}

// At returns the connections that are up or down at a time.
func (all Spans) At(at time.Time) (found Spans) {
	for _, s := range all[:len(all)-len(all.After(at))] {
		if s.Covers(at) && s.State != connection.Removed {
			found = append(found, s)
		}
	}
	return found
}

// OfKind returns the spans of one kind of connection.
func (all Spans) OfKind(kind diagnosis.LinkKind) Spans {
	return slices.DeleteFunc(slices.Clone(all), func(s *Span) bool { return s.Kind != kind })
}

// NextUp returns when a connection to a peer next came up after a time, or the zero time.
func (all Spans) NextUp(peer string, after time.Time) time.Time {
	for _, s := range all.After(after) {
		if s.State == connection.Up && s.Peer == peer {
			return s.Time
		}
	}
	return time.Time{}
}

// Connected returns the sorted peers that were connected throughout a period, and those that were at any time in it. ok
// is false if no connection was logged before the period, or one has no name.
func (all Spans) Connected(from, to time.Time) (always, ever []string, ok bool) {
	for _, s := range all {
		if !s.Covers(event.Later(from, s.Time)) || s.Time.After(to) {
			continue
		}
		if s.Peer == "" {
			return nil, nil, false
		}

		ok = ok || s.Covers(from)
		if s.State != connection.Up {
			continue
		}
		ever = append(ever, s.Peer)
		if s.Covers(from) && s.Covers(to) {
			always = append(always, s.Peer)
		}
	}

	slices.Sort(always)
	slices.Sort(ever)
	return always, slices.Compact(ever), ok
}

// endWith makes next the span that follows s.
func (s *Span) endWith(next *Span) {
	next.Previous = s.State
	s.Until = next.Time
	s.Recovery = nil
	if next.State == connection.Up {
		s.Recovery = next
	}
}

type replay struct {
	spans     Spans
	current   map[connection.Key]*Span
	instances map[connection.Key]map[string]bool // the parallel links that are up
}

func (r *replay) exit(at time.Time) {
	for _, s := range r.current {
		s.Until = event.Later(at, s.Time)
	}
	clear(r.current)
	clear(r.instances)
}

func (r *replay) add(e *connection.Event) {
	key := e.Key
	state := e.State
	if key.Peer == "" {
		key.Peer = e.Channel
	}
	if state == connection.Failed {
		state = connection.Down
	}

	s := r.current[key]
	if r.isParallel(e) || s == nil && state == connection.Removed {
		return
	}
	if e.State == connection.Failed && key.Peer == "" && r.addUnnamedAttempt(e) {
		return
	}

	// A Raft member dials a peer only while it needs it, and logs no recovery after a stall.
	raftPeerDown := e.Kind == diagnosis.RaftPeer && state == connection.Down
	resumes := s != nil && raftPeerDown && e.Time.Sub(s.Last) > MaxRedialPause
	if s == nil || s.State != state || resumes {
		s = &Span{Event: *e}
		s.State = state
		s.Circuits = 0
		r.begin(key, s)
	}

	s.Last = event.Later(s.Last, e.Time.Add(e.Repeated))
	s.Circuits += e.Circuits
	if e.State == connection.Failed {
		s.Attempts = append(s.Attempts, e.Match)
	}
}

func (r *replay) begin(key connection.Key, s *Span) {
	unnamed := connection.Key{Kind: key.Kind}
	if before := r.current[unnamed]; before != nil && before.State == connection.Down && s.State == connection.Up {
		before.endWith(s)
		delete(r.current, unnamed)
	}
	if before := r.current[key]; before != nil {
		before.endWith(s)
	}

	r.current[key] = s
	r.spans = append(r.spans, s)
}

// isParallel records the state of a link, and reports whether e closes one of several to the same router.
func (r *replay) isParallel(e *connection.Event) bool {
	if e.Kind != diagnosis.RouterLink {
		return false
	}

	if r.instances[e.Key] == nil {
		r.instances[e.Key] = map[string]bool{}
	}
	if e.State == connection.Up {
		r.instances[e.Key][e.Instance+e.Iteration] = true
		return false
	}
	delete(r.instances[e.Key], e.Instance+e.Iteration)
	return len(r.instances[e.Key]) > 0
}

// addUnnamedAttempt charges an attempt that names no peer to the connections that are down. It returns false if the
// process has had no connection of that kind.
func (r *replay) addUnnamedAttempt(e *connection.Event) (found bool) {
	for key, s := range r.current {
		if key.Kind == e.Kind && s.State == connection.Down {
			s.Attempts = append(s.Attempts, e.Match)
		}
		found = found || key.Kind == e.Kind
	}
	return found
}

// SuccessLine returns the line with which s began, on the common clock. node is the one whose span it is.
func (s *Span) SuccessLine(node string) *event.Match {
	line := *cmp.Or(s.Success, &event.Match{Source: s.Source, Line: s.Line})
	line.Node = cmp.Or(s.Witness, node)
	line.At, line.LastAt = s.Time, s.Time
	line.Count = 1
	return &line
}
