package record

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

var start = time.Date(2026, 4, 2, 8, 0, 0, 0, time.UTC)

type testLog struct {
	*Store
	lines int
}

func (l *testLog) add(after time.Duration, signature string, what effect.Effect, captures ...string) {
	l.lines++
	m := &event.Match{
		Signature: signature, Effect: what, Source: "a.log", Line: l.lines, LoggedAt: start.Add(after), LastLoggedAt: start.Add(after),
		Count: 1, Text: fmt.Sprint("line ", l.lines),
	}
	for pair := range slices.Chunk(captures, 2) {
		m.Captures = append(m.Captures, event.Field{Key: pair[0], Value: pair[1]})
	}
	l.Add(m)
}

// describe returns the subject, time and number of each line.
func describe(s *Store) (all []string) {
	for _, m := range s.Logs()[0].Matches() {
		for _, r := range append([]event.Repeat{{Line: int32(m.Line)}}, m.Repeats...) {
			all = append(all, fmt.Sprint(m.Signature, m.Capture("routerId"), m.LoggedAt.Add(r.After), r.Line))
		}
	}
	slices.Sort(all)
	return all
}

func randomLog(samples int) *testLog {
	budget := BatchBudget
	budget.Samples = samples
	l, r := &testLog{Store: New(nil, budget)}, rand.New(rand.NewPCG(1, 2))
	for i := range 5000 {
		router := strconv.Itoa(r.IntN(1 + r.IntN(2)*600))
		l.add(time.Duration(i)*10*time.Second, []string{"lost", "back"}[r.IntN(2)], "", "routerId", router, "port", strconv.Itoa(i))
	}
	return l
}

func TestStore_DroppingTextKeepsEverySubjectAndTime(t *testing.T) {
	small, large := randomLog(50), randomLog(10_000)
	if small.used.Samples > 50 || !slices.Equal(describe(small.Store), describe(large.Store)) {
		t.Errorf("with %d samples, the lines differ", small.used.Samples)
	}
	for _, m := range small.Logs()[0].Matches() {
		if q := m.Quotable(); m.Text != fmt.Sprint("line ", q.Line) || q.Capture("routerId") != m.Capture("routerId") {
			t.Fatalf("%q is quoted as line %d", m.Text, q.Line)
		}
	}
}

func TestStore_LongRunKeepsItsFirstLineAmongNoise(t *testing.T) {
	l := &testLog{Store: New(nil, Budget{Samples: 100, Series: 100, Runs: 10_000, Ticks: 10_000})}
	for hour := range 1000 {
		for i := 0; i == 0 || hour == 400 && i < 30; i++ {
			l.add(time.Duration(hour)*time.Hour+time.Duration(i)*time.Minute, "lost", "")
		}
	}
	if m := l.Logs()[0].Matches()[400]; m.Text != "line 401" {
		t.Errorf("the outage starts with %q", m.Text)
	}
}

func TestStore_GivesUpOldestLinesButNotState(t *testing.T) {
	l := &testLog{Store: New(nil, Budget{Samples: 100, Series: 100, Runs: 100, Ticks: 1000})}
	l.add(0, "up", effect.DialChange, "connection-type", "link", "state", "up", "remote", "stable")
	for hour := range 1000 {
		l.add(time.Duration(hour)*time.Hour, "lost", "")
	}
	log := l.Logs()[0]
	kept := log.Matches()
	if len(kept) > 100 || kept[len(kept)-1].Line != l.lines || kept[0].LoggedAt.Sub(log.UnobservedUntil) != time.Hour {
		t.Errorf("kept %d lines from %v, and those until %v are unobserved", len(kept), kept[0].LoggedAt, log.UnobservedUntil)
	}
	if len(slices.Collect(log.Traced())) != 1 {
		t.Error("the link was forgotten")
	}
}

func TestStore_CountsOldDialsBeforeGivingAnyUp(t *testing.T) {
	l := &testLog{Store: New(nil, Budget{Samples: 100, Series: 100, Runs: 100, Ticks: 1000})}
	for second := range 20_000 {
		l.add(time.Duration(second)*time.Second, "dial", effect.Dial, "went", "ok")
	}
	total := 0
	for line := range l.Logs()[0].Traced() {
		total += line.Count
	}
	if total != l.lines || l.Logs()[0].Truncated || l.used.Ticks > 1000 {
		t.Errorf("%d ticks stand for %d of %d dials", l.used.Ticks, total, l.lines)
	}
}

func TestRestore_HasTheSameLines(t *testing.T) {
	l := randomLog(50)
	data, err := json.Marshal(l.Logs()[0].Save())
	var saved Saved
	restored := New(nil, BatchBudget)
	if err := errors.Join(err, json.Unmarshal(data, &saved)); err != nil {
		t.Fatal(err)
	}
	if err := restored.Restore(l.Logs()[0].Key, saved); err != nil || !slices.Equal(describe(restored), describe(l.Store)) {
		t.Errorf("the restored lines differ; error: %v", err)
	}
	saved.Series = saved.Series[:1]
	if New(nil, BatchBudget).Restore(l.Logs()[0].Key, saved) == nil {
		t.Error("a damaged log was accepted")
	}
}

