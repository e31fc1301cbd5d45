package summary

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Citer formats source names and times as briefly as is unambiguous within one report.
type Citer struct {
	CommonDir    string            // shared by all source names, with its trailing slash
	labels       map[string]string // by source name
	Clock        Clock
	TimeWidth    int    // in cells
	Date         string // shared by all times; empty if there are several dates or none
	clockOffsets map[string]time.Duration
	fromStore    map[string]bool // sources fetched in part from a log store, whose line numbers are meaningless
}

// StdinLabel is the display name of standard input.
const StdinLabel = "stdin"

// NewCiter returns the Citer for r.
func NewCiter(r *diagnosis.Result) *Citer {
	c := &Citer{
		labels: map[string]string{}, clockOffsets: map[string]time.Duration{}, fromStore: map[string]bool{},
	}
	c.CommonDir = CommonDir(r)
	for _, s := range r.Sources {
		c.labels[s.Name], c.fromStore[s.Name] = strings.TrimPrefix(s.Name, c.CommonDir), s.Stored > 0
		if s.Name == "-" {
			c.labels[s.Name] = StdinLabel
		}
	}
	for _, n := range r.Nodes {
		c.clockOffsets[n.Name] = time.Duration(n.ClockOffsetMS) * time.Millisecond
	}
	c.Clock = ClockOf(r)
	c.TimeWidth = len("15:04:05.000")
	if c.Clock.Years {
		c.TimeWidth = len("02 Jan 2006 15:04:05.000")
	} else if c.Clock.Days {
		c.TimeWidth = len("02 Jan 15:04:05.000")
	} else if t := LogEnd(r); t.Year() > 1970 {
		c.Date = t.UTC().Format(time.DateOnly)
	}
	return c
}

// Time formats t to the millisecond, with its day if the logs span several. It returns "-" for the zero time.
func (c *Citer) Time(t diagnosis.Time) string {
	if t.IsZero() {
		return "-"
	}
	return c.Clock.At(t) + t.UTC().Format(".000")
}

// Source returns the short display name of a source.
func (c *Citer) Source(name string) string {
	if l, ok := c.labels[name]; ok {
		return l
	}
	return strings.TrimPrefix(name, c.CommonDir)
}

// Location returns SOURCE:LINE, or only the source if its lines came from a log store.
func (c *Citer) Location(source string, line int) string {
	if c.fromStore[source] {
		return c.Source(source)
	}
	return fmt.Sprintf("%s:%d", c.Source(source), line)
}

// Reasoning returns the sections that explain how d was reached.
func (c *Citer) Reasoning(d *diagnosis.Diagnosis) []Section {
	quote := func(record string) string { return ElideMiddleBytes(ReadableMessage(record), 160) }
	return Reasoning(d, c.Clock, c.Location, quote)
}

// CorrectedTime returns t corrected for node's clock offset, for ordering times across nodes.
func (c *Citer) CorrectedTime(node string, t diagnosis.Time) time.Time {
	return t.Add(-c.clockOffsets[node])
}

// Quote returns a line of evidence with its count. It names the node unless the source's name already does.
func (c *Citer) Quote(l *EvidenceLine) string {
	if l.Source == "" {
		return l.Description
	}
	text := ReadableMessage(l.Text)
	if l.Node != "" && l.Node != diagnosis.ThisNode && !strings.Contains(c.Source(l.Source), l.Node) {
		text = l.Node + ": " + text
	}
	if l.Count > 1 {
		text += " ×" + textutil.Thousands(l.Count)
	}
	return text
}
