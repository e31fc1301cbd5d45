package tui

import (
	"strings"
	"testing"
)

func TestHelp_DescribesEveryActionOnce(t *testing.T) {
	listed := map[string]int{}
	for _, g := range keyHelp {
		for _, e := range g.entries {
			for _, a := range e.actionsIn(actions()) {
				listed[a.name]++
			}
		}
	}
	for _, a := range actions() {
		if listed[a.name] != 1 {
			t.Errorf("%s is listed %d times", a.name, listed[a.name])
		}
	}
}

func TestHelp_ShowsEveryRowWholeWithoutInternalNames(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {128, 40}} {
		s := newTestScreen(t, size[0], size[1])
		s.press("?")
		seen := s.text()
		for range 2 { // three screens hold it all
			s.press("pgdown")
			seen += s.text()
		}
		for _, item := range s.m.helpItems() {
			if !strings.Contains(seen, item.key+" ") || !strings.Contains(seen, item.desc) {
				t.Errorf("%v: %q, %q is never shown", size, item.key, item.desc)
			}
		}
		if strings.Contains(seen, "about-line") || strings.Contains(seen, "tree-in") {
			t.Errorf("%v: the help shows an internal name", size)
		}
	}
}

func TestHelp_RunsTheRowThatWasSearchedFor(t *testing.T) {
	for _, typed := range []string{"wrap long", "b"} {
		s := newTestScreen(t, 80, 24)
		if s.press("2", "?", typed, "enter"); !s.m.log.wraps {
			t.Errorf("%q does not run the action:\n%s", typed, s.text())
		}
	}
}

func TestHelp_RunsTheTypedKeyOfARow(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	if s.press("2", "g", "?", "w", "enter"); s.m.log.row() != 6 {
		t.Errorf("w does not go to the first warning:\n%s", s.text())
	}
}

func TestHelp_FindsTheTicket(t *testing.T) {
	for _, typed := range []string{"ticket", "export", "bundle"} {
		s := newTestScreen(t, 80, 24)
		if !strings.Contains(s.text(), "T ticket") {
			t.Fatalf("the footer lacks the key:\n%s", s.text())
		}
		if s.press("?", typed, "enter"); !strings.Contains(s.text(), "Save a ticket") {
			t.Errorf("%q does not lead to the ticket:\n%s", typed, s.text())
		}
	}
}
