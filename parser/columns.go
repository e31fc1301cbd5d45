package parser

import (
	"bytes"
	"regexp"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// lastColumn matches what may be the last column of a table without a header: anything after a tab or a bar, a time, or
// a word after a gap.
var lastColumn = textutil.LazyRegexp(`(?:\t[^\t]*|[ |][|│](?: [^|│]*)?|[,;|] ?"?\d{4}-\d\d-\d\d[T ][\d:.+Z-]+"?|` +
	`[,;| ]"?\d{10,19}"?|  [\w.:/-]{3,})$`)

// tabAfterLevel matches a record whose own fields are separated by tabs.
var tabAfterLevel = textutil.LazyRegexp(`\] +[A-Z]{4,5}\t`)

// detectColumns notes what follows each record in an input that starts with begin.
func (a *recordAssembler) detectColumns(begin []byte) {
	a.lastColumns = countLastColumns(begin)
	a.trailer = detectTrailer(begin, a.lastColumns)
}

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

var wordInTrailer = textutil.LazyRegexp(`[\w./@+:-]+`)

// detectTrailer returns a pattern for the words that an export has appended to each line of a journal, or nil. Nothing
// sets them apart from a message, so only a JSON record shows where they start:
//
//	Nov 22 19:32:09 gw ziti[801]: {"level":"info",…} host=gw source=/var/log/syslog
//	Nov 22 19:32:10 gw systemd[1]: ziti-router.service: Failed with result 'signal'. host=gw source=/var/log/syslog
func detectTrailer(begin []byte, lastColumns int) *regexp.Regexp {
	const maxLines = 50
	var u unwrapper
	defer u.release()

	pattern := ""
	lines := bytes.SplitN(begin, []byte("\n"), maxLines)
	for _, line := range lines[:len(lines)-1] { // the last one may be incomplete
		line = cutLastColumns(bytes.TrimRight(line, " \r"), lastColumns)
		payload := u.journalPayload(line)
		record := trimAfterObject(payload)
		if !bytes.HasPrefix(record, []byte(`{"`)) || !bytes.HasSuffix(record, []byte("}")) {
			continue
		}

		words := wordInTrailer().Split(strings.ToValidUTF8(string(payload[len(record):]), ""), -1)
		own := strings.Join(generic.Map(words, regexp.QuoteMeta), wordInTrailer().String())
		if len(words) == 1 || words[0] == "" || pattern != "" && own != pattern {
			return nil
		}
		pattern = own
	}
	if pattern == "" {
		return nil
	}
	return regexp.MustCompile(pattern + ` *$`)
}

// cutTrailer removes what trailer matches from a line. trailer may be nil.
func cutTrailer(line []byte, trailer *regexp.Regexp) []byte {
	if trailer != nil {
		if at := trailer.FindIndex(line); at != nil {
			return line[:at[0]]
		}
	}
	return line
}
