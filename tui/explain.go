package tui

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// explanation says what a line means, always beneath the log or at its side: nobody has to ask for it. Beneath it is in brief:
// in so many letters, all for 0.
func (m *Model) explanation(id uint32, w, h, letters int) []string {
	if h < 2 {
		return nil
	}
	e := m.opt.Log.Events([]uint32{id})[0]
	k := m.meaning(id, &e)
	var parts [][]string
	says := m.sayings(&e, k)
	if w < narrow {
		letters = 0
	}
	if letters > 0 {
		says = shorten(says, w-margin-1, letters)
	}
	for _, t := range says {
		s := &sheet{m: m, w: w, ind: margin}
		s.para(t.label, t.text, t.style)
		parts = append(parts, s.lines)
	}
	return append([]string{m.explained(&e, k, w)}, squeeze(parts, h-1, w, m.g.dots)...)
}

// explained names the line, and says how many there are like it.
func (m *Model) explained(e *event.Event, k *Meaning, w int) string {
	title := m.place(e.Source, e.Line) + " " + m.g.dot + " " + levelName(e.Level)
	if k.Count == 1 {
		title += " " + m.g.dot + " once"
	} else if k.Count > 1 {
		title += " " + m.g.dot + " " + count(k.Count) + " times"
	}
	return m.heading(title, "", w)
}

func levelName(l event.Level) string {
	if l.String() == "" {
		return "no level"
	}
	return l.String()
}

// saying is a part of what is known of a line.
type saying struct {
	label, text string
	style       func(...string) string
}

// sayings gives all that is known of a line, what matters most first.
func (m *Model) sayings(e *event.Event, k *Meaning) []saying {
	plain := m.st.plain.Render
	proves, _ := m.proves(e)
	out := []saying{{"Means", k.Means, plain}}
	switch {
	case k.ID == "" && e.Level < event.LevelWarning && e.Level != event.LevelUnknown:
		out[0] = saying{"Means", "no warning; zlog has no rule about it", m.st.dim.Render}
	case k.ID == "":
		out[0] = saying{"Means", "nobody explained this line", m.st.dim.Render}
	case k.Title != "" && k.Title != proves && !strings.EqualFold(strings.TrimSuffix(k.Means, "."), k.Title):
		out[0].text = k.Title + ". " + k.Means
	}
	if k.ID != "" {
		out = append(out, saying{"Harmless?", m.harmless(k, e), plain})
	} else {
		out = append(out, saying{"Because", k.Because, plain})
	}
	out = append(out, saying{"Proves", proves, m.st.bold.Render})
	for i, c := range k.Causes[:min(3, len(k.Causes))] {
		out = append(out, saying{map[bool]string{true: "Why"}[i == 0], c, plain})
	}
	return out
}

// margin is the room for the labels of an explanation.
const margin = 12

// mostBrief is how many letters the explanation beneath the log may have: it is sent with each step of the cursor, and read in passing.
// Where the log need not scroll, that saves as much again. Enter shows all of it.
const (
	mostBrief = 140
	lessBrief = 300
)

// shorten leaves whole sentences out: the meaning gets most and what the others leave, in two rows, or four.
func shorten(all []saying, w, letters int) []saying {
	all = slices.Clone(all[:min(3, len(all))])
	room, rows := letters, 2*letters/mostBrief
	for i := len(all) - 1; i > 0; i-- {
		all[i].text = sentences(all[i].text, min(w*rows/2, letters*4/9, room-letters*4/9))
		room -= len(all[i].text)
	}
	for n := max(room, letters*5/8); ; n -= 10 { // words that go to the next row take room, too
		all[0].text = sentences(all[0].text, n)
		if len(wrap(all[0].text, w)) <= rows || n < w {
			return all
		}
	}
}

// sentences gives as many of a text's sentences as there is room for.
func sentences(text string, room int) string {
	if width(text) <= room {
		return text
	}
	end := 0
	for at := 0; at+2 < min(len(text), room); at++ {
		switch next := text[at+2]; {
		case text[at:at+2] == "; ":
			end = at
		case text[at:at+2] == ". " && (next < 'a' || next > 'z'):
			end = at + 1
		}
	}
	if end == 0 {
		text = cut(text, room)
		if at := strings.LastIndexByte(text, ' '); at > 0 { // between words
			text = text[:at] + "…"
		}
		return text
	}
	return text[:end]
}

// squeeze shows the first lines of each part in at most h lines: two of the first, one of the next two, and more of all, in
// their order, as there is room.
func squeeze(parts [][]string, h, w int, dots string) []string {
	shown := make([]int, len(parts))
	for _, least := range [][]int{{2, 1, 1}, nil} {
		for i, part := range parts {
			n := len(part)
			if least != nil {
				n = 0
				if i < len(least) {
					n = min(least[i], len(part))
				}
			}
			more := min(n-shown[i], h)
			shown[i] += more
			h -= more
		}
	}
	var out []string
	for i, part := range parts {
		out = append(out, part[:shown[i]]...)
		if n := len(out); shown[i] > 0 && shown[i] < len(part) {
			out[n-1] = ansi.Truncate(strings.TrimRight(out[n-1], " "), w-2, "") + dots
		}
	}
	return out
}

// harmless says whether a line is harmless here, and when it is elsewhere.
func (m *Model) harmless(k *Meaning, e *event.Event) string {
	proves, healed := m.proves(e)
	switch {
	case proves != "" && healed:
		return "It healed by itself."
	case proves != "" && e.Level < event.LevelWarning && e.Level != event.LevelUnknown:
		return "" // a part of the story that does not alarm
	case proves != "" && k.Harmless != "":
		return "Not here. Elsewhere: " + k.Harmless
	case proves != "":
		return "Not here."
	case k.Normal != "":
		return "Here, yes. " + k.Normal
	case k.Harmless == "" && e.Level >= event.LevelWarning:
		return "Nothing says so."
	}
	return k.Harmless
}

// meaning asks the rules once a line: the cursor stays where it is over many drawings.
func (m *Model) meaning(id uint32, e *event.Event) *Meaning {
	if m.meant != nil && m.meantOf == [2]int{int(id), m.changes} {
		return m.meant
	}
	k := &Meaning{}
	if m.opt.Meaning != nil {
		if got := m.opt.Meaning(e); got != nil {
			k = got
		}
	}
	for i := range m.result.Signatures {
		if s := &m.result.Signatures[i]; s.ID == k.ID && k.ID != "" {
			k.Count, k.Normal = s.Count, s.Normal
		}
	}
	for i := range m.result.Unrecognised {
		if u := &m.result.Unrecognised[i]; k.ID == "" && k.Template != "" && u.Template == k.Template {
			k.Count, k.Because = u.Count, u.Because
		}
	}
	m.meant, m.meantOf = k, [2]int{int(id), m.changes}
	return k
}

// proves names the findings that a line is evidence of, and says whether all of them healed by themselves.
func (m *Model) proves(e *event.Event) (titles string, healed bool) {
	var out []string
	healed = true
	for i := range m.result.Diagnoses {
		d := &m.result.Diagnoses[i]
		if slices.ContainsFunc(d.Evidence, func(v diagnosis.Evidence) bool { return v.Line == e.Line && v.Source == e.Source }) {
			out = append(out, d.Title)
			healed = healed && d.Role == diagnosis.Transient
		}
	}
	return strings.Join(out, "; "), healed
}
