// Package event defines the parsed log record, which parsers produce and rules match.
//
// It does not depend on files, rules or presentation.
package event

import (
	"bytes"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// TimestampKind describes what kind of timestamp an event has, and therefore how reliable it is.
type TimestampKind uint8

// The kinds of timestamp, from least to most reliable.
const (
	ClockNone  TimestampKind = iota // neither the record nor its wrapper has a timestamp
	ClockStart                      // elapsed since process start (pfxlog on a terminal); Time counts from 1970-01-01
	ClockDay                        // elapsed since local midnight (pfxlog's flag form); Time counts from 1970-01-01
	ClockLocal                      // a date and time without a zone, such as the literal Z in pfxlog's JSON
	ClockZoned                      // a date and time with a zone: logrus text, the event stream, most wrappers
)

// A Refinement is the number of milliseconds by which the uptime in a record puts it after the time of its wrapper,
// which may have only whole seconds. Refined times serve only to measure the delay between two records of one process.
type Refinement int16

// Apply returns the refined time.
func (s Refinement) Apply(t time.Time) time.Time { return t.Add(time.Duration(s) * time.Millisecond) }

// Event is one parsed record: a log line, or a multi-line panic or goroutine dump.
//
// An Event passed to a callback is valid only during the call. Its strings may be retained unless the parser was
// configured to reuse its buffers (see parser.Options).
type Event struct {
	Source     string    // the input's display name, e.g. "ctrl1.log" or "bundle.tgz/ctrl1.log"
	Line       int       // number of the record's first line in Source, starting at 1
	Lines      int       // number of lines in the record, at least 1
	Stream     string    // the ID of its diagnosis.Stream, which starts with its host; may be empty
	Time       time.Time // zero if the record has no timestamp; see Clock
	Clock      TimestampKind
	Refinement Refinement
	Level      Level
	Msg        string
	Func       string // the function that logged the record, if printed
	File       string // the source file that logged the record, if printed
	Fields     []Field
	Text       string // the raw record without its wrapper, truncated to 1 MiB
	// Silence is the time since the previous record of the same source and stream. It is zero unless the pause is long
	// enough to report (see parser.Options).
	Silence time.Duration
	Torn    bool // the record is incomplete: it is malformed and on the first or last line of its source
	// Untimed reports that the line has no timestamp, so that Time is the previous record's and only a lower bound.
	Untimed bool
	// Novel is a hash of the record's call site and opening words if it is the first with those in its stream and
	// hour, and otherwise 0. It is set only on request; see parser.Options.
	Novel uint64
	// Marks holds the ID of each Mark that the prefilter found in the raw line, in any order. It is meaningful only if
	// Marked is set.
	Marks    []int
	Marked   bool
	Checksum uint32 // of the first line of Text
	Cut      int    // number of bytes dropped because they exceeded the size limit

	// Loose reports that the event is unstructured text rather than a log record, such as output from a shell, a
	// package script or systemd. Text and Msg hold its lines. It has no level, and it has a time of its own only if
	// its wrapper does.
	Loose bool

	// Program is the OpenZiti component that wrote the record, such as controller, router or tunnel. It is empty if
	// unknown. See parser/programs.yaml.
	Program string
	// ProgramTentative reports that the record is from a shared library, and that the earlier lines of its source do
	// not settle which program runs that library. An older file of the log may.
	ProgramTentative bool
}

// Mark is an occurrence of a literal that the prefilter found in a block of raw lines.
type Mark struct {
	At   int  // offset in the block of any byte of the literal
	ID   int  // assigned by the prefilter; reported in Event.Marks
	Weak bool // this mark alone is no reason to parse the record

	// The remaining fields are cheap checks that reject false positives without parsing. They apply only to lines that
	// are unwrapped JSON records.
	StartsValue  bool   // a JSON string must start at At
	AlsoContains string // the line must also contain this text
}

// PassesExtraChecks reports whether line passes the mark's StartsValue and AlsoContains checks. line must be a JSON
// record without a log collector's wrapper, and at is the offset of the mark in it.
func (m *Mark) PassesExtraChecks(line []byte, at int) bool {
	if m.StartsValue {
		if followsQuote := at > 0 && line[at-1] == '"'; !followsQuote {
			return false
		}
	}
	return m.AlsoContains == "" || bytes.Contains(line, []byte(m.AlsoContains))
}

// WarningLevelMarkID is the ID of a Mark that indicates only that the record's level may be warning or higher.
const WarningLevelMarkID = -1

// Field is a key and value of an event. Strings are unquoted; numbers, objects and arrays keep their JSON text.
type Field struct{ Key, Value string }

// CommandField is the key of the field that has, in a terminal session, the command that printed a line.
const CommandField = "command-line"

// CommandPlaceField accompanies CommandField, and identifies the host or container in which the command ran.
const CommandPlaceField = "command-place"

// Command returns the value of CommandField, or "". The parser adds that field last.
func (e *Event) Command() string {
	if n := len(e.Fields); n > 0 && e.Fields[n-1].Key == CommandField {
		return e.Fields[n-1].Value
	}
	return ""
}

// Field returns the value of the named field and reports whether the event has it. The names msg, level, func, file,
// program and text refer to the corresponding members of Event. A key may contain dots ("fields.time"). If no such key
// exists, the part after the first dot selects a member of a JSON object or array ("peer.ID", "peers.0.id").
func (e *Event) Field(name string) (string, bool) {
	switch name {
	case "msg":
		return e.Msg, true
	case "level":
		return e.Level.String(), true
	case "func":
		return e.Func, e.Func != ""
	case "file":
		return e.File, e.File != ""
	case "text":
		return e.Text, true
	case "program":
		return e.Program, e.Program != ""
	}

	for i := range e.Fields {
		if e.Fields[i].Key == name {
			return e.Fields[i].Value, true
		}
	}

	if name == "_context" { // the channel library renamed it in 5.0.40, which OpenZiti 2.1 uses
		return e.Field("context")
	}

	head, rest, dotted := strings.Cut(name, ".")
	if !dotted {
		return "", false
	}
	for i := range e.Fields {
		if e.Fields[i].Key == head &&
			(strings.HasPrefix(e.Fields[i].Value, "{") || strings.HasPrefix(e.Fields[i].Value, "[")) {
			if r := gjson.Get(e.Fields[i].Value, rest); r.Exists() {
				return r.String(), true
			}
		}
	}
	return "", false
}

// Add appends a field, ignoring duplicate keys and nil errors. In every format, the keys time, level and msg get the
// prefix "fields.", as they do in logrus. For example, Raft's "failed to contact" has a key that pfxlog, slog and hclog
// print as time.
func (e *Event) Add(key, value string) {
	switch key {
	case "time", "level", "msg":
		key = "fields." + key
	}
	if key == "error" && (value == "null" || value == "<nil>") {
		return
	}

	if len(e.Fields) < 64 { // limits the quadratic duplicate check on lines with very many keys
		for i := range e.Fields {
			if e.Fields[i].Key == key {
				return
			}
		}
	}
	e.Fields = append(e.Fields, Field{Key: key, Value: value})
}
