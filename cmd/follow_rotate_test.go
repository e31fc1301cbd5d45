package cmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// plainLine returns a log line that matches no rule and is distinct for each n.
func plainLine(n int) string {
	return fmt.Sprintf(`{"level":"info","msg":"tick %d","time":"2026-11-22T19:30:%02d.000Z"}`+"\n", n, n%60)
}

// lineCounts returns the number of lines in each source of a report, such as "ctrl.log=3 ctrl.log.1=5".
func lineCounts(r *diagnosis.Result) string {
	var out []string
	for _, s := range r.Sources {
		out = append(out, fmt.Sprintf("%s=%d", filepath.Base(s.Name), s.Lines))
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

func TestFollow_RotationReadsEachLineOnce(t *testing.T) {
	t.Parallel()

	tests := map[string]struct {
		rotate func(t *testing.T, log string)
		want   string
	}{
		"by rename": {func(t *testing.T, log string) {
			must(t, os.Rename(log, log+".1"))
			appendTo(t, log+".1", plainLine(3)) // the writer has not reopened the log yet
			appendTo(t, log, plainLine(4), diskFullLine)
		}, "ctrl.log.1=3 ctrl.log=2"},
		"by copy and truncation": {func(t *testing.T, log string) {
			data, err := os.ReadFile(log)
			must(t, err)
			must(t, os.WriteFile(log+".1", data, 0o600))
			must(t, os.Truncate(log, 0))
			appendTo(t, log, diskFullLine)
		}, "ctrl.log.1=2 ctrl.log=1"},
		"by copy and truncation, and a longer log after it": {func(t *testing.T, log string) {
			data, err := os.ReadFile(log)
			must(t, err)
			// written between the last poll and the copy
			must(t, os.WriteFile(log+".1", append(data, plainLine(3)...), 0o600))
			must(t, os.WriteFile(log, []byte(plainLine(7)+plainLine(8)+plainLine(9)+diskFullLine), 0o600))
		}, "ctrl.log.1=3 ctrl.log=4"},
		"by removal": {func(t *testing.T, log string) {
			must(t, os.Remove(log))
			appendTo(t, log, diskFullLine)
		}, "ctrl.log.1=2 ctrl.log=1"},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			log := filepath.Join(dir, "ctrl.log")
			appendTo(t, log, plainLine(1), plainLine(2))
			appendTo(t, filepath.Join(dir, "ready.log"), diskFullLine)
			f := startFollow(t, nil, "-o", "json", dir)
			f.out.wait(t, "disk-full") // everything has been read once

			c.rotate(t, log)
			f.stop(t)

			_, r := f.events(t)
			if got := strings.TrimSuffix(lineCounts(r), " ready.log=1"); got != c.want {
				t.Errorf("%s, want %s; stderr: %s", got, c.want, f.err)
			}
		})
	}
}

func TestFollow_RotatedLogsUseCurrentNames(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	log := filepath.Join(dir, "ctrl.log")
	appendTo(t, log, plainLine(1), diskFullLine)
	f := startFollow(t, nil, "-o", "json", log)
	f.out.wait(t, "disk-full")
	must(t, os.Rename(log, log+".1"))
	appendTo(t, log, plainLine(2), plainLine(3), strings.ReplaceAll(diskFullLine, "/x:", "/y:"), portInUseLine)
	f.out.wait(t, `"port-in-use"`)
	must(t, os.Rename(log+".1", log+".2"))
	must(t, os.Rename(log, log+".1"))
	appendTo(t, log, plainLine(4))
	f.stop(t)
	_, r := f.events(t)
	if got, want := lineCounts(r), "ctrl.log.1=4 ctrl.log.2=2 ctrl.log=1"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if len(r.Nodes) != 1 {
		t.Errorf("%d nodes in one rotated log", len(r.Nodes))
	}
}

// portInUseLine is what a controller logs when its port is already in use.
const portInUseLine = `{"error":"listen tcp 0.0.0.0:1280: bind: address already in use","file":"x.go:1","func":"x","level":"fatal","msg":"unable to start","time":"2026-11-22T19:35:12.401Z"}` + "\n"

func TestFollow_PicksUpNewFiles(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	skipIfShort(t)
	for what, c := range map[string]struct{ arg, file string }{
		"a named file":               {"named.txt", "named.txt"},
		"a pattern":                  {"c*.log", "ctrl9.log"},
		"a directory":                {".", "later.log"},
		"a subdirectory":             {".", "sub/deep.log"},
		"a pattern with a directory": {"n*/*.log", "nodes/x.log"},
	} {
		t.Run(what, func(t *testing.T) {
			dir, first := t.TempDir(), filepath.Join(t.TempDir(), "first.log")
			appendTo(t, first, portInUseLine)
			f := startFollow(t, nil, "-o", "json", filepath.Join(dir, c.arg), first)
			f.out.wait(t, "port-in-use")
			file := filepath.Join(dir, c.file)
			must(t, os.MkdirAll(filepath.Dir(file), 0o700))
			appendTo(t, file, diskFullLine)
			f.out.wait(t, "disk-full")
		})
	}
}

