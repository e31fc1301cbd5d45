package compare

import (
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// isAllClear reports whether every earlier finding is over, and none is new.
func isAllClear(f *diagnosis.FollowUp) bool {
	isUnresolved := func(x fate) bool { return x.Status == diagnosis.StillPresent || x.Status == diagnosis.TooEarly }
	return len(f.New) == 0 && !slices.ContainsFunc(f.Findings, isUnresolved)
}

// carryVerdict adds to f whatever keeps the diagnosis of the current logs from being an all-clear.
func (c *comparison) carryVerdict(f *diagnosis.FollowUp) {
	const retry = "Retry in a few minutes, and check again."
	r := c.current.Result
	if len(c.earlier.Inconclusive) > 0 && len(f.Findings) == 0 { // its errors were no finding, so nothing followed them
		f.Inconclusive = c.earlier.Reason
	}
	if name := c.emptiedController(); name != "" {
		f.New = append(f.New, undecided(diagnosis.Incomplete, describeNewDatabase(name), newDatabaseAdvice))
	}
	if r.Verdict == diagnosis.Healthy {
		return
	}

	for _, tally := range r.Unrecovered {
		f.New = append(f.New, undecided(diagnosis.EndsFailing, "The last dials to "+tally.Service+" failed", retry))
	}
	switch answer := summary.ForResult(r); {
	case len(f.New) > 0, answer.Status == summary.StatusResolved:
	case answer.Finding != nil && (r.Verdict == diagnosis.Problem || r.Reason == diagnosis.EndsFailing):
		open := undecided(r.Reason, summary.Title(answer.Finding), retry)
		open.Line = c.lastFailure(answer.Finding)
		f.New = append(f.New, open)
	case r.Reason.Inconclusive():
		f.Inconclusive = r.Reason
	default:
		const advice = "Run zlog on them without --after to see what is missing."
		f.New = append(f.New, undecided(r.Reason, "These logs are incomplete", advice))
	}
}

func undecided(reason diagnosis.Reason, title, advice string) fate {
	return fate{ID: string(reason), Title: title, Nodes: []string{}, Status: diagnosis.TooEarly, Wait: advice}
}
