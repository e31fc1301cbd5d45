package summary

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// An UnparsedWarning says that many lines of some logs were not parsed.
type UnparsedWarning struct {
	Text string // begins in lower case, and has no period
	Logs string // the part of Text that stays the same as the logs grow
}

// UnparsedWarnings returns what an answer without a finding says about lines that were not parsed, for a command that
// prints no answer.
func UnparsedWarnings(r *diagnosis.Result) []UnparsedWarning {
	readable := *r
	readable.Sources = generic.Filter(r.Sources, func(s diagnosis.Source) bool { return s.Error == "" })
	texts := unreadableLogNotes(&readable, false)
	if more := len(texts) - maxNamedUnreadable; more > 0 {
		others := textutil.Count(more, "more log", "more logs")
		texts = append(texts[:maxNamedUnreadable], "not parsed: lines in "+others)
	}
	for _, u := range r.Limitations {
		if u.ID == diagnosis.MostlyUnparsed {
			texts = append(texts, u.Reason)
		}
	}

	hasRecords := slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Events > 0 })
	hasUnparsed := slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool { return s.Unparsed > 0 })
	if len(texts) == 0 && hasUnparsed && !hasRecords {
		texts = []string{"no line in the input was parsed"}
	}

	return generic.Map(texts, func(text string) UnparsedWarning {
		text = strings.ToLower(text[:1]) + strings.TrimSuffix(text[1:], ".")
		_, logs, _ := strings.Cut(text, " in ")
		return UnparsedWarning{Text: text, Logs: logs}
	})
}
