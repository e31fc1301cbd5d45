// Package format recognizes and parses the text formats of log records, with one file per format. The parser, the
// viewers and the redactor share its table of formats.
package format

import (
	"strings"
	"unicode/utf8"

	"zlog/internal/data/event"
)

// Format describes one text format of log records.
type Format struct {
	Name       string // as shown in reports
	FirstBytes string // the bytes that a line can start with

	// CutHeader parses the header of line and reports whether line is in this format. It is called for every candidate
	// line, so it must be cheap. The parser drops the header if it cannot read its Time, so a new layout of times also
	// needs a case in parseTextTime.
	CutHeader func(line string) (Header, bool)

	// ParseLine fills in ev from a line that CutHeader accepted. more holds the record's continuation lines. It returns
	// those that belong to the message.
	ParseLine func(ev *event.Event, line, more string) string

	// WarningMarkers are strings of which one appears in every line of level warning or higher, and in few other lines.
	// A marker that is a whole level name has a leading space and no trailing space. A marker of fewer than six bytes
	// is found only in the shape of logcat's: a space and a letter, after a digit or "]" near the start of the line.
	WarningMarkers []string

	Ambiguous     bool                   // a line without a level may be arbitrary text after a timestamp
	SinceMidnight bool                   // a time in seconds counts from midnight, not from process start
	IsIncomplete  func(text string) bool // reports whether the next line must belong to the record
}

// Header is the part of a line that precedes the message. It is read for every line, and the compiler keeps a struct in
// registers only up to this size.
type Header struct {
	Time  string // as written: a date and time, a time of day, or seconds
	Level event.Level
	End   int // offset after the level, where the source location, fields and message start
}

// All lists the formats in order of precedence. A line belongs to the first format that accepts it. If a source has
// equally many lines of two formats, the earlier one is reported.
var All = []*Format{
	&SlogText, &Logrus, &LogrusTerminal, &Pfxlog, &Client, &Hclog, &Golog, &Logcat, &Winston, &WinstonCrash,
	&NodeCrash, &APIError, &CommandReply,
}

// CandidatesForFirstByte returns the formats whose lines can start with b.
func CandidatesForFirstByte(b byte) []*Format { return byFirstByte[b] }

var byFirstByte = func() (of [256][]*Format) {
	for _, f := range All {
		for _, b := range []byte(f.FirstBytes) {
			of[b] = append(of[b], f)
		}
	}
	return of
}()

const (
	digits   = "0123456789"
	capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
)

// Detect returns the format and header of line. The format is nil if line is not recognized.
func Detect(line string) (*Format, Header) {
	if line != "" {
		for _, f := range byFirstByte[line[0]] {
			if h, ok := f.CutHeader(line); ok && h.hasValidTime() {
				return f, h
			}
		}
	}
	return nil, Header{}
}

// FindRecord returns the offset and header of a record that follows a prefix added by a log collector. The offset is -1
// if line contains no record.
func FindRecord(line string) (int, Header) {
	for i := range len(line) {
		if i > 0 && IsIdentifierLike(line[i-1:i]) {
			continue
		}
		if f, h := Detect(line[i:]); f.IsUnambiguous(h) {
			return i, h
		}
	}
	return -1, Header{}
}

// IsUnambiguous reports whether a line with header h is certainly a record in format f. f may be nil.
func (f *Format) IsUnambiguous(h Header) bool {
	return f != nil && (!f.Ambiguous || h.Level != event.LevelUnknown)
}

// hasValidTime reports whether h.Time is empty or looks like a timestamp.
func (h Header) hasValidTime() bool { return h.Time == "" || isNumeric(h.Time, " -:./,TZ+") }

// Parse fills in ev from a raw record, which may span several lines.
func (f *Format) Parse(ev *event.Event, text string) {
	line, more, _ := strings.Cut(text, "\n")
	more = f.ParseLine(ev, strings.TrimRight(line, "\r"), more)
	if more != "" {
		ev.Msg += "\n" + more
	}
	if !utf8.ValidString(ev.Msg) {
		ev.Msg = strings.ToValidUTF8(ev.Msg, "\uFFFD")
	}
}

// isNumeric reports whether s is not empty and consists only of digits and the bytes in extra.
func isNumeric(s, extra string) bool {
	for i := range len(s) {
		if (s[i] < '0' || s[i] > '9') && strings.IndexByte(extra, s[i]) < 0 {
			return false
		}
	}
	return s != ""
}
