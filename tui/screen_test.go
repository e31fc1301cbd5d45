package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/search/query"
)

// typeText presses one key for each rune of text.
func (s *testScreen) typeText(text string) {
	for _, r := range text {
		s.press(string(r))
	}
}

func TestFilter_WarnsAboutTypos(t *testing.T) {
	tests := map[string]string{
		"nod=ctrl1":     "did you mean node=ctrl2?",
		"lvl=error":     "did you mean level>=warn?",
		"levl:error":    "did you mean level>=warn?",
		"sorce:x":       "did you mean source:ctrl1*?",
		"rlue:raft-*":   "did you mean rule:raft-*?",
		"node=ctrl9":    "unknown node “ctrl9”; known nodes: ctrl1",
		"source:nosuch": "unknown source “nosuch”",
	}

	for filter, want := range tests {
		t.Run(filter, func(t *testing.T) {
			s := newTestScreen(t, 80, 24)
			s.press("2", "f")

			s.typeText(filter)
			if got := s.text(); !strings.Contains(got, want) {
				t.Errorf("missing %q in the preview:\n%s", want, got)
			}

			s.press("enter")
			if got := s.text(); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
				t.Errorf("missing %q after Enter:\n%s", want, got)
			}
		})
	}

	for _, fine := range []string{"peerId=ctrl2", "term=2", "tls:127.0.0.1", "node=ctrl*", "source:ctrl1*", "error=x", "rate=1"} {
		q, err := query.Parse(fine, query.Names{})
		if err != nil {
			t.Fatal(err)
		}
		if got := q.Warning(newTestScreen(t, 80, 24).m.knownNames()); got != "" {
			t.Errorf("%s: unexpected warning: %s", fine, got)
		}
	}
}

func TestSearch_ShowsHiddenMatch(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "/")
	s.typeText(`"\"level"`)
	s.press("enter")
	s.press("/")
	s.typeText(`/level.:.e/`)
	s.press("enter")
	if got := s.text(); !strings.Contains(got, `"level":"error"`) {
		t.Errorf("the match is not visible:\n%s", got)
	}
}

func TestSearch_FallsBackToFuzzyWords(t *testing.T) {
	for typed, want := range map[string]string{
		"leadership": "of 54\n", "ledership": "of 54 (fuzzy)", "zzzz": "no matches for zzzz", "ldr9": "no matches",
	} {
		s := newTestScreen(t, 80, 24)
		s.press("2", "/")
		s.typeText(typed)
		s.press("enter")
		if got := s.text(); !strings.Contains(got, want) {
			t.Errorf("searching for %q does not show %q:\n%s", typed, want, got)
		}
	}
}

func TestLog_StateColumnsAreOptionalAndHaveALegend(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2")
	s.m.answer.lanes = append(s.m.answer.lanes, rankedLane{Lane: &diagnosis.Lane{Node: "ctrl2"}})
	without := s.text()

	s.press("|")
	if got := s.text(); !strings.Contains(got, "columns ctrl1, ctrl2") || !strings.Contains(got, "╳ down") {
		t.Errorf("there is no legend:\n%s", got)
	}
	if strings.Contains(without, "columns ") {
		t.Errorf("the columns are on by default:\n%s", without)
	}
}

func TestSearch_CountsWithinFilter(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "f")
	s.typeText("level>=warn")
	s.press("enter", "/")
	s.typeText("leadership")
	s.press("enter")
	if got := s.text(); !strings.Contains(got, "of 8") || strings.Contains(got, "of 54") {
		t.Errorf("8 of 54 hits pass the filter:\n%s", got)
	}
}

func TestFooter_ListsOnlyEnabledActions(t *testing.T) {
	for v := range pageNames {
		for _, w := range []int{50, 80, 120, 200} {
			s := newTestScreen(t, w, 24)
			empty := &testScreen{t: t, m: New(Options{Log: noLog{}, Dir: t.TempDir()})}
			empty.send(tea.WindowSizeMsg{Width: w, Height: 24})
			empty.send(updateMsg{ok: true, update: Update{Result: &diagnosis.Result{}, Share: 1}})

			for _, s := range []*testScreen{s, empty} {
				s.press(string(rune('1' + v)))
				lines := strings.Split(s.text(), "\n")
				foot := lines[len(lines)-1]

				for i := range s.m.actions {
					a := &s.m.actions[i]
					shown := a.footerRank > 0 && strings.Contains(foot, a.key.Help().Key+" "+a.key.Help().Desc+" ")
					if shown && a.enabled != nil && !a.enabled(s.m) {
						t.Errorf("%s at %d: the footer offers %s: %s", pageNames[v], w, a.name, foot)
					}
				}
				if strings.Contains(strings.Replace(foot, "copy…", "", 1), "…") {
					t.Errorf("%s at %d: a hint is truncated: %s", pageNames[v], w, foot)
				}
				if !strings.Contains(foot, "? help") {
					t.Errorf("%s at %d: the footer lacks help: %s", pageNames[v], w, foot)
				}
			}

			if foot := empty.text(); strings.Contains(foot, "show details") || strings.Contains(foot, "open in log") {
				t.Errorf("%s is empty and offers to open a line:\n%s", pageNames[v], foot)
			}
		}
	}
}

