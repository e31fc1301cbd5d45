package streams_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/input/streams"
	"zlog/parser"
)

// records returns a line for each minute in a range. who tells apart the nodes that run one program.
func records(program, who string, from, to int) string {
	var b strings.Builder
	for minute := from; minute < to; minute++ {
		at := time.Date(2026, 3, 2, 0, minute, 0, 5e6, time.UTC).Format("2006-01-02T15:04:05.000Z")
		fmt.Fprintf(&b, `{"file":"ziti/%s/a.go:1","level":"info","msg":"%s","time":"%s"}`+"\n", program, who, at)
	}
	return b.String()
}

func TestArrange(t *testing.T) {
	router := func(who string, from, to int) string { return records("router", who, from, to) }
	journal := func(pid int, program string, minute int) string {
		return fmt.Sprintf("2026-03-02T00:%02d:00+0000 h1 ziti[%d]: ", minute, pid) + records(program, "a", minute, minute+1)
	}
	// In want, each piece has the letter of its log. + means that it resumes the previous one, and = that it is a repeat.
	for _, c := range []struct{ name, text, want string }{
		{"rotations, newest first", router("a", 60, 120) + router("a", 0, 60), "A A"},
		{"overlapping exports", router("a", 0, 90) + router("a", 10, 100), "A A"},
		{"the same export twice", router("a", 0, 60) + router("a", 0, 60), "A A="},
		{"two nodes", router("a", 0, 60) + router("b", 2, 61), "A B"},
		{"two nodes that end alike", router("a", 0, 300) + router("x", 300, 301) + router("b", 250, 300) + router("x", 300, 301), "A B"},
		{"a log that ends at once", router("a", 0, 60) + router("b", 0, 60) + router("c", 0, 1), "A B C"},
		{"two tails", router("a", 0, 600) + router("b", 500, 600), "A B"},
		{"a clock set back", router("a", 0, 100) + router("b", 70, 200), "A A+"},
		{"a misdated line", router("a", 0, 9) + router("a", 600, 601) + router("b", 9, 600), "A A+"},
		{"stalls", router("a", 0, 600) + router("b", 594, 600) + router("c", 594, 900), "A A+ A+"},
		{"another program later", router("a", 0, 60) + records("controller", "b", 70, 90), "A B"},
		{"a quickstart", records("controller", "a", 0, 9) + router("a", 9, 20) + records("controller", "a", 20, 30), "A A+"},
		{"tail -f", "==> a <==\n" + router("a", 0, 1) + "==> b <==\n" + router("b", 1, 2) + "==> a <==\n" + router("a", 2, 3), "A B"},
		{"two programs on a host", journal(7, "controller", 1) + journal(8, "router", 2) + journal(9, "controller", 3), "A B"},
	} {
		var edges streams.Edges
		input, _ := parser.Expand([]string{"-"}, strings.NewReader(c.text), parser.DefaultLimits())
		sources := input[0].Read(t.Context(), parser.Options{}, edges.Add)
		var logs []streams.Log
		var got []string
		for _, p := range streams.Arrange(sources, streams.FindOverlaps(sources, &edges)).Pieces {
			if !slices.Contains(logs, p.Log) {
				logs = append(logs, p.Log)
			}
			word := string("ABCD"[slices.Index(logs, p.Log)])
			if p.Resumes {
				word += "+"
			} else if p.Repeat {
				word += "="
			}
			got = append(got, word)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
