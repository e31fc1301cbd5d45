package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/rules"
)

// stopsController matches commands that stop a controller, even briefly.
var stopsController = regexp.MustCompile(`(?:@|systemctl )(stop|restart|disable|kill)(?: --now)? ziti-controller|deployment[ /]ziti-controller`)

// zlog can warn about the loss of quorum only if a step declares that it stops a controller.
func TestPackCommands_DeclareControllerStop(t *testing.T) {
	pack, seen := builtInPack(t), 0
	check := func(at string, list []rules.RemediationStep) {
		for _, st := range list {
			if stopsController.MatchString(st.Command) {
				if seen++; st.Impact == "" {
					t.Errorf("%s: %q: write takes: stop, and member: of whom, if not of those that the finding is about", at, st.Command)
				}
			}
		}
	}
	for _, d := range pack.Diagnoses {
		check(d.ID, d.Remedy.Get())
	}
	for _, s := range pack.Signatures {
		check(s.ID, s.Steps.Get())
	}
	for _, r := range pack.Reasons() {
		check(r.ID, r.Steps.Get())
	}
	for _, r := range pack.Recipes() {
		check(r.ID, r.Steps.Get())
	}
	if seen < 50 {
		t.Errorf("only %d steps stop a controller", seen)
	}
}

// backupCommand matches a command that sets a file or directory aside. noOverwrite matches the options that keep it
// from overwriting an earlier copy.
var (
	backupCommand = regexp.MustCompile(`\b(?:cp|mv) [^;&|]*\.(?:old|damaged)(?:\s|"|$)`)
	noOverwrite   = regexp.MustCompile(`\b(?:cp|mv) (?:-\w*[nT]\w*|--backup=numbered) `)
)

// Repeating an interrupted step must not destroy the only good copy.
func TestPackCommands_RepeatKeepsFirstBackup(t *testing.T) {
	seen := 0
	for _, c := range packCommands(t, builtInPack(t), plainValues) {
		for _, copied := range backupCommand.FindAllString(c.command, -1) {
			if seen++; !noOverwrite.MatchString(copied) {
				t.Errorf("%s: %s: overwrites the first copy if repeated; use -n, -T or --backup=numbered", c.ruleID, copied)
			}
		}
	}
	if seen < 8 {
		t.Errorf("only %d copies", seen)
	}
}

// The default answer may show only the reference to a procedure, so the reference needs a warning of its own.
func TestPackCommands_ReferenceToDestructiveRecipeHasWarning(t *testing.T) {
	commands := packCommands(t, builtInPack(t), plainValues)
	destructive := map[string]bool{}
	for _, c := range commands {
		destructive[c.ruleID] = destructive[c.ruleID] || slices.ContainsFunc(shellCalls(t, c.command, allSet), isDestructive)
	}
	checked := 0
	for _, c := range commands {
		if id, ok := strings.CutPrefix(c.command, "zlog rules show "); ok && destructive[id] {
			if checked++; c.step.Danger == "" {
				t.Errorf("%s: the step that refers to %s has no warning", c.ruleID, id)
			}
		}
	}
	if checked < 5 {
		t.Errorf("only %d references were checked", checked)
	}
}

// The command that moves a controller's data must do nothing unless it has established that no process is using it.
func TestPackCommands_DataGuardFailsClosed(t *testing.T) {
	commands := map[string]bool{}
	for _, c := range packCommands(t, builtInPack(t), plainValues) {
		if strings.Contains(c.command, "mv ") && strings.Contains(c.command, "/raft.db") {
			commands[c.command] = true
		}
	}
	if len(commands) == 0 {
		t.Fatal("no command moves raft.db")
	}
	for command := range commands {
		for fuser, wantMoved := range map[string]bool{
			"":                              false, // not installed
			`[ "$1" = -V ] || echo ' 4711'`: false, // in use
			`[ "$1" = -V ] || exit 1`:       true,
		} {
			bin, data := t.TempDir(), t.TempDir()
			os.WriteFile(filepath.Join(bin, "sudo"), []byte("#!/bin/sh\nexec \"$@\"\n"), 0o700)
			if fuser != "" {
				os.WriteFile(filepath.Join(bin, "fuser"), []byte("#!/bin/sh\n"+fuser+"\n"), 0o700)
			}
			for _, tool := range []string{"mv", "mkdir"} {
				path, _ := exec.LookPath(tool)
				os.Symlink(path, filepath.Join(bin, tool))
			}
			for _, name := range []string{"raft.db", "ctrl-ha.db", "snapshots"} {
				os.WriteFile(filepath.Join(data, name), nil, 0o600)
			}
			sh := exec.Command("/bin/sh", "-c", command)
			sh.Dir, sh.Env = data, []string{"PATH=" + bin, "DATADIR=" + data}
			out, err := sh.CombinedOutput()
			_, missing := os.Stat(filepath.Join(data, "raft.db"))
			if moved := missing != nil; moved != wantMoved || moved != (err == nil) {
				t.Errorf("%s\nwith fuser %q: moved %v, want %v (%v: %s)", command, fuser, moved, wantMoved, err, out)
			}
		}
	}
}
