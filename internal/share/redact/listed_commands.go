package redact

import (
	"bytes"
	"cmp"
	"strings"
)

// Compose and Kubernetes give a command as a list of words:
//
//	args: ["edge", "login", "-u", "admin", "-p", "hunter2"]

const listItem = `(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s,\[\]"'][^,\[\]"']*)`

var (
	listItemPattern = newLazyRegexp(listItem)
	wordListPattern = newLazyRegexp(`\[ *` + listItem + `(?: *, *` + listItem + `)+[ ,]*\]`)
)

// listsAsCommands returns a text in which each list of s is a command line, with every word at its offset in s. The
// rest is newlines. It returns "" if s has no list.
func listsAsCommands(s string) string {
	if !strings.Contains(s, "[") || !strings.Contains(s, ",") {
		return ""
	}
	lists := wordListPattern.get().FindAllStringIndex(s, -1)
	if len(lists) == 0 {
		return ""
	}

	commands := bytes.Repeat([]byte{'\n'}, len(s))
	for _, span := range lists {
		list, command := s[span[0]:span[1]-1], commands[span[0]:]
		copy(command, strings.Repeat(" ", len(list)))
		for _, item := range listItemPattern.get().FindAllStringIndex(list, -1) {
			from, to := item[0], item[1]
			isQuoted := list[from] == '"' || list[from] == '\''
			if isQuoted && to-from > 2 && !strings.ContainsAny(list[from+1:to-1], " \t\"'\\|;&") {
				from, to = from+1, to-1 // a shell's quoted word is never read as a flag
			}
			copy(command[from:], list[from:to])
		}
	}
	return string(commands)
}

// continueList is continueCommand for a YAML list with one word on each line. It reports whether line is part of one.
func (s *Stream) continueList(line string) (earlier string, isListed bool) {
	item, isItem := strings.CutPrefix(strings.TrimSpace(line), "- ")
	switch {
	case item == "args:" || item == "command:" || item == "entrypoint:":
		s.listed = cmp.Or(s.listed, " ") // the arguments may continue a command
		return "", true
	case !isItem || s.listed == "":
		s.listed = ""
		return "", false
	}

	if !strings.Contains(item, " ") {
		item = strings.Trim(item, `"'`)
	}
	earlier = s.listed[max(0, len(s.listed)-maxCommandBytes):]
	s.listed = earlier + item + " "
	return s.r.relevantItems(earlier, item), true
}
