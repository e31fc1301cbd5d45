package query

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// subjectsCalled returns the subjects that a word identifies.
func (known Names) subjectsCalled(word string) (found []diagnosis.Subject) {
	names := known.withNodesCalled(word)
	for _, s := range known.Subjects {
		if s.IsCalled(word) || s.Logged && slices.Contains(names, s.Name) {
			found = append(found, s)
		}
	}
	if found == nil && slices.Contains(known.Nodes, word) {
		return []diagnosis.Subject{{Name: word, Logged: true}}
	}
	return found
}

// idsOf returns the IDs of the subjects whose names are wanted.
func (known Names) idsOf(isWanted func(name string) bool) (ids []string) {
	for _, s := range known.Subjects {
		if isWanted(s.Name) {
			ids = append(ids, s.IDs...)
		}
	}
	return ids
}

// subjectTerm returns a term for the lines that some subjects logged, or that mention one by any of its identifiers.
func subjectTerm(subjects []diagnosis.Subject) Term {
	t := Term{isVerbatim: true}
	var names, patterns []string
	var words [][]byte
	for _, s := range subjects {
		names = append(names, s.Name)
		if s.Logged {
			t.ownNodes = append(t.ownNodes, s.Name)
		}
		for _, word := range s.Words() {
			patterns = append(patterns, regexp.QuoteMeta(word))
			if !mentionsAny([]byte(word), words) { // a hostname often contains the name
				words = append(words, []byte(word))
			}
		}
	}

	t.Description = "about " + strings.Join(names, " or ")
	if t.ownNodes != nil {
		t.Description = "by or " + t.Description
	}
	t.highlight = strings.Join(patterns, "|")
	t.matchLine = func(line, _ []byte) bool { return mentionsAny(line, words) }
	return t
}

// parseSubjectTerm parses about=NAME, or alternatives of which some identify a subject. It reports whether s is either.
func parseSubjectTerm(s string, known Names) (Term, bool) {
	if name, ok := strings.CutPrefix(s, "about="); ok && strings.Trim(name, `"`) != "" {
		name = strings.Trim(name, `"`)
		if found := known.subjectsCalled(name); found != nil {
			return subjectTerm(found), true
		}
		return subjectTerm([]diagnosis.Subject{{Name: name}}), true
	}

	var subjects []diagnosis.Subject
	var texts []string // a service may be named after an ordinary word, which still matches as text
	for word := range strings.SplitSeq(s, "|") {
		subjects = append(subjects, known.subjectsCalled(word)...)
		if word != "" && !slices.Contains(known.Nodes, word) {
			texts = append(texts, word)
		}
	}
	if subjects == nil || s[0] == '/' {
		return Term{}, false
	}

	t := subjectTerm(subjects)
	if text, err := parseTextTerm(strings.Join(texts, "|")); texts != nil && err == nil {
		mentions := t.matchLine
		t.matchLine = func(line, low []byte) bool { return mentions(line, low) || text.matchLine(line, low) }
		t.highlight += "|" + text.highlight
		t.isVerbatim = false
	}
	return t, true
}

// mentionsAny reports whether line has one of the words, other than as a part of a longer name.
func mentionsAny(line []byte, words [][]byte) bool {
	for _, word := range words {
		for from := 0; len(word) > 0; {
			i := bytes.Index(line[from:], word)
			if i < 0 {
				break
			}
			start := from + i
			startsName := !continuesName(line, start-1, -1) || endsWithEscape(line[:start])
			from = start + len(word)
			if startsName && !continuesName(line, from, 1) {
				return true
			}
		}
	}
	return false
}

// endsWithEscape reports whether text ends with a JSON escape such as \u003e.
func endsWithEscape(text []byte) bool {
	return bytes.HasPrefix(text[max(0, len(text)-len(`\u003e`)):], []byte(`\u00`))
}

// continuesName reports whether a name goes on at line[i], in the direction of step.
func continuesName(line []byte, i, step int) bool {
	inLine := func(i int) bool { return i >= 0 && i < len(line) }
	if inLine(i) && (line[i] == '-' || line[i] == '_') { // router-1 goes on in router-1-east
		i += step
	}
	if !inLine(i) {
		return false
	}
	letter := line[i] | 0x20
	return letter >= 'a' && letter <= 'z' || line[i] >= '0' && line[i] <= '9'
}

// About returns a query for the lines that a subject logged or that mention it.
func About(s diagnosis.Subject) *Query {
	t := subjectTerm([]diagnosis.Subject{s})
	t.Text = "about=" + s.Name
	if strings.Contains(s.Name, " ") {
		t.Text = `about="` + s.Name + `"`
	}
	return &Query{Text: t.Text, Terms: []Term{t}}
}

// Mentions reports whether a text has one of the words, other than as a part of a longer name.
func Mentions(text string, words ...string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return mentionsAny([]byte(text), [][]byte{[]byte(w)}) })
}
