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

// enrollmentLog returns the log of a fixture in testdata/enrollment.
func enrollmentLog(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata/enrollment", name, "laptop-17.log"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// saveEnrollmentLog writes text to a temporary file, and returns its path.
func saveEnrollmentLog(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestEnrollment_EndingFitsToken(t *testing.T) {
	t.Parallel()
	const (
		valid    = "same token"
		consumed = "create enrollment"
		expired  = "(?s)delete enrollment.*create enrollment"
	)
	for fixture, c := range map[string]struct{ lead, want, not string }{
		"name-unknown":          {"enroll-controller-unreachable", "(?s)hosts ziti-controller.*" + valid, "ztAPI"},
		"issuer-untrusted":      {"enroll-controller-unreachable", "(?s)date -u.*openssl.*" + valid, "ztAPI"},
		"path-for-token":        {"enroll-input-unusable", valid, consumed},
		"name-taken":            {"enroll-name-taken", valid, consumed},
		"retry-refused":         {"enrol-token-not-known", consumed, valid},
		"router-retry-unsaved":  {"router-enrolled-but-files-not-written", "re-enroll", "with the same token"},
		"run-twice":             {"enroll-output-not-created", valid, `\brm `},
		"disk-full":             {"client-enrollment-not-saved", consumed, valid},
		"startup-expired":       {"tunneler-start-blocked-by-token", expired, valid},
		"startup-empty-file":    {"tunneler-start-blocked-by-token", "test ! -s", consumed},
		"startup-token-skipped": {"tunneler-new-token-skipped", "--backup", consumed},
		"no-policies":           {"enrolled-identity-without-access", "", consumed},
	} {
		t.Run(fixture, func(t *testing.T) {
			t.Parallel()
			r := zlogtest.DiagnoseFixture(t, "testdata/enrollment/"+fixture)

			if len(r.Diagnoses) == 0 || r.Diagnoses[0].ID != c.lead {
				t.Fatalf("want %s first: %s", c.lead, describeDecision(r))
			}
			zlogtest.CheckText(t, zlogtest.StepsText(r.Diagnoses[0].Remediation), c.want, c.not)
		})
	}
}

func TestEnrollment_EndsWithSameIdentity(t *testing.T) {
	t.Parallel()
	const later = "Jan 02 02:41:00 laptop-17 ziti-edge-tunnel[128]: "
	const login = later + "(128)[       81.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() " +
		"ztx[/opt/openziti/etc/identities/NAME.json] context event : status is OK\n"
	const script = later + "INFO: enrolled NAME.jwt in /opt/openziti/etc/identities/NAME.json\n"
	failure, _, _ := strings.Cut(enrollmentLog(t, "expired-then-added"), "Jan 02 02:40:28")
	before := saveEnrollmentLog(t, "laptop-17.log", failure)

	for name, c := range map[string]struct {
		line, identity string
		isResolved     bool
	}{
		"it logs in":                 {login, "laptop-17", true},
		"the script enrolls it":      {script, "laptop-17", true},
		"another logs in":            {login, "office", false},
		"the script enrolls another": {script, "office", false},
	} {
		success := strings.ReplaceAll(c.line, "NAME", c.identity)

		r := zlogtest.Diagnose(t, failure+success)
		code, out, _ := zlogtest.Run(t, "", saveEnrollmentLog(t, "laptop-17.log", success), "--after", before)

		if (r.Diagnoses[0].Status == diagnosis.Resolved) != c.isResolved {
			t.Errorf("%s: want resolved=%v: %s", name, c.isResolved, describeDecision(r))
		}
		if c.line == login && (code == 0) != c.isResolved {
			t.Errorf("%s: --after exits with %d:\n%s", name, code, out)
		}
	}
}

func TestEnrollment_NearMisses(t *testing.T) {
	t.Parallel()
	const offline = "(128)[      TIME.000]    WARN ziti-sdk:ziti_ctrl.c:605 ziti_ctrl_next_ep() " +
		"ctrl[https://ziti-controller:1280] no controllers are online\n"
	outage := enrollmentLog(t, "name-unknown")
	for _, second := range []string{"100", "200", "300", "400", "500"} {
		outage += strings.Replace(offline, "TIME", second, 1)
	}
	otherToken := strings.Replace(enrollmentLog(t, "startup-token-skipped"), "laptop-17.json'", "office.json'", 1)

	for name, c := range map[string]struct {
		log, id    string
		isReported bool
	}{
		"the errors belong to the attempt": {enrollmentLog(t, "name-unknown"), "client-no-controller-online", false},
		"the errors outlast the attempt":   {outage, "client-no-controller-online", true},
		"the token is another identity's":  {otherToken, "tunneler-new-token-skipped", false},
		"the new identity gets services":   {enrollmentLog(t, "expired-then-added"), "enrolled-identity-without-access", false},
	} {
		r := zlogtest.Diagnose(t, c.log)

		if slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == c.id }) != c.isReported {
			t.Errorf("%s: want %s reported=%v: %s", name, c.id, c.isReported, describeDecision(r))
		}
	}
}

