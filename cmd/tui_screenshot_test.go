package cmd

import (
	"fmt"
	"html"
	"path/filepath"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"zlog/tui"
)

// TestTUI_DocScreenshots renders the screenshots in the documentation from the real TUI, in color.
func TestTUI_DocScreenshots(t *testing.T) {
	t.Parallel()
	for _, p := range []struct {
		file, name string
		w, h       int
		keys       []string
	}{
		{"answer.svg", "demo", 100, 40, nil},
		{"incident.svg", "site-uplink-down", 100, 34, nil},
		{"log.svg", "quorum-loss", 100, 30, []string{"enter"}},
		{"time.svg", "quorum-loss", 100, 26, []string{"3"}},
		{"filter.svg", "two-bootstrapped-join", 100, 30, []string{"2", "f", "ctrl1 !apply"}},
	} {
		t.Run(p.file, func(t *testing.T) {
			_, l, last := loadTUI(t, false, nil, screenLogs(t, p.name)...)
			s := newTUIDriver(t, l, last, tui.Options{Color: true})
			s.resize(p.w, p.h)
			s.press(p.keys...)
			checkGolden(t, filepath.Join("..", "docs", "pictures", p.file), renderSVG(s.m.View(), p.w, p.h))
		})
	}
}

// ansiPalette holds the 16 terminal colors as the screenshots show them.
var ansiPalette = []string{"#1d2021", "#e5534b", "#57ab5a", "#d4a72c", "#539bf5", "#b083f0", "#39c5cf", "#adbac7",
	"#768390", "#ff7b72", "#7ee787", "#ffd866", "#79c0ff", "#d2a8ff", "#56d4dd", "#f0f6fc"}

const cellW, cellH = 8.4, 18.0

// cellStyle is the text style that SGR sequences have selected.
type cellStyle struct {
	fg, bg                int
	bold, faint, reversed bool
}

// renderSVG draws a screen with SGR sequences cell by cell, so that columns line up in any font.
func renderSVG(view string, w, h int) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" font-family="ui-monospace,Menlo,Consolas,monospace" font-size="14">`+"\n",
		cellW*float64(w)+20, cellH*float64(h)+20)
	fmt.Fprintf(&b, `<rect width="100%%" height="100%%" rx="8" fill="%s"/>`+"\n", ansiPalette[0])

	for y, line := range strings.Split(view, "\n") {
		st := cellStyle{fg: 7, bg: -1}
		x, state := 0, byte(0)
		var run strings.Builder
		begin := 0
		flush := func() {
			if run.Len() > 0 {
				writeSVGCells(&b, run.String(), begin, y, x-begin, st)
			}
			run.Reset()
			begin = x
		}

		for line != "" {
			seq, n, k, next := ansi.DecodeSequence(line, state, nil)
			line, state = line[k:], next
			if n == 0 {
				flush()
				st.apply(seq)
				continue
			}
			run.WriteString(seq)
			x += n
		}
		flush()
	}

	return b.String() + "</svg>\n"
}

func writeSVGCells(b *strings.Builder, text string, x, y, n int, st cellStyle) {
	fg, bg := st.fg, st.bg
	if st.reversed {
		fg, bg = max(bg, 0), fg
	}
	px, py := 10+cellW*float64(x), 10+cellH*float64(y)
	if bg >= 0 {
		fmt.Fprintf(b, `<rect x="%.1f" y="%.1f" width="%.1f" height="%.1f" fill="%s"/>`+"\n", px, py, cellW*float64(n), cellH, ansiPalette[bg])
	}
	if strings.TrimSpace(text) == "" {
		return
	}
	extra := ""
	if st.bold {
		extra += ` font-weight="bold"`
	}
	if st.faint {
		extra += ` opacity="0.6"`
	}
	fmt.Fprintf(b, `<text x="%.1f" y="%.1f" textLength="%.1f" fill="%s"%s xml:space="preserve">%s</text>`+"\n", px, py+13.5, cellW*float64(n), ansiPalette[fg], extra, html.EscapeString(text))
}

// apply updates the style from one SGR sequence.
func (st *cellStyle) apply(seq string) {
	if !strings.HasSuffix(seq, "m") {
		return
	}
	for p := range strings.SplitSeq(strings.Trim(seq, "\x1b[m"), ";") {
		var n int
		_, _ = fmt.Sscan(p, &n)
		switch {
		case n == 0:
			*st = cellStyle{fg: 7, bg: -1}
		case n == 1:
			st.bold = true
		case n == 2:
			st.faint = true
		case n == 7:
			st.reversed = true
		case n >= 30 && n <= 37:
			st.fg = n - 30
		case n >= 40 && n <= 47:
			st.bg = n - 40
		case n >= 90 && n <= 97:
			st.fg = n - 90 + 8
		}
	}
}
