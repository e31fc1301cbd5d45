package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/table"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// keyTests has a case for each action, which TestActions_EveryKey enforces. The keys in before set up the screen, and
// then each key of the action is pressed on a separate screen.
var keyTests = map[string]struct {
	before []string
	want   func(s *testScreen) bool
}{
	"open-line":     {nil, func(s *testScreen) bool { return s.m.view == viewLog && s.m.log.cur == 9 }},
	"expand":        {[]string{"j"}, func(s *testScreen) bool { return strings.Contains(s.text(), "ctrl1.log:20") }},
	"collapse":      {[]string{"k"}, func(s *testScreen) bool { return !strings.Contains(s.text(), "ctrl1.log:10") }},
	"tree-in":       {[]string{"j", "enter"}, func(s *testScreen) bool { return s.m.answer.currentItem().line == 20 }},
	"tree-out":      {[]string{"j", "enter", "j"}, func(s *testScreen) bool { return s.m.answer.currentItem().open }},
	"copy-step":     {[]string{"j", "j"}, func(s *testScreen) bool { return strings.HasSuffix(s.onlyFileContent(), "ziti rebuild\n") }},
	"copy-command":  {[]string{"s"}, func(s *testScreen) bool { return strings.HasSuffix(s.onlyFileContent(), "ziti rebuild\n") }},
	"steps":         {nil, shows("▌1. ")},
	"open-incident": {[]string{"g"}, func(s *testScreen) bool { return strings.HasPrefix(s.m.answer.currentItem().key, "line ") }},
	"details":       {[]string{"2"}, func(s *testScreen) bool { return s.m.log.showDetails && strings.Contains(s.text(), "Raw line") }},
	"open":          {[]string{"3"}, onView(viewLog)},
	"next-incident": {nil, func(s *testScreen) bool {
		return s.m.answer.finding.ID == "slow-disk" && s.m.answer.currentItem().key != ""
	}},
	"previous-incident":   {[]string{"J"}, func(s *testScreen) bool { return s.m.answer.finding.ID == "quorum-lost" }},
	"all-evidence":        {nil, func(s *testScreen) bool { return strings.Contains(s.text(), "4 quotes, Space: fewer") }},
	"back":                {[]string{"2", "3"}, onView(viewLog)},
	"step-done":           {[]string{"s"}, shows("1. ✔ ")},
	"back-or-quit":        {nil, func(s *testScreen) bool { return s.quit }},
	"next-difference":     {[]string{"c", "enter"}, func(s *testScreen) bool { return s.m.compare != nil }},
	"previous-difference": {[]string{"c", "enter"}, func(s *testScreen) bool { return s.m.compare != nil }},
	"compare":             {nil, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.kind == promptCompare }},
	"search":              {[]string{"2"}, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.kind == promptSearch }},
	"reasoning":           {nil, shows("── Reasoning")},
	"services":            {nil, shows("Services and addresses")},
	"changes":             {nil, shows("no message can be called new")},
	"about":               {nil, shows("controller ctrl1")},
	"about-line":          {[]string{"2"}, shows("ctrl1: leads")},
	"go-to":               {nil, shows("Go to a time")},
	"next-match":          {[]string{"2", "g", "/", "quorum", "enter"}, cursorAtRow(19)},
	"previous-match":      {[]string{"2", "g", "/", "quorum", "enter"}, cursorAtRow(59)},
	"same-message":        {[]string{"2", "g", "e"}, cursorAtRow(19)},
	"filter":              {[]string{"2"}, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.kind == promptFilter }},
	"filter-off":          {[]string{"f", "error", "enter"}, func(s *testScreen) bool { return s.m.log.query == nil && s.m.log.cur == 9 }},
	"next-error":          {[]string{"2", "g"}, cursorAtRow(9)},
	"previous-error":      {[]string{"2", "G"}, cursorAtRow(49)},
	"next-warning":        {[]string{"2", "g"}, cursorAtRow(6)},
	"previous-warning":    {[]string{"2", "G"}, cursorAtRow(55)},
	"next-evidence":       {[]string{"2", "g"}, cursorAtRow(9)},
	"previous-evidence":   {[]string{"2", "G"}, cursorAtRow(39)},
	"next-gap":            {[]string{"2", "g"}, cursorAtRow(31)},
	"previous-gap":        {[]string{"2", "G"}, cursorAtRow(31)},
	"mark":                {[]string{"2"}, func(s *testScreen) bool { return s.m.log.marks[9] }},
	"next-mark":           {[]string{"2", "m", "G", "m"}, cursorAtRow(9)},
	"explain":             {[]string{"2"}, func(s *testScreen) bool { return !strings.Contains(s.text(), "Meaning") }},
	"wrap":                {[]string{"2"}, func(s *testScreen) bool { return s.m.log.wraps }},
	"states":              {[]string{"2"}, shows("state columns need at least two nodes")},
	"fold":                {[]string{"2"}, shows("this row stands for 6 lines through 19:36:59")},
	"select":              {[]string{"2"}, func(s *testScreen) bool { return s.m.log.selecting }},
	"follow":              {[]string{"LIVE", "2", "g"}, func(s *testScreen) bool { return s.m.log.follow && s.m.log.cur == 59 }},
	"copy":                {nil, func(s *testScreen) bool { return strings.Contains(s.text(), "copy  y line  c command  p link") }},
	"copy-this":           {[]string{"2"}, func(s *testScreen) bool { return strings.Contains(s.onlyFileContent(), ":10:") }},
	"copy-text":           {[]string{"G"}, func(s *testScreen) bool { return s.onlyFileContent() == "+ the log of ctrl2: it was there.\n" }},
	"ignore":              {nil, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.ignorePattern == "quorum-lost" }},
	"save":                {[]string{"2"}, func(s *testScreen) bool { return strings.Count(s.onlyFileContent(), "\n") == 60 }},
	"report": {nil, func(s *testScreen) bool {
		return s.onlyFileContent() == "text" && strings.Contains(unwrappedText(s), "zlog-report.txt")
	}},
	"ticket":    {nil, shows("[standard]")},
	"open-more": {nil, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.kind == promptOpen }},
	"earlier": {[]string{"3"}, func(s *testScreen) bool {
		return s.m.cursorTime.Before(sampleStart.Add(9*time.Second)) && s.m.view == viewTime
	}},
	"later": {[]string{"3"}, func(s *testScreen) bool {
		return s.m.cursorTime.After(sampleStart.Add(9*time.Second)) && s.m.view == viewTime
	}},
	"far-earlier":   {[]string{"3"}, func(s *testScreen) bool { return s.m.cursorTime.Before(sampleStart.Add(5 * time.Second)) }},
	"far-later":     {[]string{"3"}, func(s *testScreen) bool { return s.m.cursorTime.After(sampleStart.Add(15 * time.Second)) }},
	"left":          {[]string{"2", "l", "l"}, func(s *testScreen) bool { return s.m.log.scrollX == 8 }},
	"right":         {[]string{"2"}, func(s *testScreen) bool { return s.m.log.scrollX == 8 }},
	"far-left":      {[]string{"2", "l", "l"}, func(s *testScreen) bool { return s.m.log.scrollX == 0 }},
	"far-right":     {[]string{"2"}, func(s *testScreen) bool { return s.m.log.scrollX == 40 }},
	"zoom-in":       {nil, func(s *testScreen) bool { return s.m.strip.to.Sub(s.m.strip.from) < 30*time.Second }},
	"zoom-out":      {[]string{"z", "z"}, func(s *testScreen) bool { return s.m.strip.to.Sub(s.m.strip.from) > 15*time.Second }},
	"page-Answer":   {[]string{"2"}, onView(viewAnswer)},
	"page-Log":      {nil, onView(viewLog)},
	"page-Time":     {nil, onView(viewTime)},
	"page-Files":    {nil, onView(viewFiles)},
	"next-page":     {nil, onView(viewLog)},
	"previous-page": {nil, onView(viewFiles)},
	"down":          {[]string{"2", "g"}, cursorAtRow(1)},
	"up":            {[]string{"2", "G"}, cursorAtRow(58)},
	"half-down":     {[]string{"2", "g"}, func(s *testScreen) bool { return s.m.log.cur == s.m.log.h/2 }},
	"half-up":       {[]string{"2", "G"}, func(s *testScreen) bool { return s.m.log.cur == 59-s.m.log.h/2 }},
	"page-down":     {[]string{"2", "g"}, func(s *testScreen) bool { return s.m.log.cur == s.m.log.h }},
	"page-up":       {[]string{"2", "G"}, func(s *testScreen) bool { return s.m.log.cur == 59-s.m.log.h }},
	"first":         {[]string{"2"}, cursorAtRow(0)},
	"last":          {[]string{"2"}, cursorAtRow(59)},
	"commands":      {nil, func(s *testScreen) bool { return s.m.prompt != nil && s.m.prompt.kind == promptPalette }},
	"help":          {nil, shows("Understand an incident")},
	"mouse":         {nil, func(s *testScreen) bool { return slices.Contains(s.sent, "tea.enableMouseCellMotionMsg") }},
	"quit-now":      {[]string{"2", ":"}, func(s *testScreen) bool { return s.quit }},
	"suspend":       {nil, func(s *testScreen) bool { return slices.Contains(s.sent, "tea.SuspendMsg") }},
	"redraw":        {nil, func(s *testScreen) bool { return slices.Contains(s.sent, "tea.clearScreenMsg") }},
}