func TestStore_FloodDoesNotAbsorbAnotherMessage(t *testing.T) {
	s := New(nil, BatchBudget)
	for i := range 100 {
		s.Add(&event.Match{Signature: "full", Source: "a.log", Line: i + 1, LoggedAt: start, Count: 1, Words: uint32(i / 90)})
	}
	var counts [2]int
	for _, m := range s.Logs()[0].Matches() {
		counts[m.Words] += m.Count
	}
	if counts != [2]int{90, 10} {
		t.Errorf("got %v lines of the two messages, want 90 and 10", counts)
	}
}

func TestStore_SecondRuleForADialIsOnlyCounted(t *testing.T) {
	s := New(onlyCounted{}, Budget{Samples: 1000, Series: 100, Runs: 1000, Ticks: 1000})
	for i := range 40 {
		m := event.Match{Source: "r.log", Line: i + 1, Count: 1, LoggedAt: start.Add(time.Duration(i) * 3 * time.Minute)}
		other, dial := m, m
		other.Signature = "dialed"
		dial.Signature, dial.Effect, dial.Captures = "sent", effect.Dial, []event.Field{{Key: "went", Value: "ok"}}
		s.Add(&other)
		s.Add(&dial)
	}

	matches, count := s.Logs()[0].Matches(), 0
	for _, m := range matches {
		count += m.Count
	}
	if len(matches) != 1 || count != 40 {
		t.Errorf("%d matches count %d lines, want 1 and 40", len(matches), count)
	}
}

type onlyCounted struct{ defaultTraits }

func (onlyCounted) IsOnlyCounted(string) bool { return true }

// awaitedCircuits says that a line "attempt" looks for a later line "gave-up" with its circuit.
type awaitedCircuits struct{ defaultTraits }

func (awaitedCircuits) IsSubject(_, key string) bool { return key == "circuitId" }

func (awaitedCircuits) AwaitedBy(signature, _ string) []string {
	return map[string][]string{"gave-up": {"attempt"}}[signature]
}

func TestStore_CircuitDividesSeriesOnlyWhereItIsAwaited(t *testing.T) {
	l := &testLog{Store: New(awaitedCircuits{}, BatchBudget)}
	for i := range 100 {
		l.add(time.Duration(i)*time.Minute, "gave-up", "", "circuitId", strconv.Itoa(i))
	}
	if n := l.Usage().Series; n != 1 {
		t.Errorf("%d series before any attempt, want 1", n)
	}

	l.add(2*time.Hour, "attempt", "", "circuitId", "a")
	l.add(2*time.Hour, "gave-up", "", "circuitId", "a")
	l.add(2*time.Hour, "gave-up", "", "circuitId", "b")
	if n := l.Usage().Series; n != 4 {
		t.Errorf("%d series after an attempt, want 4", n)
	}
}

func TestStore_KeepsTheTurnsApartWhereALoopChanges(t *testing.T) {
	const turns, changed = 3000, 1503
	l := &testLog{Store: New(nil, BatchBudget)}
	for i := range turns {
		at := time.Duration(i) * 10 * time.Second
		l.add(at, "starting", effect.Starting)
		l.add(at+time.Second, []string{"panic", "fatal"}[i/changed], effect.Crashed)
	}
	l.Finish(time.Time{})

	matches := l.Logs()[0].Matches()
	first := slices.IndexFunc(matches, func(m *event.Match) bool { return m.Signature == "fatal" })
	if around := matches[first-3 : first+1]; slices.ContainsFunc(around, func(m *event.Match) bool { return m.Count > 1 }) {
		t.Error("turns are counted together across the change")
	}
}

func TestStore_CountsTheMiddleOfALongLoop(t *testing.T) {
	const turns = 3000
	l := &testLog{Store: New(nil, BatchBudget)}
	for i := range turns {
		at := time.Duration(i) * 10 * time.Second
		l.add(at, "starting", effect.Starting)
		if i == turns/2 {
			l.add(at, "rare", "")
		}
		l.add(at+time.Second, "fatal", effect.Crashed)
	}
	l.Finish(time.Time{})

	matches, lines := l.Logs()[0].Matches(), map[string]int{}
	for _, m := range matches {
		lines[m.Signature] += m.Count
	}
	if want := map[string]int{"starting": turns, "fatal": turns, "rare": 1}; !maps.Equal(lines, want) {
		t.Errorf("got the lines %v, want %v", lines, want)
	}
	if len(matches) > turns {
		t.Errorf("%d turns have %d matches", turns, len(matches))
	}
	isCounted := func(m *event.Match) bool { return m.Count > 1 }
	if slices.ContainsFunc(slices.Concat(matches[:900], matches[len(matches)-900:]), isCounted) {
		t.Error("turns near an end of the loop are counted together")
	}
}
