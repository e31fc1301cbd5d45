package health

import (
	"testing"
	"time"
)

// newPool returns the dials that failed and succeeded at some minutes.
func newPool(failures, successes string) Pool {
	failed := timesAt(failures)
	return Pool{
		Failures:  failed,
		Dials:     func(from, to time.Time) int { return len((&Outage{From: from, Last: to}).within(failed)) },
		Successes: func(_, _ time.Time) []time.Time { return timesAt(successes) },
	}
}

func TestPool_Outages(t *testing.T) {
	outages := func(failures, successes string) []any { return showPeriods(newPool(failures, successes).Outages()) }
	hops := newPool("0-10/2", "")
	hops.Dials = func(_, _ time.Time) int { return 1 }
	check(t, []row{
		{"six dials over more than five minutes", outages("0-10/2", ""), "[0-10]"},
		{"five", outages("0-8/2", ""), "[]"},
		{"each logged by another hop", showPeriods(hops.Outages()), "[0-10]"},
		{"they count for an interval more at each end", outages("0-3.75/.75", ""), "[0-3.75]"},
		{"too brief even so", outages("0-3/.5", ""), "[]"},
		{"a success in between", outages("0-10/2", "5"), "[]"},
		{"a pause of ten minutes", outages("0-3 13-16", ""), "[0-16]"},
		{"a longer one", outages("0-3 14-17", ""), "[]"},
		{"a pause joins no stray dial to an outage", outages("0-6 14", ""), "[0-6]"},
		{"two bursts", outages("0-2 10-12", ""), "[]"},
	})
}

func TestPool_Surges(t *testing.T) {
	surges := func(failures string, observed time.Duration) []any {
		return showPeriods(newPool(failures, "").Surges(observed))
	}
	check(t, []row{
		{"eight times the usual rate", surges("0-10 30-600/30", 10*time.Hour), "[0-10]"},
		{"less", surges("0-10 30-600/6", 10*time.Hour), "[]"},
		{"the logs show no usual rate", surges("0-10", 15*time.Minute), "[]"},
	})
}

func TestRuns_OutlastBurstIn(t *testing.T) {
	runs := NewRuns(FailuresAt(timesAt("0-2 20-30 50-52")))
	check(t, []row{
		{"three minutes of a run", runs.OutlastBurstIn(minute(10), minute(24)), true},
		{"its first two", runs.OutlastBurstIn(minute(0), minute(23)), false},
		{"its last two", runs.OutlastBurstIn(minute(28), minute(60)), false},
	})
}
