package parser

import "zlog/internal/base/textutil"

// abortMessage matches what a C library prints, without any log prefix, before it aborts the process:
//
//	ssl/ssl_lib.c:4127: OpenSSL internal error: refcount error
//	ziti-edge-tunnel: src/unix/core.c:178: uv_close: Assertion `!uv__is_closing(handle)' failed.
//	free(): double free detected in tcache 2
var abortMessage = textutil.LazyRegexp(`^(?:\S+: OpenSSL internal error: |(?:\S+: ){2,3}Assertion .*' failed\.$|` +
	`Assertion failed: |(?:free|malloc|realloc|malloc_consolidate|munmap_chunk)\(\): |double free or corruption|` +
	`corrupted (?:size vs|double-linked)|\*\*\* [a-z ]+ detected \*\*\*|` +
	`(?:Aborted|Segmentation fault) \(core dumped\))`)

// isLastWords reports whether p is the error with which a command exits, or the message of an abort. Such a line is not
// a log record, but neither is it the rest of the record before it.
func isLastWords(p []byte) bool {
	return commandError().Match(p) || abortMessage().Match(p)
}
