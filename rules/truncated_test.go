package rules

import (
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

// The start of a known message must never be taken for a different one.
func TestMatchTruncated_NeverChoosesAnotherRule(t *testing.T) {
	set := loadPack(t)
	m, matched := set.Matcher(), 0
	for _, sig := range testscope.Sample(t, set.Signatures, 150) {
		if sig.Bug != nil { // the general rule for its message answers instead
			continue
		}
		for _, text := range sig.messages() {
			whole := strings.Join((&Text{Text: text}).literalParts(), "7")
			cut := whole[:len(whole)*2/3] + truncationMarker
			e := &event.Event{Level: event.LevelError, Msg: cut, Text: cut, Program: sig.Program}
			i := m.matchTruncated(e)
			if i < 0 || m.selectText(e).best.messagePattern != nil {
				continue
			}
			matched++
			e.Msg, e.Text = whole, whole
			best := m.selectText(e).best.messagePattern
			if got := set.Signatures[i]; got != sig && (best == nil || best.signature != i) {
				t.Errorf("%q is from %s, but matches %s", cut, sig.ID, got.ID)
			}
		}
	}
	if t.Logf("%d truncated messages matched", matched); matched < 100 {
		t.Error("too few truncated messages are recognized")
	}
}

func TestMatchTruncated_NeedsDistinguishingWords(t *testing.T) {
	m := loadPack(t).Matcher()
	for _, c := range []struct {
		level event.Level
		msg   string
		want  bool
	}{
		{event.LevelUnknown, "Changing to the requested working direc>", false}, // it may have succeeded
		{event.LevelError, "Changing to the requested working direc>", true},
		{event.LevelError, "Main process exited, code=killed, status=>", false}, // the code is lost
		{event.LevelError, "Failed to load environment files: >", false},        // the error is lost
		{event.LevelError, "Failed to set up spe>", false},                      // most of the message is lost
		{event.LevelWarning, "leadership transfer to preferred>", false},        // two rules fit
		{event.LevelUnknown, "Failed to set up special execution direct>", true},
	} {
		if got := m.matchTruncated(&event.Event{Level: c.level, Msg: c.msg, Text: c.msg}) >= 0; got != c.want {
			t.Errorf("%s %q: matched = %v", c.level, c.msg, got)
		}
	}
}
