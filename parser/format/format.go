// Package format knows how log records are written as lines of text: a file each way. Who reads lines, shows them or takes names out of
// them asks its table.
package format

import (
	"strings"
	"unicode/utf8"

	"zlog/internal/event"
)

// Format is one way to write records.
type Format struct {
	Name   string // as reports give it
	Begins string // the bytes one of which a line begins with

	// Cut takes the head off a line, and says whether it has one. It is asked of each line that may be such, so it only looks.
	Cut func(line string) (Head, bool)

	// Read fills in what a line says that Cut knows. more are the record's further lines; Read gives back those that go on with the message.
	Read func(ev *event.Event, line, more string) string

	// Loud are texts, one of which is in each line of level warning or above, and in few others. Before a whole word for the level stands
	// a blank, and none behind it.
	Loud []string

	Vague    bool                   // without a level, a line may be any text behind a time
	Midnight bool                   // seconds without a date count from midnight, and not from the program's start
	Open     func(text string) bool // says whether a record goes on, whatever the next line is
}

// Head is what stands before a message.
type Head struct {
	Time  string // as it is written: with a date or without, or in seconds
	Level event.Level
	End   int // behind the level: a place in the source, fields and the message follow

	// Of a log that all programs of a device write to, in which each line of a message has a head:
	Process string
	Tag     string
}

// All are the formats. A line is of the first that knows it; of two that a source has equally often, the first is told.
var All = []*Format{&SlogText, &Logrus, &Terminal, &Pfxlog, &Client, &Hclog, &Golog, &Logcat, &Winston, &WinstonEnd, &Answer}

// First gives the formats whose lines begin with a byte.
func First(b byte) []*Format { return byFirst[b] }

var byFirst = func() (of [256][]*Format) {
	for _, f := range All {
		for _, b := range []byte(f.Begins) {
			of[b] = append(of[b], f)
		}
	}
	return of
}()

const (
	digits   = "0123456789"
	capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
)

// Of gives the format of a line, nil for none, and its head.
func Of(line string) (*Format, Head) {
	if line != "" {
		for _, f := range byFirst[line[0]] {
			if h, ok := f.Cut(line); ok && h.timed() {
				return f, h
			}
		}
	}
	return nil, Head{}
}

// In finds a record that stands behind what a collector put before it, and gives where it begins; -1 if there is none.
func In(line string) (int, Head) {
	for i := range len(line) {
		if i > 0 && IsWord(line[i-1:i]) {
			continue
		}
		if f, h := Of(line[i:]); f.Sure(&h) {
			return i, h
		}
	}
	return -1, Head{}
}

// Sure says whether a line with such a head is a record that nothing else looks like.
func (f *Format) Sure(h *Head) bool { return f != nil && (!f.Vague || h.Level != event.LevelUnknown) }

// timed says whether a time looks like one, if there is any.
func (h *Head) timed() bool { return h.Time == "" || numbers(h.Time, " -:./,TZ+") }

// Parse fills in what a record says.
func (f *Format) Parse(ev *event.Event, text string) {
	line, more, _ := strings.Cut(text, "\n")
	if more = f.Read(ev, strings.TrimRight(line, "\r"), more); more != "" {
		ev.Msg += "\n" + more
	}
	if !utf8.ValidString(ev.Msg) {
		ev.Msg = strings.ToValidUTF8(ev.Msg, "\uFFFD")
	}
}

// numbers says whether a text is of digits, and some other signs.
func numbers(s, signs string) bool {
	for i := range len(s) {
		if (s[i] < '0' || s[i] > '9') && strings.IndexByte(signs, s[i]) < 0 {
			return false
		}
	}
	return s != ""
}