func shows(text string) func(*testScreen) bool {
	return func(s *testScreen) bool { return strings.Contains(s.text(), text) }
}
func onView(v pageID) func(*testScreen) bool {
	return func(s *testScreen) bool { return s.m.view == v }
}
func cursorAtRow(row int) func(*testScreen) bool {
	return func(s *testScreen) bool { return s.m.log.cur == row }
}
func unwrappedText(s *testScreen) string { return strings.ReplaceAll(s.text(), "\n", "") }

func TestActions_EveryKey(t *testing.T) {
	for _, a := range actions() {
		test, ok := keyTests[a.name]
		if !ok {
			t.Errorf("%s (%s) has no test", a.name, a.key.Help().Key)
			continue
		}
		if a.key.Help().Desc == "" || a.key.Help().Key == "" {
			t.Errorf("%s has no help", a.name)
		}
		if a.enabled != nil && a.disabledHint == "" {
			t.Errorf("%s has no disabledHint", a.name)
		}

		for _, k := range a.key.Keys() {
			t.Run(a.name+" "+k, func(t *testing.T) {
				s := newTestScreen(t, 80, 24)
				_ = s.text() // pages learn their height when they are drawn
				for _, b := range test.before {
					if b == "LIVE" {
						u := s.m.latest
						u.Live = true
						s.send(updateMsg{u, true})
						continue
					}
					if len(b) > 1 && keyTypes[b] == 0 {
						for _, r := range b {
							s.press(string(r))
						}
					} else {
						s.press(b)
					}
					_ = s.text()
				}

				s.press(k)

				if !test.want(s) {
					t.Errorf("page %s, row %d, note %q, files %v\n%s", pageNames[s.m.view], s.m.log.cur, s.m.note, s.files(), s.text())
				}
			})
		}
	}
}

