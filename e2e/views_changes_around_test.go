package e2e

import (
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// repairedBackend has a backend that refuses connections between two restarts of its host, which also logs lines.
func repairedBackend(t *testing.T, lines ...string) string {
	t.Helper()
	logs := dialLogs(hostedWiki(t, []string{
		"09:39 tunneler-stops", "09:39:05 tunneler-starts host er1", "09:39:06 hosts wiki",
		"09:40..10:19:40/20s backend-fails wiki connection_refused",
		"10:20 tunneler-stops", "10:20:05 tunneler-starts host er1", "10:20:06 hosts wiki",
		"10:20:20..10:50/20s dial-arrives wiki",
	}, []string{"10:50 tunneler-runs"}))
	for _, line := range lines {
		clock, text, _ := strings.Cut(line, " ")
		logs["host.log"] += strings.NewReplacer("04-02", "11-22", "fn()", strings.Fields(text)[0]+"()").
			Replace(zlogtest.CLine(clock, "INFO", text))
	}
	logs["host.log"] = strings.Join(slices.Sorted(strings.Lines(logs["host.log"])), "")
	return logs.write(t, "")
}

func TestWhatHappened_OnePhase(t *testing.T) {
	t.Parallel()
	dir := repairedBackend(t, "09:10:00 pinned the route of wiki", "09:11:00 swept the cache",
		"09:39:07 detour through 203.0.113.77", "10:19:45 dropped the override")
	_, answer, _ := zlogtest.Run(t, "", dir)
	_, account, _ := strings.Cut(answer, "What happened")
	account, _, _ = strings.Cut(zlogtest.Unwrap(account), "Evidence")
	zlogtest.CheckText(t, account, "host started.*detour through", "")
	zlogtest.CheckText(t, zlogtest.Unwrap(answer), "", "pinned the route|dropped the override|detour through.*detour through")
	_, verbose, _ := zlogtest.Run(t, "", dir, "--verbose")
	zlogtest.CheckText(t, zlogtest.Unwrap(verbose), "pinned the route.*dropped the override", "")
	_, shared, _ := zlogtest.Run(t, "", "report", "-o", "markdown", "--level", "strict", dir)
	if !strings.Contains(shared, "succeeded at 10:20:20") || strings.Contains(shared, "host.log") || strings.Contains(shared, "203.0.113.77") {
		t.Errorf("want a readable account without the address in:\n%s", shared)
	}
	if strings.Contains(answer, "swept") {
		t.Errorf("an unrelated line is quoted:\n%s", answer)
	}
}
