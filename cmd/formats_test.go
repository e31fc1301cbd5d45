package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/generic"
	"zlog/internal/base/testscope"
)

// unusualInputs writes logs that cover every verdict, and the forms in which a cited line differs from its record.
func unusualInputs(t *testing.T) []string {
	t.Helper()

	read := func(name string) []string {
		data, err := os.ReadFile(filepath.Join("../testdata/logs", name))
		must(t, err)
		return strings.Split(strings.TrimSuffix(string(data), "\n"), "\n")
	}
	outage := read("quorum-loss/ctrl1.log")
	mapLines := func(f func(string) string) []string { return generic.Map(outage, f) }
	reversed := slices.Clone(outage)
	slices.Reverse(reversed)

	inputs := map[string]map[string][]string{
		"empty":      {"a.log": nil},
		"not a log":  {"a.log": {"hello", "world"}},
		"excerpt":    {"a.log": slices.DeleteFunc(slices.Clone(outage), func(l string) bool { return !strings.Contains(l, "heartbeat") })},
		"reversed":   {"a.log": reversed},
		"crlf":       {"a.log": mapLines(func(l string) string { return l + "\r" })},
		"grep color": {"a.log": mapLines(func(l string) string { return strings.ReplaceAll(l, "quorum", "\x1b[01;31m\x1b[Kquorum\x1b[m\x1b[K") })},
		"docker": {"a.log": mapLines(func(l string) string {
			return fmt.Sprintf(`{"log":%q,"stream":"stderr","time":"2026-11-22T19:34:00Z"}`, l+"\n")
		})},
		"split records": {"a.log": mapLines(func(l string) string {
			const entry = `{"__REALTIME_TIMESTAMP":"1795375940119000","_HOSTNAME":"box","MESSAGE":%q%s}`
			return fmt.Sprintf(entry, l[:len(l)/3], `,"CONTAINER_PARTIAL_MESSAGE":"true"`) + "\n" +
				fmt.Sprintf(entry, l[len(l)/3:], "")
		})},
		"never joined": {
			"ctrl1.log": read("two-bootstrapped-join/ctrl1.log")[:38],
			"ctrl2.log": read("two-bootstrapped-join/ctrl2.log")[:36],
		},
		"systemd": {"a.log": {
			"Mar  4 09:00:00 zc7 ziti[88]: " + outage[0],
			"Mar  4 09:00:30 zc7 systemd[1]: ziti-controller.service: Failed with result 'oom-kill'.",
		}},
		"unknown error": {"a.log": {`{"level":"error","msg":"flux capacitor is empty","time":"2026-03-04T09:00:00.000Z"}`}},
	}

	var dirs []string
	for name, files := range inputs {
		dir := filepath.Join(t.TempDir(), name)
		must(t, os.Mkdir(dir, 0o700))
		for file, lines := range files {
			must(t, os.WriteFile(filepath.Join(dir, file), []byte(strings.Join(lines, "\n")), 0o600))
		}
		dirs = append(dirs, dir)
	}
	return dirs
}

func TestReport_EveryInputRendersInEveryFormat(t *testing.T) {
	t.Parallel()
	dirs := unusualInputs(t)
	if !testing.Short() {
		dirs = append(dirs, testscope.Sample(t, fixtureDirs(t), 2)...)
	}
	for _, dir := range testscope.Sample(t, dirs, 3) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			out, args := t.TempDir(), []string{"report", dir}
			for _, format := range reportFormats() {
				args = append(args, "-o", format+"="+filepath.Join(out, format))
			}
			_, errOut, _ := zlog(t, "", args...)
			for _, format := range reportFormats() {
				if info, err := os.Stat(filepath.Join(out, format)); err != nil || info.Size() == 0 {
					t.Errorf("no %s report: %s", format, errOut)
				}
			}
		})
	}
}

// The fixtures are covered by TestBundle_PreservesDiagnoses.
func TestBundle_UnusualInputsVerify(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, dir := range unusualInputs(t) {
		for _, level := range []string{"off", "standard", "strict"} {
			t.Run(filepath.Base(dir)+"/"+level, func(t *testing.T) {
				file := filepath.Join(t.TempDir(), "ticket.tar.gz")
				_, written, _ := zlog(t, "", "bundle", dir, "-o", file, "--level", level)
				if _, errOut, code := zlog(t, "", "bundle", "verify", file); code != exitOK {
					t.Errorf("verify: exit status %d: %s\nbundle: %s", code, errOut, written)
				}
			})
		}
	}
}

func TestOutput_EscapeSequencesNeverPass(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "in\x1b[7m")
	must(t, os.Mkdir(dir, 0o700))
	log := filepath.Join(dir, "a\x1b[7m.log")
	must(t, os.WriteFile(log, []byte(`{"level":"info","msg":"starting ziti-controller","nodeId":"c\u001b[7m",`+
		`"time":"2026-03-04T09:00:00.000Z"}`+"\npanic: \x1b[7m\n\ngoroutine 1 [running]:\nmain.main()\n"), 0o600))
	for _, args := range [][]string{
		{"diagnose", "-v", log}, {"timeline", log}, {"state", log}, {"preflight", log}, {"dial", log},
		{"rules", "trace", "controller-panic", log}, {"report", log, "-o", "text"}, {"bundle", "verify", log},
		{"redact", log, "-o", filepath.Join(dir, "out")}, {"diagnose", log + ".missing"},
	} {
		for _, color := range []string{"never", "always"} {
			if out, errOut, _ := zlog(t, "", append(args, "--color", color)...); strings.Contains(out+errOut, "\x1b[7m") {
				t.Errorf("%q with --color %s printed an escape sequence: %q", args, color, out+errOut)
			}
		}
	}
}
