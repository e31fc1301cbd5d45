package summary

import (
	"fmt"
	"slices"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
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
	maxNamed := 3
	if r.Reason == diagnosis.ProblemFound {
		maxNamed = 1
	}

	earlier := max(0, len(r.ShortOutages)-maxNamed)
	for _, o := range r.ShortOutages[earlier:] {
		out = append(out, a.shortOutageNote(r, o))
	}
	if earlier > 0 {
		out = append(out, textutil.Count(earlier, "earlier short outage is", "earlier short outages are")+" not shown.")
	}

	n := len(r.ShortOutages)
	if n > 0 && r.Reason != diagnosis.ProblemFound && event.HasDate(r.ShortOutages[n-1].Last.Time) {
		out = append(out, "For the diagnosis at that time, add --until "+
			r.ShortOutages[n-1].Last.UTC().Format(time.RFC3339)+".")
	}
	return out
}

func (a *Answer) shortOutageNote(r *diagnosis.Result, o diagnosis.ShortOutage) string {
	failure := o.Signature
	if i := slices.IndexFunc(r.Signatures, func(s diagnosis.Signature) bool { return s.ID == o.Signature }); i >= 0 {
		failure = join(": ", textutil.PastTense(r.Signatures[i].Title), o.Because)
	}

	period := a.Clock.period(o.First, o.Last)
	nodes := textutil.AndAtMost(diagnosis.AllInSentence(r.Nodes, o.Nodes), 2, "other nodes")
	lead := "From"
	if r.Reason == diagnosis.ProblemFound {
		lead = "Separately, from"
	}
	if o.Failed == 0 {
		return fmt.Sprintf("%s %s, there was a short outage on %s (%s).", lead, period, nodes, failure)
	}
	dials := textutil.Count(o.Failed, "dial", "dials")
	return fmt.Sprintf("%s %s, at least %s failed in a short outage on %s (%s).", lead, period, dials, nodes, failure)
}
