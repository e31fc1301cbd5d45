package nodes_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/history/historytest"
)

// Replicas run concurrently and remain separate nodes.
func TestPods_ReplacementIsSameNode(t *testing.T) {
	for _, x := range []struct{ name, lines, want string }{
		{"one after the other", "r-6c9f7d5b8-4xk2p 0 connected|r-6c9f7d5b8-4xk2p 100 stopped|r-6c9f7d5b8-t7wqz 120 connected|r-6c9f7d5b8-t7wqz 900 connected", "r"},
		{"new template, with a brief overlap", "r-6c9f7d5b8-4xk2p 0 connected|r-6c9f7d5b8-4xk2p 1000 stopped|r-7d8b9c6f4-t7wqz 990 connected|r-7d8b9c6f4-t7wqz 2900 connected", "r"},
		{"replicas", "r-6c9f7d5b8-4xk2p 0 connected|r-6c9f7d5b8-4xk2p 100 stopped|r-6c9f7d5b8-t7wqz 20 connected|r-6c9f7d5b8-t7wqz 90 connected", "r-6c9f7d5b8-4xk2p r-6c9f7d5b8-t7wqz"},
		{"words are not hashes", "r-customer-alpha 0 connected|r-customer-omega 120 connected", "r-customer-alpha r-customer-omega"},
	} {
		var names []string
		for _, n := range historytest.Build(strings.Split(x.lines, "|")...).Nodes {
			names = append(names, n.Name)
		}
		if slices.Sort(names); strings.Join(names, " ") != x.want {
			t.Errorf("%s: %q, want %q", x.name, names, x.want)
		}
	}
}

// A Compose project uses the same container name on every host, so a log without an ID must not be merged with either
// of the others.
func TestNodes_SharedContainerNameDoesNotMerge(t *testing.T) {
	b := historytest.NewCollector()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, id := range []string{"", "ctrl1", "ctrl2"} {
		m := &event.Match{Signature: "started", Effect: effect.Started, Source: fmt.Sprintf("host%d.log", i), Stream: "ziti-1", Line: 1, Time: at.Add(time.Duration(i) * time.Hour), Count: 1}
		m.Last = m.Time
		if id != "" {
			m.Captures = []event.Field{{Key: "id", Value: id}}
		}
		b.Add(m)
	}
	if n := len(history.Build(b).Nodes); n != 3 {
		t.Errorf("%d nodes", n)
	}
}
