package cmd

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

const logrusPanic = "panic: (*logrus.Entry) 0xc0001\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:9 +0x1d\n"

// routerRecord returns a router's JSON log line, written at the given offset from a fixed start.
func routerRecord(at time.Duration, level, msg string) string {
	stamp := time.Date(2026, 3, 4, 9, 0, 0, 0, time.UTC).Add(at).Format("2006-01-02T15:04:05.000Z")
	return fmt.Sprintf(`{"file":"github.com/openziti/ziti/router/kettle.go:7","level":%q,"msg":%q,"time":%q}`+"\n",
		level, msg, stamp)
}

// routerLog returns two hours of log with an unknown error in each minute from first to last.
func routerLog(first, last int) string {
	var b strings.Builder
	for minute := range 120 {
		at := time.Duration(minute) * time.Minute
		b.WriteString(routerRecord(at, "info", "kettle is warm"))
		if minute >= first && minute <= last {
			b.WriteString(routerRecord(at, "error", "failed to boil: kettle k7 is empty"))
		}
	}
	return b.String()
}

func diagnoseStdin(t *testing.T, log string, args ...string) (code int, r diagnosis.Result) {
	t.Helper()
	var out, errOut bytes.Buffer
	code = Main(append([]string{"diagnose", "-o", "json"}, args...), strings.NewReader(log), &out, &errOut, builtinPack)
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		t.Fatalf("%v\n%s", err, errOut.String())
	}
	return code, r
}

func TestUnmatched_BecomesFinding(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct{ log, title string }{
		"fatal": {
			routerRecord(0, "fatal", "failed to boil: open /srv/kettle: no such file or directory"),
			"Router exited with an error: open /srv/kettle: no such file or directory",
		},
		"recurs to the end": {routerLog(90, 119), "Router keeps logging an error: kettle k7 is empty"},
		"precedes a vague symptom": {
			routerRecord(0, "error", "failed to boil: kettle k7 is empty") + logrusPanic,
			"Router logged an error: kettle k7 is empty",
		},
	} {
		code, r := diagnoseStdin(t, tt.log)
		if code != 1 || len(r.Diagnoses) == 0 {
			t.Errorf("%s: exit status %d, %d findings", name, code, len(r.Diagnoses))
			continue
		}
		d := r.Diagnoses[0]
		if d.Title != tt.title || !d.Unmatched || d.Confidence != diagnosis.Possible {
			t.Errorf("%s: got %q, unmatched %v, confidence %s", name, d.Title, d.Unmatched, d.Confidence)
		}
		for _, step := range d.Remediation {
			if step.Danger != "" {
				t.Errorf("%s: risky step %q", name, step.Do)
			}
		}
	}
}

func TestUnmatched_OtherErrorsOnlyLeadTheAnswer(t *testing.T) {
	t.Parallel()
	for name, log := range map[string]string{"always there": routerLog(0, 119), "stopped soon": routerLog(30, 32)} {
		code, r := diagnoseStdin(t, log)
		if code != 0 || len(r.Inconclusive) == 0 || r.Inconclusive[0].Error != "kettle k7 is empty" {
			t.Errorf("%s: exit status %d, inconclusive %+v", name, code, r.Inconclusive)
		}
	}
}

func TestUnmatched_BaselineAcceptsOnlyTheSameError(t *testing.T) {
	t.Parallel()
	log := routerRecord(0, "fatal", "the kettle is empty")
	_, r := diagnoseStdin(t, log)
	for name, diagnoses := range map[string][]diagnosis.Diagnosis{"current": r.Diagnoses, "from an older zlog": nil} {
		r.Diagnoses = diagnoses
		data, err := json.Marshal(r)
		baseline := filepath.Join(t.TempDir(), "baseline.json")
		if err != nil || os.WriteFile(baseline, data, 0o600) != nil {
			t.Fatal("cannot write the baseline", err)
		}
		if code, _ := diagnoseStdin(t, log, "--baseline", baseline); code != 0 {
			t.Errorf("%s: the accepted error has exit status %d", name, code)
		}
		if code, _ := diagnoseStdin(t, routerRecord(0, "fatal", "the cup is gone"), "--baseline", baseline); code != 1 {
			t.Errorf("%s: a new error has exit status %d", name, code)
		}
	}
}

func TestUnmatched_AcceptedSymptomStaysAccepted(t *testing.T) {
	t.Parallel()
	log := routerRecord(0, "error", "the kettle is empty") + logrusPanic
	_, r := diagnoseStdin(t, log)
	r.Diagnoses, r.Unrecognized = r.Diagnoses[1:], nil
	data, err := json.Marshal(r)
	baseline := filepath.Join(t.TempDir(), "baseline.json")
	if err != nil || os.WriteFile(baseline, data, 0o600) != nil {
		t.Fatal("cannot write the baseline", err)
	}
	if code, r := diagnoseStdin(t, log, "--baseline", baseline); code != 0 {
		t.Errorf("exit status %d, findings %+v", code, r.Diagnoses)
	}
}

func TestQuote_PanicValueIsTheHeadline(t *testing.T) {
	t.Parallel()
	_, r := diagnoseStdin(t, "panic: runtime error: index out of range [3] with length 3\n\ngoroutine 9 [running]:\n"+
		"github.com/openziti/ziti/router/kettle.(*Kettle).boil(0xc0)\n\t/src/kettle.go:9 +0x1d\n")
	if len(r.Diagnoses) == 0 {
		t.Fatal("no finding")
	}
	d := r.Diagnoses[0]
	if d.Title != "Router panicked: index out of range [3] with length 3" ||
		!strings.Contains(d.Summary, "kettle.(*Kettle).boil") {
		t.Errorf("got %q: %s", d.Title, d.Summary)
	}
}
