package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// maxRedactedSources limits the number of sources that RedactionSummary lists.
const maxRedactedSources = 12

// RedactionSummary summarizes what was redacted, in total and by source. It returns zero values for an unredacted
// report.
func RedactionSummary(x *diagnosis.Redaction) (all string, by []string) {
	if x == nil || x.Mode == "off" {
		return "", nil
	}
	all = fmt.Sprintf("Redacted (%s): %s", x.Mode, formatClassCounts(x.Classes))
	if len(x.Sources) > 1 {
		for _, s := range x.Sources[:min(len(x.Sources), maxRedactedSources)] {
			by = append(by, fmt.Sprintf("%s: %s", s.Name, formatClassCounts(s.Classes)))
		}
		if n := len(x.Sources) - len(by); n > 0 {
			by = append(by, fmt.Sprintf("%d more sources", n))
		}
	}
	return all, by
}

func formatClassCounts(all []diagnosis.ClassCount) string {
	var parts []string
	for _, c := range all {
		parts = append(parts, fmt.Sprintf("%d %s", c.Count, c.Class))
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
