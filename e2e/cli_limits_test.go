package e2e

import (
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

func TestLimits_AnswerSaysWhenAPeriodWasGivenUp(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for episodes, want := range map[int]bool{60_000: false, 310_000: true} {
		var log strings.Builder
		for i := range episodes {
			log.WriteString(zrokLine(time.Duration(i)*7*time.Minute, "error",
				"An error occurred (open /dev/tty: no such device or address)"))
		}
		_, out, _ := zlogtest.Run(t, log.String())
		if strings.Contains(zlogtest.Unwrap(out), "were not analyzed") != want {
			t.Errorf("with %d episodes:\n%s", episodes, out)
		}
	}
}

func TestLimits_OnlyUnusedSignaturesAreOnlyCounted(t *testing.T) {
	t.Parallel()
	set := zlogtest.Rules(t)
	for id, want := range map[string]bool{
		"tls-handshake-failed":  true,
		"idle-circuits-checked": true,
		"tls-not-tls":           false, // a diagnosis requires it
		"terminator-created":    false, // it ends episodes
		"conn-reset":            false, // it has an effect
		"zrok-no-terminal":      false, // it is a finding
	} {
		if set.Signature(id) == nil || set.IsOnlyCounted(id) != want {
			t.Errorf("%s: want %v", id, want)
		}
	}
}
