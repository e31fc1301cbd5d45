package cluster

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
	"zlog/internal/event/effect"
	"zlog/internal/record"
)

// buildHistory builds a history from lines of the form "LOG SECOND EFFECT [KEY=VALUE...]", such as "ctrl1 12 started
// id=ctrl1". In a value, "~" represents a space.
func buildHistory(lines ...string) *History {
	b := newBuilder()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, l := range lines {
		f := strings.Fields(l)
		after, err := time.ParseDuration(f[1] + "s")
		if err != nil {
			panic(err)
		}
		m := &event.Match{Signature: f[2], Effect: effect.Effect(f[2]), Source: f[0] + ".log", Line: i + 1, Time: at.Add(after), Last: at.Add(after), Count: 1}
		for _, c := range f[3:] {
			k, v, _ := strings.Cut(c, "=")
			if k == "silence" {
				m.Silence, _ = time.ParseDuration(v)
				continue
			}
			m.Captures = append(m.Captures, event.Field{Key: k, Value: strings.ReplaceAll(v, "~", " ")})
		}
		b.Add(m)
	}
	return b.Build()
}

// factNodes returns the node of each fact with the given name, separated by spaces.
func factNodes(s *History, name string) string {
	var out []string
	for _, f := range s.Facts {
		if f.Signature == "fact:"+name {
			out = append(out, f.Node)
		}
	}
	return strings.Join(out, " ")
}

// connectedPair returns the startup lines of two connected controllers, followed by more.
func connectedPair(more ...string) []string {
	return append([]string{"ctrl1 0 started id=ctrl1", "ctrl2 0 started id=ctrl2", "ctrl1 1 storage-opened", "ctrl2 1 storage-opened", "ctrl1 1 became-follower", "ctrl2 1 became-follower",
		"ctrl1 2 peer-connected peer=ctrl2 address=tls:b:1", "ctrl2 2 peer-connected peer=ctrl1 address=tls:a:1"}, more...)
}

// appliedLines returns the lines in which a node applies the Raft entries from one index to another, one per second.
func appliedLines(node string, at, from, to int) []string {
	var out []string
	for i := from; i <= to; i++ {
		out = append(out, fmt.Sprintf("%s %d applied index=%d type=Update", node, at+i-from, i))
	}
	return out
}

func lines(all ...[]string) []string {
	var out []string
	for _, l := range all {
		out = append(out, l...)
	}
	return out
}

// limitIDs returns the IDs of the limits, separated by spaces.
func limitIDs(us []diagnosis.Unassessed) string {
	var ids []string
	for _, u := range us {
		ids = append(ids, u.ID)
	}
	return strings.Join(ids, " ")
}

func newBuilder() *Builder { return NewBuilder(record.New(nil, record.BatchBudget)) }
