//go:build unix

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestInstallScript installs a release from a directory twice, without root, and checks that a wrong checksum prevents
// installation.
func TestInstallScript(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const release = `set -e
		mkdir -p zlog_1/man zlog_1/completions release
		printf '#!/bin/sh\necho zlog 1\n' >zlog_1/zlog
		echo page | tee zlog_1/man/zlog.1 >zlog_1/man/zlog-diagnose.1
		touch zlog_1/completions/zlog.bash zlog_1/completions/_zlog zlog_1/completions/zlog.fish
		for p in amd64 arm64 $(uname -m); do tar czf release/zlog_1_$(uname -s | tr A-Z a-z)_$p.tar.gz zlog_1; done
		cd release && (sha256sum *.gz || shasum -a 256 *.gz) >checksums.txt`
	run := func(line string) (string, error) {
		c := exec.Command("sh", "-c", line)
		c.Dir = dir
		c.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "TMPDIR=" + dir, "PREFIX=" + filepath.Join(dir, "to")}
		out, err := c.CombinedOutput()
		return string(out), err
	}
	if out, err := run(release); err != nil {
		t.Fatal(out)
	}
	script, err := filepath.Abs("install.sh")
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		out, err := run("sh " + script + " release")
		if err != nil || !strings.Contains(out, "zlog 1 is installed in ") || !strings.Contains(out, "zlog demo") {
			t.Fatalf("%v: %s", err, out)
		}
	}
	for _, name := range []string{"bin/zlog", "share/man/man1/zlog.1", "share/man/man1/zlog-diagnose.1", "share/bash-completion/completions/zlog", "share/zsh/site-functions/_zlog"} {
		if _, err := os.Stat(filepath.Join(dir, "to", name)); err != nil {
			t.Error(err)
		}
	}
	if out, err := run("rm -r to; for f in release/*.gz; do echo more >>$f; done; sh " + script + " release"); err == nil || !strings.Contains(out, "has checksum") {
		t.Errorf("wrong checksum: %v: %s", err, out)
	}
	if _, err := os.Stat(filepath.Join(dir, "to")); err == nil {
		t.Error("files were installed despite the wrong checksum")
	}
	if left, _ := filepath.Glob(filepath.Join(dir, "tmp*")); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
	if out, err := run("sh " + script + " --help"); err != nil || !strings.HasPrefix(out, "Usage:") {
		t.Errorf("--help: %v: %s", err, out)
	}
	if out, err := run("sh " + script + " nowhere"); err == nil || !strings.Contains(out, "nowhere has no checksums.txt") {
		t.Errorf("no release: %v: %s", err, out)
	}
}
