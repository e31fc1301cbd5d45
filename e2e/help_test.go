//go:build unix

package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"
)

// helpTexts returns the help text of every command. The key for zlog itself is "".
func helpTexts(t *testing.T) map[string]string {
	t.Helper()
	listed := regexp.MustCompile(`(?m)^(?:[A-Z][a-z ]{9}|          ) ([a-z]+)  +\S`)
	out := map[string]string{}
	var visit func(command string)
	visit = func(command string) {
		text, code := runProcess(t, nil, append(strings.Fields(command), "--help")...)
		if code != 0 || text == "" {
			t.Fatalf("zlog %s --help: exit status %d", command, code)
		}
		out[command] = text
		for _, m := range listed.FindAllStringSubmatch(text, -1) {
			if command == "" || command == "rules" || command == "bundle" {
				visit(strings.TrimSpace(command + " " + m[1]))
			}
		}
	}
	visit("")
	out["stores"], _ = runProcess(t, nil, "help", "stores")
	out["demo"], _ = runProcess(t, nil, "demo", "--help")
	if len(out) < 22 {
		t.Fatalf("only %d commands", len(out))
	}
	return out
}

func TestHelp_FitsTerminal(t *testing.T) {
	for command, text := range helpTexts(t) {
		for line := range strings.Lines(text) {
			if utf8.RuneCountInString(strings.TrimSuffix(line, "\n")) > 80 {
				t.Errorf("zlog %s --help: wider than 80: %s", command, line)
			}
		}
		if n := strings.Count(text, "\n"); command == "" && n > 23 {
			t.Errorf("zlog --help has %d lines", n)
		}
	}
}

// The examples run in a directory that has the files they mention. Examples that follow a log read from a finite pipe
// instead, and those that query a store run with --explain-query.
func TestHelp_ExamplesRun(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	for name, text := range map[string]string{"journalctl": "cat ctrl1.log", "kubectl": "cat ctrl2.log", "notify": "cat"} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink(self, filepath.Join(bin, "zlog")); err != nil { // the test binary acts as zlog under this name
		t.Fatal(err)
	}
	logs, err := filepath.Abs(filepath.Join("testdata", "logs", "quorum-loss"))
	if err != nil {
		t.Fatal(err)
	}
	run := func(dir, line string) (string, int) {
		c := exec.Command("sh", "-c", line)
		c.Dir = dir
		c.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"), "LOGS="+logs, "XDG_CONFIG_HOME="+bin, "TERM=dumb")
		out, err := c.CombinedOutput()
		var exit *exec.ExitError
		if err != nil && !errors.As(err, &exit) {
			t.Fatal(err)
		}
		return string(out), c.ProcessState.ExitCode()
	}
	folder := t.TempDir()
	if out, code := run(folder, `mkdir logs source && cp "$LOGS"/*.log . && cp "$LOGS"/*.log logs && cp ctrl1.log member.log && mkdir dials && cp "$LOGS"/../../dial/billing/*.log dials && cp -n dials/*.log . && head -n 30 "$LOGS"/../healthy-join/ctrl3.log >joiner.log &&
		tar czf support-bundle.tar.gz logs && zlog rules new ctrl1.log:9 >zlog.rules.yaml && printf 'package a\nconst a = "peer disconnected"\n' >source/a.go &&
		zlog bundle logs -o ticket.tar.gz && zlog bundle logs -o ticket.zip`); code != 0 {
		t.Fatal(out)
	}
	example := regexp.MustCompile(`(?m)^  ((?:zlog|journalctl|kubectl)\b.*)$`)
	runs := strings.NewReplacer("/var/log/ziti/", "- <ctrl1.log", "journalctl -f", "journalctl", "~/src/ziti", "source", "~/src/raft", "source")
	seen := 0
	for command, text := range helpTexts(t) {
		for _, m := range example.FindAllStringSubmatch(text, -1) {
			line, _, _ := strings.Cut(m[1], "      ") // remove the description
			line = runs.Replace(line)
			if strings.Contains(line, "--from") && !strings.Contains(line, "--explain-query") {
				line += " --explain-query"
			}
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS(folder)); err != nil {
				t.Fatal(err)
			}
			before, _ := run(dir, "ls -l")
			out, code := run(dir, line)
			if after, _ := run(dir, "ls -l"); code > 1 || out == "" && after == before {
				t.Errorf("zlog %s --help: %s: exit status %d: %s", command, line, code, out)
			}
			seen++
		}
	}
	if seen < 40 {
		t.Errorf("only %d examples", seen)
	}
}
