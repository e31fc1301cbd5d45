package e2e

import (
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/pipeline/analysistest"
)

func TestEarlierDrops_OfTheRouterThatIsDown(t *testing.T) {
	t.Parallel()
	const lost = "anna: 07:00 tunneler-starts anna er1, 11:00:30 edge-lost er1, " +
		"11:01..11:20 edge-fails er1 -110/connection_timed_out; ctrl1: " + servesRouter +
		"11:00 router-disconnected er1, 11:20 router-accepted er3"
	const first, second = ", 09:00 router-disconnected er1, 09:01 router-accepted er1",
		", 10:00 router-disconnected er1, 10:02 router-accepted er1"

	for earlier, want := range map[string]string{
		first:          "ctrl1 logged an earlier disconnect of er1 at",
		first + second: "ctrl1 logged 2 earlier disconnects of er1. The last was at",
		", 09:00 router-disconnected er2, 09:01 router-accepted er2": "!earlier disconnect",
	} {
		_, out, _ := zlogtest.Run(t, "", writeLogs(t, analysistest.Files(t, lost+earlier)))
		checkAnswer(t, out, "er1 went down", want)
	}
}
