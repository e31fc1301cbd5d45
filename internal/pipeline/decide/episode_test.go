package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/effect"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/logtest"
	"zlog/rules"
	"zlog/rules/solve"
)

var episodeRules = strings.NewReplacer(
	"FAILURE", "title: Failure, category: site, severity: error, finding: true, capture: [peer]",
	"CRITICAL", "title: Failure, category: site, severity: critical, finding: true",
	"INFO", "title: Info, category: site, severity: info, capture: [peer]",
).Replace(`
attempts:
  - {attempt: connect, cannot: cannot connect, works: [connected]}
  - {attempt: sync, cannot: cannot sync, needs: [connect]}
  - {attempt: dial, cannot: cannot dial}
repeated: {attempts: [dial], on-demand: [dial]}
signatures:
  - {id: refused, FAILURE, attempt: connect, when: [{msg: refused}], retried: {subject: [peer]}}
  - {id: lost, FAILURE, attempt: connect, when: [{msg: lost it}], retried: {subject: [peer], once: true}}
  - {id: behind, CRITICAL, attempt: sync, when: [{msg: behind}], retried: {}}
  - {id: no-host, FAILURE, attempt: dial, when: [{msg: no host}], retried: {subject: [peer]}}
  - {id: no-server, FAILURE, attempt: dial, when: [{msg: no server}], retried: {subject: [peer], success: [served]}}
  - {id: noisy, FAILURE, when: [{msg: noisy}], retried: {noise: 10}}
  - {id: misconfigured, FAILURE, when: [{msg: misconfigured}]}
  - {id: old-lasts, FAILURE, when: [{msg: old lasts}], harmless: [{lasts: 1m}]}
  - {id: old-works, FAILURE, attempt: connect, when: [{msg: old works}], harmless: [{works: 2m}]}
  - {id: old-times, FAILURE, when: [{msg: old times}], harmless: [{times: 2, in: 1h}]}
  - {id: connected, INFO, when: [{msg: connected}]}
  - {id: served, INFO, when: [{msg: served}]}
  - {id: started, INFO, when: [{msg: started}]}
  - {id: other, INFO, when: [{msg: other}]}
`)

// episodeStart is a Monday.
var episodeStart = time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC)

// logLines returns matches. Each spec is "SIGNATURE[/PEER][@NODE] FROM [UNTIL EVERY]", in time since the start.
func logLines(t *testing.T, specs ...string) []*event.Match {
	t.Helper()
	var out []*event.Match
	for _, spec := range specs {
		fields := strings.Fields(spec)
		id, node, _ := strings.Cut(fields[0], "@")
		id, peer, _ := strings.Cut(id, "/")
		var d []time.Duration
		for _, f := range fields[1:] {
			v, err := time.ParseDuration(f)
			if err != nil {
				t.Fatal(err)
			}
			d = append(d, v)
		}
		if len(d) == 1 {
			d = append(d, d[0], time.Hour)
		}
		for at := d[0]; at <= d[1]; at += d[2] {
			when := episodeStart.Add(at)
			m := &event.Match{Signature: id, Source: "a.log", Node: cmp.Or(node, "r1"), At: when, LastAt: when, Count: 1,
				Captures: []event.Field{{Key: "peer", Value: peer}}}
			if id == "started" {
				m.Effect = effect.Started
			}
			out = append(out, m)
		}
	}
	slices.SortStableFunc(out, event.ByTime)
	for i, m := range out {
		m.Line, m.Seq = i+1, i+1
	}
	return out
}

func diagnoseLines(t *testing.T, matches, facts []*event.Match, more ...rules.File) *diagnosis.Result {
	t.Helper()
	set, err := rules.Load(append([]rules.File{{Name: "a.yaml", Text: episodeRules}}, more...), nil)
	if err != nil {
		t.Fatal(err)
	}
	s := finding.NewScope(set, solve.Input{Matches: matches, Facts: facts, Nodes: []diagnosis.Node{{Name: "r1"}},
		NodeName: func(name string) string { return name }, End: func(string) time.Time { return matches[len(matches)-1].At }})
	var starts []string
	for _, m := range matches {
		if m.Effect == effect.Started {
			starts = append(starts, fmt.Sprintf("started@%s %s", m.Node, m.At.Sub(logtest.Start)))
		}
	}
	if len(starts) > 0 { // only the history says when a process started
		s.History = logtest.Build(starts...)
	}
	return decideScope(s)
}

