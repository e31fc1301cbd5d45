package health

import (
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

func TestPersistent_OnlySuccessEndsAnOccurrence(t *testing.T) {
	at := func(h int) time.Time { return time.Date(2026, 11, 23, h, 0, 0, 0, time.UTC) }
	const over, ongoing, unknown = diagnosis.Resolved, diagnosis.Ongoing, diagnosis.UnknownStatus
	failures := []Outage{{From: at(1), Last: at(1)}, {From: at(10), Last: at(10)}}
	for name, tc := range map[string]struct {
		successes  []time.Time
		observable bool
		end        int
		want       []diagnosis.Status
	}{
		"both recover":           {[]time.Time{at(2), at(11)}, true, 50, []diagnosis.Status{over, over}},
		"no success in the log":  {nil, true, 50, []diagnosis.Status{ongoing}},
		"success is not logged":  {nil, false, 50, []diagnosis.Status{unknown, unknown}},
		"the last one is recent": {nil, false, 11, []diagnosis.Status{unknown, ongoing}},
	} {
		var got []diagnosis.Status
		for _, o := range PersistentOutages(failures, tc.successes, tc.observable, at(tc.end)) {
			got = append(got, o.Occurrence().Status)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

func TestTrack_Outages(t *testing.T) {
	const limit = 5 * time.Minute
	outages := func(track Track, at ...float64) any {
		track.End = minute(1000)
		return each(track.Outages(FailuresAt(minutes(at...))), func(o Outage) any { return since(o.From) + "-" + since(o.Until) })
	}
	retried := func(successes ...float64) Track {
		return Track{Gap: RetryGap, Limit: limit, Successes: minutes(successes...)}
	}
	restarted := func(at float64, successes ...float64) Track {
		return Track{Limit: limit, Restarts: minutes(at), Successes: minutes(successes...)}
	}
	asleep := func(d time.Duration) Track {
		return Track{Gap: RetryGap, Asleep: func(_, _ time.Time) time.Duration { return d }}
	}
	check(t, []row{
		{"two minutes of silence continue it", outages(retried(), 0, 2), "[0-]"},
		{"more end it", outages(retried(), 0, 3), "[0-0 3-]"},
		{"backoff continues it", outages(retried(), 0, 2, 2, 7), "[0-]"},
		{"backoff has a ceiling", outages(retried(), 0, 2, 8), "[0-2 8-]"},
		{"backoff is gradual", outages(retried(), 0, 1, 5), "[0-1 5-]"},
		{"only retries back off", outages(Track{Gap: RetryGap}, 0, 2, 7), "[0-2 7-]"},
		{"a success splits it", outages(retried(1), 0, 2), "[0-1 2-]"},
		{"a success after the last failure", outages(retried(3), 0, 2), "[0-3]"},
		{"a much later success is unrelated", outages(retried(30), 0), "[0-]"},
		{"unless the line is logged once", outages(restarted(-1, 30), 0), "[0-30]"},
		{"a restart ends it", outages(restarted(10), 0), "[0-10]"},
		{"not if it fails again at once", outages(restarted(10), 0, 12), "[0-]"},
		{"not if the log ends at once", outages(restarted(998), 0), "[0-]"},
		{"a prompt success dates it better", outages(restarted(10, 12), 0), "[0-12]"},
		{"a late one does not", outages(restarted(10, 30), 0), "[0-10]"},
		{"sleep is no silence", outages(asleep(2*time.Hour), 0, 121), "[0-]"},
		{"silence after waking is", outages(asleep(time.Hour), 0, 121), "[0-0 121-]"},
		{"so is a short sleep", outages(asleep(time.Hour), 0, 61), "[0-0 61-]"},
	})
}

func TestTrack_Conclude(t *testing.T) {
	// The last failure is at minute 0, and the log ends at quiet.
	status := func(track Track, end Ending, pattern diagnosis.Pattern, quiet float64, earlier ...float64) any {
		o := Merge(Failures(linesAt(append(earlier, 0)...)))
		o.End, track.End = end, minute(quiet)
		track.Conclude(&o, pattern)
		return o.Occurrence().Status
	}
	retried, demand, blind := Track{Gap: RetryGap}, Track{Gap: RetryGap, OnDemand: true}, Track{NeverSucceeds: true}
	check(t, []row{
		{"not yet settled", status(retried, Open, "", 15), "ongoing"},
		{"settled", status(retried, Open, "", 16), "over"},
		{"a success needs no silence", status(retried, Success, "", 1), "over"},
		{"on-demand failures get an hour of patience", status(demand, Open, "", 60), "ongoing"},
		{"and no more", status(demand, Open, "", 61), "over"},
		{"and none after a success", status(demand, Success, diagnosis.Frequent, 16), "over"},
		{"a pattern outlasts a success", status(retried, Success, diagnosis.Frequent, 60, -30), "ongoing"},
		{"by twice its pauses", status(retried, Success, diagnosis.Frequent, 61, -30), "over"},
		{"a success ends a persistent failure", status(demand, Success, diagnosis.Persistent, 1), "over"},
		{"silence does not", status(demand, Open, diagnosis.Persistent, 61), "unknown"},
		{"logged once", status(Track{}, Open, "", 500), "ongoing"},
		{"logged once in a pattern", status(Track{}, Open, diagnosis.Frequent, 500), "ongoing"},
		{"no success is ever logged, and it is recent", status(blind, Open, "", 90), "ongoing"},
		{"no success is ever logged, and it is old", status(blind, Open, "", 91), "unknown"},
		{"a restart still counts", status(blind, Restart, "", 91), "over"},
	})
}

func TestRecurringOutages(t *testing.T) {
	occurrences := func(lines []*event.Match, end float64, successes ...float64) any {
		return each(occurrencesOf(RecurringOutages(Failures(lines), minutes(successes...), minute(end))), showOccurrence)
	}
	check(t, []row{
		{"recent", occurrences(linesAt(0, 1), 91), "[ongoing 0-]"},
		{"silent", occurrences(linesAt(0, 1), 92), "[over 0-1]"},
		{"a slow pace needs more silence", occurrences(linesAt(0, 80), 200), "[ongoing 0-]"},
		{"earlier outages set no pace", occurrences(linesAt(0, 500), 600), "[over 0-0 over 500-500]"},
		{"a success dates the end", occurrences(linesAt(0), 200, 30), "[over 0-30]"},
		{"untimed lines have none", occurrences(list(&event.Match{}), 1), "[]"},
	})
}

func TestTrack_SuccessElsewhere(t *testing.T) {
	outages := func(success float64, pattern diagnosis.Pattern) []any {
		track := Track{Gap: RetryGap, End: minute(50), OnDemand: true, Elsewhere: func(e *Outage) time.Time {
			at, _ := FirstBetween(minutes(success), e.Last, time.Time{})
			return at
		}}
		all := track.Outages(Failures(linesAt(10, 11, 30)))
		track.Conclude(&all[1], pattern)
		return each(all, func(e Outage) any { return show(e.End == PeerSuccess, since(e.Until)) })
	}
	check(t, []row{
		{"it ends the outage before it", outages(20, ""), list("true 11", "false")},
		{"and no earlier one", outages(40, ""), list("false 11", "true 30")},
		{"a pattern need not be quiet for an hour", outages(40, diagnosis.Frequent), list("false 11", "true 30")},
	})
}

func TestOutage_ProofOfRecovery(t *testing.T) {
	long, burst := between(0, 10), between(9, 10)
	check(t, []row{
		{"a later success", since(long.NextSuccess(minutes(2, 12))), 12},
		{"the fault is intermittent", since(long.NextSuccess(minutes(8, 12))), ""},
		{"a burst is too short to tell", since(burst.NextSuccess(minutes(9.75, 12))), 12},
		{"another node's view of the last dial", since(long.NextSuccess(minutes(10))), ""},
		{"a repair at that moment", since(long.NextRepair(minutes(10))), 10},
		{"a restart is a recovery", list(Success.IsRecovery(), PeerSuccess.IsRecovery(), Restart.IsRecovery()), "[true true true]"},
		{"silence is none", Silence.IsRecovery(), false},
	})
}

func TestTurns(t *testing.T) {
	turns := func(periodic bool, end float64) (all []any) {
		for o := range Turns(linesAt(0, 40, 100), ongoingSince(0), periodic, minute(end)) {
			all = append(all, showOccurrence(o))
		}
		return all
	}
	check(t, []row{
		{"the last ends as the whole does", turns(false, 150), "[over 0-40 ongoing 100-]"},
		{"on a schedule, it ends with the next pause", turns(true, 150), "[over 0-40 over 100-100]"},
		{"the logs end before that", turns(true, 130), "[over 0-40 ongoing 100-]"},
	})
}
