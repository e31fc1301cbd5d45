package judge

import (
	"slices"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// withPlatformState corrects the successes around the last exit of a container by its present state.
func withPlatformState(successes []time.Time, exit *event.Match) []time.Time {
	// Kubernetes keeps the logs of only two runs, so the history cannot show a loop that it counts.
	if exit.Capture(capture.Looping) != "" {
		return generic.Filter(successes, func(at time.Time) bool { return at.Before(exit.LastAt) })
	}

	// The start may have been rotated out of the log, or precede the collected period.
	restarted := exit.LastAt.Add(1)
	if exit.Capture(capture.Running) != "" && !anyBetween(successes, restarted, restarted.Add(event.Unrelated)) {
		i, _ := slices.BinarySearchFunc(successes, restarted, time.Time.Compare)
		return slices.Insert(slices.Clone(successes), i, restarted)
	}
	return successes
}
