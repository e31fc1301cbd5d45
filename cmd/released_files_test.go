package cmd

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/watch/fleet"
)

const (
	releasedDir = "../testdata/released/"
	releasedLog = releasedDir + "ctrl1.log"
)

// latestRelease is the directory in releasedDir that has every format.
const latestRelease = "9c9e8168"

// forEachRelease runs a subtest with a temporary copy of the files of each release that has the named file.
func forEachRelease(t *testing.T, name string, test func(t *testing.T, dir string)) {
	files, _ := filepath.Glob(releasedDir + "*/" + name)
	if len(files) < 2 {
		t.Fatalf("too few releases have %s: %q", name, files)
	}

	for _, file := range files {
		t.Run(filepath.Base(filepath.Dir(file)), func(t *testing.T) {
			dir := t.TempDir() + "/"
			must(t, os.CopyFS(dir, os.DirFS(filepath.Dir(file))))
			test(t, dir)
		})
	}
}

// expectExit runs zlog, checks its exit code and returns its standard output.
func expectExit(t *testing.T, want int, args ...string) string {
	t.Helper()
	out, errOut, code := zlog(t, "", args...)
	if code != want {
		t.Errorf("zlog %s: exit code %d, want %d\n%s%s", strings.Join(args, " "), code, want, out, errOut)
	}
	return out
}

func TestReleased_Reports(t *testing.T) {
	t.Parallel()
	expectExit(t, exitFound, releasedLog)
	forEachRelease(t, "report.json", func(t *testing.T, dir string) {
		expectExit(t, exitOK, "--baseline", dir+"report.json", releasedLog)
		out, errOut, _ := zlog(t, "", "--after", dir+"report.json", "-o", "json", releasedLog)
		if !strings.Contains(out, `"id": "disk-full"`) {
			t.Errorf("--after did not list the earlier finding:\n%s%s", out, errOut)
		}

		data, err := os.ReadFile(dir + "report.json")
		must(t, err)
		spaced := bytes.ReplaceAll(data, []byte(`": "2026-11-22T`), []byte(`": "2026-11-22 `))
		must(t, os.WriteFile(dir+"spaced.json", spaced, 0o600))
		expectExit(t, exitOK, "--baseline", dir+"spaced.json", releasedLog)
	})
}

// The first release blamed the node that rejected the certificate rather than its owner.
func TestReleased_BaselineWithAnotherNode(t *testing.T) {
	t.Parallel()
	args := []string{"--baseline", releasedDir + "6ede854/certificate-expired.json"}
	expectExit(t, exitOK, append(args, fixtureLogs(t, "certificate-expired")...)...)
}

func TestReleased_RuleFiles(t *testing.T) {
	t.Parallel()
	expectExit(t, exitFound, "--rules", releasedDir+"override.yaml", releasedLog)
	forEachRelease(t, "rules.yaml", func(t *testing.T, dir string) {
		line := `{"level":"error","msg":"the sidecar failed to start","sidecar":"envoy","time":"2026-11-22T03:00:04.000Z"}`
		out, errOut, _ := zlog(t, line+"\n", "--rules", dir+"rules.yaml", "-o", "json")
		if !strings.Contains(out, `"id": "site-the-sidecar-failed-to-start"`) {
			t.Errorf("the rule did not match:\n%s%s", out, errOut)
		}
	})
}

func TestReleased_RedactionConfigAndMap(t *testing.T) {
	t.Parallel()
	forEachRelease(t, "map.json", func(t *testing.T, dir string) {
		// Without the map, the new site and address would take the first aliases.
		in := `{"level":"info","msg":"request from 198.51.100.1","siteName":"depot-south","time":"2026-11-22T19:36:01Z"}
{"level":"info","msg":"cust-123456 at 203.0.113.7","siteName":"depot-north","time":"2026-11-22T19:36:02Z"}
`
		out, errOut, _ := zlog(t, in,
			"redact", "--redact-config", releasedDir+"redact.yaml", "--map", dir+"map.json", "-o", "-")
		_, second, _ := strings.Cut(out, "\n")
		if !strings.Contains(second, `at net-1.ip-1","siteName":"host-1"`) || strings.Contains(out, "123456") {
			t.Errorf("got\n%s%s", out, errOut)
		}
	})
}

func TestReleased_Bundles(t *testing.T) {
	t.Parallel()
	forEachRelease(t, "bundle.tar.gz", func(t *testing.T, dir string) {
		expectExit(t, exitOK, "bundle", "verify", dir+"bundle.tar.gz")
		if out := expectExit(t, exitFound, dir+"bundle.tar.gz"); !strings.Contains(out, "disk-full") {
			t.Errorf("got\n%s", out)
		}
	})
}