func TestEmptyPages_ShowReason(t *testing.T) {
	made := func(u *Update) *testScreen {
		s := &testScreen{t: t, m: New(Options{Log: noLog{}, Dir: t.TempDir()})}
		s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
		if u != nil {
			s.send(updateMsg{ok: true, update: *u})
		}
		return s
	}
	failed := &diagnosis.Result{Verdict: diagnosis.NotAssessable, Sources: []diagnosis.Source{{Name: "a.log", Error: "permission denied"}, {Name: "b.log", Lines: 25, Unparsed: 25}, {Name: "c.log"}}}
	healthy := &diagnosis.Result{Verdict: diagnosis.Healthy, Sources: []diagnosis.Source{{Name: "a.log", Lines: 3, Events: 3}}}
	for _, test := range []struct {
		s     *testScreen
		name  string
		wants [viewCount]string
	}{
		{made(nil), "reading", [viewCount]string{"Reading logs.", "Reading logs.", "Reading logs.", "No files have been read yet"}},
		{made(&Update{Share: 1, Result: failed}), "failed", [viewCount]string{"Cannot read a.log: permission denied", "25 lines, none parsed", "No events found", "permission denied"}},
		{made(&Update{Share: 1, Result: healthy}), "healthy", [viewCount]string{"No rule found a problem", "No lines could be parsed", "No events found", "a.log"}},
	} {
		for v, want := range test.wants {
			test.s.press(string(rune('1' + v)))
			if got := strings.Join(strings.Fields(test.s.text()), " "); !strings.Contains(got, want) {
				t.Errorf("%s, %s: missing %q:\n%s", test.name, pageNames[v], want, test.s.text())
			}
		}
	}
}

func TestTabs_FitEveryWidth(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	for w := minWidth; w <= 200; w++ {
		s := newTestScreen(t, w, 12)
		for v := range pageNames {
			s.press(string(rune('1' + v)))
			tabs := strings.Split(s.text(), "\n")[1]
			for i := range pageNames {
				if !strings.Contains(tabs, fmt.Sprint(i+1)) {
					t.Fatalf("at %d the tab %d is missing: %q", w, i+1, tabs)
				}
			}
			if !strings.Contains(tabs, fmt.Sprintf("[%d ", v+1)) || strings.Contains(tabs, "…") {
				t.Fatalf("at %d: %q does not show that %d is open", w, tabs, v+1)
			}
		}
	}
}

// The new finding must stay in the headline on every page, and be marked as resolved once it ends.
func TestHeadline_KeepsNewFindingUntilOpened(t *testing.T) {
	s := newTestScreen(t, 100, 24)
	u := s.m.latest
	u.Live = true
	s.send(updateMsg{u, true})
	s.press("2")

	first := u.Result.Diagnoses
	tell := func(status diagnosis.Status) {
		r := *u.Result
		r.Diagnoses = append([]diagnosis.Diagnosis{{ID: "new", Title: "A disk is full", Role: diagnosis.RootCause, Severity: diagnosis.Critical, Status: status}}, first...)
		u.Result = &r
		s.send(updateMsg{u, true})
	}

	tell(diagnosis.Ongoing)
	for _, k := range []string{"j", "3", "4", "2", "e"} {
		s.press(k)
		if got := s.text(); !strings.HasPrefix(got, "✘ NEW: A disk is full") {
			t.Fatalf("the new finding is gone after %s:\n%s", k, got)
		}
	}

	tell(diagnosis.Resolved)
	if got := s.text(); !strings.HasPrefix(got, "● NEW: A disk was full") {
		t.Errorf("the finding is not marked as resolved:\n%s", got)
	}

	s.press("1")
	if got := s.text(); strings.Contains(got, "NEW") || s.m.answer.finding.ID != "new" {
		t.Errorf("1 does not open it:\n%s", got)
	}

	u.Live = false
	s.send(updateMsg{u, true})
	if got := s.text(); !strings.Contains(got, "end of input") {
		t.Errorf("the end of the input is not announced:\n%s", got)
	}
}

// Without findings, the Answer page is rebuilt for every new line.
func TestAnswer_KeepsCursorAsLogGrows(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	u := s.m.latest
	r := *u.Result
	r.Diagnoses, r.Verdict = nil, diagnosis.Healthy
	u.Live, u.Result = true, &r
	s.send(updateMsg{u, true})
	s.press("j", "j")
	at := s.m.answer.currentItem().key
	log := s.m.opt.Log.(*memoryLog)
	log.events = append(log.events, log.events[0])
	s.send(updateMsg{u, true})
	_ = s.text()
	if got := s.m.answer.currentItem().key; got != at || at == "" {
		t.Errorf("the cursor went from %q to %q", at, got)
	}
}

