package redact

import "strings"

// indentationStart returns the offset at which a line of indented JSON starts, after any collector's prefix, or -1.
func indentationStart(line string) int {
	if line != "" && line[0] <= ' ' {
		return 0
	}
	if at := strings.IndexByte(line, '"') - 2; at >= 0 && line[at:at+2] == "  " {
		return at
	}
	return -1
}

// listedHostPattern matches an element of an indented list, such as the addresses of an intercept: "*.wiki.ziti",
var listedHostPattern = newLazyRegexp(`^\s+"(?:\*\.)?((?:[a-z0-9\-]+\.)+[a-z]+)",?\s*$`)
