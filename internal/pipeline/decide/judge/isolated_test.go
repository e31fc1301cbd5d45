package judge

import (
	"testing"

	"zlog/internal/model/health"
	"zlog/internal/pipeline/decide/finding"
)

func TestRun_IsolatedFailures(t *testing.T) {
	woke := func(s *finding.Scope) { s.Wakings = health.Wakings{"t1": {{From: minute(39), Last: minute(41)}}} }
	outage := failedDials("0 60 1", "host~nobody-hosts")
	check(t, []row{
		{"a late dial", judged("no-host 10 30 1; no-host 70; ok 500"), "no-host over 10-30"},
		{"an early dial", judged("no-host 10; no-host 60 80 1"), "no-host ongoing 60-"},
		{"one user's late dial", judged("no-host@t1 10 30 1; no-host@t1 70; ok@t1 500"), "no-host over 10-70"},
		{"another error at the end", first("no-host 10 30 1; no-host 70 | no space left").Count, 21},
		{"another message of the same dial differs", first("no-host 10 30 1; no-host 70; no-backend 70").Count, 21},
		{"other dials fail meanwhile", first("no-host 10 30 1; no-host 55; ok 500", outage).Count, 22},
		{"a laptop wakes after an outage", judged("refused@t1 10 30 1; refused@t1 40; ok@t1 99", woke), "refused over 10-30"},
		{"it wakes into one", judged("refused@t1 40 50 1", woke), "refused ongoing 40-"},
		{"it never reconnects", judged("up@t1 0; lost@t1 40; ok@t1 99", woke), "lost ongoing 40-"},
		{"it slept through the recovery", judged("lost@t1 10 20 10; lost@t1 40; up@t1 40.5", woke), "lost over 10-20"},
		{"a scanner follows a certificate error", since(first("alert 10 20 0.1; alert 27; ok 30").Last.Time), "20"},
		{"a later probe is no evidence", len(first("alert 10; handshake 20").Supporting), 1},
		{"a later rejection is", len(first("alert 10; handshake 20 | bad certificate").Supporting), 2},
		{"unless it is much later", len(first("alert 10; handshake 40 | bad certificate").Supporting), 1},
		{"and alone", len(first("alert 10; handshake 40 46 1 | bad certificate").Supporting), 8},
		{"a router rejects one more client", first("no-session@r1 10 30 0.5; no-session@r1 45").Count, 41},
		{"the second restart in an hour", standing("back@r1 1; back@r1 50; refused@t1 50"), "rebooted"},
		{"a wake does not extend a rise", since(first("ok@t1 -5000; lost@t1 -90 -10 4 peer=a; up@t1 -89.9 -9.9 4 peer=a; lost@t1 40 peer=a; up@t1 40.1 peer=a", woke).Last.Time), "-10"},
		{"a burst that recovered does not begin an outage", judged("refused 10 13 1; up 14; refused 30 60 3"), "refused ongoing 30- frequent"},
		{"an outage among many does", judged("refused 10 40 3; up 10.1 40.1 3; refused 43 50 1"), "refused ongoing 10- frequent"},
		{"one burst is no rise", standing("ok 0; lost 5000; up 5000.1; lost 5100 5103 0.1; up 5100.05 5103.1 0.1; ok 5500"), ""},
	})
}

func TestRun_StrayRequests(t *testing.T) {
	check(t, []row{
		{"three dials end a long log", standing("ok 0; no-host 88 90 1"), ""},
		{"four", standing("ok 0; no-host 87 90 1"), "no-host"},
		{"four on two nodes", standing("ok 0; no-host 89 90 1; no-host@c2 87 88 1"), "no-host"},
		{"six logins", standing("ok@r1 0; no-session@r1 85 87.5 0.5"), ""},
		{"seven", standing("ok@r1 0; no-session@r1 85 88 0.5"), "no-session"},
		{"a retry", standing("ok 0; refused 90"), "refused"},
		{"an error about the node itself", standing("ok 0; no-host 90 | no space left"), "no-host"},
		{"ten minutes", standing("ok 80; no-host 90"), ""},
		{"a short log", standing("ok 86; no-host 90"), "no-host"},
		{"an excerpt with an outage", standing("down 50; up 60; no-host 90", excerpt), "outage"},
		{"with a lost connection", standing("refused 50 60 1; no-host 90", excerpt), "refused"},
		{"an excerpt", standing("ok 0; no-host 90", excerpt), "no-host"},
		{"few lines from a whole network", standing("no-host 90", excerpt, longerNetwork), ""},
		{"silence does not join a client's dials", standing("ok 0; closed@t1 10; closed@t1 110 silence=100m; ok 112"), ""},
		{"a pattern", judged("up 0; no-server 30 90 30"), "no-server ongoing 30- persistent"},
	})
}

func TestRun_SuccessAtTheOtherEnd(t *testing.T) {
	const log, failed = "no-host@t1 10 30 1; ok@t1 33", "dial@t1 10 30 1 at=client went=failed service=wiki why=host~nobody-hosts"
	dialedAt := func(minute string) option {
		return withDials(failed + "; dial@t2 " + minute + " at=host went=ok service=wiki")
	}
	check(t, []row{
		{"a later dial ends the outage", judged(log, dialedAt("32")), "no-host over 10-30"},
		{"an earlier one does not", judged(log, dialedAt("5")), "no-host ongoing 10-"},
		{"it separates persistent failures", judged("up@t1 0; no-server@t1 10 13 1; no-server@t1 100 160 30",
			withDials("dial@t1 10 13 1 at=client went=failed service=wiki why=host~nobody-hosts; dial@t2 15 at=host went=ok service=wiki")),
			"no-server ongoing 100- persistent"},
	})
}
