package logstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"
)

// The store receives late, simultaneous and identical lines, and one request fails. Each step takes ten seconds.
func TestTail_EmitsEachLineOnce(t *testing.T) {
	m := &memoryStore{lines: []Line{lineAt("a", time.Second, jsonRecord("old")), lineAt("b", 95*time.Second, jsonRecord("recent"))}}
	now := testStart.Add(100 * time.Second)
	steps := []func(){
		func() { m.lines = append(m.lines, lineAt("a", 101*time.Second, jsonRecord("new"))) },
		func() { // a late line, two identical lines, and a line from a clock that is ahead
			m.lines = append(m.lines, lineAt("b", 90*time.Second, jsonRecord("late")), lineAt("a", 110*time.Second, jsonRecord("twice")), lineAt("a", 110*time.Second, jsonRecord("twice")),
				lineAt("b", 140*time.Second, jsonRecord("ahead")))
			m.fail = func(Selection) error { return errors.New("busy") }
		},
		func() { m.fail = nil },
		func() {},
		func() {
			m.lines = append(m.lines, lineAt("a", 120*time.Second, jsonRecord("later")), lineAt("a", 50*time.Second, jsonRecord("too late")))
		},
		func() {},
	}
	var got, reported []string
	tail := &Tail{Store: m, Sel: Selection{Label: "node", Span: Span{From: testStart}}, Interval: 10 * time.Second, MaxDelay: 30 * time.Second, MaxClockLead: time.Minute, OnCaughtUp: func() {},
		Now: func() time.Time { return now },
		Sleep: func(_ context.Context, d time.Duration) error {
			if len(steps) == 0 {
				return context.Canceled
			}
			steps[0]()
			steps, now = steps[1:], now.Add(d)
			slices.SortStableFunc(m.lines, func(a, b Line) int { return int(a.Time - b.Time) })
			return nil
		},
		Emit:    func(l Line) error { got = append(got, l.Text[8:len(l.Text)-2]); return nil },
		OnError: func(err error, lost bool) { reported = append(reported, fmt.Sprint(err, " ", lost)) }}
	if err := tail.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if want := []string{"old", "recent", "new", "late", "twice", "twice", "ahead", "later"}; !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if want := []string{"busy false"}; !slices.Equal(reported, want) {
		t.Errorf("errors = %q", reported)
	}
}

// Existing lines that cannot be fetched are reported as lost rather than retried.
func TestTail_ReportsLostBacklog(t *testing.T) {
	m := &memoryStore{lines: []Line{lineAt("a", time.Second, jsonRecord("old"))}, fail: func(Selection) error { return errors.New("no") }}
	lost := 0
	tail := &Tail{Store: m, Sel: firstHour(), OnCaughtUp: func() {}, Now: func() time.Time { return testStart.Add(time.Minute) }, Sleep: func(context.Context, time.Duration) error { return context.Canceled },
		OnError: func(_ error, l bool) {
			if l {
				lost++
			}
		}}
	if err := tail.Run(t.Context()); err != nil || lost != 1 {
		t.Errorf("%v, lost %d", err, lost)
	}
}
