package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/diagnosis"
)

// Merge combines the results for several clusters into one, in report order.
func Merge(all []Result) Result {
	if len(all) == 1 {
		return all[0]
	}
	out := Result{Signatures: []diagnosis.Signature{}}
	signatures, unclear := map[string]int{}, map[string][]string{}
	for _, f := range all {
		out.Diagnoses = append(out.Diagnoses, f.Diagnoses...)
		out.Interruptions = out.Interruptions.Merge(f.Interruptions)
		for _, s := range f.Signatures {
			if i, known := signatures[s.ID]; known {
				out.Signatures[i] = mergeSignature(out.Signatures[i], s)
				continue
			}
			signatures[s.ID] = len(out.Signatures)
			out.Signatures = append(out.Signatures, s)
		}
		for _, u := range f.NotAssessable {
			if !slices.Contains(unclear[u.ID], u.Reason) {
				unclear[u.ID] = append(unclear[u.ID], u.Reason)
			}
		}
	}
	diagnosis.Rank(out.Diagnoses)
	slices.SortStableFunc(out.Signatures, func(a, b diagnosis.Signature) int {
		return cmp.Or(cmp.Compare(b.Severity.Rank(), a.Severity.Rank()), cmp.Compare(a.ID, b.ID))
	})
	for _, id := range sortedKeys(unclear) {
		why := unclear[id]
		if more := len(why) - maxUnassessedReasons; more > 0 {
			why = append(why[:maxUnassessedReasons:maxUnassessedReasons], fmt.Sprintf("and %d more", more))
		}
		out.NotAssessable = append(out.NotAssessable, diagnosis.Unassessed{ID: id, Reason: strings.Join(why, "; ")})
	}
	return out
}

// maxUnassessedReasons limits the reasons that are listed when a diagnosis could not be assessed in several clusters.
const maxUnassessedReasons = 3

// mergeSignature adds up two clusters' totals for one signature. It counts as explained only if both explain it.
func mergeSignature(a, b diagnosis.Signature) diagnosis.Signature {
	a.Count += b.Count
	if b.First.Before(a.First.Time) {
		a.First = b.First
	}
	if b.Last.After(a.Last.Time) {
		a.Last = b.Last
	}
	a.Nodes = append(slices.Clone(a.Nodes), b.Nodes...)
	slices.Sort(a.Nodes)
	if a.ExplainedBy == "" || b.ExplainedBy == "" {
		a.ExplainedBy = ""
	}
	return a
}
