package judge

import (
	"fmt"
	"testing"

	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

// These cases show what package health is told about a rule and a log, and what the finding takes from its answer.
func TestRun_Episodes(t *testing.T) {
	outage := failedDials("10 16 1", "host~nobody-hosts")
	check(t, []row{
		{"within the limit", judged("refused 0 5 1; ok 60"), ""},
		{"beyond it", judged("refused 0 6 1; ok 60"), "refused over 0-6"},
		{"open at the end", judged("refused 0; ok 4"), "refused ongoing 0-"},
		{"stray if a full log shows no retry", first("ok 0; refused 100; ok 104").Stray, true},
		{"not while one may follow", first("ok 0; refused 100; ok 101").Stray, false},
		{"not after one", first("ok 0; refused 99.5 100 .5; ok 101").Stray, false},
		{"not in a short log", first("refused 0; ok 4").Stray, false},
		{"not a loss, which is never retried", first("up 0; lost 100; ok 104").Stray, false},
		{"on-demand failures get an hour of patience", judged("no-host 0 10 1; ok 70"), "no-host ongoing 0-"},
		{"and no more", judged("no-host 0 10 1; ok 71"), "no-host over 0-10"},
		{"logged once, and awaiting a success", judged("up 0; lost 1; ok 500"), "lost ongoing 1-"},
		{"in a log that has none", judged("lost 1; ok 500"), "lost unknown 1-"},
		{"in a log that hides them", judged("lost 1; ok 500", warningsOnly), ""},
		{"the subject's success", judged("lost 1 peer=a; up 2 peer=a"), ""},
		{"a success without a subject", judged("lost 1 peer=a; up 2"), ""},
		{"a failure without a subject", judged("lost 1; up 2 peer=a"), ""},
		{"another subject's success", standing("lost 1 peer=a; up 2 peer=b"), "lost"},
		{"a restart clears it", judged("lost 1; ok 2 effect=started; ok 60"), ""},
		{"a tunneler is silent while all is well", standing("refused@t1 1", longerNetwork), ""},
		{"a controller is not", standing("refused 1; ok 3", longerNetwork), "refused"},
		{"a log of warnings would show a retry", standing("refused 1; ok 3", longerNetwork, warningsOnly), ""},
		{"nor would it show a reconnect", standing("lost 1", longerNetwork, warningsOnly), ""},
		{"an excerpt would not", standing("refused 1; ok 3", longerNetwork, warningsOnly, excerpt), "refused"},
		{"a share of a sustained outage", judged("no-host 11 14 1; no-host 200; ok 500", outage), "no-host over 11-14"},
		{"one failure only coincides", standing("no-host 11; ok 500", outage), ""},
		{"a backend has no share", standing("no-backend 11 14 1; ok 500", outage), ""},
		{"a connection down throughout", standing("refused 10.5 15.5 1; ok 500", outage), "refused"},
		{"provisional within the limit", since(first("refused 0 2 1").ProvisionalAt), "2"},
		{"confirmed by another subject", since(first("refused 0 9 1 peer=a; refused 9 peer=b").ProvisionalAt), ""},
		{"provisional below the noise rate", since(first("noisy 0 8 1").ProvisionalAt), "8"},
		{"confirmed above it", since(first("noisy 0 12 1").ProvisionalAt), ""},
		{"lasting without its success", first("lost 1; ok 60").Lasting, true},
		{"not lasting while provisional", first("lost 1; ok 2").Lasting, false},
		{"not lasting if it repeats", first("refused 0 9 1").Lasting, false},
	})
}

func TestRun_Harmless(t *testing.T) {
	for _, tc := range []struct{ name, harmless, problem string }{
		{"noise rate", "noisy 60 69 1", "noisy 60 70 1"},
		{"duration for each subject", "lasts 60 61 1 peer=a; lasts 62 peer=b", "lasts 60 62 1"},
		{"time to recover", "recovers 60; up 62", "recovers 60; up 63"},
		{"count in a window", "hourly 60 300 40", "hourly 60 100 20"},
		{"too recent to be called rare", "hourly 590", "hourly 599"},
		{"total count", "twice 60 160 100", "twice 60 260 100"},
		{"total count without times", "twice; twice", "twice; twice; twice"},
		{"a later success without times", "refused; up", "up; refused; up@c2"},
		{"followed by a line", "then 60; up 62", "up 59; then 60; up 63"},
		{"preceded by a line", "up 58; after 60", "up 57; after 60; up 61"},
		{"not followed by a line", "without 60; up 63", "without 60; up 61"},
		{"at startup", "ok 59 effect=started; edge 60", "edge 60; ok 61 effect=started"},
		{"at shutdown", "edge 60; ok 61 effect=stopping", "edge 60; ok@c2 61 effect=stopping"},
		{"a condition on the record", "edge 60 harmless=2~", "edge 60 harmless=12~"},
		{"any node's restart", "restart 60; ok@c2 61 effect=started", "restart 60; ok@c2 63 effect=started"},
		{"while stopped", "lost 60; ok 61 effect=stopping; ok 90 effect=started; up 91", "lost 60; ok 90 effect=started; up 91"},
		{"only tunnelers sleep", "lost@t1 60; up@t1 90 silence=29m", "lost 60; up 90 silence=29m"},
		{"a short pause is no sleep", "lost@t1 60; up@t1 76 silence=15m", "lost@t1 60; up@t1 75 silence=14m effect=named"},
		{"sleep does not excuse lost access", "revoked@t1 60; up@t1 61", "revoked@t1 60; up@t1 90 silence=29m"},
	} {
		check(t, []row{
			{tc.name + ": harmless", standing("ok 0; ok 600;" + tc.harmless), ""},
			{tc.name + ": a problem", standing("ok 0; ok 600;"+tc.problem) != "", true},
		})
	}
}

func TestRun_ExpectedEvents(t *testing.T) {
	const retries = "refused@r1 10 20 1 peer=c2; ok@r1 500;"
	check(t, []row{
		{"a failover excuses retries", standing(retries + "vote 10; up 20"), "failover"},
		{"not those that began earlier", standing(retries + "vote 12; up 20"), "failover refused"},
		{"nor those that outlast it", standing(retries + "vote 10; up 18"), "failover refused"},
		{"not beyond 30 minutes", standing(retries + "vote 10; up 41"), "failover refused"},
		{"not while dials keep failing", standing(retries+"vote 10; up 20", failedDials("11 19 2", "path~no-path")), "failover refused"},
		{"two failed dials are tolerable", standing(retries+"vote 10; up 20", failedDials("11 19 8", "path~no-path")), "failover"},
		{"a fault excuses nothing", standing(retries + "down 10; up 20"), "outage refused"},
		{"consecutive restarts of the peer", standing(retries + "fact:restart@c2 10 20 2"), ""},
		{"separate restarts", standing(retries + "fact:restart@c2 10 20 10"), "refused"},
		{"restarts of another node", standing(retries + "fact:restart@c3 10 20 2"), "refused"},
	})
}

func TestRun_Interruptions(t *testing.T) {
	brief := func(log string, from float64) any {
		_, all := judgeLog(log, func(s *finding.Scope) { s.Since = minute(from) })
		return each(all, func(o health.Outage) any { return since(o.From) + "-" + since(o.Last) })
	}
	check(t, []row{
		{"only brief episodes", brief("refused 1 2 1; refused 100 110 1; ok 500", 0), "[1-2]"},
		{"only within the range", brief("refused 1; refused 100; ok 500", 50), "[100-100]"},
		{"split by sleep", brief("refused@t1 1 2 1; refused@t1 122 silence=2h; ok@t1 500 silence=1h", 0), "[1-2 122-122]"},
	})
}

// Package health tests the thresholds of the patterns. These cases show that each reaches the finding.
func TestRun_Patterns(t *testing.T) {
	tenDays := func(log string, options ...option) any { return judged("ok 0; ok 14400;"+log, options...) }
	subjects := func(id string, n int, every float64) (log string) {
		for i := range n {
			log += fmt.Sprintf("%s %v peer=p%d;", id, 100+float64(i)*every, i)
		}
		return log
	}
	served := withDials("dial 10 at=host went=ok service=wiki; dial 2000 at=host went=ok service=wiki")
	check(t, []row{
		{"four without a success", tenDays("refused 100 130 10"), "refused over 100-130 frequent"},
		{"a pattern before the reported occurrence", tenDays("refused 100 130 10; refused 900 910 1"), "refused over 900-910"},
		{"the latest pattern is described", first("refused 100 130 10 peer=a; refused 900 940 10 peer=b").Recurrence.Count, 5},
		{"three requests without a success", tenDays("no-server 100 500 200; up 600"), "no-server over 100-600 persistent"},
		{"no success would be logged", tenDays("no-server 100 500 200"), ""},
		{"a late request does not date a backend's recovery", tenDays("no-backend 100 500 200 service=wiki", served), "no-backend over 100-500 persistent"},
		{"ten subjects in a row", tenDays(subjects("refused", 10, 1)), "refused over 100-109 widespread"},
		{"five regular failures", tenDays("no-host 100 900 200; no-host 990"), "no-host over 100-900 periodic"},
		{"they mark the finding", first("no-host 100 900 200").Periodic, true},
		{"other patterns do not", first("refused 100 130 10").Periodic, false},
		{"twenty at a new rate", tenDays("refused 100; refused 9000 10140 60"), "refused over 9000-10140 rising"},
	})
}
