package cmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
)

// expectation is the content of a fixture's expect.json.
type expectation struct {
	Healthy   bool     `json:"healthy"`
	Root      []string `json:"root"`
	All       []string `json:"all"`
	Allowed   []string `json:"allowed"`
	Transient []string `json:"transient"`
}

// cachedRules returns the built-in rules, which are loaded once.
var cachedRules = sync.OnceValue(func() *rules.Set {
	set, err := builtin.Load(builtinPack, nil)
	if err != nil {
		panic(err)
	}
	return set
})

// problemIDs returns the IDs of the correlated diagnoses that require action, in report order.
func problemIDs(r *diagnosis.Result) []string {
	var ids []string
	for _, d := range r.Diagnoses {
		line := cachedRules().Diagnosis(d.ID) == nil // a single-line finding, whose recovery may have been cut out
		if d.Severity.Rank() >= diagnosis.Warning.Rank() && d.Role != diagnosis.Transient && !line {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

// This test removes parts of each fixture's logs, and whole logs. The result must remain correct or name the missing
// input. It must never report a different fault, or silently report nothing.
func TestDiagnose_IncompleteLogsCauseNoFalseFindings(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	cases, err := filepath.Glob(filepath.Join("..", "testdata", "logs", "*", "expect.json"))
	if err != nil || len(cases) < 20 {
		t.Fatalf("%d cases (%v)", len(cases), err)
	}

	for _, c := range cases {
		t.Run(filepath.Base(filepath.Dir(c)), func(t *testing.T) {
			t.Parallel()

			data, err := os.ReadFile(c)
			if err != nil {
				t.Fatal(err)
			}
			var want expectation
			if err := json.Unmarshal(data, &want); err != nil {
				t.Fatal(err)
			}

			files := fixtureLogs(t, filepath.Base(filepath.Dir(c)))
			whole := problemIDs(analyzeFiles(t, files).Result)
			fine := slices.Concat(want.Root, want.All, want.Allowed, want.Transient, whole)

			for i, f := range files {
				for name, text := range cutVariants(t, f) {
					use, dir := slices.Clone(files), t.TempDir()
					use[i] = filepath.Join(dir, filepath.Base(f))
					if err := os.WriteFile(use[i], text, 0o600); err != nil {
						t.Fatal(err)
					}
					want.check(t, fmt.Sprintf("%s without %s", filepath.Base(f), name), fine, whole, analyzeFiles(t, use).Result)
				}
				if len(files) > 1 {
					want.check(t, "without "+filepath.Base(f), fine, whole, analyzeFiles(t, slices.Delete(slices.Clone(files), i, i+1)).Result)
				}
			}
		})
	}
}

// undetectableCuts lists the cuts that leave no trace of the fault in any log, with the reason.
var undetectableCuts = map[string]string{
	"database-locked-v2.0.3: without prod3-ctrl-second.log":            "only the second process logs the lock",
	"member-rebuilt: controller-01.log without 9.5s from 55% on":       "no other log shows the failed command",
	"member-rebuilt: controller-01.log without 9.5s from 70% on":       "no other log shows the failed command",
	"two-of-one-name-v1.1.15: oslo.log without 5.25s from 40% on":      "versions up to 1.3 log the joins nowhere else",
	"frozen-follower-text-v2.0.3: oslo.log without 19.75s from 25% on": "only the leader logs the frozen follower",
	"data-rolled-back: kyiv.log without the last third of its lines":   "the restart with older data is at the end of the log",
	"clock-skew-v2.0.3: north.log without the last third of its lines": "the lines that allow a clock comparison are removed",
	"standalone-is-added-v1.5.4: zt0.prod.log without 12s from 25% on": "no other log shows the failed command",
	"removed-member-runs: prod3-ctrl.log without 21.75s from 10% on":   "its log then never shows that it joined",
	"removed-member-runs: prod1-ctrl.log without 21.75s from 25% on":   "only the removal was logged in that period",
}

// misleadingCuts lists the cuts that are known to produce a wrong diagnosis, with its ID. Versions up to 1.3 log little
// about joins, and log the certificate's name at startup where later versions log the ID.
var misleadingCuts = map[string]string{
	"two-of-one-name-v1.1.15: kyiv.log without 5.25s from 10% on": "duplicate-controller-id",
	"two-of-one-name-v1.1.15: lima.log without 5.25s from 40% on": "not-initialized",
}

// check compares the result for incomplete logs with the acceptable IDs and with the IDs found in the complete logs.
func (e *expectation) check(t *testing.T, what string, acceptable, whole []string, r *diagnosis.Result) {
	t.Helper()
	found, key := problemIDs(r), filepath.Base(t.Name())+": "+what
	wrong := slices.DeleteFunc(slices.Clone(found), func(id string) bool { return slices.Contains(acceptable, id) })
	if got := strings.Join(wrong, ", "); got != misleadingCuts[key] {
		t.Errorf("%s: false findings %q, want %q", what, got, misleadingCuts[key])
	}
	silent := len(found) == 0 && len(whole) > 0 && len(r.Limitations) == 0 && r.Verdict != diagnosis.NotAssessable
	switch _, known := undetectableCuts[key]; {
	case silent && !known:
		t.Errorf("%s: neither a finding nor the missing input is reported", what)
	case known && !silent:
		t.Errorf("%s: now detected; remove it from undetectableCuts", what)
	}
	for _, u := range r.Limitations {
		if strings.HasPrefix(u.ID, "log-") && (u.Need == "" || u.Reason == "") {
			t.Errorf("%s: %+v does not say what is missing", what, u)
		}
	}
}

// cutVariants returns copies of a log with one part removed, keyed by a description of that part: the last third by
// lines or by time, or ten minutes (at most a quarter of the log) at each of five positions.
func cutVariants(t *testing.T, file string) map[string][]byte {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	lines := strings.SplitAfter(string(data), "\n")
	at := make([]time.Time, len(lines)) // a line without a timestamp inherits the previous one
	var first, last time.Time
	for i, l := range lines {
		if m := anyTimestamp.FindString(l); m != "" {
			when, err := time.Parse("2006-01-02T15:04:05", m)
			if err != nil {
				t.Fatal(err)
			}
			last = when
			if first.IsZero() {
				first = when
			}
		}
		at[i] = last
	}

	out := map[string][]byte{"the last third of its lines": []byte(strings.Join(lines[:len(lines)*2/3], ""))}
	span := last.Sub(first)
	if span < 4*time.Second {
		return out
	}

	keep := func(out func(time.Time) bool) []byte {
		var b strings.Builder
		for i, l := range lines {
			if !out(at[i]) {
				b.WriteString(l)
			}
		}
		return []byte(b.String())
	}
	out["the last third of its time"] = keep(func(at time.Time) bool { return !at.Before(first.Add(span * 2 / 3)) })

	hole := min(10*time.Minute, span/4)
	for _, p := range []int{10, 25, 40, 55, 70} {
		from := first.Add(span * time.Duration(p) / 100)
		out[fmt.Sprintf("%s from %d%% on", hole, p)] = keep(func(at time.Time) bool { return !at.Before(from) && at.Before(from.Add(hole)) })
	}
	return out
}

// anyTimestamp matches a timestamp with whole-second precision.
var anyTimestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`)

func TestPager_AnswerAsksForWholeLines(t *testing.T) {
	t.Parallel()
	const line = "Feb 02 04:10:07 kiosk ziti-edge-tunnel[9]: (9)[        0.031]   ERROR ziti-edge-tunnel:tun.c:31 run() "
	for end, want := range map[string]bool{"cmd{ip>": true, "got <nil>": false} {
		out, _, _ := zlog(t, line+end+"\n")
		if strings.Contains(out, "A pager cut off lines in the input") != want {
			t.Errorf("%s:\n%s", end, out)
		}
	}
}
