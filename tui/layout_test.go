package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"zlog/internal/data/diagnosis"
)

func TestAnswer_SectionsKeepTheirOrder(t *testing.T) {
	d := findingAt("cause", "", 1)
	d.Summary = strings.Repeat("The cause takes many words. ", 30)
	d.Impact = &diagnosis.Impact{Statement: "Dials failed."}
	d.Remediation = []diagnosis.Step{{Do: "Read the log."}}
	s := screenWith(t, d, findingAt("effect", "cause", 1))
	want := []string{"Impact", "Evidence", "Next steps", "Details"}
	sections := regexp.MustCompile(strings.Join(want, "|"))
	for h := 16; h <= 50; h++ {
		s.send(tea.WindowSizeMsg{Width: 80, Height: h})
		if got := s.text(); strings.Count(got, d.Title) != 1 || !strings.Contains(got, "q quit") {
			t.Fatalf("want the headline once, and the key that quits:\n%s", got)
		}
		var got []string
		for _, u := range s.m.answer.items {
			got = append(got, sections.FindAllString(u.text(), -1)...)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%d rows: got %v, want %v", h, got, want)
		}
	}
}

func TestCompare_ConcurrentIncidentsShowWhatDiffers(t *testing.T) {
	a, b := findingAt("a", "", 0), findingAt("b", "", 0)
	a.Place, b.Place = []string{"ctrl1"}, []string{"ctrl2"}
	s := screenWith(t, a, b)
	s.press("c", "enter")
	if !regexp.MustCompile(`(?s)At fault +ctrl1 +\| ctrl2.*Severity +error += error`).MatchString(s.text()) {
		t.Error(s.text())
	}
	if slices.ContainsFunc(s.m.compare.pairs, func(q eventPair) bool { return q.fact == "" }) {
		t.Errorf("an event is compared with itself:\n%s", s.text())
	}
}

func TestAnswer_StatesACrashOutsideTheIncident(t *testing.T) {
	d := findingAt("cause", "", 1)
	d.Summary = "Something failed."
	s := screenWith(t, d)
	u, r := s.m.latest, *s.m.result
	r.Crashes = []diagnosis.Crash{{Node: "er9", Kind: diagnosis.Crashed, Text: "panic: boom", Source: "er9.log"}}
	u.Result = &r
	if s.send(updateMsg{u, true}); !strings.Contains(s.text(), "er9 crashed") {
		t.Error(s.text())
	}
}
