package dial

import (
	"testing"

	"zlog/internal/data/event"
)

func TestSpans_BackendFaultBetweenTwoOthers(t *testing.T) {
	for seconds, want := range map[int]int{40: 1, 170: 3} {
		var lines []*event.Match
		for n := 0; n < 600; n += 10 {
			why := "host nobody-hosts"
			if n >= 200 && n < 200+seconds {
				why = "server unreachable"
			}
			lines = append(lines, failedDial("anna", n+1, second(n), "client", why, "service wiki"))
		}
		if got := len(newNetwork(lines...).spansOf("wiki")); got != want {
			t.Errorf("the backend fails for %ds: %d spans, want %d", seconds, got, want)
		}
	}
}
