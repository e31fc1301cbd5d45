package fleet

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

func sampleClusters() []Cluster {
	silent := &diagnosis.Time{Time: time.Date(2026, 11, 22, 19, 36, 11, 0, time.UTC)}
	return []Cluster{
		{Name: "c\x1b[2J", Verdict: diagnosis.Problem, Headline: "The disk is full", Status: "ongoing",
			mark: summary.StatusProblem, Worst: diagnosis.Critical},
		{Name: "dark", Verdict: diagnosis.NotAssessable, Error: "timeout", mark: summary.StatusInconclusive},
		{Name: "mute", Verdict: diagnosis.Healthy, Headline: "No problems found", Silent: silent, mark: summary.StatusHealthy},
		{Name: "past", Headline: "Quorum was lost", mark: summary.StatusResolved, Worst: diagnosis.Warning},
		{Name: "a", Verdict: diagnosis.Healthy, mark: summary.StatusHealthy},
		{Name: "b", Verdict: diagnosis.Healthy, mark: summary.StatusHealthy},
	}
}

func TestWriteText(t *testing.T) {
	const want = `1 cluster has a problem, and 2 could not be assessed
✘ c\x1b[2J  The disk is full
            ongoing
? dark      timeout
? mute      No logs since 22 Nov 19:36:11 UTC. Check the nodes and the log collector.
● past      Quorum was lost
✔ 2 healthy: a, b
`
	var out strings.Builder
	if err := WriteText(&out, sampleClusters(), timefmt.UTC); err != nil || out.String() != want {
		t.Errorf("error %v, got\n%swant\n%s", err, &out, want)
	}
}

func TestWritePrometheus(t *testing.T) {
	var out strings.Builder
	if err := WritePrometheus(&out, sampleClusters()); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`zlog_verdict{cluster="c\\x1b[2J",verdict="problem"} 1`,
		`zlog_verdict{cluster="dark",verdict="not-assessable"} 1`,
		`zlog_source_errors{cluster="dark"} 1`,
		`zlog_cluster_silent{cluster="mute"} 1`,
		`zlog_cluster_silent{cluster="a"} 0`,
	} {
		if !strings.Contains(out.String(), want+"\n") {
			t.Errorf("missing %s in\n%s", want, &out)
		}
	}
}

func TestState_ReportsEachConditionOnce(t *testing.T) {
	file := filepath.Join(t.TempDir(), "fleet.json")
	withFindings := func(ids ...string) Cluster { return Cluster{Name: "a", mark: summary.StatusProblem, findings: ids} }
	full, healthy := withFindings("disk-full"), Cluster{Name: "a", mark: summary.StatusHealthy}
	unreadable := Cluster{Name: "a", mark: summary.StatusInconclusive, Error: "timeout"}
	for i, run := range []struct {
		cluster Cluster
		isNew   bool
	}{
		{full, true}, {full, false}, {withFindings("disk-full", "quorum-loss"), true}, {full, false},
		{unreadable, true}, {unreadable, false}, {full, false}, {healthy, false}, {full, true},
	} {
		r, err := ReadState(file)
		if err != nil {
			t.Fatal(err)
		}
		clusters := []Cluster{run.cluster}
		if got := len(r.MarkNew(clusters)) > 0; got != run.isNew {
			t.Errorf("run %d: new = %v, want %v", i+1, got, run.isNew)
		}
		if err := r.Save(file, clusters); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReadState_RejectsOtherFiles(t *testing.T) {
	file := filepath.Join(t.TempDir(), "fleet.json")
	if err := os.WriteFile(file, []byte(`{"schema":"other"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadState(file); err == nil || !strings.Contains(err.Error(), "not a zlog fleet state file") {
		t.Errorf("error = %v", err)
	}
}

func TestShard_EachClusterHasOneWorker(t *testing.T) {
	for _, cluster := range []string{"east", "west", "north", "south", ""} {
		workers := 0
		for _, spec := range []string{"1/3", "2/3", "3/3"} {
			if shard, err := ParseShard(spec); err == nil && shard.Contains(cluster) {
				workers++
			}
		}
		if workers != 1 || !(Shard{}).Contains(cluster) {
			t.Errorf("cluster %q belongs to %d workers", cluster, workers)
		}
	}
}

func TestState_AnotherServiceIsNew(t *testing.T) {
	for recorded, want := range map[string]bool{"refuses": false, "refuses,refuses crm": true, "refuses,refuses wiki": false} {
		state := &ReportedConditions{Clusters: map[string][]string{"east": strings.Split(recorded, ",")}}
		clusters := []Cluster{{Name: "east", mark: summary.StatusProblem, findings: []string{"refuses", "refuses wiki"}}}
		if got := len(state.MarkNew(clusters)) > 0; got != want {
			t.Errorf("after %q: new = %v", recorded, got)
		}
	}
}

func TestState_RenamedRuleIsNotNew(t *testing.T) {
	r := &ReportedConditions{Clusters: map[string][]string{"a": {"old", "unknown"}}}
	r.RenameIDs(func(id string) []string { return map[string][]string{"old": {"one", "two"}}[id] })

	clusters := []Cluster{{Name: "a", mark: summary.StatusProblem, findings: []string{"two", "unknown"}}}
	if changed := r.MarkNew(clusters); len(changed) > 0 {
		t.Errorf("new: %+v", changed)
	}
}
