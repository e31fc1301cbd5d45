package redact

import (
	"bytes"
	"cmp"
	"strings"
)

// Compose and Kubernetes give a command as a list of words:
//
//	args: ["edge", "login", "-u", "admin", "-p", "hunter2"]

const listItem = `(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s,\[\]"'][^\n,\[\]"']*)`

var (
	listItemPattern = newLazyRegexp(listItem)
	wordListPattern = newLazyRegexp(`\[\s*` + listItem + `(?:\s*,\s*` + listItem + `)+[\s,]*(?:\]|$)`)
	// attachedFlagPattern matches the flag in --password=hunter2.
	attachedFlagPattern = newLazyRegexp(`^--?[a-z][a-z-]*=`)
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
		copy(commands[span[0]:], itemsAsWords(strings.TrimSuffix(s[span[0]:span[1]], "]")))
	}
	return string(commands)
}

// itemsAsWords returns the items of list as the words of a shell, with every value at its offset in list. A quoted word
// is never read as a flag, so only the values that need quotes keep them.
func itemsAsWords(list string) []byte {
	words := bytes.Repeat([]byte{' '}, len(list))
	for _, span := range listItemPattern.get().FindAllStringIndex(list, -1) {
		item := list[span[0]:span[1]]
		if isQuoted := item[0] == '"' || item[0] == '\''; isQuoted && len(item) > 2 {
			quote, content := item[:1], item[1:len(item)-1]
			item = " " + content
			if strings.ContainsAny(content, " \t\"'\\|;&") {
				flag := attachedFlagPattern.get().FindString(content)
				item = flag + quote + content[len(flag):] + quote
			}
		}
		copy(words[span[0]:], item)
	}
	return words
}

// continueList is continueCommand for a YAML list with one word on each line. It reports whether line is part of one.
func (s *Stream) continueList(line string) (command string, isListed bool) {
	item, isItem := strings.CutPrefix(strings.TrimSpace(line), "- ")
	switch {
	case item == "args:" || item == "command:" || item == "entrypoint:":
		s.listed = cmp.Or(s.listed, " ") // the arguments may continue a command
		return "", true
	case !isItem || s.listed == "":
		s.listed = ""
		return "", false
	}

	if strings.HasPrefix(item, `"`) || strings.HasPrefix(item, "'") {
		item = strings.TrimSpace(string(itemsAsWords(item)))
	}
	s.listed = s.listed[max(0, len(s.listed)-maxCommandBytes):] + item + " "
	return s.listed + endOfCommand, true
}
