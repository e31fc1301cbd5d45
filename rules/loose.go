package rules

import (
	"strings"

	"zlog/internal/event"
)

// What a shell, a package or systemd wrote between the records of a log, or instead of a log, often names the cause; see event.Event.Loose.
// But it is anybody's text: notes of whoever opened the ticket hold the same words. So it tells nothing of the cluster's story, and a text
// explains it only if it is long and stands there as somebody's whole say, not in the midst of a sentence:
//
//	start.sh: line 24: source: /boot/zrok2-bootstrap.bash: is a directory      explained
//	unable to create share (unable to load environment; did you 'zrok enable'?)  explained
//	Does anybody know whether no route to host has to do with it?              not

// What may stand before and after a whole say: the prefix of a log, a path, the rest of a chain of errors.
const beforeSay, afterSay = ":|]>()=-/\"'`", ":()[,.;\"'`\\"

// looseText is how many constant letters a text needs there; after a level, as commands print it, a short text is enough:
//
//	ERROR   failed to enroll: Post "https://…": EOF
const looseText = 18

// matchLoose is Match for text that is no log record.
func (m *Matcher) matchLoose(e *event.Event) int {
	if !strings.Contains(e.Text, "\n") {
		return m.explain(e, 0)
	}
	whole := *e // a terminal broke it into lines
	whole.Text = strings.Join(strings.Fields(e.Text), " ")
	whole.Msg = whole.Text
	return m.explain(&whole, 0)
}

// saysLoose says whether the statement is somebody's whole say in text that is no log record.
func (st *statement) saysLoose(text string) bool {
	level, said, _ := strings.Cut(text, " ")
	if event.ParseLevel(level) >= event.LevelWarning && level == strings.ToUpper(level) {
		text = strings.TrimLeft(said, " ")
	} else {
		level = ""
	}
	if st.short || level == "" && st.size < looseText || st.weak || st.frames != nil {
		return false
	}
	from, to, ok := find(text, st.parts)
	if !ok {
		return false
	}
	before, after := strings.TrimRight(text[:from], " "), strings.TrimLeft(text[to:], " ")
	return (before == "" || strings.IndexByte(beforeSay, before[len(before)-1]) >= 0) && (after == "" || strings.IndexByte(afterSay, after[0]) >= 0)
}
