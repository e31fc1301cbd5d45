package tui

import (
	"fmt"
	"math/rand"
	"os"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/vt"

	"zlog/internal/event"
)

// views shows what it is sent.
type views struct{ now string }

func (v *views) Init() tea.Cmd { return nil }
func (v *views) View() string  { return v.now }
func (v *views) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if s, ok := msg.(string); ok {
		v.now = s
	}
	return v, nil
}

// sameToTheEye compares two screens. The colour of a blank is not seen, unless it is reversed.
func sameToTheEye(a, b *vt.Emulator) bool {
	for y := range a.Height() {
		for x := range a.Width() {
			p, q := a.CellAt(x, y), b.CellAt(x, y)
			reversed := strings.Contains(p.Style.String()+q.Style.String(), "[7m")
			if p.Content != q.Content || !p.Style.Equal(&q.Style) && (p.Content != " " || reversed) {
				return false
			}
		}
	}
	return true
}

// TestTheTerminalShowsWhatIsDrawn: what bubbletea draws is seen, though less is sent. Lines change in places, move and come back,
// and some hold signs of which terminals disagree how wide they are.
func TestTheTerminalShowsWhatIsDrawn(t *testing.T) {
	const w, h = 60, 12
	in, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	p := tea.NewProgram(&views{}, tea.WithInput(nil), tea.WithOutput(&terminal{File: out}), tea.WithAltScreen(), tea.WithFPS(120), tea.WithoutSignalHandler())
	ended := make(chan error)
	go func() { _, err := p.Run(); ended <- err }()
	p.Send(tea.WindowSizeMsg{Width: w, Height: h})

	screen, sent := vt.NewEmulator(w, h), 0
	rnd := rand.New(rand.NewSource(1))
	line := func(n int) string {
		text := fmt.Sprintf("%02d  \x1b[1;31mctrl%d\x1b[0m  %s", n, n%3, strings.Repeat("raft  ", n%9))
		if n%11 == 0 {
			text += " 漢字 e\u0301"
		}
		if n%7 == 0 {
			text = "\x1b[7m" + fit(bare(text), w) + "\x1b[0m"
		}
		return text
	}
	from := 0
	buf := make([]byte, 1<<16)
	for i := range 60 {
		from = max(0, from+rnd.Intn(9)-4)
		lines := []string{"head", ""}
		for y := range h - 3 {
			lines = append(lines, line(from+y))
		}
		if i%5 == 0 {
			lines[rnd.Intn(h-2)] = ""
		}
		last := fmt.Sprintf("drawing %d.", i)
		view := strings.Join(append(lines, last), "\n")
		p.Send(view)
		for !strings.HasSuffix(screen.String(), last) { // rows are sent from the top down
			n, err := in.Read(buf)
			if err != nil {
				t.Fatal(err)
			}
			sent += n
			_, _ = screen.Write(buf[:n])
		}
		want := vt.NewEmulator(w, h)
		_, _ = want.WriteString(strings.ReplaceAll(view, "\n", "\r\n"))
		if !sameToTheEye(screen, want) {
			t.Fatalf("drawing %d is\n%s\nand seen is\n%s", i, view, screen.Render())
		}
	}
	p.Quit()
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
	if whole := 60 * w * h / 2; sent > whole/2 {
		t.Errorf("%d bytes were sent; all of every drawing are some %d", sent, whole)
	}
}

// TestAStepOfTheCursorSendsLittle: below 600 bytes at 120x36 with all that follows from it, down and up every page, though each line
// of the log is long and each means something else.
func TestAStepOfTheCursorSendsLittle(t *testing.T) {
	s := newScreen(t, 120, 36)
	s.m.st = newStyles(true)
	log := s.m.opt.Log.(*memory)
	for i := range log.events {
		log.events[i].Msg += fmt.Sprintf(" %d ", i*7919) + strings.Repeat(string(rune('a'+i%26))+"word ", 30)
	}
	s.m.opt.Meaning = func(e *event.Event) *Meaning {
		sentence := strings.Repeat(string(rune('a'+e.Line%26))+"word ", 15)
		return &Meaning{ID: "known", Title: fmt.Sprintf("A title of line %d that says a little more", e.Line), Means: "It " + sentence + "is. It " + sentence + "was.", Harmless: "If it " + sentence + "is.", Causes: []string{sentence}}
	}
	for page := range viewCount {
		s.press(itoa(int(page)+1), "home")
		seen := &terminal{}
		seen.changes(drawing(s.m, true))
		for i := range 160 {
			key := "down"
			if i >= 80 {
				key = "up"
			}
			s.press(key)
			if sent := seen.changes(drawing(s.m, false)); len(sent) >= 600 {
				t.Errorf("page %s, step %d (%s): %d bytes\n%q", viewNames[page], i, key, len(sent), sent)
			}
		}
	}
}

// drawing is what bubbletea writes for a view.
func drawing(m *Model, first bool) string {
	return ansi.CursorHomePosition + map[bool]string{true: "\r"}[first] + strings.ReplaceAll(m.View(), "\n", ansi.EraseLineRight+"\r\n") + "\x1b[36;0H"
}
