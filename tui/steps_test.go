package tui

import (
	"fmt"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestCopyCommand_ShowsItWithItsWarning(t *testing.T) {
	for _, keys := range []string{"y c", "2 y c", "G y c", "s y", "s y c", "s Y", "s enter"} {
		for _, sentences := range []int{1, 200} {
			s := newTestScreen(t, 80, 16)
			s.m.answer.finding.Remediation[0].Do = strings.Repeat("Rebuild it. ", sentences)
			s.m.setResult(s.m.result)
			for key := range strings.FieldsSeq(keys) {
				_ = s.text()
				s.press(key)
			}
			if got := s.onlyFileContent(); !strings.HasSuffix(got, "\nziti rebuild\n") {
				t.Errorf("%s copied %q", keys, got)
			}
			if !strings.Contains(s.text(), "▌   Warning: data may be lost.\n      ziti rebuild") {
				t.Errorf("%s does not show the warning and the command:\n%s", keys, s.text())
			}
		}
	}
}

func TestCopyCommand_NextKeyKeepsItsMeaning(t *testing.T) {
	s := newTestScreen(t, 80, 24)
	if s.press("s", "y", "j"); s.m.answer.currentItem().step.Number != 2 {
		t.Errorf("j does not select the next step:\n%s", s.text())
	}
	if s.press("y", "f"); !strings.Contains(s.m.note, "the finding") {
		t.Errorf("y f does not copy the finding: %s", s.m.note)
	}
}

func TestPlan_ProcedureOpensInPlace(t *testing.T) {
	d := findingAt("cause", "", 1)
	d.Remediation = []diagnosis.Step{
		diagnosis.Step{Do: "Wait."}.WithCase("it is starting"), diagnosis.Step{Do: "Continue."}.WithCase(diagnosis.Otherwise),
	}
	recipe := &diagnosis.Recipe{ID: "recipe-rejoin", Title: "Rejoin the node"}
	for i := range 9 {
		d.Remediation = append(d.Remediation, diagnosis.Step{Do: "Run it.", Command: fmt.Sprint("part ", i+1), Recipe: recipe})
	}
	d.Remediation = diagnosis.HeadRecipes(append(d.Remediation, diagnosis.Step{Do: "Confirm it."}))
	s := screenWith(t, d)
	if s.press("s", "jjj"); !strings.Contains(s.text(), "▌   ▸ 9 steps") || strings.Contains(s.text(), "part 1") {
		t.Fatalf("the procedure is not folded:\n%s", s.text())
	}
	if s.press("enter", "jj", "y"); s.onlyFileContent() != "part 2\n" {
		t.Errorf("copied %q", s.onlyFileContent())
	}
	if s.press("h", "h", "j"); s.m.answer.currentItem().step.Text != "Confirm it." {
		t.Errorf("the plan does not continue below the procedure:\n%s", s.text())
	}
}

// screenWithChoice shows a plan whose step 1 is a choice, and whose step 2 has two parts.
func screenWithChoice(t *testing.T) *testScreen {
	t.Helper()
	part := diagnosis.Step{Do: "Run it.", Level: 1}
	s := newTestScreen(t, 80, 24)
	s.m.answer.finding.Remediation = []diagnosis.Step{
		diagnosis.Step{Do: "Wait."}.WithCase("it is starting"), diagnosis.Step{Do: "Start it."}.WithCase(diagnosis.Otherwise),
		{Do: "Reset it."}, part, part, {Do: "Confirm it."},
	}
	s.m.setResult(s.m.result)
	s.press("s")
	_ = s.text() // drawing gives the page its height
	return s
}

func TestMarkStep_FollowsThePlan(t *testing.T) {
	s := screenWithChoice(t)
	for _, want := range []string{"1a", "2", "2.1", "2.2", "3", "3"} {
		s.press("m", " ")
		if got := s.m.answer.currentItem().step.Position.Label(); got != want {
			t.Fatalf("step %s is selected, want %s:\n%s", got, want, s.text())
		}
	}

	if s.press("m"); fmt.Sprint(s.m.answer.done) != "map[0:true 2:true 3:true 4:true]" {
		t.Errorf("done: %v; want neither the other alternative nor the step that was marked twice", s.m.answer.done)
	}
}

func TestMarkStep_LastsUntilThePlanChanges(t *testing.T) {
	s := screenWithChoice(t)
	s.press("m", "m", "2", "1")
	if s.m.setResult(s.m.result); !strings.Contains(s.text(), "a. ✔") {
		t.Errorf("the same plan has lost its mark:\n%s", s.text())
	}

	s.m.answer.finding.Remediation[2].Do = "Reset another."
	if s.m.setResult(s.m.result); strings.Contains(s.text(), "a. ✔") {
		t.Errorf("another plan has the mark:\n%s", s.text())
	}
}

func TestPalette_QuitsFromAnyPage(t *testing.T) {
	for _, typed := range []string{"q", "quit"} {
		s := newTestScreen(t, 80, 24)
		if s.press("2", ":", typed, "enter"); !s.quit {
			t.Errorf(":%s does not quit", typed)
		}
	}
}
