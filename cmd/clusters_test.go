package cmd

import (
	"os"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// findingSummary returns the ID, severity, role and confidence of each finding, sorted and without node names.
func findingSummary(r *diagnosis.Result) string {
	var out []string
	for _, d := range r.Diagnoses {
		out = append(out, strings.Join([]string{d.ID, string(d.Severity), string(d.Role), string(d.Confidence)}, " "))
	}
	slices.Sort(out)
	return strings.Join(out, "\n")
}

// All fixtures are analyzed at once, although many of their controllers share names and addresses.
func TestClusters_DiagnosedIndependently(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	cases, err := os.ReadDir("../testdata/logs")
	if err != nil || len(cases) == 0 {
		t.Fatal("no cases", err)
	}
	var files []string
	for _, c := range cases {
		files = append(files, fixtureLogs(t, c.Name())...)
	}
	all := analyzeFiles(t, files).Result
	verdicts := map[string]diagnosis.Verdict{}
	for _, c := range all.Clusters {
		verdicts[c.Name] = c.Verdict
	}
	for _, c := range cases {
		alone := analyzeFiles(t, fixtureLogs(t, c.Name())).Result
		if alone.Clusters != nil {
			t.Errorf("%s alone: got %d clusters, want one", c.Name(), len(alone.Clusters))
		}
		row := *all
		row.Diagnoses = slices.DeleteFunc(slices.Clone(all.Diagnoses), func(d diagnosis.Diagnosis) bool { return d.Cluster != c.Name() })
		if got, want := findingSummary(&row), findingSummary(alone); got != want || verdicts[c.Name()] != alone.Verdict {
			t.Errorf("%s: verdict is %s with the other clusters and %s alone:\n%s\nwant\n%s", c.Name(), verdicts[c.Name()], alone.Verdict, got, want)
		}
	}
}

func TestClusters_TwoHealthyClustersStaySeparate(t *testing.T) {
	t.Parallel()
	r := analyzeFiles(t, append(fixtureLogs(t, "healthy-join"), fixtureLogs(t, "leadership-transfer")...)).Result
	if r.Verdict != diagnosis.Healthy || len(r.Clusters) != 2 {
		t.Fatalf("%s, %d clusters", r.Verdict, len(r.Clusters))
	}
	seen := map[string]bool{}
	for i, want := range []string{"healthy-join", "leadership-transfer"} {
		c := r.Clusters[i]
		if c.Name != want || c.Verdict != diagnosis.Healthy || len(c.Nodes) != 3 || c.ClusterID == "" {
			t.Errorf("%+v, want %s", c, want)
		}
		for _, n := range c.Nodes {
			if seen[n] {
				t.Errorf("two nodes are called %s", n)
			}
			seen[n] = true
		}
	}
}

// Each log mentions a controller with the other's name, so only the Raft logs show that the clusters differ.
func TestClusters_OneLogFromEach(t *testing.T) {
	t.Parallel()
	for _, x := range [][2]int{{0, 1}, {0, 0}, {1, 2}, {1, 0}} {
		r := analyzeFiles(t, []string{fixtureLogs(t, "healthy-join")[x[0]], fixtureLogs(t, "leadership-transfer")[x[1]]}).Result
		if r.Verdict == diagnosis.Problem || len(r.Clusters) != 2 {
			t.Errorf("%v: %s, %d clusters: %s", x, r.Verdict, len(r.Clusters), findingSummary(r))
		}
	}
}
