//go:build linux

package cmd

import (
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/loggen"
	"zlog/internal/data/diagnosis"
	"zlog/tui"
)

var simulatedNetworks = []struct {
	name string
	loggen.Network
}{
	{"busy-host", loggen.Network{
		Controllers: 1, Routers: 1, Clients: 400, Hosts: 1, OnlyHosts: true,
		Duration: 55 * time.Hour, DialInterval: 200 * time.Millisecond,
	}},
	{"week", loggen.Network{
		Controllers: 3, Routers: 8, Clients: 40, Hosts: 6, Duration: 7 * 24 * time.Hour, DialInterval: 1400 * time.Millisecond,
	}},
	{"ten-weeks", loggen.Network{
		Controllers: 3, Routers: 8, Clients: 40, Hosts: 6, Duration: 70 * 24 * time.Hour, DialInterval: 1400 * time.Millisecond,
	}},
	{"thousand-clients", loggen.Network{
		Controllers: 3, Routers: 100, Clients: 1000, Hosts: 50, Duration: 3 * 24 * time.Hour, DialInterval: 600 * time.Millisecond,
	}},
}

// BenchmarkNetwork runs zlog diagnose as a process, and ripgrep for comparison, on the logs of simulated networks. Each
// has an outage of one service for an hour. It also reports zlog's peak memory.
func BenchmarkNetwork(b *testing.B) {
	bin, texts := buildZlog(b), writeLiterals(b, loadBuiltinRules(b))
	for _, c := range simulatedNetworks {
		b.Run(c.name, func(b *testing.B) {
			files := simulateOutage(b, c.Network)
			b.Run("zlog", func(b *testing.B) { benchmarkWithMemory(b, []string{bin, "diagnose", "-q"}, files) })
			b.Run("rg", func(b *testing.B) {
				benchmarkCommand(b, []string{"rg", "-F", "-f", texts, "-c", "--no-mmap"}, files...)
			})
		})
	}
}

// BenchmarkSharing runs the commands that redact as processes, with zlog diagnose and gzip for comparison.
func BenchmarkSharing(b *testing.B) {
	bin := buildZlog(b)
	for _, c := range simulatedNetworks[:2] {
		b.Run(c.name, func(b *testing.B) {
			files, out := simulateOutage(b, c.Network), b.TempDir()
			for _, args := range [][]string{
				{"diagnose"}, {"report", "-o", filepath.Join(out, "report.html")},
				{"redact", "-o", filepath.Join(out, "copies")}, {"bundle", "-o", filepath.Join(out, "ticket.tar.gz")},
			} {
				b.Run(args[0], func(b *testing.B) { benchmarkWithMemory(b, slices.Concat([]string{bin}, args, []string{"-q"}), files) })
			}
			b.Run("gzip", func(b *testing.B) { benchmarkCommand(b, []string{"gzip", "-c"}, files...) })
		})
	}
}

// simulateOutage returns the logs of a network in which one service is down for an hour.
func simulateOutage(b *testing.B, n loggen.Network) []string {
	n.OutageFrom, n.OutageUntil = 24*time.Hour, 25*time.Hour
	files, _ := filepath.Glob(filepath.Join(generateNetwork(b, n), "*.log"))
	return files
}

// benchmarkWithMemory is benchmarkCommand, and also reports the peak memory.
func benchmarkWithMemory(b *testing.B, args, files []string) {
	usage := benchmarkCommand(b, args, files...).SysUsage().(*syscall.Rusage)
	b.ReportMetric(float64(usage.Maxrss)*1024/1e6, "peak-MB")
}

// BenchmarkFocus compares focusing with a plain filter in the TUI, on a network of about 260 MB. blocked-ms is how long
// the key keeps the screen from being redrawn.
func BenchmarkFocus(b *testing.B) {
	const day = 24 * time.Hour
	_, l, last := loadTUI(b, false, nil, generateNetwork(b, loggen.Network{
		Controllers: 3, Routers: 8, Clients: 40, Hosts: 6, Duration: 7 * day, DialInterval: 1400 * time.Millisecond,
		OutageFrom: day, OutageUntil: day + time.Hour,
	}))

	run := func(name string, keys ...string) {
		b.Run(name, func(b *testing.B) {
			var blocked time.Duration
			for b.Loop() {
				b.StopTimer()
				s := newTUIDriver(b, l, last, tui.Options{})
				s.resize(160, 45)
				s.press(keys...)
				b.StartTimer()

				start := time.Now()
				_, cmd := s.m.Update(tea.KeyMsg{Type: tea.KeyEnter})
				blocked = max(blocked, time.Since(start))
				s.runCmd(cmd)
			}
			b.ReportMetric(float64(blocked.Milliseconds()), "blocked-ms")
		})
	}

	run("filter", "f", "refused")
	for _, kind := range []string{"service", "router", "tunneler"} {
		i := slices.IndexFunc(last.Subjects, func(s diagnosis.Subject) bool { return s.Kind == kind })
		run(kind, "a", last.Subjects[i].Name)
	}
	run("changes", ":", "changes")
}
