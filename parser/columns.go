package parser

import (
	"bytes"

	"zlog/internal/base/textutil"
)

// lastColumn matches what may be the last column of a table without a header: anything after a tab or a bar, a time, or
// a word after a gap.
var lastColumn = textutil.LazyRegexp(`(?:\t[^\t]*|[ |][|│](?: [^|│]*)?|[,;|] ?"?\d{4}-\d\d-\d\d[T ][\d:.+Z-]+"?|` +
	`[,;| ]"?\d{10,19}"?|  [\w.:/-]{3,})$`)

// tabAfterLevel matches a record whose own fields are separated by tabs.
var tabAfterLevel = textutil.LazyRegexp(`\] +[A-Z]{4,5}\t`)

// cutLastColumns removes up to n columns from the end of a line, and leaves at least one.
func cutLastColumns(line []byte, n int) []byte {
	const maxColumnBytes = 100
	for ; n > 0; n-- {
		from := max(min(1, len(line)), len(line)-maxColumnBytes)
		at := lastColumn().FindIndex(line[from:])
		if at == nil {
			break
		}
		line = bytes.TrimRight(line[:from+at[0]], " ")
	}
	return line
}

// countLastColumns returns how many columns follow every record at the start of an input.
func countLastColumns(begin []byte) int {
	const maxColumns, maxLines = 8, 50
	var u unwrapper
	defer u.release()

	n, records := maxColumns, 0
	lines := bytes.SplitN(begin, []byte("\n"), maxLines)
	for _, line := range lines[:len(lines)-1] { // the last one may be incomplete
		line = bytes.TrimSuffix(line, []byte("\r"))
		if tabAfterLevel().Match(line) {
			return 0
		}

		columns := -1 // the most that leave a record
		for i := 0; i <= n && line != nil; i++ {
			if u.innermostKind(line) != kindUnknown {
				columns = i
			}
			if shorter := cutLastColumns(line, 1); len(shorter) < len(line) {
				line = shorter
			} else {
				line = nil
			}
		}

		if columns >= 0 {
			n = columns
			records++
		}
		if n == 0 {
			break
		}
	}
	if records < several {
		return 0
	}
	return n
}
