package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

func TestIncidents_StaleOccurrencesAreOnePastIncident(t *testing.T) {
	d := diagnosis.Diagnosis{ID: "a", Severity: diagnosis.Error, Status: diagnosis.UnknownStatus, Stale: true}
	for _, day := range []int{1, 5} {
		at := diagnosis.Time{Time: time.Date(2026, 6, day, 0, 0, 0, 0, time.UTC)}
		d.Occurrences = append(d.Occurrences, diagnosis.Occurrence{From: at, Last: at, Status: diagnosis.UnknownStatus})
	}
	m := &Model{result: &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d}}}
	if list := m.incidents(); list.count != 1 || list.all[0].Status != summary.StatusResolved {
		t.Errorf("%d incidents, the first with status %v; want one that is resolved", list.count, list.all[0].Status)
	}
}

// occurrenceAt returns a resolved occurrence of one minute that starts the given number of hours into the sample.
func occurrenceAt(hour int) diagnosis.Occurrence {
	from, to := sampleTime(hour*3600), sampleTime(hour*3600+60)
	return diagnosis.Occurrence{From: from, Last: to, Until: to, Status: diagnosis.Resolved}
}

// findingAt returns an error that occurred at the given hours, as a consequence of cause unless that is empty.
func findingAt(id, cause string, hours ...int) diagnosis.Diagnosis {
	d := diagnosis.Diagnosis{ID: id, Title: "Title of " + id, Severity: diagnosis.Error, Role: diagnosis.RootCause}
	if d.ExplainedBy = cause; cause != "" {
		d.Role = diagnosis.Consequence
	}
	var all []diagnosis.Occurrence
	for _, h := range hours {
		all = append(all, occurrenceAt(h))
	}
	setOccurrences(&d, all)
	d.First, d.Last = all[0].From, all[len(all)-1].Last
	return d
}

// screenWith returns an 80x24 screen that shows the sample logs with other findings.
func screenWith(t *testing.T, findings ...diagnosis.Diagnosis) *testScreen {
	t.Helper()
	s := newTestScreen(t, 80, 24)
	u, r := s.m.latest, *s.m.result
	r.Diagnoses, u.Result = findings, &r
	s.send(updateMsg{u, true})
	return s
}

// moveTo presses j until the cursor is on a row that contains text.
func (s *testScreen) moveTo(text string) {
	s.t.Helper()
	for range 50 {
		if _ = s.text(); strings.Contains(s.m.answer.currentItem().text(), text) {
			return
		}
		s.press("j")
	}
	s.t.Fatalf("no row contains %q:\n%s", text, s.text())
}

func TestChain_EffectsBelongToTheirOccurrence(t *testing.T) {
	s := screenWith(t, findingAt("cause", "", 1, 5), findingAt("early", "cause", 1), findingAt("late", "cause", 5),
		findingAt("apart", "cause", 9), findingAt("indirect", "early", 1))
	effects := func() (ids []string) {
		for _, l := range s.m.incidents().all[0].chain(s.m.answer.finding).descendants() {
			ids = append(ids, l.finding.ID)
		}
		return ids
	}
	if got := effects(); !slices.Equal(got, []string{"late", "apart"}) {
		t.Errorf("the last occurrence led to %v", got)
	}
	s.moveTo("Occurrence 2 of 2 · 2 effects at other times")
	s.press("enter", "j", "enter")
	if got := effects(); !slices.Equal(got, []string{"early", "indirect"}) {
		t.Errorf("the first occurrence led to %v:\n%s", got, s.text())
	}
}

func TestIncidents_EffectJoinsTheCauseThatOverlapsIt(t *testing.T) {
	first, second := findingAt("cause", "", 1), findingAt("cause", "", 5)
	second.Nodes = []string{"ctrl2"}
	list := screenWith(t, first, second, findingAt("effect", "cause", 5)).m.incidents()
	if a, b := list.all[0].countEffects(), list.all[1].countEffects(); a != 0 || b != 1 {
		t.Errorf("the incidents have %d and %d effects, want 0 and 1", a, b)
	}
}

