package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

const twoBootstraps = "two-bootstrapped-clusters-joined"

var (
	logNotFound = zlogtest.JSONLine("warning", "failed to get previous log",
		`"error":"log not found","last-index":6,"previous-index":9,`, 1)
	leadershipLost = zlogtest.JSONLine("error", "could not add member", `"error":"leadership lost while committing log",`, 2)
	nameNotUnique  = zlogtest.JSONLine("error", "applying log resulted in error",
		`"error":"the value 'east' for 'name' is invalid: name must be unique","index":11,`, 3)
)

func findingIDs(r *diagnosis.Result) (ids []string) {
	for _, d := range r.Diagnoses {
		if !isInfo(d) && d.Role != diagnosis.Consequence {
			ids = append(ids, d.ID)
		}
	}
	return ids
}

func TestExcerpt_SignaturesLeadToTheirDiagnosis(t *testing.T) {
	t.Parallel()
	for name, input := range map[string]string{
		"JSON":             logNotFound + leadershipLost + nameNotUnique,
		"grep -H":          "west.log:" + logNotFound + "east.log:" + nameNotUnique,
		"without the name": logNotFound + leadershipLost,
		"without the log":  leadershipLost + nameNotUnique,
		"bare phrases":     "log not found\nleadership lost\nname must be unique\n",
		"a leader that receives entries": `[2026-03-04 09:00:01.010]    INFO ziti/controller/model.(*ControllerManager).PeersConnected: acting as leader, updating controllers with peers, self: a, peers: b
[2026-03-04 09:00:01.020] WARNING github.com/hashicorp/raft.(*Raft).appendEntries: {error=[log not found] last-index=[6] previous-index=[9]} failed to get previous log
`,
	} {
		t.Run(name, func(t *testing.T) {
			r := zlogtest.Diagnose(t, input)
			if ids := findingIDs(r); !slices.Equal(ids, []string{twoBootstraps}) {
				t.Fatalf("findings = %q", ids)
			}
			if d := r.Diagnoses[0]; d.Confidence != diagnosis.Possible || d.Status == diagnosis.Ongoing {
				t.Errorf("confidence %s, status %s; want possible and not ongoing", d.Confidence, d.Status)
			}
		})
	}
}

func TestExcerpt_OneSignatureIsInconclusive(t *testing.T) {
	t.Parallel()
	for _, input := range []string{logNotFound, zlogtest.JSONLine("info", "running", "", 0) + logNotFound, nameNotUnique, "log not found\n"} {
		r := zlogtest.Diagnose(t, input)
		if r.Verdict != diagnosis.NotAssessable || len(r.Inconclusive) == 0 || r.Excerpt == nil {
			t.Errorf("%s: verdict %s, inconclusive %v", input, r.Verdict, r.Inconclusive)
			continue
		}
		if d := r.Inconclusive[0]; !strings.Contains(d.Caveat, twoBootstraps) || len(d.Alternatives) == 0 || len(d.Remediation) == 0 {
			t.Errorf("%s: caveat %q, causes %v, steps %v", input, d.Caveat, d.Alternatives, d.Remediation)
		}
		if code, _, _ := zlogtest.Run(t, input); code != 0 {
			t.Errorf("%s: exit status %d, want 0", input, code)
		}
		if code, _, _ := zlogtest.Run(t, input, "--fail-on", "unknown"); code != 1 {
			t.Errorf("%s: exit status %d with --fail-on unknown, want 1", input, code)
		}
	}
}

func TestExcerpt_SilenceShowsThatAWarningStopped(t *testing.T) {
	t.Parallel()
	if r := zlogtest.Diagnose(t, logNotFound+zlogtest.JSONLine("info", "still running", "", 20*60)); r.Verdict != diagnosis.Healthy {
		t.Errorf("verdict = %s, want healthy", r.Verdict)
	}
}

func TestExcerpt_RestartSymptomIsOnlyPossible(t *testing.T) {
	t.Parallel()
	errors := linesContaining(t, "healthy-join", "ctrl1.log", "unable to get or connect raft peer channel")
	r := zlogtest.Diagnose(t, errors)
	if len(r.Diagnoses)+len(r.Inconclusive) == 0 {
		t.Fatalf("nothing reported for\n%s", errors)
	}
	for _, d := range r.Diagnoses {
		if !isInfo(d) && (d.Confidence != diagnosis.Possible || d.Caveat == "" || d.Status == diagnosis.Ongoing) {
			t.Errorf("%s: confidence %s, status %s, caveat %q", d.ID, d.Confidence, d.Status, d.Caveat)
		}
	}
}

func TestExcerpt_OneLineIsNotOngoing(t *testing.T) {
	t.Parallel()
	r := zlogtest.Diagnose(t, diskFullLine)
	if len(r.Diagnoses) == 0 || r.Diagnoses[0].Status == diagnosis.Ongoing {
		t.Errorf("findings = %+v", r.Diagnoses)
	}
}

func TestVerdict_FatalLineIsNeverHealthy(t *testing.T) {
	t.Parallel()
	const msg = "failed to listing file /etc/identities: permission denied"
	var log strings.Builder
	for i := range 100 {
		log.WriteString(zlogtest.JSONLine("info", "running", "", i))
	}
	if r := zlogtest.Diagnose(t, log.String()+zlogtest.JSONLine("fatal", msg, "", 100)); r.Verdict == diagnosis.Healthy {
		t.Error("a log that ends in a fatal line is healthy")
	}
}

