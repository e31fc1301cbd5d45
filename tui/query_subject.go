package tui

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/event"
)

// subjectsCalled returns the subjects that a word identifies.
func (known knownNames) subjectsCalled(word string) (found []diagnosis.Subject) {
	for _, s := range known.subjects {
		if s.IsCalled(word) {
			found = append(found, s)
		}
	}
	if found == nil && slices.Contains(known.nodes, word) {
		return []diagnosis.Subject{{Name: word, Logged: true}}
	}
	return found
}

// subjectTerm returns a term for the lines that some subjects logged, or that mention one by any of its identifiers.
func subjectTerm(subjects []diagnosis.Subject) term {
	t := term{isVerbatim: true}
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
	t.description = "about " + strings.Join(names, " or ")
	if t.ownNodes != nil {
		t.description = "by or " + t.description
	}
	t.highlight = strings.Join(patterns, "|")
	t.matchLine = func(line, _ []byte) bool { return mentionsAny(line, words) }
	return t
}

// parseSubjectTerm parses about=NAME, or alternatives of which some identify a subject. It reports whether s is either.
func parseSubjectTerm(s string, known knownNames) (term, bool) {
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
		if word != "" && !slices.Contains(known.nodes, word) {
			texts = append(texts, word)
		}
	}
	if subjects == nil || s[0] == '/' {
		return term{}, false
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
			if from = start + len(word); !continuesName(line, start-1, -1) && !continuesName(line, from, 1) {
				return true
			}
		}
	}
	return false
}

// continuesName reports whether a name goes on at line[i], in the direction of step.
func continuesName(line []byte, i, step int) bool {
	if i >= 0 && i < len(line) && (line[i] == '-' || line[i] == '_') {
		i += step
	}
	if i < 0 || i >= len(line) {
		return false
	}
	letter := line[i] | 0x20
	return letter >= 'a' && letter <= 'z' || line[i] >= '0' && line[i] <= '9'
}

// possibleID matches the words that are long enough to be a generated ID.
var possibleID = regexp.MustCompile(`[\w.-]{8,}`)

// withNames returns a copy of e in which the known IDs are replaced by names.
func (m *Model) withNames(e *event.Event) *event.Event {
	if m.cachedNames == nil {
		m.cachedNames = map[string]string{}
		for _, s := range m.latest.Subjects {
			for _, id := range s.IDs {
				m.cachedNames[id] = s.Name
			}
		}
	}
	if len(m.cachedNames) == 0 {
		return e
	}
	nameOf := func(word string) string { return cmp.Or(m.cachedNames[word], word) }
	named := *e
	named.Msg = possibleID.ReplaceAllStringFunc(e.Msg, nameOf)
	named.Fields = slices.Clone(e.Fields)
	for i, f := range named.Fields {
		named.Fields[i].Value = possibleID.ReplaceAllStringFunc(f.Value, nameOf)
	}
	return &named
}
