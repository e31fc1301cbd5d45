package dial

import (
	"testing"

	"zlog/internal/data/event"
)

func TestRecoveryOf_DialIsPendingUntilItsErrorIsOverdue(t *testing.T) {
	for _, c := range []struct {
		reason, end string
		recovered   bool
	}{
		{"refused", "08:10:00", false}, {"unreachable", "08:10:03", false}, {"refused", "08:10:06", true},
		{"name-unknown", "08:10:20", false}, {"name-unknown", "08:10:40", true},
		{"no-answer", "08:12:00", false}, {"no-answer", "08:12:30", true},
	} {
		n := newNetwork(endingAt(at(c.end), []*event.Match{
			failedDial("host", 1, at("08:00:00"), "host", "server "+c.reason, "service wiki"),
			failedDial("host", 2, at("08:05:00"), "host", "server "+c.reason, "service wiki"),
			successfulDial("host", 3, at("08:10:00"), "host", "service wiki"),
		})...)
		if got := n.RecoveryOf("wiki", at("08:00:00"), at("08:05:00")).Dialed; got.IsZero() == c.recovered {
			t.Errorf("%+v: recovered at %v", c, got)
		}
	}
}

func TestSuccessAt_DialIsPendingWhileOthersTimeOut(t *testing.T) {
	for end, want := range map[string]bool{"08:06:02": false, "08:07:00": true} {
		n := newNetwork(endingAt(at(end), []*event.Match{
			failedDial("ctrl", 1, at("08:00:00"), "controller", "host host-silent", "service wiki"),
			failedDial("ctrl", 2, at("08:05:00"), "controller", "host host-silent", "service wiki"),
			successfulDial("host", 1, at("08:06:00"), "host", "service wiki"),
		})...)
		if got := n.SuccessAt("wiki", at("08:05:00")) != nil; got != want {
			t.Errorf("logs end at %s: the dial succeeded: %v, want %v", end, got, want)
		}
	}
}

func TestTally_AbortedDialCountsOnce(t *testing.T) {
	n := newNetwork(
		failedDial("client", 1, at("08:00:40"), "client", "unsure unanswered"),
		failedDial("client", 2, at("08:00:50"), "client", "unsure unanswered"),
		failedDial("client", 3, at("08:04:30"), "client", "unsure host-refused", "service wiki"),
	)
	if got := n.Tally("", at("08:00:00"), at("08:05:00")).Failed; got != 2 {
		t.Errorf("%d dials failed, want 2", got)
	}
}
