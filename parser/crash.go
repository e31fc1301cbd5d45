package parser

import (
	"bytes"
	"slices"
)

// crashBuffer holds lines that may start a crash dump behind a prefix that has not been learned yet. Any program may
// print "panic: no file" in the middle of a line, so only the stack traces that follow confirm a crash.
type crash struct {
	lines [][]byte
	metas []meta

	again bool // the buffered lines are being replayed
}

// maxCrashHeaderLines is the number of lines allowed between the reason for a crash and its first stack trace.
const crashLines = 12

// detectPrefixedCrash buffers an unrecognized line that may belong to a crash dump. At the first goroutine header it
// learns the prefix and replays the buffered lines. It reports whether it has processed p.
func (a *account) suspect(p []byte, m *meta) bool {
	x := &a.crash
	if x.again { // a line is replayed only once
		return false
	}
	at := crashBegins(p)
	if at > 0 && isGoroutine(p[at:]) {
		a.unwrap.prefixes.learn(p[:at])
		lines, metas := x.lines, x.metas
		x.lines, x.metas = nil, nil
		a.source.Unparsed -= len(lines)
		x.again = true
		for i := range lines {
			a.slow(lines[i], &metas[i])
		}
		a.slow(p, m)
		x.again = false
		return true
	}
	if len(x.lines) == crashLines {
		x.lines, x.metas = x.lines[:0], x.metas[:0]
	}
	if at > 0 || len(x.lines) > 0 {
		kept := *m
		kept.marks, kept.marked = nil, false
		x.lines, x.metas = append(x.lines, bytes.Clone(p)), append(x.metas, kept)
	}
	return false
}

// crashWords are strings of which one occurs in every line that starts a crash dump or its stack traces.
var crashWords = [][]byte{[]byte("goroutine "), []byte("panic: "), []byte("fatal error: "), []byte("runtime: "), []byte("SIG"), []byte("unexpected fault")}

// crashOffset returns the offset at which a crash dump line starts behind a prefix in p, or 0 if there is none.
func crashBegins(p []byte) int {
	if !slices.ContainsFunc(crashWords, func(word []byte) bool { return bytes.Contains(p, word) }) {
		return 0
	}
	for i := 1; i < min(len(p), prefixBytes); i++ {
		switch p[i] {
		case 'p', 'f', 'r', 'S', 'u', 'g':
			if !isNameByte(p[i-1]) && isDump(p[i:]) {
				return i
			}
		}
	}
	return 0
}
