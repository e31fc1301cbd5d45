package parser

import "bytes"

// Logs get runs of NULs in two ways. A file that is truncated while open has them before its next line. After a power
// loss, they replace the blocks that were not yet written, which may begin in the middle of a line.

// nulRun is the shortest run of NULs that counts as a hole. A length in a journal export has at most seven.
var nulRun = nulChunk[:16]

var nulChunk [1 << 10]byte

// trimLeadingNULs removes the NULs that start line. There may be gigabytes of them, so they are compared in chunks,
// which is ten times as fast.
func trimLeadingNULs(line []byte) []byte {
	if len(line) == 0 || line[0] != 0 {
		return line
	}
	for len(line) >= len(nulChunk) && bytes.Equal(line[:len(nulChunk)], nulChunk[:]) {
		line = line[len(nulChunk):]
	}
	return bytes.TrimLeft(line, "\x00")
}

// hasHole reports whether p has a run of NULs.
func hasHole(p []byte) bool {
	return bytes.IndexByte(p, 0) >= 0 && bytes.Contains(p, nulRun)
}

// afterHoles returns what follows the leading NULs and the last hole of a line. What precedes a hole is a torn line.
func afterHoles(line []byte) []byte {
	for line = trimLeadingNULs(line); hasHole(line); {
		line = trimLeadingNULs(line[bytes.Index(line, nulRun):])
	}
	return line
}

// keepAfterHoles moves what follows the holes of an unfinished line to its start, and returns its length. It keeps at
// least a NUL, to show that a line has started.
func keepAfterHoles(line []byte) int {
	n := copy(line, afterHoles(line))
	if n == 0 {
		line[0] = 0
	}
	return max(1, n)
}

// intactText is afterHoles, except that it keeps the text before a hole that ends the line.
func intactText(line []byte) []byte {
	if rest := afterHoles(line); len(rest) > 0 {
		return rest
	}
	return afterHoles(bytes.TrimRight(line, "\x00"))
}

// withoutHoles returns the start of an input without its runs of NULs, for the tests that tell what kind of file it is.
func withoutHoles(head []byte) []byte {
	head = trimLeadingNULs(head)
	var text []byte
	for hasHole(head) {
		at := bytes.Index(head, nulRun)
		text = append(text, head[:at]...)
		head = trimLeadingNULs(head[at:])
	}
	if text == nil {
		return head
	}
	return append(text, head...)
}
