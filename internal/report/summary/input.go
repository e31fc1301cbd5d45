package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// MissingData returns the diagnoses that the logs can neither confirm nor rule out, and the input that would help.
func MissingData(r *diagnosis.Result) []Section {
	undecided := Section{Kind: KindList, Title: "Not enough data to rule out"}
	for _, u := range r.Limitations {
		if !u.IsOfInput() {
			undecided.add(Item{Text: u.ID + ": " + EnsurePeriod(u.Reason)})
		}
	}

	wanted := Section{Kind: KindList, Title: "Input that would help"}
	for _, w := range r.Wanted {
		wanted.add(Item{Text: w.What + ": " + EnsurePeriod(w.Why)})
	}
	return nonEmpty(undecided, wanted)
}

// timeZoneNote explains how ambiguous timestamps were interpreted. It returns "" if there are none.
func timeZoneNote(r *diagnosis.Result) string {
	undated := slices.ContainsFunc(r.Sources, func(s diagnosis.Source) bool {
		return !s.First.IsZero() && !HasDate(s.First)
	})

	note := ""
	if r.AssumesZone() {
		note = "OpenZiti logs local time with a Z suffix. If a log is not in UTC, name its zone with --zone."
	}
	if undated {
		note += " Timestamps without a date count from midnight or from process start."
	}
	return strings.TrimSpace(note)
}

// FormatBytes formats a size, such as "12.3 MB".
func FormatBytes(n int64) string {
	f, unit := float64(n), "B"
	for _, u := range []string{"kB", "MB", "GB", "TB"} {
		if f < 1000 {
			break
		}
		f /= 1000
		unit = u
	}

	if unit == "B" {
		return fmt.Sprintf("%d B", n)
	}
	return fmt.Sprintf("%.1f %s", f, unit)
}

// DescribeBuild names the version of zlog and counts the rules that produced r.
func DescribeBuild(r *diagnosis.Result) string {
	return fmt.Sprintf("zlog %s, %s, %s", r.Zlog.Version,
		textutil.Count(r.Zlog.Rules.Signatures, "signature", "signatures"),
		textutil.Count(r.Zlog.Rules.Diagnoses, "diagnosis", "diagnoses"))
}