// describeFindings returns "ID STATUS FROM[-UNTIL][ PATTERN][ stale][ <CAUSE]" for each finding, in order.
func describeFindings(f *diagnosis.Result) string {
	var out []string
	since := func(t diagnosis.Time) string {
		return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(t.Sub(episodeStart).String())
	}
	for _, d := range f.Diagnoses {
		s := fmt.Sprintf("%s %s %s", d.ID, d.Status, since(d.From))
		if !d.Until.IsZero() {
			s += "-" + since(d.Until)
		}
		s = strings.TrimSpace(s + " " + string(d.Pattern))
		if d.Role == diagnosis.Transient {
			s += " routine"
		}
		if d.Stale {
			s += " stale"
		}
		if d.ExplainedBy != "" {
			s += " <" + d.ExplainedBy
		}
		out = append(out, s)
	}
	return strings.Join(out, "; ")
}

type episodeCase struct {
	name  string
	lines []string
	want  string
}

// runEpisodeCases diagnoses each case in a log that starts at 0 and ends at end.
func runEpisodeCases(t *testing.T, end string, cases []episodeCase) {
	t.Helper()
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			matches := logLines(t, append([]string{"other 0s", "other " + end}, tc.lines...)...)
			if got := describeFindings(diagnoseLines(t, matches, nil)); got != tc.want {
				t.Errorf("got  %q\nwant %q", got, tc.want)
			}
		})
	}
}

func TestEpisodes_Endings(t *testing.T) {
	runEpisodeCases(t, "10h", []episodeCase{
		{"two brief interruptions are not one outage",
			[]string{"refused 1h 1h8s 2s", "connected 1h9s", "refused 1h20m 1h20m8s 2s", "connected 1h20m9s"}, ""},
		{"a success line ends an outage", []string{"refused 1h 2h 30s", "connected 2h1m"}, "refused over 1h-2h1m"},
		{"silence ends a line that repeats", []string{"refused 1h 2h 30s"}, "refused over 1h-2h"},
		{"a much later success does not date the end",
			[]string{"refused 1h 2h 30s", "connected 9h"}, "refused over 1h-2h"},
		{"backoff does not end an episode",
			[]string{"refused 1h", "refused 1h1m", "refused 1h3m", "refused 1h7m"}, "refused over 1h-1h7m"},
		{"open at the end of the log", []string{"refused 9h58m 10h 10s"}, "refused ongoing 9h58m"},
		{"open, but it always recovers", []string{"refused 1h 7h 2h", "refused 9h59m"}, ""},
		{"silence does not end a line that is logged once", []string{"connected 1m", "lost 1h"}, "lost ongoing 1h"},
		{"a late success makes it long", []string{"lost 1h", "connected 3h"}, "lost over 1h-3h"},
		{"another subject's success", []string{"lost/a 1h", "connected/b 1h1s"}, "lost ongoing 1h"},
		{"the same subject's success", []string{"lost/a 1h", "connected/a 1h1s"}, ""},
		{"a restart ends a state in memory", []string{"lost 1h", "started 1h1m"}, ""},
		{"unless the new process enters it again",
			[]string{"connected 1m", "lost 1h", "started 1h1m", "lost 1h2m"}, "lost ongoing 1h"},
		{"a failure that is not retried alarms on one line", []string{"misconfigured 1h"}, "misconfigured unknown 1h"},
		{"below the noise rate", []string{"noisy 1h 9h 10m"}, ""},
		{"above the noise rate", []string{"noisy 1h 2h 1m"}, "noisy over 1h-2h"},
	})
}

func TestEpisodes_Recurrence(t *testing.T) {
	var subjects []string
	for i := range 30 {
		subjects = append(subjects, fmt.Sprintf("refused/p%d 100h%dm", i, i))
	}
	runEpisodeCases(t, "240h", []episodeCase{
		{"flapping with recoveries",
			[]string{"lost 238h 239h55m 5m", "connected 238h1m 239h56m 5m"}, "lost ongoing 238h frequent"},
		{"flapping that stopped", []string{"lost 8h 9h 5m", "connected 8h1m 9h1m 5m"}, "lost over 8h-9h1m frequent"},
		{"sparse failed requests", []string{"no-host 8h 10h 30m"}, "no-host unknown 8h frequent stale"},
		{"many subjects at once", subjects, "refused over 100h-100h29m widespread"},
		{"a nightly job", []string{"no-host 2h 240h 24h"}, "no-host ongoing 2h periodic"},
		{"a nightly restart of a peer", []string{"refused 2h 240h 24h"}, ""},
		{"nightly failures that a success line ends", []string{"no-server 2h 240h 24h", "served 2h1m 240h 24h"}, ""},
		{"rare requests that never succeed",
			[]string{"served 1h", "no-server 100h", "no-server 170h", "no-server 200h"},
			"no-server ongoing 100h persistent"},
		{"rare failures between successes",
			[]string{"served 1h 240h 10h", "no-server 100h", "no-server 170h", "no-server 200h"}, ""},
		{"a lasting rise", []string{"lost 10h", "connected 10h1m", "lost 170h 239h 1h", "connected 170h1m 240h 1h"},
			"lost ongoing 170h rising"},
		{"a cluster that the usual rate explains", []string{"no-host 1h 239h 61m", "no-host 100h10m 100h40m 15m"}, ""},
		{"a storm, whatever the usual rate", []string{"lost 1h 239h 10m", "connected 1h10s 240h 1m", "lost 100h1m 101h 3m"},
			"lost over 1h-239h0m10s frequent"},
		{"a steady rate", []string{"lost 1h 239h 1h", "connected 1h1m 240h 1h"}, ""},
	})
}

