package rules

import (
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// A reference to a former ID applies to every signature that replaced it.
func TestLoad_ResolvesFormerIDs(t *testing.T) {
	s := loadWithBase(t, `
signatures:
  - {id: door-open, was: [door], title: Open, category: site, severity: info, texts: [the door is open now], capture: [door]}
  - {id: door-shut, was: [door], title: Shut, category: site, severity: info, texts: [the door is shut now], capture: [door]}`, `
signatures:
  - {id: door, severity: error}
diagnoses:
  - id: site-doors
    title: Doors
    kind: fault
    severity: warning
    summary: A door moved.
    cause: Somebody.
    when: [{confidence: likely, steps: [{see: door, at: node, where: {door: "!"}}]}]`)

	for _, id := range []string{"door-open", "door-shut"} {
		if sig := s.Signature(id); sig.Severity != "error" || sig.Title == "" || sig.ID != id {
			t.Errorf("%s: %+v", id, sig)
		}
	}
	if got := s.Diagnosis("site-doors").When[0].Clauses[0].See; strings.Join(got, " ") != "door-open door-shut" {
		t.Errorf("see %v", got)
	}
	for pattern, want := range map[string]string{"door": "door-open door-shut", "door*": "door*", "*oor": "door-open door-shut", "gate": ""} {
		if got := strings.Join(s.CurrentPatterns(pattern), " "); got != want {
			t.Errorf("%s stands for %q, want %q", pattern, got, want)
		}
	}

	s = loadWithBase(t, `signatures: [{id: door-open, was: [door], title: Open, category: site, severity: info, texts: [the door is open now]}]`, "disable: [door]")
	if n := len(s.Match(&event.Event{Msg: "the door is open now", Text: "the door is open now"})); n != 0 {
		t.Errorf("%d matches of a disabled signature", n)
	}
}

func TestLoad_QuotesFormerID(t *testing.T) {
	s := loadWithBase(t,
		`signatures: [{id: door-open, aliases: [door], title: Open, severity: info, texts: [the door is open now]}]`,
		`signatures: [{id: site-door, title: Door, severity: error, when: [{msg: '{quote:door}'}]}]`)
	if when := s.Signature("site-door").When; len(when) != 1 || when[0].Fields[0].Text != "the door is open now" {
		t.Errorf("when is %v", when)
	}
}
