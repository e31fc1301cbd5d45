package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/diagnosis"
	"zlog/internal/logstore"
	"zlog/internal/report/summary"
)

var fleetNow = time.Date(2026, 11, 22, 19, 36, 11, 0, time.UTC)

// fleetOf gives a cluster of each kind, in the order in which they are told.
func fleetOf() []clusterRow {
	return []clusterRow{
		{Cluster: "c\x1b[2J", Verdict: diagnosis.Problem, Says: "The disk is full", Aside: "ctrl1 · goes on", mark: summary.Wrong, findings: []string{"disk-full"}, worst: diagnosis.Critical},
		{Cluster: "dark", Verdict: diagnosis.NotAssessable, Error: "no answer", mark: summary.Unclear},
		{Cluster: "mute", Verdict: diagnosis.Healthy, Says: "Nothing is wrong", Silent: &diagnosis.Time{Time: fleetNow}, mark: summary.Well},
		{Cluster: "past", Verdict: diagnosis.Healthy, Says: "Quorum was lost", mark: summary.Over, findings: []string{"quorum-loss"}, worst: diagnosis.Warning},
		{Cluster: "a", Verdict: diagnosis.Healthy, mark: summary.Well},
		{Cluster: "b", Verdict: diagnosis.Healthy, mark: summary.Well},
	}
}

func TestTheFleetTellsFirstWhatIsWrong(t *testing.T) {
	var out bytes.Buffer
	if err := printFleet(&out, fleetOf(), false); err != nil {
		t.Fatal(err)
	}
	if want := `1 cluster has a problem, of 2 nothing sure can be said
✘ c\x1b[2J  The disk is full
            ctrl1 · goes on
? dark      no answer
? mute      silent since 22 Nov 19:36:11: no node writes, or its logs do not arrive
● past      Quorum was lost
✔ 2 healthy: a, b
`; out.String() != want {
		t.Errorf("got\n%swant\n%s", out.String(), want)
	}
}

func TestTheFleetEndsAsItsWorstCluster(t *testing.T) {
	rows := fleetOf()
	for _, c := range []struct {
		rows  []clusterRow
		limit diagnosis.Severity
		want  int
	}{
		{nil, diagnosis.Warning, exitOK},
		{rows[4:], diagnosis.Info, exitOK},
		{rows[:1], diagnosis.Warning, exitFound},
		{rows[:1], "", exitOK},
		{rows[:2], diagnosis.Warning, exitTrouble},
		{rows[1:2], "", exitTrouble},
	} {
		if got := fleetCode(c.rows, c.limit); got != c.want {
			t.Errorf("%v from %q: %d, want %d", c.rows, c.limit, got, c.want)
		}
	}
}

// TestAFaultOfTheFleetIsSaidOnce: with --resume a run says what is new, a fault that comes back is new again, and one of a cluster that
// could not be read meanwhile is not.
func TestAFaultOfTheFleetIsSaidOnce(t *testing.T) {
	file := filepath.Join(t.TempDir(), "fleet.json")
	run := func(rows ...clusterRow) string {
		s, err := readSeen(file)
		if err != nil {
			t.Fatal(err)
		}
		var said []string
		for _, r := range s.fresh(rows, true) {
			said = append(said, r.Cluster)
		}
		if err := s.save(file, rows); err != nil {
			t.Fatal(err)
		}
		return strings.Join(said, " ")
	}
	full := clusterRow{Cluster: "a", mark: summary.Wrong, findings: []string{"disk-full"}}
	two := clusterRow{Cluster: "a", mark: summary.Wrong, findings: []string{"disk-full", "quorum-loss"}}
	well, dark := clusterRow{Cluster: "a", mark: summary.Well}, clusterRow{Cluster: "a", mark: summary.Unclear, Error: "no answer"}
	for i, c := range []struct {
		row  clusterRow
		want string
	}{{full, "a"}, {full, ""}, {two, "a"}, {full, ""}, {dark, "a"}, {dark, ""}, {full, ""}, {well, ""}, {full, "a"}} {
		if got := run(c.row); got != c.want {
			t.Errorf("run %d says %q, want %q", i+1, got, c.want)
		}
	}
	if err := os.WriteFile(file, []byte(`{"schema":"other"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := readSeen(file); err == nil || !strings.Contains(err.Error(), "is no file of zlog fleet") {
		t.Errorf("another file: %v", err)
	}
}

// TestAClusterIsSilentByItsOwnHabit: one that writes once an hour is not silent after half of it.
func TestAClusterIsSilentByItsOwnHabit(t *testing.T) {
	var buckets []logstore.Bucket
	for i := range 360 {
		at := fleetNow.Add(time.Duration(i-360) * time.Minute)
		if i < 300 {
			buckets = append(buckets, logstore.Bucket{Node: "busy", First: at, Last: at.Add(50 * time.Second)})
		}
		if i%60 == 30 {
			buckets = append(buckets, logstore.Bucket{Node: "quiet", First: at, Last: at})
		}
	}
	h := habitsOf(buckets)
	if !h["busy"].silent(fleetNow) || h["quiet"].silent(fleetNow) || h["busy"].silent(fleetNow.Add(-55*time.Minute)) {
		t.Errorf("busy %+v, quiet %+v", h["busy"], h["quiet"])
	}
}

// TestALogFallsSilent if no line comes for much longer than ever before: not one that seldom has a line, and not one that has had few.
func TestALogFallsSilent(t *testing.T) {
	every := func(d time.Duration, n int) (out []logstore.Bucket) {
		for i := range n {
			at := fleetNow.Add(time.Duration(i) * d)
			out = append(out, logstore.Bucket{Node: "ctrl1", Count: 1, First: at, Last: at})
		}
		return out
	}
	for name, c := range map[string]struct {
		written []logstore.Bucket
		after   time.Duration // the last line
		silent  bool
	}{
		"a busy log stops":     {every(time.Minute, 60), 11 * time.Minute, true},
		"a busy log pauses":    {every(time.Minute, 60), 9 * time.Minute, false},
		"a seldom line":        {every(20*time.Minute, 60), 50 * time.Minute, false},
		"a program that idles": {every(time.Second, 5), 5 * time.Hour, false},
		"nothing":              {nil, 0, false},
	} {
		var last time.Time
		if n := len(c.written); n > 0 {
			last = c.written[n-1].Last
		}
		if got := silentSince(c.written, last.Add(c.after)); got.Equal(last) != c.silent && len(c.written) > 0 || got.IsZero() == c.silent {
			t.Errorf("%s: silent since %v", name, got)
		}
	}
}
