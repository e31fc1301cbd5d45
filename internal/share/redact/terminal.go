package redact

import (
	"strings"

	"zlog/internal/input/evidence"
)

var (
	// ops@bastion:~$ ziti edge delete identity vicuna
	zitiCommandPattern = newLazyRegexp(`ziti(?:\.exe)? +(?:edge|fabric|agent|pki|ops|login|create|delete|update|list) `)
	// ERROR: vicuna
	//   - Identity does not have access to any services. Adjust service policies.
	advisorNamePattern = newLazyRegexp(`ERROR: (?:\S+\s*$|[^:]+- (?:Identity does not have|Service is not))`)
)

// redactTerminalNames replaces every unknown word among the arguments of the ziti CLI and in a row of its output.
// Nothing in those marks a name, and they have little else.
func (r *Redactor) redactTerminalNames(s string) string {
	at := evidence.TableRowStart(s)
	for _, pattern := range []*lazyRegexp{zitiCommandPattern, advisorNamePattern} {
		if m := pattern.findAll(s); len(m) > 0 && (at < 0 || m[0][0] < at) {
			at = m[0][0]
		}
	}
	if at < 0 {
		return s
	}
	return s[:at] + r.redactUnknownWords(s[at:], true)
}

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
