//go:build unix

package e2e

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// collectProcess returns a "zlog collect" process that runs in an empty directory. The only program that it can find
// is a journalctl stand-in, which runs script for the controller's unit. setup is shell code that runs before zlog.
func collectProcess(t *testing.T, setup, script string) (process *exec.Cmd, stderr *bytes.Buffer) {
	zlog, err := exec.LookPath("zlog")
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	journalctl := "#!/bin/sh\nPATH='" + os.Getenv("PATH") + "'\ncase $1 in *controller*) " + script + " ;; esac\n"
	if err := os.WriteFile(filepath.Join(bin, "journalctl"), []byte(journalctl), 0o700); err != nil {
		t.Fatal(err)
	}
	process = exec.Command("/bin/sh", "-c", setup+"\nexec \"$0\" collect -o out.tar.gz", zlog)
	process.Dir, stderr = t.TempDir(), &bytes.Buffer{}
	process.Env, process.Stderr = append(os.Environ(), "PATH="+bin, "TMPDIR="+process.Dir), stderr
	return process, stderr
}

func printSampleLog(t *testing.T) string {
	log, err := filepath.Abs(filepath.Join("testdata", "logs", "two-bootstrapped-join", "ctrl1.log"))
	if err != nil {
		t.Fatal(err)
	}
	return "cat '" + log + "'"
}

func wantExit(t *testing.T, process *exec.Cmd, err error, status int) {
	t.Helper()
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != status {
		t.Fatalf("got %v, want exit status %d\n%s", err, status, process.Stderr)
	}
}

func wantEmptyDir(t *testing.T, dir string) {
	t.Helper()
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestCollect_WritesAPrivateArchiveAndDiagnosesIt(t *testing.T) {
	process, _ := collectProcess(t, "umask 0", printSampleLog(t))
	out, err := process.Output()
	wantExit(t, process, err, 1)
	if !strings.Contains(string(out), "two-bootstrapped-clusters-joined") {
		t.Errorf("output:\n%s", out)
	}
	if info, err := os.Stat(filepath.Join(process.Dir, "out.tar.gz")); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("archive: %v, %v", info, err)
	}
}

func TestCollect_UnderSudoTheUserOwnsTheArchive(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("NOT TESTED: only root can give a file away")
	}
	process, _ := collectProcess(t, "export SUDO_USER=op SUDO_UID=4001 SUDO_GID=4002", printSampleLog(t))
	wantExit(t, process, process.Run(), 1)
	info, err := os.Stat(filepath.Join(process.Dir, "out.tar.gz"))
	if err != nil {
		t.Fatal(err)
	}
	if owner := info.Sys().(*syscall.Stat_t); owner.Uid != 4001 || owner.Gid != 4002 {
		t.Errorf("the archive belongs to %d:%d", owner.Uid, owner.Gid)
	}
}

func TestCollect_FailedWriteLeavesNothing(t *testing.T) {
	process, stderr := collectProcess(t, "ulimit -f 1", printSampleLog(t))
	wantExit(t, process, process.Run(), 2)
	if !strings.Contains(stderr.String(), "free some space") {
		t.Errorf("stderr:\n%s", stderr)
	}
	wantEmptyDir(t, process.Dir)
}

func TestCollect_InterruptStopsCommandsAndLeavesNothing(t *testing.T) {
	fifo := filepath.Join(t.TempDir(), "fifo")
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	process, _ := collectProcess(t, "", "sleep 1000 >'"+fifo+"'; true")
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	running, err := os.Open(fifo) // returns once the command has started
	if err != nil {
		t.Fatal(err)
	}
	defer running.Close()
	if err := process.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	wantExit(t, process, process.Wait(), 130)
	if _, err := io.ReadAll(running); err != nil { // returns once the command has exited
		t.Error(err)
	}
	wantEmptyDir(t, process.Dir)
}
