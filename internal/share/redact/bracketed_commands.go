package redact

import "strings"

// A list of arguments in brackets may span lines, as in Compose files and the output of docker inspect:
//
//	args: ["edge", "login",
//	  "-p", "hunter2"]

// itemsFragment matches the items on one line of a list, up to any comment. An unquoted item has no ": ", which keeps
// the fields of an object and most log lines out.
const (
	flowItemFragment = `(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s,\[\]{}"'#](?:[^\s,\[\]:]|:[^\s,\[\]]| +[^\s,\[\]#])*)`
	itemsFragment    = `([\s,]*(?:` + flowItemFragment + `\s*,\s*)*` + flowItemFragment + `?)\s*`
)

var (
	listOpeningPattern      = newLazyRegexp(`\[` + itemsFragment + `(?:#.*)?$`)
	listContinuationPattern = newLazyRegexp(`^` + itemsFragment + `(\]|#|$)`)
)

// continueBrackets is continueCommand for a list in brackets. It returns "" until the list has a flag or the name of a
// command that takes a secret.
func (s *Stream) continueBrackets(line string) string {
	if s.bracketed == "" && !mayOpenList(line) {
		return ""
	}

	text := strings.TrimSuffix(commandText(line), `\`) // as in a Dockerfile
	earlier := s.bracketed
	s.bracketed = ""

	words := ""
	if m := listContinuationPattern.get().FindStringSubmatch(text); m != nil && earlier != "" {
		words = earlier + string(itemsAsWords(m[1])) + " "
		if m[2] != "]" {
			s.bracketed = shortenCommand(words)
		}
	} else if m := listOpeningPattern.get().FindStringSubmatch(text); m != nil {
		words = " " + string(itemsAsWords(m[1])) + " "
		s.bracketed = shortenCommand(words)
	}

	if !strings.Contains(words, " -") && s.r.keywordCandidates(s.r.commandNames, words) == 0 {
		return ""
	}
	return words + endOfCommand
}

// mayOpenList is a fast test that holds for a line that leaves a list open, even within Docker's JSON.
func mayOpenList(line string) bool {
	if strings.HasSuffix(line, "}") {
		return strings.HasPrefix(line, `{"log":`) && (strings.Contains(line, `,\n"`) || strings.Contains(line, `[\n"`))
	}

	endsOpen := func(text string) bool {
		return hasAnySuffix(strings.TrimRight(text, " \t\r\\"), ",", "[") && strings.Contains(text, "[")
	}
	beforeComment, _, hasComment := strings.Cut(line, "#")
	return endsOpen(line) || hasComment && endsOpen(beforeComment)
}
