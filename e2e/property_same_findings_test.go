package e2e

import (
	"archive/tar"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// archiveFixture packs the logs of a fixture, in reverse order of name, and returns the archive's path.
func archiveFixture(t *testing.T, dir string) string {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, log := range slices.Backward(zlogtest.LogsIn(t, dir)) {
		name, data := readLog(t, log)
		w.WriteHeader(&tar.Header{Name: name, Size: int64(len(data)), Mode: 0o600})
		w.Write(data)
	}
	path := filepath.Join(t.TempDir(), "logs.tar")
	if err := errors.Join(w.Close(), os.WriteFile(path, b.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

// The way in which logs are handed over does not change what is decided about them.
// TestTicket_RecipientSeesWhatSenderSaw has the redacted bundles of the same fixtures.
func TestFindings_SameInEveryContainer(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			files := zlogtest.DiagnoseFixture(t, dir)
			full := filepath.Join(t.TempDir(), "full.tar.gz")
			zlogtest.Run(t, "", "bundle", "--level", "off", "--full", "-o", full, dir)
			for _, path := range []string{dir, archiveFixture(t, dir), full} {
				if got, want := describeDecision(zlogtest.Diagnose(t, "", path)), describeDecision(files); got != want {
					t.Errorf("%s:\n%s\nfrom the files:\n%s", filepath.Base(path), got, want)
				}
			}
		})
	}
}

func TestFindings_SameFromMCP(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	bin := zlogPath(t)
	for _, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			files := zlogtest.DiagnoseFixture(t, dir)
			want := []string{string(files.Verdict)}
			for _, d := range files.Diagnoses {
				want = append(want, strings.TrimRight(d.ID, "0123456789abcdef"))
			}
			result := connect(t, bin, dir).call("diagnose", "{}")
			got := []string{result.Verdict}
			for _, d := range result.Findings {
				got = append(got, strings.TrimRight(d.ID, "0123456789abcdef"))
			}
			if !slices.Equal(got, want[:min(len(want), 6)]) { // the first page has five findings
				t.Errorf("got %v, want %v", got, want)
			}
		})
	}
}

// unrelatedCluster writes the logs of a healthy cluster that has nothing in common with any fixture, and returns their
// directory.
func unrelatedCluster(t *testing.T) string {
	dir, rename := t.TempDir(), strings.NewReplacer("east", "zeta1", "west", "zeta2", "north", "zeta3", "127.0.", "127.9.", "2026-", "2025-")
	clusterID := regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}`)
	for _, log := range zlogtest.LogsIn(t, "testdata/logs/healthy-join-v2.0.3") {
		name, data := readLog(t, log)
		text := clusterID.ReplaceAllString(rename.Replace(string(data)), "00000000-0000-0000-0000")
		if err := os.WriteFile(filepath.Join(dir, rename.Replace(name)), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestFindings_UnrelatedHealthyClusterChangesNothing(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	healthy := unrelatedCluster(t)
	for _, dir := range fixtureDirs(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			alone, both := zlogtest.Diagnose(t, "", dir), zlogtest.Diagnose(t, "", healthy, dir)
			if len(both.Clusters) == 0 && alone.Excerpt != nil {
				t.Skip("a few lines without a cluster ID may be from the other cluster")
			}
			both.Diagnoses = slices.DeleteFunc(both.Diagnoses, func(d diagnosis.Diagnosis) bool {
				return len(d.Nodes) > 0 && strings.HasPrefix(d.Nodes[0], "zeta")
			})
			if got, want := describeDecision(both), describeDecision(alone); got != want {
				t.Errorf("beside a healthy cluster:\n%s\nalone:\n%s", got, want)
			}
			for _, c := range both.Clusters {
				if c.Nodes[0] == "zeta1" && c.Verdict != diagnosis.Healthy ||
					c.Nodes[0] != "zeta1" && len(alone.Clusters) == 0 && c.Verdict != alone.Verdict {
					t.Errorf("cluster %s is %s; alone, the fixture is %s", c.Name, c.Verdict, alone.Verdict)
				}
			}
		})
	}
}

// An error that no rule matches counts against the cluster that logged it, and only against that one.
func TestClusters_UnknownErrorBelongsToItsCluster(t *testing.T) {
	t.Parallel()
	for level, want := range map[string]diagnosis.Verdict{"fatal": diagnosis.Problem, "error": diagnosis.NotAssessable} {
		broken := unrelatedCluster(t)
		_, data := readLog(t, filepath.Join(broken, "zeta2.log"))
		line := `{"level":"` + level + `","msg":"gadget index is unusable","time":"2025-12-31T00:00:00.000Z"}` + "\n"
		if err := os.WriteFile(filepath.Join(broken, "zeta2.log"), append(data, line...), 0o600); err != nil {
			t.Fatal(err)
		}
		r := zlogtest.Diagnose(t, "", broken, "testdata/logs/healthy-join")
		if len(r.Clusters) != 2 || r.Verdict != want || r.Clusters[0].Verdict != want || r.Clusters[1].Verdict != diagnosis.Healthy {
			t.Errorf("%s: verdict %s, clusters %+v", level, r.Verdict, r.Clusters)
		}
	}
}
