package report

import (
	"fmt"
	"reflect"
	"strings"
	"time"
	"unicode/utf8"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// Page is the input of a report. A zero CreatedAt means the last time in the logs, which keeps reports reproducible.
type Page struct {
	Result    *diagnosis.Result
	Contexts  []diagnosis.Context
	CreatedAt time.Time
	SourceDir string // the common directory that was removed from source names
}

// Limits of a page. A page states what it omits, and the JSON report has everything.
const (
	maxPageDiagnoses    = 60
	maxPageEvidence     = 25 // of one diagnosis
	maxPageEvents       = 80
	maxPageUnrecognized = 60
	maxPageSignatures   = 200
	maxPageSources      = 200
	maxChartLanes       = 16
	maxTextBytes        = 4 << 10 // bytes of one line
)

// sanitizeResult returns a deep copy of r in which every string has been sanitized.
func sanitizeResult(r *diagnosis.Result) *diagnosis.Result {
	out := r.Clone()
	sanitizeValue(reflect.ValueOf(out).Elem())
	return out
}

func sanitizeValue(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		if s := sanitize(v.String()); s != v.String() {
			v.SetString(s)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[diagnosis.Time]() {
			return
		}
		for i := range v.NumField() {
			sanitizeValue(v.Field(i))
		}
	case reflect.Slice:
		for i := range v.Len() {
			sanitizeValue(v.Index(i))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			sanitizeValue(v.Elem())
		}
	}
}

// sanitize prepares untrusted text for a page: it keeps newlines, expands tabs, escapes other control characters and
// truncates very long text.
func sanitize(s string) string {
	cut := 0
	if len(s) > maxTextBytes {
		end := maxTextBytes
		for end > 0 && !utf8.RuneStart(s[end]) {
			end--
		}
		s, cut = s[:end], len(s)-end
	}
	if strings.ContainsAny(s, "\n\t") {
		lines := strings.Split(strings.TrimRight(s, "\n"), "\n")
		for i, l := range lines {
			lines[i] = textutil.Escape(strings.ReplaceAll(strings.TrimRight(l, "\r"), "\t", "    "))
		}
		s = strings.Join(lines, "\n")
	} else {
		s = textutil.Escape(s)
	}
	if cut > 0 {
		s += fmt.Sprintf(" … (%d more bytes)", cut)
	}
	return s
}

// evidenceLabel returns a short label for a line of evidence: its signature's title, or else the start of its text.
func evidenceLabel(e diagnosis.Evidence) string {
	if e.Label == "" && e.Text != "" {
		return textutil.Clip(e.Text, 120)
	}
	return firstNonEmpty(e.Label, e.Signature)
}

// logEnd returns the last time in the logs, preferring times that have a date.
func logEnd(r *diagnosis.Result) time.Time { _, end := logTimeRange(r); return end }

func logTimeRange(r *diagnosis.Result) (begin, end time.Time) {
	dated := false
	for i := range r.Sources {
		dated = dated || summary.HasDate(r.Sources[i].Last)
	}
	for i := range r.Sources {
		for _, t := range []diagnosis.Time{r.Sources[i].First, r.Sources[i].Last} {
			if t.IsZero() || dated && !summary.HasDate(t) {
				continue
			}
			if begin.IsZero() || t.Before(begin) {
				begin = t.Time
			}
			if t.After(end) {
				end = t.Time
			}
		}
	}
	return begin, end
}

// formatLogRange formats the time range of the logs, or returns "" if they have no timestamps.
func formatLogRange(r *diagnosis.Result) string {
	begin, end := logTimeRange(r)
	if begin.IsZero() {
		return ""
	}
	from, to := dateTime(diagnosis.Time{Time: begin}), dateTime(diagnosis.Time{Time: end})
	if day, _, ok := strings.Cut(from, " "); ok {
		to = strings.TrimPrefix(to, day+" ")
	}
	return from + " to " + to + " UTC"
}

// truncationNote returns a note that a list is incomplete, or "" if everything is shown.
func truncationNote(all, shown int, what string) string {
	if all <= shown {
		return ""
	}
	return fmt.Sprintf("Showing %d of %d %s. The JSON report has all of them.", shown, all, what)
}

// omittedEventsNote returns a sentence that tells the reader to run zlog timeline to see the n events that the report
// leaves out.
func omittedEventsNote(n int) string {
	return "Run zlog timeline for at least " + textutil.Count(n, "more event", "more events") + "."
}

// allDiagnoses returns r's diagnoses, followed by its inconclusive ones.
func allDiagnoses(r *diagnosis.Result) []*diagnosis.Diagnosis {
	var all []*diagnosis.Diagnosis
	for _, list := range [][]diagnosis.Diagnosis{r.Diagnoses, r.Inconclusive} {
		for i := range list {
			all = append(all, &list[i])
		}
	}
	return all
}

// mainFindings returns the diagnoses that a report features: the leading finding of each incident or, if there are
// none, a.Finding if it is set.
func mainFindings(r *diagnosis.Result, a *summary.Answer) []*diagnosis.Diagnosis {
	found := summary.Findings(r)
	if len(found) == 0 && a.Finding != nil {
		found = append(found, a.Finding)
	}
	return found
}