func TestIncidents_CircularCausesStayReachable(t *testing.T) {
	s := screenWith(t, findingAt("lead", "", 1), findingAt("a", "b", 1), findingAt("b", "a", 1))
	s.moveTo("Title of b")
	s.press("enter")
	s.moveTo("Title of a")
}

func TestIncidentList_LeavesRoomForTheExplanation(t *testing.T) {
	var all []diagnosis.Diagnosis
	for i := range 40 {
		d := findingAt("rule", "", i)
		d.Title, d.Summary = fmt.Sprintf("Title %d", i+1), fmt.Sprintf("Summary %d.", i+1)
		all = append(all, d)
	}
	s := screenWith(t, all...)
	for i := range all {
		if got := s.text(); !strings.Contains(got, all[i].Summary) || !strings.Contains(got, fmt.Sprintf("» %2d ●", i+1)) {
			t.Fatalf("incident %d is not shown with its explanation:\n%s", i+1, got)
		}
		s.press("J")
	}
	s.press("g")
	s.moveTo("37 more incidents")
	s.press("enter")
	s.moveTo("Title 40")
	if s.press("enter"); !strings.Contains(s.text(), "Summary 40.") {
		t.Errorf("Enter does not fold the list again:\n%s", s.text())
	}
}

func TestChain_EffectOpensAsAFinding(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	s.moveTo("Writes failed")
	s.press("enter")
	s.moveTo("Explanation and steps")
	if s.press("enter"); s.m.answer.finding.ID != "write-failed" {
		t.Errorf("Enter selects %s", s.m.answer.finding.ID)
	}
	if s.press("esc"); s.m.answer.finding.ID != "quorum-lost" {
		t.Errorf("Esc returns to %s", s.m.answer.finding.ID)
	}
}

func TestOccurrences_ShowTheirOwnErrors(t *testing.T) {
	d := findingAt("a", "", 1, 5)
	d.Title, d.SharedTitle = "Refresh failed: timed out", "Refresh failed"
	d.Occurrences[0].Title, d.Occurrences[1].Title = "Refresh failed: DNS lookup failed", d.Title
	s := screenWith(t, d)
	s.moveTo("Occurrence 2 of 2")
	s.press("enter")
	if got := s.text(); !strings.Contains(got, "for 1m · DNS lookup failed") {
		t.Errorf("the first occurrence lacks its error:\n%s", got)
	}
	if got := during(&d, d.Occurrences[0]).Title; got != d.Occurrences[0].Title {
		t.Errorf("the first occurrence has the title %q", got)
	}
}

func TestLaneRole_AgreesWithTheLane(t *testing.T) {
	s := &diagnosis.NodeState{Role: "running", Links: []diagnosis.Link{{Peer: "er", Up: "no", Lost: sampleTime(10)}}}
	for want, cuts := range map[string][]diagnosis.DownLink{
		"running":           {{Peer: "er", From: sampleTime(1), To: sampleTime(2)}},
		"1 connection down": {{Peer: "er", From: sampleTime(10), To: sampleTime(20)}},
	} {
		if got := laneRole(s, cuts, 20); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The commands have the time of the reported occurrence.
func TestAnswer_StepsNameTheirOccurrence(t *testing.T) {
	d := findingAt("cause", "", 1, 3)
	d.Remediation = []diagnosis.Step{{Do: "Read the log."}}
	s := screenWith(t, d)
	s.moveTo("Occurrence 2 of 2")
	if s.press("enter", "j", "enter"); !strings.Contains(s.text(), "Next steps for the occurrence at 22:36:00") {
		t.Error(s.text())
	}
}

func TestSearch_TimeOfDayNamesItsDay(t *testing.T) {
	s := screenWith(t, findingAt("cause", "", 1, 50))
	if s.press("2", "/", "03:04", "enter"); !strings.Contains(s.text(), "no matches for 03:04 on 2") {
		t.Error(s.text())
	}
}

// setOccurrences gives d some occurrences, and the status and times of the last.
func setOccurrences(d *diagnosis.Diagnosis, all []diagnosis.Occurrence) {
	last := all[len(all)-1]
	d.Occurrences, d.Status, d.From, d.Until = all, last.Status, last.From, last.Until
}
