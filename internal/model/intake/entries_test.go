package intake_test

import (
	"encoding/json"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/model/history"
	"zlog/internal/model/intake"
	"zlog/internal/pipeline/logtest"
)

// busyPair returns the lines of two members that apply some entries, of which fails chooses those that fail.
func busyPair(writes int, fails func(node string, index int) bool) *intake.Collector {
	const pause = 4 * time.Second
	c := logtest.NewCollector()
	logtest.Add(c.Add, logtest.ConnectedPair()...)
	for _, node := range []string{"ctrl1", "ctrl2"} {
		for index := 1; index <= writes; index++ {
			at := logtest.Minute(1).Add(time.Duration(index) * pause)
			m := event.Match{
				Signature: "applied", Effect: effect.Applied, Source: node + ".log", Line: 100 + 2*index, Count: 1,
				LoggedAt: at, LastLoggedAt: at, Silence: pause,
				Captures: []event.Field{{Key: "index", Value: strconv.Itoa(index)}, {Key: "type", Value: "Update"}},
			}
			c.Add(&m)
			if fails(node, index) {
				m.Signature, m.Effect = "apply-failed", effect.ApplyFailed
				m.Silence = 0
				m.Line++
				c.Add(&m)
			}
		}
	}
	return c
}

// resume returns c after it was trimmed, saved and restored, and the size of its state.
func resume(t *testing.T, c *intake.Collector) (*intake.Collector, int) {
	t.Helper()
	c.Trim(nil)
	data, err := json.Marshal(c.Save())
	if err != nil {
		t.Fatal(err)
	}

	var saved intake.Saved
	if err := json.Unmarshal(data, &saved); err != nil {
		t.Fatal(err)
	}
	restored := logtest.NewCollector()
	if err := restored.Restore(saved); err != nil {
		t.Fatal(err)
	}
	return restored, len(data)
}

func TestEntries_OrdinaryWritesChangeNoDisagreement(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, writes := range []int{100, 900, 9_000, 45_000} {
		bad := 1 + random.IntN(writes-2)
		for want, fails := range map[string]func(string, int) bool{
			"ctrl2": func(node string, index int) bool { return index == bad && node == "ctrl2" },
			"":      func(_ string, index int) bool { return index == bad },
			"ctrl1": func(node string, index int) bool { // amid more harmless failures than the record quotes
				return index == bad && node == "ctrl1" || index != bad && index%4 == 0
			},
		} {
			c := busyPair(writes, fails)
			whole := logtest.FactNodes(history.Build(c), "apply-disagreement")
			c, _ = resume(t, c)
			if resumed := logtest.FactNodes(history.Build(c), "apply-disagreement"); whole != want || resumed != want {
				t.Errorf("entry %d of %d: got %q, and %q after resuming; want %q", bad, writes, whole, resumed, want)
			}
		}
	}
}

func TestEntries_StateDoesNotGrowWithWrites(t *testing.T) {
	never := func(string, int) bool { return false }
	_, small := resume(t, busyPair(4_000, never))
	_, large := resume(t, busyPair(40_000, never))
	if large > small*11/10 {
		t.Errorf("ten times the writes take %d bytes instead of %d", large, small)
	}
}
