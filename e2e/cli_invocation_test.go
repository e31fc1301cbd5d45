//go:build unix

package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// runProcess runs zlog as a child process and returns its output and exit status.
func runProcess(t *testing.T, stdin *os.File, args ...string) (string, int) {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	c := exec.Command(self)
	c.Args = append([]string{"zlog"}, args...) // the test binary acts as zlog under this name
	c.Env = append(os.Environ(), "XDG_CONFIG_HOME="+t.TempDir())
	c.Dir = t.TempDir()
	if stdin != nil {
		c.Stdin = stdin
	}
	out, err := c.Output()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return string(out), c.ProcessState.ExitCode()
}

// Without a command, zlog prints the same answer as "zlog diagnose", however the log is passed.
func TestDiagnose_IsTheDefaultCommand(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	fixtures := []string{"two-bootstrapped-join", "healthy-join", "quorum-loss"}
	for _, name := range fixtures {
		log := logPaths(t, name)[0]
		want, code := runProcess(t, nil, "diagnose", "-q", log)
		file := func() *os.File {
			f, err := os.Open(log)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { f.Close() })
			return f
		}
		for _, c := range []struct {
			how   string
			stdin *os.File
			args  []string
		}{
			{"a path", nil, []string{"-q", log}},
			{"a path before flags", nil, []string{log, "-q", "--color", "never"}},
			{"flags with values", nil, []string{"--since", "2000-01-01", "-o", "text", log, "-q"}},
			{"a pattern", nil, []string{"-q", filepath.Join(filepath.Dir(log), "*1.log")}},
			{"standard input", file(), []string{"-q"}},
			{"-", file(), []string{"-", "-q"}},
			{"a pipe", pipeFile(t, log), []string{"-q"}},
		} {
			got, is := runProcess(t, c.stdin, c.args...)
			if got != want || is != code {
				t.Errorf("%s, %s: exit status %d, want %d; %q, want %q", name, c.how, is, code, got, want)
			}
		}
	}
}

// pipeFile returns a pipe that delivers the content of a file.
func pipeFile(t *testing.T, name string) *os.File {
	t.Helper()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		_, _ = w.Write(data)
		w.Close()
	}()
	t.Cleanup(func() { r.Close() })
	return r
}

// A long answer goes through a pager. Without a pager, the headline is repeated at the end.
func TestOutput_LongAnswerUsesPager(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const lastSection = "Sources"
	t.Setenv("LESS", "")
	t.Setenv("ZLOG_PAGER", "head -n 5")
	args := append(logPaths(t, "two-bootstrapped-join"), "--verbose")
	s := startTerminal(t, 80, 24, nil, args...)
	s.waitFor(twoBootstraps)
	if code := s.waitExit(); code != 1 || strings.Contains(s.rawOutput(), lastSection) {
		t.Errorf("exit status %d, or the pager was not used:\n%s", code, s.rawOutput())
	}
	for _, pager := range []string{"", "cat", "no-such-pager"} {
		t.Setenv("ZLOG_PAGER", pager)
		s = startTerminal(t, 80, 24, nil, args...)
		code := s.waitExit()
		lines := strings.Split(strings.TrimSpace(s.rawOutput()), "\r\n")
		if code != 1 || lines[0] != lines[len(lines)-1] || !strings.Contains(s.rawOutput(), lastSection) {
			t.Errorf("%q: exit status %d, and it ends with %q", pager, code, lines[len(lines)-1])
		}
	}
}

// waitExit waits for zlog to exit and returns its exit status.
func (s *terminalSession) waitExit() int {
	s.t.Helper()
	_ = s.cmd.Wait()
	s.slave.Close()
	<-s.closed
	return s.cmd.ProcessState.ExitCode()
}

// While a pipe stays open, zlog reports its progress, and Ctrl-C prints the answer for the input so far.
func TestPipe_InterruptPrintsAnswerSoFar(t *testing.T) {
	zlogtest.SkipIfShort(t)
	t.Setenv("ZLOG_PAGER", "")
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	defer r.Close()
	data, err := os.ReadFile(logPaths(t, "two-bootstrapped-join")[1])
	if err != nil {
		t.Fatal(err)
	}
	s := startTerminal(t, 80, 24, r)
	if _, err := w.Write(data); err != nil {
		t.Fatal(err)
	}
	s.waitFor("37.4 kB")
	if err := s.cmd.Process.Signal(syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	if code := s.waitExit(); code != 130 || !strings.Contains(s.rawOutput(), twoBootstraps) || strings.Contains(s.rawOutput(), "interrupted") {
		t.Errorf("exit status %d:\n%s", code, s.rawOutput())
	}
}
