package cmd

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/tui"
)

// The logs end with failed dials, which the only finding has nothing to do with.
func TestTUI_IgnoredFindingDoesNotHideFailingDials(t *testing.T) {
	t.Parallel()
	_, l, last := loadTUI(t, false, nil, filepath.Join("testdata", "unrelated-finding"))
	reanalyze := func() (tui.Update, error) { return l.Reanalyze(t.Context()) }
	s := newTUIDriver(t, l, last, tui.Options{Accept: l.Accept, Reanalyze: reanalyze})
	s.resize(100, 30)
	headline, _, _ := strings.Cut(s.text(), "\n")

	s.press("i", "enter")
	got, _, _ := strings.Cut(s.text(), "\n")
	if got == headline || !strings.Contains(got, "no terminators") {
		t.Errorf("the headline does not name the failing dials:\n%s", s.text())
	}
	if !strings.Contains(s.text(), "Next steps") {
		t.Errorf("the steps of the text answer are missing:\n%s", s.text())
	}
	if s.press("esc"); !strings.HasPrefix(s.text(), headline) {
		t.Errorf("Esc does not restore the finding:\n%s", s.text())
	}
}
