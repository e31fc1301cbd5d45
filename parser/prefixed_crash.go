package parser

import (
	"bytes"
	"slices"
)

// crashBuffer holds lines that may start a crash dump behind a prefix that has not been learned yet. Any program may
// print "panic: no file" in the middle of a line, so only the stack traces that follow confirm a crash.
type crashBuffer struct {
	lines [][]byte
	infos []lineInfo

	replaying bool // the buffered lines are being replayed
}

// maxCrashHeaderLines is the number of lines allowed between the reason for a crash and its first stack trace.
const maxCrashHeaderLines = 12

// detectPrefixedCrash buffers an unrecognized line that may belong to a crash dump. At the first goroutine header it
// learns the prefix and replays the buffered lines. It reports whether it has processed p.
func (a *recordAssembler) detectPrefixedCrash(p []byte, info *lineInfo) bool {
	x := &a.crash
	if x.replaying { // a line is replayed only once
		return false
	}
	at := crashOffset(p)
	if at > 0 && isGoroutineHeader(p[at:]) {
		a.unwrapper.prefixes.learn(p[:at])
		lines, metas := x.lines, x.infos
		x.lines, x.infos = nil, nil
		a.source.Unparsed -= len(lines)
		x.replaying = true
		for i := range lines {
			a.unwrapAndAddLine(lines[i], &metas[i])
		}
		a.unwrapAndAddLine(p, info)
		x.replaying = false
		return true
	}
	if len(x.lines) == maxCrashHeaderLines {
		x.lines, x.infos = x.lines[:0], x.infos[:0]
	}
	if at > 0 || len(x.lines) > 0 {
		kept := *info
		kept.marks, kept.marksComplete = nil, false
		x.lines, x.infos = append(x.lines, bytes.Clone(p)), append(x.infos, kept)
	}
	return false
}

// crashWords are strings of which one occurs in every line that starts a crash dump or its stack traces.
var crashWords = [][]byte{
	[]byte("goroutine "),
	[]byte("panic: "),
	[]byte("fatal error: "),
	[]byte("runtime: "),
	[]byte("SIG"),
	[]byte("unexpected fault"),
}

// crashOffset returns the offset at which a crash dump line starts behind a prefix in p, or 0 if there is none.
func crashOffset(p []byte) int {
	if !slices.ContainsFunc(crashWords, func(word []byte) bool { return bytes.Contains(p, word) }) {
		return 0
	}
	for i := 1; i < min(len(p), maxPrefixBytes); i++ {
		switch p[i] {
		case 'p', 'f', 'r', 'S', 'u', 'g':
			if !isNameByte(p[i-1]) && isDumpLine(p[i:]) {
				return i
			}
		}
	}
	return 0
}