func TestIncidents_CauseAndPresentComeFirst(t *testing.T) {
	runEpisodeCases(t, "100h", []episodeCase{
		{"a dependency leads, although it is less severe", []string{"refused 1h 3h 1m", "behind 2h 3h 1m"},
			"refused over 1h-3h; behind over 2h-3h <refused"},
		{"separate times are separate incidents, ranked by impact", []string{"refused 1h 3h 1m", "behind 50h 51h 1m"},
			"behind over 50h-51h; refused over 1h-3h"},
		{"the longer of two earlier incidents leads", []string{"refused 1h 2h 1m", "no-host 50h 55h 1m"},
			"no-host unknown 50h stale; refused over 1h-2h"},
		{"a current problem precedes a worse one in the past", []string{"behind 1h 9h 1m", "no-host 99h 100h 1m"},
			"no-host ongoing 99h; behind over 1h-9h"},
		{"findings that start together", []string{"refused 1h 2h 1m", "noisy 1h1m 2h 1m"},
			"refused over 1h-2h; noisy over 1h1m-2h <refused"},
		{"an unrelated failure during a long outage", []string{"refused/a 1h 100h 1m", "no-host/b 50h 51h 1m"},
			"refused ongoing 1h; no-host unknown 50h stale"},
		{"a recent line that stopped with its cause",
			[]string{"behind 99h 99h20m 1m", "misconfigured 99h1m"},
			"behind over 99h-99h20m; misconfigured over 99h1m-99h20m <behind"},
		{"an old error is no longer current", []string{"misconfigured 1h", "refused 50h 52h 1m"},
			"refused over 50h-52h; misconfigured unknown 1h stale"},
	})
}

func TestEpisodes_LegacyConditions(t *testing.T) {
	runEpisodeCases(t, "10h", []episodeCase{
		{"within lasts", []string{"old-lasts 1h 1h50s 10s"}, ""},
		{"beyond lasts", []string{"old-lasts 1h 1h2m 10s"}, "old-lasts over 1h-1h2m"},
		{"within works", []string{"old-works 1h", "connected 1h1m"}, ""},
		{"beyond works", []string{"old-works 1h", "connected 1h3m"}, "old-works over 1h-1h3m"},
		{"within times", []string{"old-times 1h 1h1s 1s"}, ""},
		{"beyond times", []string{"old-times 1h 1h2s 1s"}, "old-times over 1h-1h0m2s"},
	})
}

func TestEpisodes_OverridingHarmlessReplacesRetried(t *testing.T) {
	override := rules.File{Name: "b.yaml", Text: "signatures: [{id: refused, harmless: []}]"}
	f := diagnoseLines(t, logLines(t, "refused 1h", "connected 1h1s", "other 10h"), nil, override)
	if got, want := describeFindings(f), "refused over 1h-1h0m1s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEpisodes_PeerRestartExplainsFailures(t *testing.T) {
	restart := []*event.Match{{Signature: "fact:restart", Node: "a", Count: 1,
		At: episodeStart.Add(time.Hour), LastAt: episodeStart.Add(2 * time.Hour)}}
	for lines, want := range map[string]string{
		"refused/a 1h 2h 1m": "",
		"refused/b 1h 2h 1m": "refused over 1h-2h",
		"refused/a 1h 3h 1m": "refused over 1h-3h",
	} {
		if got := describeFindings(diagnoseLines(t, logLines(t, lines, "other 10h"), restart)); got != want {
			t.Errorf("%s: got %q, want %q", lines, got, want)
		}
	}
}

func TestEpisodes_BriefFailuresAreSummarized(t *testing.T) {
	lines := logLines(t, "lost 1h", "refused 1h1s 1h30s 5s", "connected 1h40s",
		"refused 3h 3h10s 5s", "noisy 5h", "other 10h")
	got := diagnoseLines(t, lines, nil).Interruptions
	if got == nil || got.Count != 2 || got.Longest() != 40*time.Second ||
		!slices.Equal(got.Signatures, []string{"lost", "refused"}) {
		t.Errorf("interruptions = %+v, want 2 of lost and refused, the longest 40s", got)
	}
}
