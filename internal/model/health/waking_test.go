package health

import (
	"testing"

	"zlog/internal/data/event"
)

func TestFindWakings(t *testing.T) {
	fails := func(node, text, at string) []*event.Match {
		lines := linesAt(parseMinutes(at)...)
		for _, m := range lines {
			m.Node, m.Text = node, text
		}
		return lines
	}
	wakings := func(failures ...[]*event.Match) []any {
		return showPeriods(FindWakings(failures, minute(100), func(m *event.Match) bool { return m.Text == "dns" })["t1"])
	}
	check(t, []row{
		{"one client briefly lacks DNS", wakings(fails("t1", "dns", "10 10.5"), fails("t2", "dns", "20")), "[9-11.5]"},
		{"for over a minute", wakings(fails("t1", "dns", "10-12")), "[]"},
		{"with another client", wakings(fails("t1", "dns", "10 10.5"), fails("t2", "dns", "10.25")), "[]"},
		{"another error", wakings(fails("t1", "refused", "10")), "[]"},
		{"too late to tell", wakings(fails("t1", "dns", "101")), "[]"},
	})
}
