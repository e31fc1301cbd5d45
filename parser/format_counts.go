package parser

import (
	"bytes"

	"zlog/parser/format"
)

// formatCounts holds the number of records of each format. A log has so few formats that a list is faster than a map.
type formatCounts []formatCount

type formatCount struct {
	format  string
	records int
}

// of returns the counter of a format. It is valid until the next call.
func (c *formatCounts) of(format string) *int {
	for i := range *c {
		if count := &(*c)[i]; count.format == format {
			return &count.records
		}
	}
	*c = append(*c, formatCount{format: format})
	return &(*c)[len(*c)-1].records
}

// countFormat counts a record of the given format. Crash dumps have no format and are not counted.
func (a *recordAssembler) countFormat(format string) {
	if format != "" {
		*a.formatCounts.of(format)++
	}
}

// jsonFormatSample is the number of records inspected to distinguish logrus JSON from slog JSON, whose lines end alike.
const jsonFormatSample = 1000

// countJSON counts a JSON record under its format, distinguishing logrus from slog.
func (a *recordAssembler) countJSON(format string, p []byte) {
	switch {
	case format != formatPfxlogJSON:
		a.countFormat(format)
	case a.jsonFormatKnown():
		a.countMajorityJSON(1)
	case hasChannelField(p):
		a.slogCount++
	default:
		a.pfxlogCount++
	}
}

// jsonFormatKnown reports whether enough records were inspected to decide between logrus and slog JSON.
func (a *recordAssembler) jsonFormatKnown() bool {
	return a.slogCount+a.pfxlogCount >= jsonFormatSample
}

// countMajorityJSON counts n records as logrus or slog JSON, whichever has been more common.
func (a *recordAssembler) countMajorityJSON(n int) {
	if a.slogCount > a.pfxlogCount {
		a.slogCount += n
	} else {
		a.pfxlogCount += n
	}
}

// dominantFormat returns the names of the most common format and wrapper in the source.
func (a *recordAssembler) dominantFormat() (name, wrap string) {
	best := 0
	*a.formatCounts.of(formatPfxlogJSON) += a.pfxlogCount
	*a.formatCounts.of(formatSlogJSON) += a.slogCount
	names := []string{formatPfxlogJSON, formatSlogJSON}
	for _, f := range format.All {
		names = append(names, f.Name)
	}
	for _, f := range append(names, FormatEvents, FormatSession) {
		if n := *a.formatCounts.of(f); n > best {
			best, name = n, f
		}
	}
	best = 0
	for k, n := range a.wrapperCounts {
		if n > best {
			best, wrap = n, wrappers[k].name
		}
	}
	return name, wrap
}

// hasChannelField searches for the end of the key first, because a search stops at each occurrence of its first byte
// and JSON is full of quotes.
func hasChannelField(record []byte) bool {
	return bytes.Contains(record, []byte(`hannel":"`)) && bytes.Contains(record, []byte(`"channel":"`))
}
