package event

import (
	"strings"
	"time"

	"zlog/internal/event/effect"
)

// Match is an event that a signature matched, or a fact derived from the cluster's history. It outlives the Event, and
// keeps only the captured values and a copy of the line for use as evidence.
type Match struct {
	Signature string        // a signature ID, or "fact:" followed by the name of a fact
	Effect    effect.Effect // the change in cluster state, if any
	Captures  []Field
	Source    string
	Line      int
	Stream    string
	Node      string    // the node's name; empty until the cluster's history is built
	Time      time.Time // by the node's clock; the first occurrence if Count > 1
	At        time.Time // Time corrected for the node's estimated clock offset; set with Node
	Clock     TimestampKind
	Level     Level
	Text      string
	Silence   time.Duration
	Count     int       // number of consecutive occurrences, at least 1
	Last      time.Time // time of the last occurrence; equal to Time if Count is 1
	LastAt    time.Time // Last corrected for the node's estimated clock offset
	Because   []*Match  // for a fact, the matches that it was derived from
	Seq       int       // order of arrival within the analysis
}

// Capture returns the captured value with the given name, or "" if there is none.
func (m *Match) Capture(name string) string {
	for i := range m.Captures {
		if m.Captures[i].Key == name {
			return m.Captures[i].Value
		}
	}
	return ""
}

// Fact returns the name of the fact and reports whether m is a fact rather than a signature match.
func (m *Match) Fact() (string, bool) { return strings.CutPrefix(m.Signature, "fact:") }

// CaptureMap returns the captured values in a new map, for use in templates.
func (m *Match) CaptureMap() map[string]string {
	k := make(map[string]string, len(m.Captures))
	for _, c := range m.Captures {
		k[c.Key] = c.Value
	}
	return k
}
