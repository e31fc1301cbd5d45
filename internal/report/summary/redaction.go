package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// Redaction says what was redacted, in total and in at most maxSources sources. It returns nil if r is not redacted.
func Redaction(r *diagnosis.Result, maxSources int) []Section {
	redaction := r.Redaction
	if redaction == nil || redaction.Mode == "off" {
		return nil
	}

	s := Section{Kind: KindQuotes, Title: "Redaction"}
	s.add(Item{Text: fmt.Sprintf("Redacted (%s): %s. Each value has the same alias, such as host-2, throughout this "+
		"report.", redaction.Mode, formatClassCounts(redaction.Classes))})
	if len(redaction.Sources) > 1 {
		sources, note := Limit(redaction.Sources, maxSources, "sources")
		for _, source := range sources {
			s.add(Item{Label: source.Name, Text: formatClassCounts(source.Classes)})
		}
		s.add(Item{Text: note})
	}
	return []Section{s}
}

func formatClassCounts(all []diagnosis.ClassCount) string {
	var parts []string
	for _, c := range all {
		parts = append(parts, textutil.Thousands(c.Count)+" "+c.Class)
	}
	if len(parts) == 0 {
		return "nothing"
	}
	return strings.Join(parts, ", ")
}

// AliasNote returns a note that commands may contain aliases, or "" if they cannot.
func AliasNote(r *diagnosis.Result) string {
	hasCommand := func(d *diagnosis.Diagnosis) bool {
		return slices.ContainsFunc(d.Remediation, func(s diagnosis.Step) bool { return s.Command != "" })
	}
	if r.Redaction == nil || len(r.Redaction.Classes) == 0 || !slices.ContainsFunc(AllDiagnoses(r), hasCommand) {
		return ""
	}
	return "Names such as host-2 and net-1.ip-3 are aliases. Substitute the real values before running a command."
}

// UnredactedWarning returns the warning that opens an unredacted report, or "" if r is redacted.
func UnredactedWarning(r *diagnosis.Result) string {
	if r.Redaction != nil && r.Redaction.Mode != "off" {
		return ""
	}
	return "This report may contain passwords, tokens, addresses and names. " +
		"To create one for sharing, run `zlog report` with the default redaction level."
}
