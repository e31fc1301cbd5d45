package logtest

import (
	"strings"
	"time"

	"zlog/internal/model/connection"
	"zlog/internal/model/dial"
	"zlog/internal/model/health"
)

// AttachDials names the nodes of some dials after their logs, which end at end, and gives them connections.
func AttachDials(n *dial.Network, end time.Time, spans map[string]health.Spans) *dial.Network {
	n.Attach(dial.Nodes{
		NameOf:   func(source, _ string) string { return strings.TrimSuffix(source, ".log") },
		OffsetOf: func(_, _ string) time.Duration { return 0 },
		EndOf:    func(string) time.Time { return end },
		Replay:   func(func(_, _ string) []connection.Event) map[string]health.Spans { return spans },
	})
	return n
}
