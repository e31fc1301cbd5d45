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
	"zlog/internal/pipeline/logtest"
)

// Replicas run concurrently and remain separate nodes.
func TestPods_ReplacementIsSameNode(t *testing.T) {
	for _, x := range []struct{ name, lines, want string }{
		{"one after the other", "connected@r-6c9f7d5b8-4xk2p 0s|stopped@r-6c9f7d5b8-4xk2p 100s|connected@r-6c9f7d5b8-t7wqz 120s|connected@r-6c9f7d5b8-t7wqz 900s", "r"},
		{"new template, with a brief overlap", "connected@r-6c9f7d5b8-4xk2p 0s|stopped@r-6c9f7d5b8-4xk2p 1000s|connected@r-7d8b9c6f4-t7wqz 990s|connected@r-7d8b9c6f4-t7wqz 2900s", "r"},
		{"replicas", "connected@r-6c9f7d5b8-4xk2p 0s|stopped@r-6c9f7d5b8-4xk2p 100s|connected@r-6c9f7d5b8-t7wqz 20s|connected@r-6c9f7d5b8-t7wqz 90s", "r-6c9f7d5b8-4xk2p r-6c9f7d5b8-t7wqz"},
		{"words are not hashes", "connected@r-customer-alpha 0s|connected@r-customer-omega 120s", "r-customer-alpha r-customer-omega"},
	} {
		var names []string
		for _, n := range logtest.Build(strings.Split(x.lines, "|")...).Nodes {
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
	b := logtest.NewCollector()
	at := time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC)
	for i, id := range []string{"", "ctrl1", "ctrl2"} {
		m := &event.Match{Signature: "started", Effect: effect.Started, Source: fmt.Sprintf("host%d.log", i), Stream: "ziti-1", Line: 1, LoggedAt: at.Add(time.Duration(i) * time.Hour), Count: 1}
		m.LastLoggedAt = m.LoggedAt
		if id != "" {
			m.Captures = []event.Field{{Key: "id", Value: id}}
		}
		b.Add(m)
	}
	if n := len(history.Build(b).Nodes); n != 3 {
		t.Errorf("%d nodes", n)
	}
}