// Keys can arrive before the screen size is known and before any line is loaded, with Enter sent as Ctrl-J. The cursor
// must move to the match once there is one, unless another key was pressed in the meantime.
func TestKeys_TypedDuringStartup(t *testing.T) {
	for _, then := range []string{"", "down"} {
		r, full := sampleResult()
		log := &memoryLog{}
		s := &testScreen{t: t, m: New(Options{Log: log})}
		for _, k := range "/quorum" {
			s.send(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{k}})
		}
		s.send(tea.KeyMsg{Type: tea.KeyCtrlJ})
		s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
		s.send(updateMsg{ok: true, update: Update{Loading: []Progress{{Source: "logs/ctrl1.log", Total: 9}}}})
		want := 9
		if then != "" {
			s.press(then)
			want = 0
		}
		log.events = full.events
		s.send(updateMsg{ok: true, update: Update{Result: r, Share: 1}})
		if s.m.view != viewLog || s.m.log.cur != want {
			t.Errorf("then %q: the cursor is in row %d of page %s, want row %d of the log", then, s.m.log.cur, pageNames[s.m.view], want)
		}
	}
}

func TestCopy_CurrentRow(t *testing.T) {
	for keys, want := range map[string]string{
		"":      "ctrl1.log:10:{",
		"j j":   "ziti rebuild",
		"G":     "+ the log of ctrl2",
		"2 j":   "ctrl1.log:11:{",
		"2 v j": "ctrl1.log:10:{",
		"4":     "logs/ctrl1.log",
	} {
		s := newTestScreen(t, 120, 36)
		s.press(append(strings.Fields(keys), "Y")...)
		if got := s.onlyFileContent(); !strings.Contains(got, want) {
			t.Errorf("%q, then Y, copied %q, not %q", keys, got, want)
		}
	}
}

