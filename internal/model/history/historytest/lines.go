// Package historytest provides a short notation for the matches in tests of a history.
package historytest

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
)

// Add passes to add a match for each line of the form "LOG SECOND EFFECT [KEY=VALUE...]", such as "ctrl1 12 started
// id=ctrl1". In a value, "~" represents a space.
func Add(add func(...*event.Match), lines ...string) {
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, l := range lines {
		f := strings.Fields(l)
		after, err := time.ParseDuration(f[1] + "s")
		if err != nil {
			panic(err)
		}
		m := &event.Match{Signature: f[2], Effect: effect.Effect(f[2]), Source: f[0] + ".log",
			Line: i + 1, Time: at.Add(after), Last: at.Add(after), Count: 1}
		for _, c := range f[3:] {
			k, v, _ := strings.Cut(c, "=")
			if k == "silence" {
				m.Silence, _ = time.ParseDuration(v)
				continue
			}
			m.Captures = append(m.Captures, event.Field{Key: k, Value: strings.ReplaceAll(v, "~", " ")})
		}
		add(m)
	}
}

// ConnectedPair returns the startup lines of two connected controllers, followed by more.
func ConnectedPair(more ...string) []string {
	return append([]string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2",
		"ctrl1 1 storage-opened", "ctrl2 1 storage-opened", "ctrl1 1 became-follower", "ctrl2 1 became-follower",
		"ctrl1 2 peer-connected peer=ctrl2 address=tls:b:1",
		"ctrl2 2 peer-connected peer=ctrl1 address=tls:a:1"}, more...)
}

// AppliedLines returns the lines in which a node applies the Raft entries from one index to another, one per second.
func AppliedLines(node string, at, from, to int) []string {
	var out []string
	for i := from; i <= to; i++ {
		out = append(out, fmt.Sprintf("%s %d applied index=%d type=Update", node, at+i-from, i))
	}
	return out
}
