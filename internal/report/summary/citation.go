package summary

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
)

// Citer assembles the parts of a report that refer to the logs: quotes, events, lists of messages and the table of
// sources. It formats source names and times as briefly as is unambiguous within one result.
type Citer struct {
	r            *diagnosis.Result
	commonDir    string            // shared by all source names, with its trailing slash
	labels       map[string]string // by source name
	Clock        Clock
	Date         string // shared by all times; empty if there are several dates or none
	clockOffsets map[string]time.Duration
	fromStore    map[string]bool // sources fetched in part from a log store, whose line numbers are meaningless
}

// StdinLabel is the display name of standard input.
const StdinLabel = "stdin"

// NewCiter returns the Citer for r.
func NewCiter(r *diagnosis.Result) *Citer {
	c := &Citer{
		r: r, labels: map[string]string{}, clockOffsets: map[string]time.Duration{}, fromStore: map[string]bool{},
	}
	c.commonDir = CommonDir(r)
	for _, s := range r.Sources {
		c.labels[s.Name], c.fromStore[s.Name] = strings.TrimPrefix(s.Name, c.commonDir), s.Stored > 0
		if s.Name == "-" {
			c.labels[s.Name] = StdinLabel
		}
	}
	for _, n := range r.Nodes {
		c.clockOffsets[n.Name] = time.Duration(n.ClockOffsetMS) * time.Millisecond
	}
	c.Clock = ClockOf(r)
	if t := LogEnd(r); !c.Clock.Days && t.Year() > 1970 {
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
	return strings.TrimPrefix(name, c.commonDir)
}

// Location returns SOURCE:LINE, or only the source if its lines came from a log store. It returns "" for no source.
func (c *Citer) Location(source string, line int) string {
	if source == "" || c.fromStore[source] {
		return c.Source(source)
	}
	return fmt.Sprintf("%s:%d", c.Source(source), line)
}

// correctedTime returns t corrected for node's clock offset, for ordering times across nodes.
func (c *Citer) correctedTime(node string, t diagnosis.Time) time.Time {
	return t.Add(-c.clockOffsets[node])
}