func TestEnrollment_OperationNamesSignatures(t *testing.T) {
	t.Parallel()
	set := zlogtest.Rules(t)
	op := set.Operation("enroll an identity")

	for _, id := range slices.Concat(op.Echoes, op.NamedBy, op.SpoiledBy, op.Success) {
		if set.Signature(id) == nil {
			t.Errorf("%s is no signature", id)
		}
	}
}

func TestEnrollment_ResumesAfterQuorumLoss(t *testing.T) {
	t.Parallel()
	r := zlogtest.DiagnoseFixture(t, "testdata/enrollment/no-leader")

	zlogtest.CheckText(t, zlogtest.StepsText(r.Diagnoses[0].Remediation), "(?s)restores quorum.*same token", "re-enroll")
}

func TestEnrollment_ScriptKeepsRepairOfItsAttempt(t *testing.T) {
	t.Parallel()
	const (
		service   = "ERROR: failed to enroll laptop-17.jwt in /opt/openziti/etc/identities\n"
		container = "ERROR: failed to enroll with token from /ziti-edge-tunnel/ziti_id.jwt (980B)\n"
	)
	for name, c := range map[string]struct{ fixture, script, only, want string }{
		"an unknown name":  {"name-unknown", service, "enroll-controller-unreachable", "hosts ziti-controller"},
		"a full disk":      {"disk-full", container, "disk-full", "create enrollment"},
		"an existing file": {"run-twice", container, "enroll-output-not-created", "size of the file"},
	} {
		_, out, _ := zlogtest.Run(t, enrollmentLog(t, c.fixture)+c.script, "diagnose", "--only", c.only)

		if !strings.Contains(zlogtest.Unwrap(out), c.want) {
			t.Errorf("%s: want %q in:\n%s", name, c.want, out)
		}
	}
}

func TestEnrollment_LaterLogin(t *testing.T) {
	t.Parallel()
	const login = "(128)[        2.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() " +
		"ztx[/opt/openziti/etc/identities/laptop-17.json] context event : status is OK\n"
	for fixture, c := range map[string]struct {
		prefix     string
		isResolved bool
	}{
		"startup-token-skipped": {"Jan 02 02:42:38 laptop-17 ziti-edge-tunnel[133]: ", true},
		"run-twice":             {"", true},
		"name-unknown":          {"", false}, // its lines name no identity
	} {
		r := zlogtest.Diagnose(t, enrollmentLog(t, fixture)+c.prefix+login)

		if status := r.Diagnoses[0].Status; status == diagnosis.Ongoing || (status == diagnosis.Resolved) != c.isResolved {
			t.Errorf("%s: want resolved=%v, and not ongoing: %s", fixture, c.isResolved, describeDecision(r))
		}
	}
}

func TestEnrollment_StrictReportHidesPathWithBlank(t *testing.T) {
	t.Parallel()
	const line = "(1)[ 0.001] ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:2271 enroll() failed to open file PATH: File exists(17)\n"
	for _, path := range []string{"/opt/ids/bilby quokka.json", "/opt/my quokka/bilby.json", `C:\Users\a quokka\bilby.json`} {
		_, out, _ := zlogtest.Run(t, strings.Replace(line, "PATH", path, 1), "report", "--level", "strict")

		zlogtest.CheckText(t, out, "File exists", "bilby|quokka")
	}
}

func TestEnrollment_ExplanationOfNewToken(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ line, want string }{
		"it keeps the warning of its rule": {"failed to find authenticator by fingerprint", "newer backup"},
		"it handles an unused enrollment":  {"extended certificate did not match key", "ENROLLMENT_EXISTS"},
		"it overwrites no identity file": {
			"client certificate is expired and auth policy does not allow expired certs", `--out "identity-$(date`,
		},
	} {
		_, out, _ := zlogtest.Run(t, "", "explain", c.line)

		if !strings.Contains(zlogtest.Unwrap(out), c.want) {
			t.Errorf("%s: want %q in:\n%s", name, c.want, out)
		}
	}
}

func TestEnrollment_DecodesOnlySuspectToken(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ line, want, not string }{
		"the key is at fault":   {"specified key is a directory (/a)", "same token", "base64"},
		"the token is at fault": {"could not validate token, issuer [a] is not a valid url", "(?s)base64.*new.jwt", "same token"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, out, _ := zlogtest.Run(t, "", "explain", c.line)

			zlogtest.CheckText(t, out, c.want, c.not)
		})
	}
}
