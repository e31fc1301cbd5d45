package parser

import (
	"bytes"

	"zlog/parser/format"
)

// countFormat counts a record of the given format. Crash dumps have no format and are not counted.
func (a *account) count(format string) {
	if format != "" {
		a.formats[format]++
	}
}

// jsonFormatSample is the number of records inspected to distinguish logrus JSON from slog JSON, whose lines end alike.
const sureFormat = 1000

// countJSON counts a JSON record under its format, distinguishing logrus from slog.
func (a *account) countJSON(format string, p []byte) {
	switch {
	case format != formatPfxlogJSON:
		a.count(format)
	case a.sure():
		a.countPlain(1)
	case bytes.Contains(p, []byte(`"channel":"`)):
		a.slog++
	default:
		a.plain++
	}
}

// jsonFormatKnown reports whether enough records were inspected to decide between logrus and slog JSON.
func (a *account) sure() bool { return a.slog+a.plain >= sureFormat }

// countMajorityJSON counts n records as logrus or slog JSON, whichever has been more common.
func (a *account) countPlain(n int) {
	if a.slog > a.plain {
		a.slog += n
	} else {
		a.plain += n
	}
}

// dominantFormat returns the names of the most common format and wrapper in the source.
func (a *account) dominant() (name, wrap string) {
	most := 0
	a.formats[formatPfxlogJSON] += a.plain
	a.formats[formatSlogJSON] += a.slog
	names := []string{formatPfxlogJSON, formatSlogJSON}
	for _, f := range format.All {
		names = append(names, f.Name)
	}
	for _, f := range append(names, FormatEvents) {
		if n := a.formats[f]; n > most {
			most, name = n, f
		}
	}
	most = 0
	for k, n := range a.wraps {
		if n > most {
			most, wrap = n, wrappers[k].name
		}
	}
	return name, wrap
}
