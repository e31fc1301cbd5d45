package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A reader who kept ctrl3's data must not be reminded to reset ctrl3.
func TestStep_ReminderNamesChoiceThatSkipsIt(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "demo", "--step", "4")

	if !strings.Contains(out, "3, unless you chose 2b: Reset ctrl3") {
		t.Errorf("got:\n%s", out)
	}
}
