package cmd

import (
	"fmt"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// selectFinding reduces r to its nth finding, counted from 1 in report order, and that finding's consequences. If n is
// 0, r is unchanged.
func selectFinding(r *diagnosis.Result, n int) error {
	if n == 0 {
		return nil
	}

	found := summary.Findings(r)
	if n < 0 || n > len(found) {
		return fmt.Errorf("--finding %d: the report has %s", n, textutil.Count(len(found), "finding", "findings"))
	}

	chosen := *found[n-1]
	r.Diagnoses = slices.DeleteFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool {
		isChosen := d.ID == chosen.ID && d.Subject == chosen.Subject && slices.Equal(d.Nodes, chosen.Nodes)
		d.Cluster = chosen.Cluster // a rule may explain a finding in another cluster
		return !isChosen && !d.IsExplainedBy(&chosen)
	})
	return nil
}