func TestReleased_ComparedLists(t *testing.T) {
	t.Parallel()
	forEachRelease(t, "lists.zip", func(t *testing.T, saved string) {
		lists, err := zip.OpenReader(saved + "lists.zip")
		must(t, err)
		defer lists.Close()
		dir := t.TempDir()
		must(t, os.CopyFS(dir, lists))

		out := expectExit(t, exitFound, "compare", dir+"/ctrl1", dir+"/ctrl2")
		if !strings.Contains(out, "wiki (s1)") || strings.Contains(out, "different values") {
			t.Errorf("got\n%s", out)
		}
	})
}

func TestReleased_Collection(t *testing.T) {
	t.Parallel()
	if out := expectExit(t, exitFound, releasedDir+latestRelease+"/collection.tar.gz"); !strings.Contains(out, "disk-full") {
		t.Errorf("got\n%s", out)
	}

	const archive = releasedDir + "009a0f0/collection.tar.gz"
	var r diagnosis.Result
	must(t, json.Unmarshal([]byte(expectExit(t, exitFound, archive, "-o", "json")), &r))
	var formats, missing []string
	for _, s := range r.Sources {
		if formats = append(formats, s.Format); s.Error != "" || s.Lines == 0 || s.Unparsed > 0 {
			t.Errorf("not read completely: %+v", s)
		}
	}
	slices.Sort(formats)
	const want = "certificates collection configuration configuration edge-router-list member-list pfxlog-json " +
		"terminator-list"
	if got := strings.Join(formats, " "); got != want || r.Diagnoses[0].ID != "disk-full" {
		t.Errorf("formats %q, findings %+v", got, r.Diagnoses)
	}
	for _, limit := range r.Limitations {
		missing = append(missing, limit.Need)
	}
	if !slices.Equal(missing, []string{"anything from ctrl3", "the log from router1/ziti-router"}) {
		t.Errorf("missing %q", missing)
	}
	ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
	expectExit(t, exitOK, "bundle", archive, "-o", ticket)
	expectExit(t, exitFound, ticket)
}

func TestReleased_FollowState(t *testing.T) {
	t.Parallel()
	forEachRelease(t, "state.json", func(t *testing.T, dir string) {
		run := startFollow(t, strings.NewReader(""), "-o", "json", "--resume", dir+"state.json")
		code := run.waitForExit(t)
		events, report := run.events(t)
		if code != exitFound || strings.Contains(formatEvents(events), "open") || !strings.Contains(run.out.String(), "disk-full") {
			t.Errorf("exit code %d, events %q, report %+v\n%s", code, formatEvents(events), report, run.err)
		}
	})
}

func TestReleased_FleetState(t *testing.T) {
	t.Parallel()
	forEachRelease(t, "fleet.json", func(t *testing.T, dir string) {
		state, err := fleet.ReadState(dir + "fleet.json")
		must(t, err)
		if got := state.Clusters["east"]; !slices.Equal(got, []string{"disk-full"}) {
			t.Errorf("conditions of east = %q", got)
		}
	})
}

func TestReleased_IgnoreFile(t *testing.T) {
	root, err := filepath.Abs("..")
	must(t, err)
	ignore, err := os.ReadFile(releasedDir + "zlogignore")
	must(t, err)
	t.Chdir(t.TempDir())
	must(t, os.WriteFile(ignoreFile, ignore, 0o600))
	var out bytes.Buffer
	args := []string{"diagnose", filepath.Join(root, "testdata/released/ctrl1.log")}
	if code := Main(args, nil, &out, &out, builtinPack); code != exitOK {
		t.Errorf("exit code %d\n%s", code, &out)
	}
}

func TestReleased_FollowStateWithoutYear(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(releasedDir+"626725d")))
	run := startFollow(t, strings.NewReader(""), "-o", "json", "--resume", dir+"/state-no-year.json")
	if code := run.waitForExit(t); code != exitFound || strings.Contains(run.out.String(), "1970-") {
		t.Errorf("exit code %d\n%s%s", code, run.out, run.err)
	}
}

// The rule of the incident changes as it ends, but its hooks match by what that release had opened.
func TestReleased_FollowStateResolvesItsIncident(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(releasedDir+"3364786d")))
	lines := strings.Join(append(hostedDials("crm", 12, 20, true), hostedDials("crm", 20, 50, false)...), "")
	run := startFollow(t, strings.NewReader(lines), "-o", "json", "--resume", dir+"/state-backend.json")
	run.waitForExit(t)
	events, _ := run.events(t)
	got := formatEvents(events)
	if strings.Contains(got, "open") || !strings.HasSuffix(got, "resolved dial-server-refuses") ||
		events[len(events)-1].Incident != "dial-server-refuses" {
		t.Errorf("events %q\n%s", got, run.err)
	}
}
