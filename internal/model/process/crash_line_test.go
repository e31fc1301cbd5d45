package process_test

import (
	"testing"

	"zlog/internal/data/event"
	"zlog/internal/model/process"
)

func TestLastLineOf(t *testing.T) {
	for _, c := range []struct {
		name   string
		match  event.Match
		line   int
		isLast bool
	}{
		{"one crash", event.Match{Line: 5, Count: 1}, 5, true},
		{"its text was dropped", event.Match{Line: 9, Count: 1, Like: &event.Match{Line: 5}}, 9, true},
		{"a repeat", event.Match{Line: 5, Count: 2, Repeats: []event.Repeat{{Line: 9, Count: 1}}}, 9, true},
		{"counted repeats", event.Match{Line: 5, Count: 4, Repeats: []event.Repeat{{Line: 9, Count: 3}}}, 9, false},
	} {
		if line, isLast := process.LastLineOf(&c.match); line != c.line || isLast != c.isLast {
			t.Errorf("%s: got %d and %t", c.name, line, isLast)
		}
	}
}
