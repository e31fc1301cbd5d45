package redact

import (
	"bytes"
	"cmp"
	"iter"
	"strings"
)

// Compose and Kubernetes give a command as a list of words:
//
//	args: ["edge", "login", "-u", "admin", "-p", "hunter2"]

const (
	quotedItemFragment = `(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')`
	itemFragment       = `(?:` + quotedItemFragment + `|[^\s,\[\]"'][^,\[\]]*)`
)

var (
	listItemPattern = newLazyRegexp(itemFragment)
	wordListPattern = newLazyRegexp(`\[ *` + itemFragment + `(?: *, *` + itemFragment + `)+[ ,]*\]`)
	// attachedFlagPattern matches the flag in --password=hunter2.
	attachedFlagPattern = newLazyRegexp(`^--?[a-z][a-z-]*=`)
)

// listedWords yields the items of list as the words of a shell. A word that is written at the offset yielded with it
// has its value where list has it.
func listedWords(list string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for _, span := range listItemPattern.get().FindAllStringIndex(list, -1) {
			at, word := itemAsWord(list[span[0]:span[1]])
			if !yield(span[0]+at, word) {
				return
			}
		}
	}
}

// itemAsWord returns an item of a list as the word of a shell, and the word's offset in item. A quoted word is never
// read as a flag, so only values that need quotes keep them.
func itemAsWord(item string) (at int, word string) {
	isQuoted := len(item) > 2 && isQuoteMark(item[0]) && item[len(item)-1] == item[0]
	if !isQuoted {
		return 0, item
	}

	quote, content := item[:1], item[1:len(item)-1]
	if !strings.ContainsAny(content, " \t\"'\\|;&") {
		return 1, content
	}
	flag := attachedFlagPattern.get().FindString(content)
	return 0, flag + quote + content[len(flag):] + quote
}

// joinListedWords returns the words of list, each followed by a blank.
func joinListedWords(list string) string {
	var words strings.Builder
	for _, word := range listedWords(list) {
		// The pattern for mysql's -phunter2 needs the flag outside the quotes.
		if strings.HasPrefix(word, `"-p`) || strings.HasPrefix(word, `'-p`) {
			word = "-p" + word[:1] + word[3:]
		}
		words.WriteString(word + " ")
	}
	return words.String()
}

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
		for at, word := range listedWords(list) {
			copy(command[at:], word)
		}
	}
	return string(commands)
}

// shellScriptPattern matches a command that ends where its script begins, such as "/bin/bash -ec ". A script that is
// run by its name, as in "login.sh -c", takes ordinary arguments.
var shellScriptPattern = newLazyRegexp(`(?:^|[ /])(?:ba|da|a|z)?sh (?:-[a-z]+ )*-[a-z]*c[a-z]* $`)

// continueList is continueCommand for a list with one word on each line, in YAML or as kubectl describes a container.
// It reports whether line is part of one.
func (s *Stream) continueList(line string) (earlier string, isListed bool) {
	item, isItem := cutBlockItem(line)
	isDescribedItem := s.describedIndent != "" && strings.HasPrefix(line, s.describedIndent)
	isScriptLine := isDescribedItem && strings.Contains(item, " ") && shellScriptPattern.get().MatchString(s.listed)

	switch {
	case isDescribedItem && s.listed != "" && !isScriptLine:
	case item == "args:" || item == "command:" || item == "entrypoint:":
		s.listed = cmp.Or(s.listed, " ") // the arguments may continue a command
		s.describedIndent = ""
		return "", true
	case item == "Args:" || item == "Command:":
		s.listed = cmp.Or(s.listed, " ")
		s.describedIndent = strings.Repeat(" ", len(line)-len(strings.TrimLeft(line, " "))+1)
		return "", true
	case !isItem || s.listed == "":
		s.listed = ""
		s.describedIndent = ""
		return "", false
	}

	_, word := itemAsWord(item)
	earlier = s.listed[max(0, len(s.listed)-maxCommandBytes):]
	s.listed = earlier + word + " "
	return s.r.relevantItems(earlier, word), true
}

// cutBlockItem returns line without its indentation and dash, and reports whether it is an item of a YAML list. It adds
// the closing quote that a truncated item lacks.
func cutBlockItem(line string) (item string, isItem bool) {
	item, isItem = strings.CutPrefix(strings.TrimSpace(line), "- ")
	if isItem && isQuoteMark(item[0]) && !strings.Contains(item[1:], item[:1]) {
		item += item[:1]
	}
	return item, isItem
}

func isQuoteMark(c byte) bool { return c == '"' || c == '\'' }
