package parser

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// abortMessage matches what a C library or a debugger prints, without any log prefix, as a process aborts:
//
//	ssl/ssl_lib.c:4127: OpenSSL internal error: refcount error
//	ziti-edge-tunnel: src/unix/core.c:178: uv_close: Assertion `!uv__is_closing(handle)' failed.
//	free(): double free detected in tcache 2
var abortMessage = textutil.LazyRegexp(`^(?:\S+: OpenSSL internal error: |(?:\S+: ){2,3}Assertion .*' failed\.$|` +
	`Assertion failed: |(?:free|malloc|realloc|malloc_consolidate|munmap_chunk)\(\): |double free or corruption|` +
	`corrupted (?:size vs|double-linked)|\*\*\* [a-z ]+ detected \*\*\*|Program (?:received|terminated with) signal )`)

// shellReport matches the line with which a shell reports that a signal ended its child. If the line has the command,
// that must be one of OpenZiti's or a variable, as in an entrypoint:
//
//	Segmentation fault (core dumped)
//	/docker-entrypoint.sh: line 150:    23 Killed                  ziti-edge-tunnel "${@}"
//	[1]+  Aborted                 (core dumped) ziti-edge-tunnel run
//	zsh: bus error  ziti router run router.yml
var shellReport = textutil.LazyRegexp(`^(?:(?:\S+: line \d+: +\d+|\[\d+\][ +-]*(?: \d+)?|zsh:) +(?i:` + fatalSignals +
	`|abort)(?:: \d+)? +(?:\(core dumped\) +)?(?:"?\$|.*(?:ziti|zrok))|` +
	`(?:` + fatalSignals + `)(?:(?:: \d+)?\s*$| +\(core dumped\)))`)

const fatalSignals = `Killed|Aborted|Abort trap|Segmentation fault|Bus error|Illegal instruction`

// isShellReport reports whether p matches shellReport. It rejects most lines without running the pattern.
func isShellReport(p []byte) bool {
	word, rest, _ := bytes.Cut(p, []byte(" "))
	startsWord := func(start string) bool { return p[0] == start[0] && bytes.HasPrefix(word, []byte(start)) }
	mayMatch := p[0] == '[' || bytes.HasPrefix(rest, []byte("line ")) || slices.ContainsFunc(shellWords, startsWord)
	return mayMatch && shellReport().Match(p)
}

// shellWords includes the first word of every shellReport that begins with neither a job number nor a script.
var shellWords = strings.Fields("zsh " + strings.ReplaceAll(fatalSignals, "|", " "))

// isLastWords reports whether p is the error with which a command exits, or the message of an abort. Such a line is not
// a log record, but neither is it the rest of the record before it.
func isLastWords(p []byte) bool {
	return commandError().Match(p) || abortMessage().Match(p)
}
