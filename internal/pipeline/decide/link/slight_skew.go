package link

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
	"zlog/internal/data/event/fact"
	"zlog/internal/pipeline/decide/finding"
)

// maxSlightSkew is the largest clock offset that one retry outlasts. Raft itself does not compare clocks.
const maxSlightSkew = 5 * time.Second

// demoteSlightSkew makes a note of a slight clock skew that explains nothing, if there is any other problem. The skew
// lasts as long as the logs do, so it would otherwise lead the answer to a crash.
func demoteSlightSkew(all []*finding.Linked) {
	isOtherProblem := func(c *finding.Linked) bool { return !isSlightSkew(c) && c.Outline().Alarming() && !c.Transient }
	if !slices.ContainsFunc(all, isSlightSkew) || !slices.ContainsFunc(all, isOtherProblem) {
		return
	}

	for _, c := range generic.Filter(all, isSlightSkew) {
		c.Severity = diagnosis.Info
	}
}

func isSlightSkew(c *finding.Linked) bool {
	if c.Kind != finding.Rule || len(c.Explains) > 0 || len(c.Facts()) == 0 {
		return false
	}
	return generic.Every(c.Facts(), func(f *event.Match) bool {
		offset, err := time.ParseDuration(f.Capture(capture.Offset))
		return f.Signature == fact.ClockSkew.ID && err == nil && offset.Abs() <= maxSlightSkew
	})
}