func TestLongestFixedText(t *testing.T) {
	for msg, want := range map[string]string{
		"failed to heartbeat to":                   "failed to heartbeat to",
		"session 5xTq removed by the peer ctrl1":   "removed by the peer",
		`applying "x" failed: the disk is full 17`: "failed: the disk is full",
		"12345": "",
	} {
		if got := longestFixedText(msg); got != want {
			t.Errorf("%q: %q, want %q", msg, got, want)
		}
	}
}

func TestKeys_SplitsBatchedRunes(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2")
	_ = s.text()
	s.press("g")
	s.press("jjjj")
	if s.m.log.cur != 4 {
		t.Errorf("row %d after jjjj", s.m.log.cur)
	}
}

func TestKeys_EscAndQGoBack(t *testing.T) {
	for _, k := range []string{"esc", "q"} {
		s := newTestScreen(t, 80, 24)
		s.press("enter", "enter")
		_ = s.text()
		if s.m.view != viewLog || !s.m.log.showDetails {
			t.Fatalf("two Enters lead to %s", pageNames[s.m.view])
		}
		for i, want := range []pageID{viewLog, viewAnswer} {
			s.press(k)
			if s.m.view != want || s.quit || s.m.log.showDetails {
				t.Errorf("%s %d times leads to %s (quit %t), want %s", k, i+1, pageNames[s.m.view], s.quit, pageNames[want])
			}
		}
	}
}

func TestTooSmall_ShowsMessageAndIgnoresKeys(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	for _, size := range [][2]int{{1, 1}, {3, 1}, {29, 24}, {80, 7}, {0, 0}} {
		s.send(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		_ = s.text()
		s.press("2", "q", "r")
		if s.m.view != viewAnswer || s.quit || len(s.files()) > 0 {
			t.Errorf("%v: a key did something", size)
		}
	}
	s.send(tea.WindowSizeMsg{Width: 29, Height: 24})
	if !strings.Contains(s.text(), "Too small: 29x24") {
		t.Errorf("says %q", s.text())
	}
	s.press("ctrl+c")
	if !s.quit {
		t.Error("Ctrl-C does not quit")
	}
}

// TestKeys_AllScreenSizes presses every key on every page at unusual sizes, with and without a result.
func TestKeys_AllScreenSizes(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}

	sizes := [][2]int{{30, 8}, {31, 9}, {40, 10}, {59, 12}, {80, 24}, {109, 8}, {110, 8}, {300, 90}}
	for _, size := range testscope.Sample(t, sizes, 2) {
		for v := range pageNames {
			s := newTestScreen(t, size[0], size[1])
			empty := &testScreen{t: t, m: New(Options{Log: noLog{}, Dir: t.TempDir()})}
			empty.send(tea.WindowSizeMsg{Width: size[0], Height: size[1]})

			for _, s := range []*testScreen{s, empty} {
				for _, a := range actions() {
					for _, k := range a.key.Keys() {
						if k == "r" || k == "ctrl+s" || k == "Y" {
							continue
						}

						s.press(string(rune('1' + v)))
						s.press(k)
						for i, line := range strings.Split(s.text(), "\n") {
							if width(line) > size[0] || i >= size[1] {
								t.Fatalf("%v, page %s, key %s: line %d is %d wide", size, pageNames[v], k, i, width(line))
							}
						}
						s.press("esc", "esc", "esc")
					}
				}
			}
		}
	}
}

