package report

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// citationFormatter formats source names and times as briefly as is unambiguous within one report.
type citationFormatter struct {
	commonDir    string            // shared by all source names, with its trailing slash
	labels       map[string]string // by source name
	clock        summary.Clock
	timeWidth    int    // in cells
	date         string // shared by all times; empty if there are several dates or none
	clockOffsets map[string]time.Duration
	fromStore    map[string]bool // sources fetched in part from a log store, whose line numbers are meaningless
}

// stdinLabel is the display name of standard input.
const stdinLabel = "stdin"

func newCitationFormatter(r *diagnosis.Result) *citationFormatter {
	pl := &citationFormatter{
		labels: map[string]string{}, clockOffsets: map[string]time.Duration{}, fromStore: map[string]bool{},
	}
	pl.commonDir = summary.CommonDir(r)
	for _, s := range r.Sources {
		pl.labels[s.Name], pl.fromStore[s.Name] = strings.TrimPrefix(s.Name, pl.commonDir), s.Stored > 0
		if s.Name == "-" {
			pl.labels[s.Name] = stdinLabel
		}
	}
	for _, n := range r.Nodes {
		pl.clockOffsets[n.Name] = time.Duration(n.ClockOffsetMS) * time.Millisecond
	}
	pl.clock = summary.ClockOf(r)
	pl.timeWidth = len("15:04:05.000")
	if pl.clock.Years {
		pl.timeWidth = len("02 Jan 2006 15:04:05.000")
	} else if pl.clock.Days {
		pl.timeWidth = len("02 Jan 15:04:05.000")
	} else if t := logEnd(r); t.Year() > 1970 {
		pl.date = t.UTC().Format(time.DateOnly)
	}
	return pl
}

// time formats t to the millisecond, with its day if the logs span several. It returns "-" for the zero time.
func (f *citationFormatter) time(t diagnosis.Time) string {
	if t.IsZero() {
		return "-"
	}
	return f.clock.At(t) + t.UTC().Format(".000")
}

// source returns the short display name of a source.
func (f *citationFormatter) source(name string) string {
	if l, ok := f.labels[name]; ok {
		return l
	}
	return strings.TrimPrefix(name, f.commonDir)
}

// location returns SOURCE:LINE, or only the source if its lines came from a log store.
func (f *citationFormatter) location(source string, line int) string {
	if f.fromStore[source] {
		return f.source(source)
	}
	return fmt.Sprintf("%s:%d", f.source(source), line)
}

// reasoning returns the sections that explain how d was reached.
func (f *citationFormatter) reasoning(d *diagnosis.Diagnosis) []summary.Section {
	quote := func(record string) string { return elideMiddleBytes(ReadableMessage(record), briefContextWidth) }
	return summary.Reasoning(d, f.clock, f.location, quote)
}

// correctedTime returns t corrected for node's clock offset, for ordering times across nodes.
func (f *citationFormatter) correctedTime(node string, t diagnosis.Time) time.Time {
	return t.Add(-f.clockOffsets[node])
}

// timeZoneNote explains how ambiguous timestamps were interpreted. It returns "" if there are none.
func timeZoneNote(r *diagnosis.Result) string {
	local, undated := false, false
	for i := range r.Sources {
		s := &r.Sources[i]
		if s.First.IsZero() {
			continue
		}
		undated = undated || !summary.HasDate(s.First)
		if s.Zoned {
			continue
		}
		switch s.Wrapper { // these wrappers record the time zone
		case "journald-json", "journald-export", "docker-json", "cri", "syslog-5424", "journald-iso":
			continue
		}
		local = local || s.Format == "pfxlog-json" || s.Format == "pfxlog-text"
	}
	note := ""
	if local {
		note = "OpenZiti logs local time with a Z suffix. UTC is assumed; use --zone to override."
	}
	if undated {
		note += " Timestamps without a date count from midnight or from process start."
	}
	return strings.TrimSpace(note)
}

// dateTime formats t to the second, with its date if it has one.
func dateTime(t diagnosis.Time) string {
	switch {
	case t.IsZero():
		return ""
	case !summary.HasDate(t):
		return t.UTC().Format(time.TimeOnly)
	}
	return t.UTC().Format(time.DateTime)
}

// quote returns a line of evidence with its count. It names the node unless the source's name already does.
func (f *citationFormatter) quote(l *summary.EvidenceLine) string {
	if l.Source == "" {
		return l.Description
	}
	text := ReadableMessage(l.Text)
	if l.Node != "" && l.Node != diagnosis.ThisNode && !strings.Contains(f.source(l.Source), l.Node) {
		text = l.Node + ": " + text
	}
	if l.Count > 1 {
		text += " ×" + textutil.Thousands(l.Count)
	}
	return text
}
