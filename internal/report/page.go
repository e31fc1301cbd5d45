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
	maxPageServices     = 50
	maxPageSources      = 200
	maxChartLanes       = 16
	maxTextBytes        = 4 << 10 // bytes of one line
)

// sanitizeResult returns a deep copy of r for people, in which every string has been sanitized.
func sanitizeResult(r *diagnosis.Result) *diagnosis.Result {
	out := r.ForPeople().Clone()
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
		for _, field := range v.Fields() {
			sanitizeValue(field)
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
		cut = len(s) - end
		s = s[:end]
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

// mainFindings returns the diagnoses that a report features: the leading finding of each incident or, if there are
// none, a.Finding if it is set.
func mainFindings(r *diagnosis.Result, a *summary.Answer) []*diagnosis.Diagnosis {
	found := summary.Findings(r)
	if len(found) == 0 && a.Finding != nil {
		found = append(found, a.Finding)
	}
	return found
}
