package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestAnswer_NamesZoneOnce(t *testing.T) {
	t.Parallel()
	const record = `{"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"2026-03-01T10:25:00.123`
	tests := map[string]string{
		record + `+08:00"}`: "1 Mar 02:25 UTC ·",
		record + `Z"}`:      "1 Mar 10:25 UTC (assumed) ·",
		"2026-03-01T05:25:00-0500 ctrl1 ziti[7]: " + record + `Z"}`: "1 Mar 10:25 UTC ·",
	}
	for line, want := range tests {
		_, out, _ := zlogtest.Run(t, line+"\n")

		if !strings.Contains(out, want) || strings.Count(out, "UTC") != 1 {
			t.Errorf("%s:\n%s", line, out)
		}
	}
}
