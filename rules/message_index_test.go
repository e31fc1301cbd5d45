package rules

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
)

var varies = regexp.MustCompile(`%[+#]?[0-9.]*[a-zA-Z]`)

// eventFor returns the record that a program would log for a text.
func eventFor(sig *Signature, t *Text) *event.Event {
	msg := varies.ReplaceAllString(t.Text, "x7")
	e := &event.Event{Level: event.LevelError, Msg: msg, Program: sig.Program, File: t.File, Text: `{"level":"error","msg":"` + msg + `"}`}
	if t.Level != "" {
		e.Level = event.ParseLevel(t.Level)
	}
	if sig.Program == "deployment" || sig.Program == "common" {
		e.Program = ""
	}
	return e
}

// Each text of the pack must match its own signature, or another with the same text.
func TestPack_EveryTextMatches(t *testing.T) {
	set := loadPack(t)
	texts, lost := 0, 0
	for _, sig := range testscope.Sample(t, set.Signatures, 200) {
		if sig.Bug != nil && (len(sig.Frames) > 0 || sig.Panic != "") {
			continue // it also needs the stack trace
		}
		for i := range sig.Texts {
			texts++
			m := set.Meaning(eventFor(sig, &sig.Texts[i]))
			if m == nil || m.Signature == nil {
				lost++
				t.Errorf("%s: no signature matches %q", sig.ID, sig.Texts[i].Text)
			}
		}
	}
	if texts < testscope.Choose(200, 2500) {
		t.Errorf("only %d texts", texts)
	}
}

// A pasted stack may lack lines, and the log before it may come from a library that the program embeds.
func TestMatch_PartialStackTrace(t *testing.T) {
	set := loadPack(t)
	const stack = "panic: runtime error: invalid memory address or nil pointer dereference\n%s" +
		"github.com/charmbracelet/bubbletea.(*Program).Send(...)\n\t/x/tea.go:501\nmain.(*shareModel).Write(0xc0, {0xc1, 0x7, 0xc2})\n"
	for head, program := range map[string]string{"goroutine 7 [running]:\n": "sdk", "": "zrok"} {
		text := strings.Replace(stack, "%s", head, 1)
		e := &event.Event{Level: event.LevelPanic, Msg: "panic: runtime error", Text: text, Program: program}
		if !slices.ContainsFunc(set.Match(e), func(m *event.Match) bool { return m.Signature == "defect-zrok-174" }) {
			t.Errorf("header %q, program %s: the crash did not match", head, program)
		}
	}
}

func TestMeaning_LineTruncatedByPager(t *testing.T) {
	set := loadPack(t)
	for msg, known := range map[string]bool{
		"Could not copy config file [/srv/z.json] to backup config file, the con>": true,
		"Could not >": false,
		"Could not copy config file [/srv/z.json] to ba": false,
	} {
		e := &event.Event{Level: event.LevelError, Msg: msg, Text: msg, Program: "edge-tunnel"}
		if m := set.Meaning(e); (m != nil && m.Signature != nil) != known {
			t.Errorf("%q: matched = %v, want %v", msg, !known, known)
		}
	}
}
