package diagnose

import (
	"cmp"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/textutil"
	"zlog/rules"
)

// fillHeadline fills in the headline that suits the variant and status of d. It returns "" if the rule has none or a
// value is unknown, so that the title is shown instead. {duration} is how long a resolved problem lasted.
func fillHeadline(dg *rules.Diagnosis, variant *rules.Variant, d *diagnosis.Diagnosis, value rules.ValueFunc) string {
	template := dg.Headline
	if d.Status == diagnosis.Resolved {
		template = dg.ResolvedHeadline
	}
	complete := true
	headline := rules.Substitute(cmp.Or(variant.Headline, template), func(name string) string {
		v := value.First(name)
		if name == "duration" && d.Until.After(d.From.Time) {
			v = textutil.Duration(d.Until.Sub(d.From.Time))
		}
		complete = complete && v != "" && v != diagnosis.ThisNode
		return v
	})
	if !complete {
		return ""
	}
	return headline
}

// journalTime formats t for journalctl's --since and --until, or returns "" if t has no real date.
func journalTime(t time.Time) string {
	if t.Year() <= 1970 {
		return ""
	}
	return t.UTC().Format("2006-01-02 15:04 UTC")
}