func TestHeadline_HealthySoFarWhileLive(t *testing.T) {
	s := &testScreen{t: t, m: New(Options{Log: noLog{}, Dir: t.TempDir()})}
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	u := Update{Share: 1, Live: true, Result: &diagnosis.Result{Verdict: diagnosis.Healthy}}
	s.send(updateMsg{u, true})
	if got := s.text(); !strings.Contains(got, "No problems found so far") || !strings.Contains(got, "A new finding will stay") {
		t.Errorf("live:\n%s", got)
	}
	u.Live = false
	s.send(updateMsg{u, true})
	if got := s.text(); strings.Contains(got, "so far") {
		t.Errorf("ended:\n%s", got)
	}
}

func TestFiles_NamesStdin(t *testing.T) {
	s := newTestScreen(t, 100, 24)
	r := *s.m.result
	r.Sources = []diagnosis.Source{{Name: "-", Node: "ctrl1", Lines: 5, Events: 5}}
	u := s.m.latest
	u.Result = &r
	s.send(updateMsg{u, true})
	s.press("4")
	if got := s.text(); !strings.Contains(got, "stdin") || s.m.formatLocation("-", 7) != "stdin:7" {
		t.Errorf("%s:\n%s", s.m.formatLocation("-", 7), got)
	}
}

func TestView_ASCIIOnly(t *testing.T) {
	s := newTestScreen(t, 60, 20)
	s.m.opt.ASCII, s.m.symbols = true, newSymbols(true)
	log := s.m.opt.Log.(*memoryLog)
	log.events[9].Msg = "日本 ünï → … “x” \x1b[2J\u202e " + strings.Repeat("é…", 80)
	for v := range pageNames {
		s.press(string(rune('1' + v)))
		for i, line := range strings.Split(s.text(), "\n") {
			if width(line) > 60 {
				t.Errorf("%s, line %d is %d wide: %q", pageNames[v], i, width(line), line)
			}
			for _, r := range line {
				if r > 0x7e || r < 0x20 {
					t.Fatalf("%s, line %d holds %U: %q", pageNames[v], i, r, line)
				}
			}
		}
	}
}

func TestSearch_HighlightsMatchOnCursorRow(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("2", "/")
	s.typeText("quorum")
	s.press("enter")
	for line := range strings.SplitSeq(s.m.View(), "\n") {
		if strings.Contains(line, s.m.symbols.cursor) {
			if !strings.Contains(line, s.m.styles.hit.Render("quorum")) || width(line) != 80 {
				t.Errorf("%d cells: %q", width(line), line)
			}
			return
		}
	}
	t.Error("there is no cursor")
}

func TestSave_FindingAsMarkdown(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.press("ctrl+s")
	if got := s.onlyFileContent(); !strings.HasPrefix(got, "## Quorum is lost\n\n1 finding") || !strings.HasSuffix(s.files()[0], ".md") {
		t.Errorf("%v: %q", s.files(), got)
	}
}

// The cursor time must change when a filter hides the cursor's line, and change back when the filter is removed.
func TestCursorTime_FollowsFilteredCursor(t *testing.T) {
	s := newTestScreen(t, 120, 36)
	s.press("2", "home", "f")
	s.typeText("error")
	s.press("enter")
	if got := s.text(); !strings.Contains(got, "▌19:36:09") || !strings.Contains(got, "at 19:36:09") {
		t.Errorf("the filter's first line is at 19:36:09:\n%s", got)
	}
	s.press("esc")
	if got := s.text(); !strings.Contains(got, "▌19:36:00") || !strings.Contains(got, "at 19:36:00") {
		t.Errorf("the cursor's line is at 19:36:00 again:\n%s", got)
	}
}

// After a search and then a filter, Esc removes only the filter. Toggling the filter with x does not affect this.
func TestEsc_UndoesInReverseOrder(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("2", "g", "/")
	s.typeText("quorum")
	s.press("enter", "j", "j")
	before := s.text()
	s.press("f")
	s.typeText("error")
	s.press("enter")
	if s.m.log.query == nil || s.m.log.activeSearch == nil {
		t.Fatal("search and filter are not both on")
	}
	s.press("x", "x", "x")
	if got := s.text(); !strings.Contains(got, "filter off (x): error") || s.m.log.cur != 11 {
		t.Errorf("x leads to row %d:\n%s", s.m.log.cur, got)
	}
	s.press("x", "esc")
	if got := s.text(); s.m.log.query != nil || s.m.log.activeSearch == nil || got != before {
		t.Errorf("Esc does not restore the screen:\n%s\nwant\n%s", got, before)
	}
	s.press("esc")
	if s.m.log.activeSearch != nil {
		t.Error("the next Esc does not end the search")
	}
}

