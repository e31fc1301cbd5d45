package cmd

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/tui"
)

var networkFixtures = filepath.Join("..", "testdata", "networks")

// TestTUI_GoldenNetworkScreens follows an incident of a generated network from its first screen to a log line.
func TestTUI_GoldenNetworkScreens(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for _, name := range []string{"site-uplink-down", "partial-upgrade"} {
		_, l, last := loadTUI(t, false, nil, filepath.Join(networkFixtures, name))
		for _, size := range [][2]int{{80, 24}, {120, 36}} {
			s := newTUIDriver(t, l, last, tui.Options{})
			s.resize(size[0], size[1])
			var b strings.Builder
			record := func(title string, keys ...string) {
				s.press(keys...)
				fmt.Fprintf(&b, "== %s ==\n%s\n", title, regexp.MustCompile(`(?m) +$`).ReplaceAllString(s.text(), ""))
			}
			record("answer")
			for i := 0; i < 10 && !regexp.MustCompile(`▌[├└]─▸`).MatchString(s.text()); i++ {
				s.press("j")
			}
			if regexp.MustCompile(`▌└─▸ \d+ effects`).MatchString(s.text()) { // whole quotes leave no room for one
				s.press("enter")
			}
			record("effect expanded", "enter")
			record("log at the effect", "j", "enter")
			record("time", "3")
			file := fmt.Sprintf("%s-%dx%d.txt", name, size[0], size[1])
			checkGolden(t, filepath.Join("testdata", "screens", file), b.String())
		}
	}
}

// Plain mode must name the impact, the effects and the involved nodes that the screen shows.
func TestTUI_PlainShowsTheIncident(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	skipIfShort(t)
	_, l, last := loadTUI(t, false, nil, filepath.Join(networkFixtures, "partial-upgrade"))
	updates := make(chan tui.Update, 1)
	updates <- last
	close(updates)
	var out strings.Builder
	in := strings.NewReader("2\nevidence\nquit\n")
	if err := tui.RunPlain(t.Context(), tui.Options{Updates: updates, Log: l.Log(), Width: 500}, in, &out); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"Incident 1 of 1: The cluster is read-only", "Impact: Dials to service",
		"Nodes involved: ctrl1, ctrl2, ctrl3, turku-app01, ci-runner, er-ams, er-syd, laptop-ivo",
		"It led to finding 2: Service ",
		"Finding 2, an effect of finding 1", "host turku-app01 failed", "create.circuit",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("missing %q in\n%s", want, out.String())
		}
	}
}

// As in the HTML report, the path of a consequence must not seem to clear the controller that is at fault.
func TestTUI_DialPathEndsAtTheFault(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	_, l, last := loadTUI(t, false, nil, filepath.Join(networkFixtures, "partial-upgrade"))
	s := newTUIDriver(t, l, last, tui.Options{})
	s.resize(120, 200)
	if s.press(" "); !strings.Contains(s.text(), "router er-ams → ✘ ctrl3") {
		t.Error(s.text())
	}
}

func TestTUI_SmallScreenHasTheFirstStep(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	s, _, last := loadTUI(t, false, nil, filepath.Join(networkFixtures, "partial-upgrade"))
	s.resize(80, 24)
	onOneLine := func(text string) string {
		return strings.Join(strings.Fields(strings.ReplaceAll(text, "\\\n", "")), " ")
	}
	command := onOneLine(last.Result.Diagnoses[0].Remediation[0].Command)
	if command == "" || !strings.Contains(onOneLine(s.text()), command) {
		t.Errorf("the first screen lacks the command %q:\n%s", command, s.text())
	}
	first := s.text()
	if s.press("R", "q"); s.text() != first {
		t.Errorf("q does not close the reasoning:\n%s", s.text())
	}
}
