package redact

import "strings"

// A list of arguments in brackets may span lines, as in Compose files and the output of docker inspect:
//
//	args: ["edge", "login",
//	  "-p", "hunter2"]

// itemsFragment matches the items on one line of a list, up to any comment. An unquoted item has no ": ", which keeps
// the fields of an object and most log lines out.
const (
	flowItemFragment = `(?:` + quotedItemFragment + `|[^\s,\[\]{}"'#](?:[^\s,\[\]:]|:[^\s,\[\]]| +[^\s,\[\]#])*)`
	itemsFragment    = `([\s,]*(?:` + flowItemFragment + `\s*,\s*)*` + flowItemFragment + `?)\s*`
)

var (
	listOpeningPattern      = newLazyRegexp(`\[` + itemsFragment + `(?:#.*)?$`)
	listContinuationPattern = newLazyRegexp(`^` + itemsFragment + `(\]|#|$)`)
)

// continueBrackets updates the stream's state with line. If line is part of a list in brackets that spans lines, it
// returns the earlier items and those of line, as the words of a shell.
func (s *Stream) continueBrackets(line string) (earlier, items string) {
	if s.bracketed == "" && !mayOpenList(line) {
		return "", ""
	}

	text := strings.TrimSuffix(commandText(line), `\`) // as in a Dockerfile
	earlier = s.bracketed[max(0, len(s.bracketed)-maxCommandBytes):]
	s.bracketed = ""

	if m := listContinuationPattern.get().FindStringSubmatch(text); m != nil && earlier != "" {
		items = joinListedWords(m[1])
		if m[2] != "]" {
			s.bracketed = earlier + items
		}
		return earlier, items
	}
	if m := listOpeningPattern.get().FindStringSubmatch(text); m != nil {
		items = joinListedWords(m[1])
		s.bracketed = " " + items
	}
	return " ", items
}

// mayOpenList is a fast test that holds for a line that leaves a list open, even within Docker's JSON.
func mayOpenList(line string) bool {
	if strings.HasSuffix(line, "}") {
		return strings.HasPrefix(line, `{"log":`) && (strings.Contains(line, `,\n"`) || strings.Contains(line, `[\n"`))
	}

	if _, items, ok := strings.Cut(line[strings.LastIndexByte(line, ']')+1:], "["); ok && strings.Contains(items, ",") {
		return true
	}

	endsOpen := func(text string) bool {
		return hasAnySuffix(strings.TrimRight(text, " \t\r\\"), ",", "[") && strings.Contains(text, "[")
	}
	beforeComment, _, hasComment := strings.Cut(line, "#")
	return endsOpen(line) || hasComment && endsOpen(beforeComment)
}
