package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestAnswer_SaysUTCOnlyForAnotherOffset(t *testing.T) {
	t.Parallel()
	const record = `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"2026-03-01T10:25:00.123`
	tests := map[string]bool{
		record + `+08:00"}`: true,
		record + `+00:00"}`: false,
		record + `Z"}`:      false,
		"2026-03-01T05:25:00-0500 ctrl1 ziti[7]: " + record + `Z"}`: true,
	}
	for line, want := range tests {
		_, out, _ := zlogtest.Run(t, line+"\n")

		if strings.Contains(out, "Times are in UTC.") != want {
			t.Errorf("%s:\n%s", line, out)
		}
	}
}
