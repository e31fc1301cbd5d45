package evidence

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// RowHider finds the rows of tables and of the policy advisor that CutFromLog left in a log. The redactor
// cannot tell which of their words are names. The zero value is ready to use.
type RowHider struct{ inTable, inAdvice bool }

// Hides reports whether the next line of the log is such a row. isRecord reports whether a line is a log record.
func (h *RowHider) Hides(line []byte, isRecord func([]byte) bool) bool {
	return h.followOutput(line, isRecord) || isStrayOutput(line, isRecord) || isValidationRow(line)
}

// followOutput reports whether a line is below the header of a table, or among the policy advisor's rows.
func (h *RowHider) followOutput(line []byte, isRecord func([]byte) bool) bool {
	inOutput := h.inTable || h.inAdvice
	mayStartOutput := len(line) > 0 && line[0] != '{' && line[0] != '[' // most log records start with one of these
	if !inOutput && !mayStartOutput {
		return false
	}
	hasPrefix := func(prefix string) bool { return bytes.HasPrefix(line, []byte(prefix)) }
	isStatus := hasPrefix("OKAY : ") || hasPrefix("ERROR: ")
	switch {
	case slices.ContainsFunc(tableMarkers, hasPrefix):
		h.inTable = !bytes.Contains(line, []byte("VOTER"))
		return false
	case isStatus && bytes.Contains(line, []byte(") -> ")),
		len(line) < maxCommandBytes && bytes.Contains(line, []byte("policy-advisor")) && !isRecord(line):
		h.inAdvice = true
	case inOutput && (hasPrefix("results: ") || isRecord(line)): // the output is over
		*h = RowHider{}
	}
	return h.inTable || h.inAdvice && isStatus
}

const maxCommandBytes = 300

// isStrayOutput reports whether a line is a table row or a whole identity dump, whatever precedes it.
func isStrayOutput(line []byte, isRecord func([]byte) bool) bool {
	if bytes.Contains(line, []byte(dumpContext+`\`)) { // a string in the JSON of "ziti-edge-tunnel dump"
		return true
	}
	return containsAny(line, separators) && !containsAny(line, tableMarkers) &&
		TableRowStart(string(line)) >= 0 && !isRecord(line)
}

// │ ctrl1 │ tls:ctrl1.example:6262 │ true  │ true   │ v1.6.8  │ true      │
var memberTableLine = textutil.LazyRegexp(` VOTER | tls:\S+ +\S+ (?:true|false) `)

// TableRowStart returns the offset of a table row in line, or -1. A row needs no header, which grep drops, and may
// follow a collector's prefix. The rows of a member table do not count, because they can be redacted.
func TableRowStart(line string) int {
	const minSeparators = 3 // two may be the frame of a terminal UI
	for _, separator := range separators {
		isPipeline := separator == "|" && !strings.HasSuffix(strings.TrimSpace(line), " |")
		if !isPipeline && strings.Count(line, separator) >= minSeparators && !memberTableLine().MatchString(line) {
			return strings.Index(line, separator)
		}
	}
	return -1
}
