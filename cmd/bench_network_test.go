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

// BenchmarkNetwork runs zlog diagnose as a process, and ripgrep for comparison, on the logs of simulated networks. Each
// has an outage of one service for an hour. It also reports zlog's peak memory.
func BenchmarkNetwork(b *testing.B) {
	const day = 24 * time.Hour
	bin, texts := buildZlog(b), writeLiterals(b, loadBuiltinRules(b))
	for _, c := range []struct {
		name string
		loggen.Network
	}{
		{"busy-host", loggen.Network{
			Controllers: 1, Routers: 1, Clients: 400, Hosts: 1, OnlyHosts: true,
			Duration: 55 * time.Hour, DialInterval: 200 * time.Millisecond,
		}},
		{"week", loggen.Network{
			Controllers: 3, Routers: 8, Clients: 40, Hosts: 6, Duration: 7 * day, DialInterval: 1400 * time.Millisecond,
		}},
		{"ten-weeks", loggen.Network{
			Controllers: 3, Routers: 8, Clients: 40, Hosts: 6, Duration: 70 * day, DialInterval: 1400 * time.Millisecond,
		}},
		{"thousand-clients", loggen.Network{
			Controllers: 3, Routers: 100, Clients: 1000, Hosts: 50, Duration: 3 * day, DialInterval: 600 * time.Millisecond,
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			c.OutageFrom, c.OutageUntil = day, day+time.Hour
			files, _ := filepath.Glob(filepath.Join(generateNetwork(b, c.Network), "*.log"))
			b.Run("zlog", func(b *testing.B) {
				usage := benchmarkCommand(b, []string{bin, "diagnose", "-q"}, files...).SysUsage().(*syscall.Rusage)
				b.ReportMetric(float64(usage.Maxrss)*1024/1e6, "peak-MB")
			})
			b.Run("rg", func(b *testing.B) {
				benchmarkCommand(b, []string{"rg", "-F", "-f", texts, "-c", "--no-mmap"}, files...)
			})
		})
	}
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