func TestFollow_ResumeRepeatsNoEvents(t *testing.T) {
	t.Parallel()

	dir := t.TempDir()
	log, state := filepath.Join(dir, "ctrl.log"), filepath.Join(dir, "zlog.state")
	run := func(waitFor string) (string, *diagnosis.Result) {
		f := startFollow(t, nil, "-o", "json", "--resume", state, dir)
		if waitFor != "" {
			f.out.wait(t, waitFor)
		}
		f.stop(t)
		if f.err.String() != "" {
			t.Errorf("stderr: %s", f.err)
		}
		events, r := f.events(t)
		return formatEvents(events), r
	}

	appendTo(t, log, plainLine(1), diskFullLine, `{"level":"info","ms`)
	if got, _ := run("disk-full"); got != "open disk-full" {
		t.Errorf("first: %s", got)
	}
	if info, err := os.Stat(state); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the state is %v, %v", info.Mode(), err)
	}

	got, r := run("")
	if got != "" || len(r.Diagnoses) != 1 || lineCounts(r) != "ctrl.log=3" {
		t.Errorf("nothing new: %q, %d diagnoses, %s", got, len(r.Diagnoses), lineCounts(r))
	}

	appendTo(t, log, `g":"x","time":"2026-11-22T19:36:10.401Z"}`+"\n")
	must(t, os.Rename(log, log+".1"))
	appendTo(t, log+".1", plainLine(2))
	appendTo(t, log, plainLine(3), diskFullLine)
	got, r = run("")
	if got != "" || lineCounts(r) != "ctrl.log.1=4 ctrl.log=2" {
		t.Errorf("rotated: %q, %s", got, lineCounts(r))
	}
	if src := r.Sources[0]; src.Unparsed != 0 {
		t.Errorf("the partially written line was not parsed: %+v", src)
	}
}

func TestFollow_RotationBetweenRunsReadsEachLineOnce(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)

	copied := func(t *testing.T, log, more string) { // as logrotate's copytruncate does
		data, err := os.ReadFile(log)
		must(t, err)
		must(t, os.WriteFile(log+".1", append(data, more...), 0o600))
		must(t, os.Truncate(log, 0))
	}

	tests := map[string]struct {
		rotate func(t *testing.T, log string)
		want   string // when following the directory
		alone  string // when following only the log
	}{
		"by copy and truncation": {func(t *testing.T, log string) {
			copied(t, log, plainLine(3))
			appendTo(t, log, plainLine(4))
		}, "ctrl.log.1=4 ctrl.log=1", "ctrl.log.1=4 ctrl.log=1"},
		"by copy and truncation, and a longer log after it": {func(t *testing.T, log string) {
			copied(t, log, "")
			appendTo(t, log, plainLine(4), plainLine(5), plainLine(6), plainLine(7), plainLine(8))
		}, "ctrl.log.1=3 ctrl.log=5", "ctrl.log.1=3 ctrl.log=5"},
		"replaced by a longer copy": {func(t *testing.T, log string) {
			data, err := os.ReadFile(log)
			must(t, err)
			must(t, os.WriteFile(log+".new", append(data, plainLine(3)...), 0o600))
			must(t, os.Rename(log+".new", log))
		}, "ctrl.log=4", "ctrl.log=4"},
		"by rename, and a new log that begins alike": {func(t *testing.T, log string) {
			must(t, os.Rename(log, log+".1"))
			appendTo(t, log, plainLine(1), diskFullLine, plainLine(2), plainLine(3))
		}, "ctrl.log.1=3 ctrl.log=4", "ctrl.log.1=3 ctrl.log=4"},
		"by truncation without a copy": {func(t *testing.T, log string) {
			must(t, os.Truncate(log, 0))
			appendTo(t, log, plainLine(4))
		}, "ctrl.log.1=3 ctrl.log=1", "ctrl.log.1=3 ctrl.log=1"},
		"by copy, then by rename": {func(t *testing.T, log string) {
			copied(t, log, plainLine(3))
			appendTo(t, log, plainLine(4))
			must(t, os.Rename(log+".1", log+".2"))
			must(t, os.Rename(log, log+".1"))
			appendTo(t, log, plainLine(5))
		}, "ctrl.log.1=1 ctrl.log.2=4 ctrl.log=1", "ctrl.log.2=4 ctrl.log=1"},
		"by rename, then by copy": {func(t *testing.T, log string) {
			must(t, os.Rename(log, log+".2"))
			appendTo(t, log, plainLine(4))
			copied(t, log, "")
			appendTo(t, log, plainLine(5))
		}, "ctrl.log.1=1 ctrl.log.2=3 ctrl.log=1", "ctrl.log.2=3 ctrl.log=1"},
	}

	for name, c := range tests {
		for how, want := range map[string]string{"the directory": c.want, "the log": c.alone} {
			t.Run(name+", "+how, func(t *testing.T) {
				dir, state := t.TempDir(), filepath.Join(t.TempDir(), "zlog.state")
				log := filepath.Join(dir, "ctrl.log")
				path := dir
				if how == "the log" {
					path = log
				}

				appendTo(t, log, plainLine(1), diskFullLine, plainLine(2))
				f := startFollow(t, nil, "-o", "json", "--resume", state, path)
				f.out.wait(t, "disk-full")
				f.stop(t)

				c.rotate(t, log)

				for again := range 2 { // the second run finds nothing new
					f = startFollow(t, nil, "-o", "json", "--resume", state, path)
					f.stop(t)
					events, r := f.events(t)
					if got := lineCounts(r); got != want || formatEvents(events) != "" || len(r.Nodes) != 1 {
						t.Errorf("%s, want %s; %q, %d nodes (time %d)", got, want, formatEvents(events), len(r.Nodes), again)
					}
				}
			})
		}
	}
}

