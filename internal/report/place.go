package report

import (
	"fmt"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

// places names sources and times as shortly as they are still clear in one report.
type places struct {
	folder string            // what all sources' names begin with, up to a slash; "" for nothing
	label  map[string]string // of each source
	clock  summary.Clock
	layout int    // cells of a time
	date   string // of all times, "" if there are several or none
	offset map[string]time.Duration
	parts  map[string]bool // sources of which a store has more lines: a line's number says nothing, its time does
}

// stdin is what standard input is called on the page.
const stdin = "stdin"

func newPlaces(r *diagnosis.Result) *places {
	pl := &places{label: map[string]string{}, offset: map[string]time.Duration{}, parts: map[string]bool{}}
	pl.folder = summary.Folder(r)
	for _, s := range r.Sources {
		pl.label[s.Name], pl.parts[s.Name] = strings.TrimPrefix(s.Name, pl.folder), s.Stored > 0
		if s.Name == "-" {
			pl.label[s.Name] = stdin
		}
	}
	for _, n := range r.Nodes {
		pl.offset[n.Name] = time.Duration(n.ClockOffsetMS) * time.Millisecond
	}
	pl.clock = summary.ClockOf(r)
	pl.layout = len("15:04:05.000")
	if pl.clock.Years {
		pl.layout = len("02 Jan 2006 15:04:05.000")
	} else if pl.clock.Days {
		pl.layout = len("02 Jan 15:04:05.000")
	} else if t := logEnd(r); t.Year() > 1970 {
		pl.date = t.UTC().Format(time.DateOnly)
	}
	return pl
}

// time gives a time to the millisecond, with its day if there are several, "-" for none.
func (pl *places) time(t diagnosis.Time) string {
	if t.IsZero() {
		return "-"
	}
	return pl.clock.At(t) + t.UTC().Format(".000")
}

// source gives a source's short name.
func (pl *places) source(name string) string {
	if l, ok := pl.label[name]; ok {
		return l
	}
	return strings.TrimPrefix(name, pl.folder)
}

// at gives source:line, the source alone if its lines came from a store.
func (pl *places) at(source string, line int) string {
	if pl.parts[source] {
		return pl.source(source)
	}
	return fmt.Sprintf("%s:%d", pl.source(source), line)
}

// common gives a node's time with its clock's known offset taken out, for ordering.
func (pl *places) common(node string, t diagnosis.Time) time.Time { return t.Add(-pl.offset[node]) }

// Shorthands for the text helpers that every format uses.
var count, thousands, list, sentence = textutil.Count, textutil.Thousands[int64], textutil.And, summary.Sentence

// zones says how the times of the logs are taken, "" if there is nothing to say.
func zones(r *diagnosis.Result) string {
	local, undated := false, false
	for i := range r.Sources {
		s := &r.Sources[i]
		if s.First.IsZero() {
			continue
		}
		undated = undated || !summary.Dated(s.First)
		if s.Zoned {
			continue
		}
		switch s.Wrapper { // these give a time with its zone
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

// dateTime writes a time in full, without the date if it has none.
func dateTime(t diagnosis.Time) string {
	switch {
	case t.IsZero():
		return ""
	case !summary.Dated(t):
		return t.UTC().Format(time.TimeOnly)
	}
	return t.UTC().Format(time.DateTime)
}

// proof quotes a line of evidence with its count. It names the node unless the source's name already does.
func (pl *places) proof(l *summary.Line) string {
	if l.Source == "" {
		return l.Says
	}
	says := Message(l.Text)
	if l.Node != "" && l.Node != diagnosis.ThisNode && !strings.Contains(pl.source(l.Source), l.Node) {
		says = l.Node + ": " + says
	}
	if l.Count > 1 {
		says += " ×" + textutil.Thousands(l.Count)
	}
	return says
}
