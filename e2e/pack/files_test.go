package pack

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// fileCommands returns, with the ID of a rule that has it, each command that may change files, in every installation.
func fileCommands(t *testing.T) map[string]string {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skip("the commands need GNU tools")
	}
	pack := zlogtest.Rules(t)
	changesFiles := regexp.MustCompile(`(?:^|[^\w-])(?:` + strings.Join(fileTools, "|") + `|chown|chmod) |[^2]> `)
	notModeled := regexp.MustCompile(`(?:^|sudo |[;&|'] ?)(?:dd|shred|unlink|rsync) | -delete\b`)
	installations := posixInstallations(pack, "ctrl1")
	commands, seen := map[string]string{}, map[string]bool{}
	name := func(placeholder string) string { return strings.ReplaceAll(strings.Trim(placeholder, "."), ".", "-") }
	for _, c := range packCommands(t, pack, name) {
		if seen[c.step.Script] {
			continue
		}
		seen[c.step.Script] = true
		forms := []string{c.command}
		for _, in := range installations {
			form, _ := in.Command(c.step.Script, "v1.6.20")
			forms = append(forms, form)
		}
		for _, form := range forms {
			if notModeled.MatchString(form) {
				t.Errorf("%s: %s uses a program that is missing from fileTools", c.ruleID, form)
			}
			if changesFiles.MatchString(form) && !strings.Contains(c.step.Machine, "PowerShell") {
				commands[form] = c.ruleID
			}
		}
	}
	return commands
}

// fileCommandFaults runs a command with all of its programs, without each in turn, and next to a running controller.
// It also reports whether the command changes files at all.
func fileCommandFaults(t *testing.T, command string) (faults []string, writes bool) {
	t.Helper()
	first := newSandbox(t, nil)
	first.provide = true
	first.run(command)
	for _, missing := range append([]string{""}, first.programs...) {
		s := newSandbox(t, first.inputs)
		s.missing = missing
		before := s.files()
		err := s.run(command)
		after := s.files()
		if missing == "" && err != nil {
			faults = append(faults, fmt.Sprintf("fails: %v: %s", err, &s.output))
		}
		contents := slices.Collect(maps.Values(after))
		for _, path := range slices.Sorted(maps.Keys(before)) {
			name := strings.TrimPrefix(path, s.root)
			if !slices.Contains(contents, before[path]) && !slices.Contains(s.deleted, path) &&
				(!slices.Contains(s.edited, path) || after[path] == "") {
				faults = append(faults, fmt.Sprintf("loses %s without %q", name, missing))
			}
			if content, ok := s.atFailure[path]; ok && after[path] != content {
				faults = append(faults, fmt.Sprintf("changes %s although %s failed", name, missing))
			}
		}
	}
	if movesRaftLog.MatchString(command) {
		s := newSandbox(t, first.inputs)
		s.running = true
		before := s.files()
		err := s.run(command)
		after := s.files()
		if maps.DeleteFunc(after, func(path, _ string) bool { return before[path] == "" }); err == nil || !maps.Equal(before, after) {
			faults = append(faults, "moves the data of a running controller")
		}
	}
	return faults, first.writes
}

var movesRaftLog = regexp.MustCompile(`mv [^;&|]*raft\.db`)

func TestPackCommands_LoseNoFileAndFailClosed(t *testing.T) {
	t.Parallel()
	commands, writers := fileCommands(t), 0
	for _, command := range testscope.Sample(t, slices.Sorted(maps.Keys(commands)), 40) {
		faults, writes := fileCommandFaults(t, command)
		if len(faults) > 0 {
			t.Errorf("%s: %s\n%s", commands[command], command, strings.Join(faults, "\n"))
		}
		if writes {
			writers++
		}
	}
	if t.Logf("%d commands wrote files", writers); writers < testscope.Choose(5, 60) {
		t.Errorf("only %d commands wrote files", writers)
	}
}

// TestFileCommandFaults checks that the sandbox detects unsafe commands.
func TestFileCommandFaults(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("the commands need GNU tools")
	}
	for command, want := range map[string]string{
		`sudo cp -a /srv/a /srv/a.old && sudo rm /srv/a`:             "",
		`sudo cp -a /srv/a /srv/a.old; sudo rm /srv/a`:               "changes /srv/a although cp failed",
		`test -z "$(sudo fuser /srv/a >&2)" && mv /srv/a /srv/a.old`: "changes /srv/a although fuser failed",
		`test -s /srv/a && mv /srv/b /srv/a`:                         "loses /srv/a",
		`docker exec c sh -c 'cd /srv && mv raft.db old/'`:           "running controller",
		`mv /srv/a ../../../a`:                                       "outside the sandbox",
	} {
		faults, _ := fileCommandFaults(t, command)
		if got := strings.Join(faults, "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

// bbolt holds an flock on an open database. Unlike the sandbox, this test uses the real flock.
func TestPackCommands_MoveDataRespectsLocks(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("flock"); err != nil {
		t.Skip("flock is not installed")
	}
	script := regexp.MustCompile(`(?s)cd "\$1" &&\s+(.*)'`).FindStringSubmatch(zlogtest.Rules(t).DefaultCommand("@move-data dir"))[1]
	for _, locked := range []string{"raft.db", "ctrl-ha.db", "snapshots"} {
		data := t.TempDir()
		for _, name := range []string{"raft.db", "ctrl-ha.db", "snapshots"} {
			os.WriteFile(filepath.Join(data, name), nil, 0o600)
		}
		sh := exec.Command("/bin/sh", "-c", "exec 9<"+locked+"; flock 9; "+script)
		sh.Dir = data
		out, err := sh.CombinedOutput()
		moved, _ := filepath.Glob(filepath.Join(data, "old-*", "*"))
		if want := locked == "snapshots"; (len(moved) == 3) != want || (len(moved) > 0) != want || (err == nil) != want {
			t.Errorf("with %s locked: moved %v (%v: %s)", locked, moved, err, out)
		}
	}
}

// The reset raises minClusterSize, and must later leave the configuration as it found it.
func TestPackCommands_MinClusterSizeIsRestored(t *testing.T) {
	t.Parallel()
	zlogtest.CheckText(t, zlogtest.StepsText(recipeBranch(t, "recipe-start-fresh", "v1.1.15", "package")),
		`grep .*#minClusterSize: <old value> minClusterSize: 99 one line.*enable --now.*grep .* minClusterSize: <old value> no line with 99`, "")
	var edits []string
	for _, st := range recipeBranch(t, "recipe-start-fresh", "v1.1.15", "docker") {
		if strings.Contains(st.Command, "#reset") {
			edits = append(edits, st.Command)
		}
	}
	if len(edits) != 2 {
		t.Fatalf("want one command that raises it and one that restores it, got %q", edits)
	}
	active := regexp.MustCompile(`(?m)^ +minClusterSize: *\d+`)
	for _, config := range []string{"raft:\n    dataDir: /d\n#   minClusterSize: 1\n", "raft:\n    minClusterSize:  1\n    dataDir: /d\n"} {
		s := newSandbox(t, nil)
		path := filepath.Join(s.root, "home/user/config.yml")
		os.WriteFile(path, []byte(config), 0o600)
		s.run(edits[0])
		s.run(edits[0]) // the reset may have to be repeated
		if got := active.FindAllString(s.files()[path], -1); !slices.Equal(got, []string{"    minClusterSize: 99"}) {
			t.Errorf("%q has the settings %q", config, got)
		}
		if s.run(edits[1]); s.files()[path] != config {
			t.Errorf("%q became %q", config, s.files()[path])
		}
	}
}
