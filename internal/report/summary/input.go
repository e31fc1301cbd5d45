package summary

import (
	"fmt"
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
	local, undated := false, false
	for i := range r.Sources {
		s := &r.Sources[i]
		if s.First.IsZero() {
			continue
		}
		undated = undated || !HasDate(s.First)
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