// The prompt counts matches per term and in total, and an empty result names the term that caused it.
func TestFilter_PreviewsMatchCounts(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("2", "f")
	s.typeText("error !quorum")
	got := s.text()
	for _, want := range []string{"all terms: 0 lines", "error or above", "6 lines", "exclude: word", "54 lines"} {
		if !strings.Contains(got, want) {
			t.Errorf("missing %q:\n%s", want, got)
		}
	}
	s.press("enter")
	if got := strings.Join(strings.Fields(s.text()), " "); !strings.Contains(got, "“!quorum” excludes all remaining lines") {
		t.Errorf("the term that empties it is not named:\n%s", s.text())
	}
	s.press("esc", "f")
	s.typeText("ctrl1")
	s.press("down", "enter")
	if q := s.m.log.query; q == nil || q.Text != `"ctrl1"` {
		t.Errorf("the suggestion was not applied: %+v", q)
	}
}

func TestEsc_UndoesIgnore(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("i")
	s.typeText("known since May")
	s.press("enter")
	if got := s.text(); s.accepted != "quorum-lost # known since May" || strings.Contains(got, "Quorum is lost") {
		t.Errorf("%q is accepted:\n%s", s.accepted, got)
	}
	s.press("esc")
	if got := s.text(); s.accepted != "" || !strings.Contains(got, "Quorum is lost") || s.m.answer.finding.ID != "quorum-lost" {
		t.Errorf("%q is still accepted:\n%s", s.accepted, got)
	}
}

func TestCopyLink_RestoresLineAndFilter(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("2", "f")
	s.typeText("error|quorum peer=ctrl2")
	s.press("enter", "g", "j", "y", "p")
	if got, want := s.onlyFileContent(), "zlog tui --at ctrl1.log:20 --filter 'error|quorum peer=ctrl2' logs/\n"; got != want {
		t.Errorf("copied %q, want %q", got, want)
	}
	again := newTestScreen(t, 100, 30)
	again.m.opt.At, again.m.opt.Filter = "ctrl1.log:20", "error|quorum peer=ctrl2"
	again.send(updateMsg{again.m.latest, true})
	if a, b := stripANSI(s.m.page().draw(s.m, 100, 12)[3]), stripANSI(again.m.page().draw(again.m, 100, 12)[3]); a != b || again.m.log.cur != 1 || again.m.view != viewLog {
		t.Errorf("it opens row %d of %s", again.m.log.cur, pageNames[again.m.view])
	}
}

func TestSelection_CopyAndFilter(t *testing.T) {
	s := newTestScreen(t, 100, 30)
	s.press("2", "g", "v", "j", "j", "y", "y")
	if got := s.onlyFileContent(); strings.Count(got, "\n") != 3 || !strings.HasPrefix(got, "ctrl1.log:1:{") {
		t.Errorf("copied %q", got)
	}
	s.press("g", "v", "j", "j", "f", "enter")
	if n := len(s.m.log.filterJob.ids); n != 3 {
		t.Errorf("f keeps %d lines of the selected time, want 3: %s", n, s.m.log.query.Text)
	}
}

func TestFollow_ContinuesWithFilter(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	u := s.m.latest
	u.Live = true
	s.send(updateMsg{u, true})
	s.press("2", "G", "f")
	s.typeText("level>=error")
	s.press("enter")
	log := s.m.opt.Log.(*memoryLog)
	e := log.events[9]
	e.Line = len(log.events) + 1
	log.events = append(log.events, e)
	s.send(updateMsg{u, true})
	if got := s.text(); !strings.Contains(got, "FOLLOW") || s.m.log.cur != 6 {
		t.Errorf("row %d:\n%s", s.m.log.cur, got)
	}
	s.press("k")
	if got := s.text(); !strings.Contains(got, "paused") {
		t.Errorf("scrolling does not pause follow mode:\n%s", got)
	}
	log.events = nil
	s.press("esc")
	if got := s.text(); !strings.Contains(got, "Waiting for input.") {
		t.Errorf("an empty live log:\n%s", got)
	}
}

func TestLog_MarksOnlyUnusualGaps(t *testing.T) {
	s := newTestScreen(t, 100, 90)
	at := sampleTime(0).Time
	events := s.m.opt.Log.(*memoryLog).events
	for i := range events {
		if at = at.Add(2 * time.Minute); i == 20 {
			at = at.Add(time.Hour)
		}
		events[i].Time = at
	}
	if s.press("2", "g"); strings.Count(s.text(), "no log lines for") != 1 {
		t.Error(s.text())
	}
}
