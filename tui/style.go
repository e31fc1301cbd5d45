package tui

import (
	"io"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/report/summary"
)

// styles holds the text styles. They use the terminal's 16 colors, so that both light and dark backgrounds work. Color
// is never the only indicator: a word or symbol always accompanies it. Bold is for the headline and the headings, and
// for the signs of what is critical, such as a fatal line.
type styles struct {
	dim, bold, accent, command, good lipgloss.Style
	cursor, hit                      lipgloss.Style
	critical, failure, warning       lipgloss.Style
	plain                            lipgloss.Style
	nodes                            []lipgloss.Style
}

func newStyles(color bool) *styles {
	r := lipgloss.NewRenderer(io.Discard)
	r.SetHasDarkBackground(true) // avoids querying the terminal; no style depends on it
	r.SetColorProfile(termenv.ANSI)
	c := func(n string) lipgloss.Style {
		if !color { // bold, faint and reverse video still apply
			return r.NewStyle()
		}
		return r.NewStyle().Foreground(lipgloss.Color(n))
	}
	hit := r.NewStyle().Bold(true).Underline(true)
	if color {
		hit = c("0").Background(lipgloss.Color("3"))
	}
	st := &styles{
		bold: r.NewStyle().Bold(true), dim: r.NewStyle().Faint(true), plain: r.NewStyle(),
		accent: c("6"), command: c("6"), good: c("2"),
		cursor: r.NewStyle().Reverse(true), hit: hit,
		critical: c("1").Bold(true), failure: c("1"), warning: c("3"),
	}
	for _, n := range nodeColors {
		st.nodes = append(st.nodes, c(n))
	}
	return st
}

func (s *styles) level(l event.Level) lipgloss.Style {
	switch {
	case l >= event.LevelFatal:
		return s.critical
	case l == event.LevelError:
		return s.failure
	case l == event.LevelWarning:
		return s.warning
	case l <= event.LevelDebug && l != event.LevelUnknown:
		return s.dim
	}
	return s.plain
}

// symbols holds the glyphs that the TUI draws, in either Unicode or ASCII.
type symbols struct {
	critical, failure, warning, info, good, unclear, missing         string
	rule, cursor, ellipsis, dot, times                               string
	danger, mark, evidence, verticalBar                              string
	leader, follower, disconnected, candidate, running, down, silent string
	folded, unfolded, branch, lastBranch                             string
	chosen, downArrow, incident                                      string
	gap, pause, bullet                                               string
	bars                                                             []string // histogram bars, lowest first
}

func newSymbols(ascii bool) *symbols {
	if ascii {
		return &symbols{
			critical: "X", failure: "E", warning: "!", info: "i", good: "OK", unclear: "?", missing: "+",
			rule: "-", cursor: ">", ellipsis: "...", dot: "-", times: "x",
			danger: "!", mark: "m", evidence: "*", verticalBar: "|",
			leader: "#", follower: "=", disconnected: "-", candidate: "?", running: "~", down: "x", silent: " ",
			folded: "+", unfolded: "-", branch: "|-", lastBranch: "`-",
			chosen: ">", downArrow: "v", incident: "!", gap: "..", pause: "||", bullet: ".",
			bars: []string{".", ":", "#"},
		}
	}
	return &symbols{
		critical: "✘", failure: "●", warning: "▲", info: "·", good: "✔", unclear: "?", missing: "+",
		rule: "─", cursor: "▌", ellipsis: "…", dot: "·", times: "×",
		danger: "▲", mark: "⚑", evidence: "◆", verticalBar: "│",
		leader: "█", follower: "━", disconnected: "┅", candidate: "≈", running: "─", down: "╳", silent: " ",
		folded: "▸", unfolded: "▾", branch: "├─", lastBranch: "└─",
		chosen: "»", downArrow: "↓", incident: "▒", gap: "‥", pause: "‖", bullet: "•",
		bars: []string{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"},
	}
}

// verticalState returns the symbol for state s in the Log page's gutter, where lanes run from top to bottom.
func (sym *symbols) verticalState(s diagnosis.LaneState) string {
	if s == diagnosis.LaneUp && sym.follower == "━" {
		return sym.verticalBar
	}
	return sym.stateSymbol(s)
}

// levelSymbol returns the symbol and style for a log level.
func (m *Model) levelSymbol(level string) (string, func(...string) string) {
	l := event.ParseLevel(level)
	style := m.styles.level(l).Render
	switch {
	case l >= event.LevelError:
		return m.symbols.critical, style
	case l == event.LevelWarning:
		return m.symbols.warning, style
	case l == event.LevelInfo:
		return m.symbols.bullet, m.styles.plain.Render
	}
	return m.symbols.dot, m.styles.dim.Render
}

// statusSymbol returns the symbol and style for a summary status.
func (m *Model) statusSymbol(a summary.Status) (string, lipgloss.Style) {
	switch a {
	case summary.StatusProblem:
		return m.symbols.critical, m.styles.failure
	case summary.StatusResolved:
		if m.opt.ASCII {
			return "o", m.styles.warning
		}
		return m.symbols.failure, m.styles.warning
	case summary.StatusHealthy:
		return m.symbols.good, m.styles.good
	}
	return m.symbols.unclear, m.styles.warning
}

func (sym *symbols) severity(v diagnosis.Severity) string {
	switch v {
	case diagnosis.Critical:
		return sym.critical
	case diagnosis.Error:
		return sym.failure
	case diagnosis.Warning:
		return sym.warning
	}
	return sym.info
}

// toASCII transliterates s if the terminal is limited to ASCII. A character without a substitute becomes one ? per
// cell.
func (m *Model) toASCII(s string) string {
	if !m.opt.ASCII || textutil.IsPrintableASCII(s) {
		return s
	}
	s = asciiReplacer.Replace(s)
	var b strings.Builder
	for _, r := range s {
		switch {
		case r < 0x7f:
			b.WriteRune(r)
		case r >= 0x2400 && r < 0x2420:
			b.WriteString("^" + string(r-0x2400+0x40))
		default:
			b.WriteString(strings.Repeat("?", ansi.StringWidth(string(r))))
		}
	}
	return b.String()
}

var asciiReplacer = strings.NewReplacer("–", "-", "—", "-", "…", "~", "·", "-", "⏎", "/", "←", "<", "→", ">", "↓", "v",
	"↑", "^", "“", `"`, "”", `"`, "‥", "..", "‖", "|", "•", ".", "✔", "+", "✘", "X", "×", "x", "≥", ">", "’", "'")

// nodeColors are the ANSI colors that are legible on light and dark backgrounds and do not signal a problem.
var nodeColors = []string{"6", "5", "4", "2"}

func (s *styles) node(i int) lipgloss.Style { return s.nodes[i%len(s.nodes)] }