func TestMouse(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	click := func(x, y int) {
		s.send(tea.MouseMsg{X: x, Y: y, Action: tea.MouseActionPress, Button: tea.MouseButtonLeft})
	}
	for y, line := range strings.Split(s.text(), "\n") {
		if strings.Contains(line, "The disk is slow") {
			click(5, y)
			break
		}
	}
	if d := s.m.answer.finding; d == nil || d.ID != "slow-disk" {
		t.Errorf("a click selects %v", d)
	}
	click(strings.Index(strings.Split(s.text(), "\n")[1], "Log"), 1)
	if s.m.view != viewLog {
		t.Errorf("a click on a tab shows %s", pageNames[s.m.view])
	}
	s.press("g")
	s.send(tea.MouseMsg{Button: tea.MouseButtonWheelDown})
	if s.m.log.cur != 3 {
		t.Errorf("the wheel leads to row %d", s.m.log.cur)
	}
}

func TestLog_EscapesControlCharacters(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "g", "e", "enter")
	view := s.text()
	if strings.ContainsAny(view, "\x1b\u202e") {
		t.Errorf("a line's control characters reach the terminal: %q", view)
	}
	if !strings.Contains(view, `\x1b[2J\u202egnp`) {
		t.Errorf("they are not shown:\n%s", view)
	}
}

func TestFollow_PausesOnScrollAndResumes(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	u := s.m.latest
	u.Live = true
	s.send(updateMsg{u, true})
	s.press("2", "G")
	if !strings.Contains(s.text(), "FOLLOW") {
		t.Fatal("the end does not follow")
	}
	s.press("k")
	log := s.m.opt.Log.(*memoryLog)
	for range 5 {
		e := log.events[0]
		e.Line, e.Level = len(log.events)+1, event.LevelInfo
		log.events = append(log.events, e)
	}
	s.send(updateMsg{u, true})
	if !strings.Contains(s.text(), "paused, 5 new (F)") || s.m.log.cur != 58 {
		t.Errorf("row %d\n%s", s.m.log.cur, s.text())
	}
	s.press("F")
	if !strings.Contains(s.text(), "FOLLOW") || s.m.log.cur != 64 {
		t.Errorf("F leads to row %d", s.m.log.cur)
	}
}

// Scrolling by row, half page or page, in either direction, must not skip any line of a step that is taller than the
// screen.
func TestAnswer_ScrollingShowsEveryLine(t *testing.T) {
	testscope.SkipUnlessExhaustiveOrRace(t)

	for _, keys := range [][2]string{{"down", "up"}, {"ctrl+d", "ctrl+u"}, {"pgdown", "pgup"}} {
		for _, key := range keys {
			s := newTestScreen(t, 80, 16)
			var all []string
			for i := range 60 {
				all = append(all, fmt.Sprintf("sentence%02d %s.", i, strings.Repeat("word ", 13)))
			}
			s.m.answer.finding.Remediation[0].Do = strings.Join(all, " ")
			s.m.answer.finding.Summary = strings.Join(all, " ") // appears between the incident list and the evidence
			s.m.resultVersion++                                 // force a rebuild

			seen := s.text()
			if key == keys[1] {
				s.press("end")
				seen = s.text()
			}
			for range 80 {
				s.press(key)
				seen += s.text()
			}

			if !strings.Contains(seen, "the log of ctrl2: it was there") || !strings.Contains(seen, "The disk is slow") {
				t.Errorf("%s does not reach the end", key)
			}
			for i := range all {
				if word := fmt.Sprintf("sentence%02d", i); !strings.Contains(seen, word) {
					t.Fatalf("%s never shows %s", key, word)
				}
			}
		}
	}
}

func TestList_JAndKMoveUntilTextIsTyped(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.m.answer.finding.DecidedBy = []table.Rule{{Says: "One."}, {Says: "Two."}, {Says: "Three."}}
	if s.press("R", "jjk"); s.m.prompt.cur != 1 {
		t.Errorf("the cursor is not in the second row:\n%s", s.text())
	}
	for typed, want := range map[string]int{"decided ": 3, "/decided ": 3, "/jwt": 0} {
		if s.press("esc", "R", typed); len(s.m.prompt.items) != want {
			t.Errorf("%q does not leave %d rows:\n%s", typed, want, s.text())
		}
	}
}
