package describe

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/model/status"
	"zlog/internal/pipeline/decide/finding"
)

// tellEnding says how the claim of a resolved finding ended. A rule's own texts cannot, since there are several ways.
func tellEnding(d *diagnosis.Diagnosis, c *finding.Linked) {
	ending := c.Ending()
	if ending == nil || c.Origin != nil {
		return
	}

	// Of several nodes, the last to recover does not stand for the others.
	isOthers := func(r *status.Refutation) bool { return r.Node != ending.Node && r.At.After(c.From.Time) }
	if !slices.ContainsFunc(c.Refutations, isOthers) {
		addAside(d, "This ended when "+ending.Says+".")
	}
}
