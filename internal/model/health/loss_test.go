package health

import (
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func TestSpan_Conclude(t *testing.T) {
	minute := func(n int) time.Time { return time.Date(2026, 3, 1, 9, n, 0, 0, time.UTC) }
	lost := func(kind diagnosis.LinkKind, recovery int) *Span {
		s := &Span{Kind: kind, Peer: "b", Time: minute(0), Last: minute(2)}
		if recovery > 0 {
			s.Until, s.Recovery = minute(recovery), &Span{}
		}
		return s
	}
	during := func(status diagnosis.Status, until int) LossContext {
		at := diagnosis.Time{Time: minute(until)}
		return LossContext{Incident: &diagnosis.Occurrence{Status: status, Last: at, Until: at}}
	}
	const channel, peer = diagnosis.ControlChannel, diagnosis.RaftPeer
	unknown := LossEnd{At: minute(2), Unknown: true}
	for _, c := range []struct {
		name   string
		span   *Span
		around LossContext
		want   LossEnd
	}{
		{"a logged reconnect", lost(channel, 50), during(diagnosis.Resolved, 5), LossEnd{At: minute(50)}},
		{"nothing is known", lost(channel, 0), LossContext{}, unknown},
		{"an ongoing incident", lost(channel, 0), during(diagnosis.Ongoing, 5), LossEnd{}},
		{"an incident without a status", lost(channel, 0), during(diagnosis.UnknownStatus, 5), unknown},
		{"a resolved incident", lost(channel, 0), during(diagnosis.Resolved, 5), LossEnd{At: minute(5), Why: "the incident ended"}},
		{"never before the last failure", lost(channel, 0), during(diagnosis.Resolved, 1), LossEnd{At: minute(2), Why: "the incident ended"}},
		{"the peer stayed down", lost(peer, 0), LossContext{PeerStayedDown: true}, LossEnd{}},
		{"a prompt redial", lost(peer, 3), LossContext{PeerBack: minute(2)}, LossEnd{At: minute(3)}},
		{"a later redial", lost(peer, 10), LossContext{}, LossEnd{At: minute(10)}},
		{"a connection on demand", lost(peer, 50), LossContext{}, unknown},
		{"the peer was back earlier", lost(peer, 50), LossContext{PeerBack: minute(4)}, LossEnd{At: minute(4), Why: "b was back"}},
	} {
		if got := c.span.Conclude(c.around); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}
