package e2e

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// lineMutations damage a log the way that collectors, editors and restarts do. Each gets a range of its lines.
var lineMutations = []func(r *rand.Rand, lines []string, from, to int) []string{
	func(_ *rand.Rand, l []string, from, to int) []string { return slices.Delete(l, from, to) },
	func(_ *rand.Rand, l []string, from, to int) []string { // repeat
		return slices.Insert(l, to, slices.Clone(l[from:to])...)
	},
	func(r *rand.Rand, l []string, from, to int) []string { // reorder
		r.Shuffle(to-from, func(i, j int) { l[from+i], l[from+j] = l[from+j], l[from+i] })
		return l
	},
	func(_ *rand.Rand, l []string, from, to int) []string { // move to the start
		return slices.Concat(l[from:to], l[:from], l[to:])
	},
	func(_ *rand.Rand, l []string, from, _ int) []string { // restart: the first lines again
		return slices.Insert(l, from, slices.Clone(l[:min(len(l), 12)])...)
	},
	func(_ *rand.Rand, l []string, from, _ int) []string { // restart, as systemd logs it
		return slices.Insert(l, from,
			"2026-11-22T19:34:50+0000 host systemd[1]: ziti-router.service: Main process exited, code=killed, status=9/KILL\n",
			"2026-11-22T19:34:53+0000 host systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel.\n")
	},
	func(_ *rand.Rand, l []string, from, _ int) []string { return l[from:] },
	func(_ *rand.Rand, l []string, from, to int) []string { return l[from:to] },
	func(r *rand.Rand, l []string, from, _ int) []string { // cut within a line
		return append(l[:from:from], l[from][:r.IntN(len(l[from])+1)])
	},
}

// mutateLogs writes damaged copies of the logs in dir to a new directory, and returns it.
func mutateLogs(t *testing.T, r *rand.Rand, dir string) string {
	out := t.TempDir()
	for _, log := range zlogtest.LogsIn(t, dir) {
		name, data := readLog(t, log)
		lines := strings.SplitAfter(string(data), "\n")
		for n := r.IntN(4); n > 0 && len(lines) > 0; n-- {
			from := r.IntN(len(lines))
			to := from + 1 + r.IntN(min(len(lines)-from, 1<<r.IntN(9)))
			lines = lineMutations[r.IntN(len(lineMutations))](r, lines, from, to)
		}
		if err := os.WriteFile(filepath.Join(out, name), []byte(strings.Join(lines, "")), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

// The whole analysis and every view of it survive damaged logs. ZLOG_MUTATIONS sets the number of seeds per fixture.
func TestMutatedLogs_CauseNoInternalError(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	seeds, _ := strconv.Atoi(os.Getenv("ZLOG_MUTATIONS"))
	views := [][]string{
		{"diagnose", "-v"}, {"diagnose", "-o", "html"}, {"diagnose", "--since", "20s"}, {"timeline"}, {"state"}, {"dial"},
		{"preflight"},
	}
	for i, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			for seed := range max(seeds, 3) {
				r := rand.New(rand.NewPCG(uint64(i), uint64(seed)))
				args := append(slices.Clone(views[r.IntN(len(views))]), mutateLogs(t, r, dir))
				if code, out, errOut := zlogtest.Run(t, "", args...); strings.Contains(errOut, "internal error") || out+errOut == "" {
					t.Errorf("seed %d: %v: exit status %d: %s", seed, args, code, errOut)
				}
			}
		})
	}
}

// A record is held until its continuation lines are known, which must not put it after a line from systemd.
func TestTunnelerRestart_IsNoClockJump(t *testing.T) {
	t.Parallel()
	code, out, errOut := zlogtest.Run(t, `2026-03-05T08:10:00+0000 gw ziti-edge-tunnel[411]: (411)[    90210.004]    WARN ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated
2026-03-05T08:10:20+0000 gw systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel.
`, "-v")
	if code != 0 || errOut != "" || !strings.HasPrefix(out, "✔ No problems found\n") || !strings.Contains(out, "started back up") {
		t.Errorf("exit status %d\n%s%s", code, out, errOut)
	}
}
