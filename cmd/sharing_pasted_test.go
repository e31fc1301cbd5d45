package cmd

import (
	"strings"
	"testing"
)

func TestRedact_HidesPastedRowsAndDumps(t *testing.T) {
	t.Parallel()
	const record = "(7)[       12.100]   ERROR tunnel-cbs:ziti_tunnel_cbs.c:128 on_ziti_connect() ziti dial failed\n"
	for _, pasted := range []string{ // "backup" is in the dictionary, so only hiding the line removes it
		"│ Hs7Kd2Lq9W │ backup │ Default │\n",
		`  "a.json":"\nZiti Context:\nServices:\nbackup: id[YQ8Y] perm(dial=true,bind=false)\n"` + "\n",
		"Ziti Context:\nServices:\nbackup: id[YQ8Y] perm(dial=true,bind=false)\n",
	} {
		for _, prefix := range []string{"", "Mar 03 10:00:00 box bash[7]: ", "init-1  | ", "2026-03-03T10:00:00.1234567Z "} {
			var log strings.Builder
			for line := range strings.Lines(record + pasted + record) {
				log.WriteString(prefix + line)
			}
			out, _, _ := zlog(t, log.String(), "redact", "-o", "-")
			if strings.Contains(out, "backup") || strings.Count(out, "ziti dial failed") != 2 {
				t.Errorf("want only the records, got:\n%s", out)
			}
		}
	}
}
