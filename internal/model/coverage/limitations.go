package coverage

import (
	"fmt"
	"maps"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// clockJumpLimitations reports logs whose timestamps jump without a restart. Either the clock was changed or two logs
// were concatenated, and neither the order of events nor the length of a silence is reliable there.
//
//	19:02:11  19:02:40  19:01:12  19:01:30     no restart in between
func (c *Report) clockJumpLimitations() []diagnosis.Limitation {
	var backward, forward []diagnosis.Limitation
	for _, n := range c.set.Nodes {
		need := "the clock history of the host of " + n.Name + " (timedatectl and the NTP service log)"
		if before, after := n.FindBackwardJump(); after != nil {
			reason := fmt.Sprintf("timestamps in the log from %s go back from %s to %s at line %d without a restart, "+
				"so the order of nearby events is uncertain. The clock may have been set back, or two logs may have "+
				"been concatenated", n.Name, event.TimeOfDay(before.LastLoggedAt), event.TimeOfDay(after.LoggedAt),
				after.Line)
			backward = append(backward, diagnosis.Limitation{ID: limitBackwardJump, Reason: reason, Need: need})
		}

		if n.Jump.By > 0 {
			reason := fmt.Sprintf("timestamps in the log from %s jump %s ahead of the other nodes at line %d without "+
				"a restart, so the order of nearby events is uncertain. A clock was probably changed",
				n.Name, textutil.ParsableDuration(n.Jump.By), n.Jump.Line)
			forward = append(forward, diagnosis.Limitation{ID: limitForwardJump, Reason: reason, Need: need})
		}
	}
	return append(backward, forward...)
}

// InputLimitations reports what the form of the input leaves open about who wrote a line, and when. findings are those
// of the answer.
func (c *Report) InputLimitations(findings []diagnosis.Diagnosis) []diagnosis.Limitation {
	var out []diagnosis.Limitation
	unnamed := 0
	for _, n := range c.set.Nodes {
		if n.Streams[0].Log().Part > 0 && n.ID == "" && n.Alias == "" {
			unnamed++
		}
	}

	if unnamed > 0 {
		out = append(out, diagnosis.Limitation{
			ID: diagnosis.LinesUnattributed, Need: "the logs as separate files",
			Reason: "the input is a concatenation in which " + textutil.Count(unnamed, "log names", "logs name") +
				" no node; pass the files instead, or join them with tail -n +1",
		})
	}
	return append(out, c.timeZoneLimitations(findings)...)
}

// MixedSources reports the sources in which lines from several nodes are interleaved.
func (c *Report) MixedSources() []diagnosis.Limitation {
	var out []diagnosis.Limitation
	for _, source := range slices.Sorted(maps.Keys(c.Interleaved)) {
		out = append(out, diagnosis.Limitation{ID: diagnosis.LinesMixed,
			Reason: source + " mixes lines from " + listNames(c.Interleaved[source]) +
				" and does not show which node wrote each line",
			Need: "a separate log from each node, or a node name prefix on every line"})
	}
	return out
}
