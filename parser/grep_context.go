package parser

import (
	"bufio"
	"bytes"
	"io"
	"path"
	"strconv"

	"zlog/internal/base/textutil"
)

// With -A, -B or -C, grep and ripgrep write a hyphen where a match has a colon, and "--" between groups of lines:
//
//	ctrl1.log-16-{"level":"info",…}
//	ctrl1.log:17:{"level":"error",…}
//	--
//
// A hyphen can also be part of a name, so only the group's match shows where the name ends.

const (
	grepSeparator     = "--"
	maxGrepGroupBytes = 4 << 20 // a longer group is converted in parts
)

var (
	// grepMatchPrefix matches "FILE:", "FILE:N:" and "N:".
	grepMatchPrefix = textutil.LazyRegexp(`^(?:(\d{1,10}):|((?:[A-Z]:\\)?[^\s:"{\[(]+):(?:(\d{1,10}):)?)`)

	// grepContextPrefix matches a name and a hyphen before a record that starts with a bracket.
	grepContextPrefix = textutil.LazyRegexp(`^[^\s:"{\[(]+-[{\[(]`)
)

// grepMatch is the prefix of a line that grep may have matched.
type grepMatch struct {
	file     string // empty if grep read only one
	numbered bool
	offset   int // the line number that grep printed, minus the index of the line in grep's output
}

// parseGrepMatch returns the prefix of the line with the given index, if it has the form of a match.
func parseGrepMatch(line []byte, index int) (grepMatch, bool) {
	const maxNameBytes = 255 // as a count in the pattern, this would make it many times slower
	word := line             // the pattern takes longer for a long line, even if it fails at once
	if end := bytes.IndexAny(line, " {"); end >= 0 {
		word = line[:end]
	}
	m := grepMatchPrefix().FindSubmatch(word)
	if m == nil || len(m[2]) > maxNameBytes {
		return grepMatch{}, false
	}
	if _, isTime := parseTimeOfDay(line[len(m[0])-len(m[3])-1:]); isTime && m[3] != nil { // a.log:09:14:07
		m[3] = nil
	}

	match := grepMatch{file: string(m[2])}
	if number, err := strconv.Atoi(string(m[1]) + string(m[3])); err == nil {
		match.numbered = true
		match.offset = number - index
	}
	return match, true
}

// prefixAt returns the prefix of the line with the given index in the group of m, with separator after each part.
func (m grepMatch) prefixAt(index int, separator byte) []byte {
	var prefix []byte
	if m.file != "" {
		prefix = append([]byte(m.file), separator)
	}
	if m.numbered {
		prefix = append(strconv.AppendInt(prefix, int64(m.offset+index), 10), separator)
	}
	return prefix
}

// isContext reports whether the line with the given index is context in the group of m.
func (m grepMatch) isContext(line []byte, index int) bool {
	return bytes.HasPrefix(line, m.prefixAt(index, '-'))
}

// hasGrepContext reports whether an input that starts with begin is the output of grep with context.
func hasGrepContext(begin []byte) bool {
	lines := bytes.Split(stripColors(begin), []byte("\n"))
	for i, line := range lines {
		m, ok := parseGrepMatch(line, i)
		if !ok {
			continue
		}
		for _, k := range []int{i - 1, i + 1} {
			if k >= 0 && k < len(lines) && m.isContext(lines[k], k) && !isMatchOfLongerName(lines[k], m) {
				return true
			}
		}
		for range contextByOffset(lines, i, m.file) {
			return true
		}
	}

	// The first match may come much later. The very first line may be the command.
	const minLines = 3
	if len(lines) <= minLines {
		return false
	}
	for _, line := range lines[1 : len(lines)-1] {
		if !looksLikeGrepContext(line) {
			return false
		}
	}
	return true
}

// isMatchOfLongerName reports whether line, which could be the context of m, could also be a match in a file such as
// "router-2" or "ctrl.log-20261122". The colon of a time, as in "ctrl.log-2026-11-22T19:32:09", ends no name.
func isMatchOfLongerName(line []byte, m grepMatch) bool {
	other, ok := parseGrepMatch(line, 0)
	if !ok || m.numbered { // the next line number is no accident
		return false
	}
	_, isTime := parseTimeOfDay(line[max(0, len(other.file)-len("19")):])
	return !isTime
}

// looksLikeGrepContext reports whether line starts with what could be the name of a log, and a hyphen.
func looksLikeGrepContext(line []byte) bool {
	word, _, _ := bytes.Cut(line[:min(len(line), maxPrefixBytes)], []byte(" "))
	if grepContextPrefix().Match(word) {
		return true
	}

	word, _, _ = bytes.Cut(word, []byte(":"))
	for i, c := range word {
		if c != '-' {
			continue
		}
		if isLogName(path.Base(string(word[:i]))) || bytes.HasPrefix(word, []byte("/var/log/")) {
			return !bytes.HasPrefix(line[len(word):], []byte(":")) || !isLogName(string(word)) // ctrl.log-20261122:
		}
	}
	return false
}

// grepContextReader gives each context line the prefix of a match.
type grepContextReader struct {
	reshapeReader
	lines *bufio.Reader
	index int        // of the next line
	last  *grepMatch // the match that explained the previous line, if its group continues
}

func newGrepContextReader(r io.Reader) io.Reader {
	g := &grepContextReader{lines: bufio.NewReader(r)}
	g.next = g.convertGroup
	return g
}

// convertGroup outputs the lines up to the next separator.
func (g *grepContextReader) convertGroup() error {
	var group [][]byte
	var err error
	ended := false
	for size := 0; size < maxGrepGroupBytes && err == nil && !ended; {
		var line []byte
		line, err = g.lines.ReadBytes('\n')
		line = stripColors(line)
		ended = string(bytes.TrimRight(line, "\r\n")) == grepSeparator
		group = append(group, line)
		size += len(line)
	}

	matches := map[grepMatch]bool{}
	for i, line := range group {
		if m, ok := parseGrepMatch(line, g.index+i); ok {
			matches[m] = true
			for prefix := range contextByOffset(group, i, m.file) {
				numbers := prefix[len(m.file):]
				copy(numbers, bytes.ReplaceAll(numbers, []byte("-"), []byte(":")))
			}
		}
	}
	if g.last != nil {
		matches[*g.last] = true
	}

	for _, line := range group {
		if m, ok := matchOfContext(line, g.index, matches); ok {
			copy(line, m.prefixAt(g.index, ':'))
			g.last = &m
		}
		g.out = append(g.out, line...)
		g.index++
	}
	if ended {
		g.last = nil
	}
	return err
}

// matchOfContext returns the match whose context is the line with the given index. The shortest name decides, because a
// context line such as "a.log-panic: …" looks like a match in a file with a longer name.
func matchOfContext(line []byte, index int, matches map[grepMatch]bool) (grepMatch, bool) {
	head := line[:min(len(line), maxPrefixBytes)]
	if end := bytes.IndexAny(head, " {"); end >= 0 {
		head = head[:end]
	}

	for end, c := range head {
		if end > 0 && c != '-' {
			continue
		}

		file := string(head[:end])
		digits, _, _ := bytes.Cut(bytes.TrimPrefix(head[end:], []byte("-")), []byte("-"))
		number, _ := strconv.Atoi(string(digits))
		for _, m := range []grepMatch{{file: file, numbered: true, offset: number - index}, {file: file}} {
			if matches[m] && m.isContext(line, index) {
				return m, true
			}
		}
	}
	return grepMatch{}, false
}
