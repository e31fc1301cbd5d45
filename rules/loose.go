package rules

import (
	"strings"
	"unicode"

	"zlog/internal/data/event"
)

// Output from a shell, a package script or systemd often names the cause, although it is not a log record; see
// event.Event.Loose. But such text may also be someone's notes, which use the same words. So a signature matches it
// only if the message is long and stands alone rather than inside a sentence:
//
//	start.sh: line 24: source: /boot/zrok2-bootstrap.bash: is a directory        matches
//	unable to create share (unable to load environment; did you 'zrok enable'?)  matches
//	Does anybody know whether no route to host has to do with it?                does not match
//
// As in a record, a text may end inside a word: "Killed process %s (ziti" matches the kill of ziti-edge-tunne.
//
// A user who writes a signature for such a line knows what it is, so none of this restricts their signatures.

// The characters that may precede and follow a standalone message: the end of a log prefix or a path, and the rest of
// an error chain.
const standalonePrefixes, standaloneSuffixes = ":;|]>()=-/\"'`", ":()[,.;\"'`\\"

// minStandaloneTextLen is the number of literal characters that a message needs to match outside a log record. After a
// level, as commands print it, fewer are enough:
//
//	ERROR   failed to enroll: Post "https://…": EOF
const minStandaloneTextLen = 18

// matchNonRecordText matches text that is not a log record and returns the number of matches.
func (m *Matcher) matchNonRecordText(e *event.Event) int {
	if e.Command() == "" && strings.Contains(e.Text, "\n") {
		whole := *e // undo a terminal's line wrapping
		whole.Text = strings.Join(strings.Fields(e.Text), " ")
		whole.Msg = whole.Text
		whole.Marked = false
		e = &whole
	}

	switch {
	case m.set.hasUserSignatures:
		return m.matchUserText(e, m.matchRecord(e))
	case e.Command() != "":
		return m.matchRecord(e)
	}
	return m.matchTexts(e, 0)
}

// testsFieldsOf reports whether the conditions of sig apply to e. A command's output is nobody's notes.
func (sig *Signature) testsFieldsOf(e *event.Event) bool {
	return !e.Loose || sig.matchesAnyWriter() || e.Command() != ""
}

// matchesAnyWriter reports whether sig is a user's rule that is not limited to one of OpenZiti's programs.
func (sig *Signature) matchesAnyWriter() bool {
	return !sig.builtin && (sig.Program == "" || sig.Program == "deployment")
}

// matchUserText adds the user's signature with the longest text that occurs anywhere in e. n is the number of matches
// so far, and the result is the new number.
func (m *Matcher) matchUserText(e *event.Event, n int) int {
	var best *messagePattern
	m.found = m.set.messages().texts.Find(string(m.shaper.Shape(e.Msg)), m.found[:0])
	for _, h := range m.found {
		p := m.pattern(h.Owner)
		isCandidate := m.set.Signatures[p.signature].matchesAnyWriter() && (!p.generic || n == 0)
		isLongest := best == nil || p.size > best.size
		if isCandidate && isLongest && containsParts(e.Msg, p.parts, false) {
			best = p
		}
	}
	if best == nil {
		return n
	}

	sig := m.set.Signatures[best.signature]
	if m.hasMatched(sig, n) || anyHolds(sig.Unless, e) || !strings.Contains(e.Text, best.panic) {
		return n
	}
	return m.add(sig, -1-best.index, e, n)
}

// standsAlone reports whether the message occurs on its own in text that is not a log record.
func (p *messagePattern) standsAlone(text string) bool {
	if p.isErrorOfExit(text) || p.isAboutUnit(text) {
		return true
	}

	level, rest, _ := strings.Cut(text, " ")
	if event.ParseLevel(level) >= event.LevelWarning && level == strings.ToUpper(level) {
		text = strings.TrimLeft(rest, " ")
	} else {
		level = ""
	}

	// Without a level such as ERROR before it, only a long text is distinctive enough.
	isTooShort := p.short || level == "" && p.size < minStandaloneTextLen
	if isTooShort || p.generic || p.frames != nil {
		return false
	}

	from, to, ok := findParts(text, p.parts)
	if !ok {
		return false
	}

	before := strings.TrimRight(text[:from], " ")
	after := strings.TrimLeft(strings.TrimLeftFunc(text[to:], isWordRune), " ")
	startsAtBoundary := before == "" || strings.IndexByte(standalonePrefixes, before[len(before)-1]) >= 0
	endsAtBoundary := after == "" || strings.IndexByte(standaloneSuffixes, after[0]) >= 0
	return startsAtBoundary && endsAtBoundary
}

// isErrorOfExit reports whether the message is all that precedes the reason in the error with which zrok exits. That
// form is distinctive even if the message is short:
//
//	[ERROR]: agent aborted (listen unix …)
func (p *messagePattern) isErrorOfExit(text string) bool {
	rest, isLabeled := strings.CutPrefix(text, "[ERROR]: ")
	message, _, hasReason := strings.Cut(rest, " (")
	return isLabeled && hasReason && p.program == "zrok" && len(p.parts) == 1 && p.parts[0] == message
}

// isAboutUnit reports whether the text begins with the message, in which systemd names a unit after a short verb:
//
//	Started edge.service - Edge router.
func (p *messagePattern) isAboutUnit(text string) bool {
	return len(p.parts) > 1 && strings.HasPrefix(p.parts[1], ".service") && strings.HasPrefix(text, p.parts[0])
}

// isWordRune reports whether r can be part of a word or a name, such as ziti-router or ZITI_HOME.
func isWordRune(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_'
}
