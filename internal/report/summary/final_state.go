package summary

import (
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// describeTooEarly is the answer for logs that end during failures that are not yet an outage.
func (a *Answer) describeTooEarly(r *diagnosis.Result) {
	about := ForFinding(r, &r.Inconclusive[0])
	a.Finding = about.Finding
	a.Evidence = about.Evidence
	a.Headline = "Too early to tell: " + about.Headline
	a.Explanation = paragraph(about.withoutQuotation(), paragraph(a.openFailureNotes(r)...), a.Finding.Cause)
	a.Steps = []diagnosis.Step{
		{Do: "Retry what failed, and run zlog again on logs that reach " + a.Clock.At(r.RecheckAt) + " or later."},
		{Do: "If you cannot wait, check the possible causes.", Command: diagnosis.ShowCommand + a.Finding.ID},
	}
	a.Notes = a.eventNotes(r)
}

// shortOutageNotes names the latest short outages, and counts the others.
func (a *Answer) shortOutageNotes(r *diagnosis.Result) (out []string) {
	maxNamed := 2
	opening := "At least"
	if r.Reason == diagnosis.ProblemFound {
		maxNamed = 1
		opening = "Separately, at least"
	}

	earlier := max(0, len(r.ShortOutages)-maxNamed)
	for _, o := range r.ShortOutages[earlier:] {
		note := fmt.Sprintf("%s %s failed from %s", opening,
			textutil.Count(o.Failed, "dial", "dials"), a.Clock.period(o.First, o.Last))
		isCause := func(s diagnosis.Signature) bool { return s.ID == o.Signature }
		if i := slices.IndexFunc(r.Signatures, isCause); i >= 0 {
			note += `, during a burst of "` + join(": ", r.Signatures[i].Title, o.Because) + `"`
		}
		out = append(out, note+".")
	}

	if earlier > 0 {
		out = append(out, textutil.Count(earlier, "earlier short outage is", "earlier short outages are")+" not shown.")
	}
	return out
}