func TestFollow_RejectsInvalidStateFile(t *testing.T) {
	t.Parallel()
	state := filepath.Join(t.TempDir(), "x")
	for text, want := range map[string]string{
		"{":              "not a zlog state file",
		`{"schema":"x"}`: "remove it to start over",
		`{"schema":"zlog.state/v1","sources":[{"path":"a","head_len":-1}]}`:                                                      "not a zlog state file",
		`{"schema":"zlog.state/v1","sources":[{"path":"a","head_len":1000000000}]}`:                                              "not a zlog state file",
		`{"schema":"zlog.state/v1","sources":[{"path":"a","at":-1}]}`:                                                            "not a zlog state file",
		`{"schema":"zlog.state/v1","sources":[null],"ledger":{"incidents":{"x":null}},"story":{"streams":[{"matches":[null]}]}}`: "",
	} {
		must(t, os.WriteFile(state, []byte(text), 0o600))
		f := startFollow(t, strings.NewReader(diskFullLine), "--resume", state)
		code := f.waitForExit(t)
		if got := f.err.String(); want != "" && (code != exitError || !strings.Contains(got, want)) || want == "" && got != "" {
			t.Errorf("%s: exit code %d, stderr: %s", text, code, got)
		}
	}
}

func TestFollow_UnwritableStateWarnsOnce(t *testing.T) {
	t.Parallel()
	f := startFollow(t, strings.NewReader(diskFullLine), "--resume", filepath.Join(t.TempDir(), "none", "x"))
	f.waitForExit(t)
	if got := f.err.String(); strings.Count(got, "--resume: write ") != 1 || !strings.Contains(f.out.String(), "OPEN") {
		t.Errorf("stderr: %q and\n%s", got, f.out)
	}
}

func TestFollow_HookReceivesFinding(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	out := filepath.Join(dir, "a file.json")
	f := startFollow(t, strings.NewReader(diskFullLine), "--on-finding", "tee '"+out+"'")
	f.waitForExit(t)
	var e struct {
		Event     string
		Diagnosis diagnosis.Diagnosis
	}
	data, err := os.ReadFile(out)
	must(t, err)
	must(t, json.Unmarshal(data, &e))
	if e.Event != "open" || e.Diagnosis.ID != "disk-full" {
		t.Errorf("%s", data)
	}
}

func TestFollow_ReportsHookFailureAndTimeout(t *testing.T) {
	for _, c := range []struct{ command, timeout, want string }{
		{"false", "1m", "--on-finding failed for the open event of disk-full: exit status 1"},
		{"sh -c 'echo no>&2; exit 3'", "1m", "exit status 3: no"},
		{"sleep 1000", "50ms", "timed out after 50ms"},
		{"sh -c 'head -c 5000000 /dev/zero >&2; exit 3'", "1m", "exit status 3: "},
	} {
		f := startFollow(t, strings.NewReader(diskFullLine), "--on-finding", c.command, "--on-finding-timeout", c.timeout)
		f.waitForExit(t)

		// On a slow host the hook may run more than once, so the limit is for each report.
		said := f.err.String()
		limit := strings.Count(said, "--on-finding failed") * (10 << 10)
		if !strings.Contains(said, c.want) || len(said) > limit {
			t.Errorf("%s: stderr: %.5000q, want %q", c.command, said, c.want)
		}
	}
	for command, want := range map[string]string{" ": "no command", "'x": "not closed", `x\`: "backslash", "no-such-command-here": "not found"} {
		f := startFollow(t, strings.NewReader(diskFullLine), "--on-finding", command)
		if code := f.waitForExit(t); code != exitError || !strings.Contains(f.err.String(), want) {
			t.Errorf("%q: exit code %d, stderr: %q", command, code, f.err)
		}
	}
}