func TestVerdict_MostlyUnparsedIsReportedFirst(t *testing.T) {
	t.Parallel()
	r := zlogtest.Diagnose(t, diskFullLine+strings.Repeat("no format has such a line\n", 100))
	if len(r.Limitations) == 0 || r.Limitations[0].ID != diagnosis.MostlyUnparsed {
		t.Errorf("not assessable = %+v", r.Limitations)
	}
}

func TestVerdict_IncompleteFragmentIsNeverHealthy(t *testing.T) {
	t.Parallel()
	const prefix = "2026-11-22T19:32:10.401000000Z stderr "
	if r := zlogtest.Diagnose(t, prefix+"F "+infoLine+prefix+"P "+infoLine); r.Verdict == diagnosis.Healthy {
		t.Error("a log that ends in the middle of a line is healthy")
	}
}

func TestPipe_EmptyInputAndVerboseFlag(t *testing.T) {
	t.Parallel()
	if code, _, _ := zlogtest.Run(t, ""); code != 2 {
		t.Errorf("empty input: exit status %d, want 2", code)
	}
	_, version, _ := zlogtest.Run(t, "", "--version")
	if _, got, _ := zlogtest.Run(t, "", "-v"); got != version {
		t.Errorf("-v without input printed %q, want %q", got, version)
	}
	_, verbose, _ := zlogtest.Run(t, diskFullLine, "diagnose", "--verbose")
	if _, got, _ := zlogtest.Run(t, diskFullLine, "-v"); got != verbose {
		t.Errorf("-v with input printed\n%s\nwant\n%s", got, verbose)
	}
}

// linesContaining returns the lines of a fixture that contain text.
func linesContaining(t *testing.T, fixture, name, text string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", "logs", fixture, name))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for line := range strings.Lines(string(data)) {
		if strings.Contains(line, text) {
			b.WriteString(line)
		}
	}
	return b.String()
}

func removesMember(step diagnosis.Step) bool { return step.Impact == diagnosis.ImpactRemove }

func TestTwoBootstraps_SkipsACompletedRemoval(t *testing.T) {
	t.Parallel()
	r, _ := diagnoseDir(t, filepath.Join("testdata", "logs", "two-bootstrapped-join"))
	if ids := findingIDs(r); !slices.Equal(ids, []string{twoBootstraps}) {
		t.Fatalf("findings = %q", ids)
	}
	if slices.ContainsFunc(r.Diagnoses[0].Remediation, removesMember) {
		t.Error("advises a removal that the log shows")
	}
	if slices.ContainsFunc(r.Signatures, func(s diagnosis.Signature) bool { return s.ID == "defect-ziti-4104" }) {
		t.Error("reports a failed restore")
	}

	dir := t.TempDir()
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		putFile(t, filepath.Join(dir, name), linesContaining(t, "two-bootstrapped-join", name, "T19:32:0")+
			linesContaining(t, "two-bootstrapped-join", name, "T19:32:1")+
			linesContaining(t, "two-bootstrapped-join", name, "T19:32:2"))
	}
	if r, _ = diagnoseDir(t, dir); !slices.ContainsFunc(r.Diagnoses[0].Remediation, removesMember) {
		t.Error("does not advise the removal before it has happened")
	}
}

func TestTwoBootstraps_ResolvedByResetAndJoin(t *testing.T) {
	t.Parallel()
	all, later := t.TempDir(), t.TempDir()
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		rebuilt := strings.Replace(linesContaining(t, "healthy-join", name, ""), "bootstrap complete", "", 1)
		putFile(t, filepath.Join(later, name), rebuilt)
		putFile(t, filepath.Join(all, name), linesContaining(t, "two-bootstrapped-join", name, "")+rebuilt)
	}
	r, _ := diagnoseDir(t, all)
	if ids := findingIDs(r); !slices.Equal(ids, []string{twoBootstraps}) {
		t.Fatalf("findings = %q", ids)
	}
	for _, d := range r.Diagnoses {
		repairs := slices.ContainsFunc(d.Remediation, func(st diagnosis.Step) bool { return st.Purpose == diagnosis.ToRepair })
		if !isInfo(d) && (d.Status != diagnosis.Resolved || repairs) {
			t.Errorf("%s: status %s with %d steps, want it resolved", d.ID, d.Status, len(d.Remediation))
		}
	}

	_, earlier, _ := zlogtest.Run(t, "", "-o", "json", filepath.Join("testdata", "logs", "two-bootstrapped-join"))
	report := putFile(t, filepath.Join(t.TempDir(), "earlier.json"), earlier)
	if code, out, _ := zlogtest.Run(t, "", "--after", report, later); code != 0 {
		t.Errorf("--after: exit status %d\n%s", code, out)
	}
}

// Most causes appear in lines below the warning level, so a log without them cannot show that all is well.
func TestVerdict_WarningsAloneAreNotHealthy(t *testing.T) {
	t.Parallel()
	for _, fixture := range []string{"two-bootstrapped-join", "healthy-join"} {
		var warnings strings.Builder
		for line := range strings.Lines(linesContaining(t, fixture, "ctrl1.log", "")) {
			if !strings.Contains(line, `"level":"info"`) {
				warnings.WriteString(line)
			}
		}
		r := zlogtest.Diagnose(t, warnings.String())
		if r.Verdict == diagnosis.Healthy || r.Excerpt == nil || !r.Excerpt.Filtered {
			t.Errorf("%s: verdict %s, excerpt %+v", fixture, r.Verdict, r.Excerpt)
		}
	}
}
