//go:build unix

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A reader must be able to paste every block of these guides into one shell, in order, at the top of a fresh clone.
// A console block must show what its command prints.
func TestDocs_GuidesCanBePasted(t *testing.T) {
	zlogtest.SkipIfShort(t)
	for _, page := range []string{"docs/on-call.md", "docs/answers.md", "docs/cluster.md", "docs/postmortem.md"} {
		t.Run(page, func(t *testing.T) {
			text := readText(t, page)
			blocks := fence.FindAllStringSubmatch(text, -1)
			if len(blocks) == 0 {
				t.Fatal("the page has no commands")
			}
			var commands []string
			for _, block := range blocks {
				commands = append(commands, commandsOf(t, block[1], block[2]))
			}
			outputs := pasteIntoShell(t, commands)
			for i, block := range blocks {
				if block[1] == "console" {
					text = strings.Replace(text, block[0], "```console\n$ "+commands[i]+"\n"+outputs[i]+"```", 1)
				}
			}
			checkPage(t, page, text)
		})
	}
}

// commandsOf returns the text that a reader would paste from a fenced block.
func commandsOf(t *testing.T, language, body string) string {
	t.Helper()
	switch language {
	case "sh", "bash":
		return body
	case "console":
		prompt, _, _ := strings.Cut(body, "\n")
		return strings.TrimPrefix(prompt, "$ ")
	}
	t.Fatalf("this block is not marked as sh, bash or console, so it cannot be checked:\n%s", body)
	return ""
}

// pasteIntoShell runs the blocks in one shell, in a directory that has only the repository's testdata, and returns the
// output of each. Every command must succeed, except that zlog may exit with 1 because it found a problem.
func pasteIntoShell(t *testing.T, blocks []string) []string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	bin, clone, results := t.TempDir(), t.TempDir(), t.TempDir()
	for link, target := range map[string]string{
		filepath.Join(bin, "zlog"):       self, // the test binary acts as zlog under this name
		filepath.Join(clone, "testdata"): filepath.Join(os.Getenv(zlogtest.RootEnv), "testdata"),
	} {
		if err := os.Symlink(target, link); err != nil {
			t.Fatal(err)
		}
	}
	// The hosts that a guide names are examples, so no command may reach them.
	if err := os.WriteFile(filepath.Join(bin, "ssh"), []byte("#!/bin/sh\nexit 255\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	var script strings.Builder
	script.WriteString("set -eu\nzlog() { command zlog \"$@\" || [ $? = 1 ]; }\n")
	for i, block := range blocks {
		fmt.Fprintf(&script, "exec >\"$RESULTS/%d\" 2>&1\n", i)
		for line := range strings.Lines(block) {
			// set -e alone would overlook a failure on the left of &&.
			fmt.Fprintf(&script, "{ %s\n} || exit\n", strings.TrimSpace(line))
		}
	}
	shell := exec.Command("sh", "-c", script.String())
	shell.Dir = clone
	shell.Env = []string{
		"PATH=" + bin + ":" + os.Getenv("PATH"), "HOME=" + t.TempDir(), "TMPDIR=" + t.TempDir(), "LANG=C.UTF-8",
		"RESULTS=" + results, zlogtest.RootEnv + "=" + os.Getenv(zlogtest.RootEnv), zlogtest.CacheEnv + "=" + os.Getenv(zlogtest.CacheEnv),
	}
	early, err := shell.CombinedOutput()
	var outputs []string
	for i := range blocks {
		if output, err := os.ReadFile(filepath.Join(results, strconv.Itoa(i))); err == nil {
			outputs = append(outputs, string(output))
		}
	}
	if last := len(outputs) - 1; err != nil && last >= 0 {
		t.Fatalf("%s\n%v\n%s", blocks[last], err, outputs[last])
	} else if err != nil {
		t.Fatalf("%v\n%s", err, early)
	}
	return outputs
}
