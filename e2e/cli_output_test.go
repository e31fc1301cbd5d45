//go:build unix

package e2e

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// These tests involve signals and resource limits, so they run zlog as a child process. TestMain puts it on the PATH.

// zlogProcess returns a command that runs zlog. limits, if set, is shell code such as "ulimit -n 12" that runs first.
// The shell does not interpret args.
func zlogProcess(t *testing.T, limits string, args ...string) *exec.Cmd {
	t.Helper()
	name, err := exec.LookPath("zlog")
	if err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), name, args...)
	if limits != "" {
		c = exec.CommandContext(t.Context(), "/bin/sh", append([]string{"-c", limits + `; exec "$@"`, "sh", name}, args...)...)
	}
	c.Env = append(os.Environ(), "XDG_CONFIG_HOME="+t.TempDir(), "TMPDIR="+t.TempDir())
	return c
}

// exitStatus returns the exit status of a process, or the name of the signal that killed it.
func exitStatus(t *testing.T, err error) string {
	t.Helper()
	var ee *exec.ExitError
	switch {
	case err == nil:
		return "0"
	case !errors.As(err, &ee):
		t.Fatal(err)
	case ee.ProcessState.Sys().(syscall.WaitStatus).Signaled():
		return ee.ProcessState.Sys().(syscall.WaitStatus).Signal().String()
	}
	return fmt.Sprint(ee.ExitCode())
}

func TestOutput_FailedWriteKeepsOldReport(t *testing.T) {
	t.Parallel()
	log := putFile(t, filepath.Join(t.TempDir(), "ctrl1.log"), diskFullLine)
	for _, old := range []string{"", "the report before\n"} {
		dir := t.TempDir()
		file := filepath.Join(dir, "report.json")
		if old != "" {
			putFile(t, file, old)
		}
		c := zlogProcess(t, "ulimit -f 1", "diagnose", "--no-ignore", "-o", "json="+file, log)
		out, err := c.CombinedOutput()
		if s := exitStatus(t, err); s != "2" || !strings.Contains(string(out), "report.json") {
			t.Errorf("exit status %s, output: %s", s, out)
		}
		got, _ := os.ReadFile(file)
		entries, _ := os.ReadDir(dir)
		if string(got) != old || len(entries) > 1 {
			t.Errorf("left %q and %v", got, entries)
		}
	}
	if _, err := os.Stat("/dev/full"); err == nil {
		for _, args := range [][]string{{"diagnose", log}, {"diagnose", "-o", "json", log}, {"diagnose", "--follow", "-"}} {
			full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
			if err != nil {
				t.Fatal(err)
			}
			c := zlogProcess(t, "", args...)
			var output bytes.Buffer
			c.Stdin, c.Stdout, c.Stderr = strings.NewReader(diskFullLine), full, &output
			if s := exitStatus(t, c.Run()); s != "2" || !strings.Contains(output.String(), "no space left") {
				t.Errorf("%v: exit status %s, output: %s", args, s, output.String())
			}
			full.Close()
		}
	}
}

func TestOutput_ClosedPipeExitsQuietly(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	r.Close()
	var output bytes.Buffer
	c := zlogProcess(t, "", "diagnose", "--no-ignore", "-v", "testdata/logs/quorum-loss")
	c.Stdout, c.Stderr = w, &output
	s := exitStatus(t, c.Run())
	w.Close()
	if s != "1" && s != "broken pipe" || output.Len() > 0 {
		t.Errorf("exit status %s, output: %s", s, output.String())
	}
}

func TestFollow_SignalPrintsReportAndStopsHook(t *testing.T) {
	zlogtest.SkipIfShort(t)
	for sig, want := range map[syscall.Signal]string{syscall.SIGINT: "130", syscall.SIGTERM: "143"} {
		log := putFile(t, filepath.Join(t.TempDir(), "ctrl1.log"), diskFullLine)
		held := filepath.Join(t.TempDir(), "held")
		if err := syscall.Mkfifo(held, 0o600); err != nil {
			t.Fatal(err)
		}
		c := zlogProcess(t, "", "diagnose", "--no-ignore", "--follow", "--on-finding", "sh -c 'sleep 100000 <"+held+"; true'", log)
		out, err := c.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Start(); err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewReader(out)
		if line, err := lines.ReadString('\n'); err != nil || !strings.Contains(line, "OPEN") {
			t.Fatalf("%q, %v", line, err)
		}
		w, err := os.OpenFile(held, os.O_WRONLY, 0) // blocks until the hook has started
		if err != nil {
			t.Fatal(err)
		}
		for range 2 { // timeout(1) signals both the process and its group
			if err := c.Process.Signal(sig); err != nil {
				t.Fatal(err)
			}
		}
		rest, _ := io.ReadAll(lines)
		if s := exitStatus(t, c.Wait()); s != want || !strings.Contains(string(rest), " · disk-full") {
			t.Errorf("%s: exit status %s, want %s, output: %s", sig, s, want, rest)
		}
		// A kill takes effect asynchronously. This write overfills the pipe, so it blocks until the child has exited.
		if _, err := w.Write(make([]byte, 4<<20)); !errors.Is(err, syscall.EPIPE) {
			t.Errorf("%s: writing to the hook's child process: got %v, want EPIPE", sig, err)
		}
		w.Close()
	}
}

func TestFollow_SignalInterruptsRead(t *testing.T) {
	c := zlogProcess(t, "", "diagnose", "--no-ignore", "--follow")
	in, err := c.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(in, diskFullLine); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewReader(out)
	if _, err := lines.ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	_ = c.Process.Signal(syscall.SIGINT)
	_, _ = io.Copy(io.Discard, lines)
	if s := exitStatus(t, c.Wait()); s != "130" {
		t.Errorf("exit status %s, want 130", s)
	}
}

func TestInput_FileDescriptorLimit(t *testing.T) {
	dir := t.TempDir()
	var files []string
	for i := range 40 {
		files = append(files, putFile(t, filepath.Join(dir, fmt.Sprintf("c%d.log", i)), infoLine))
	}
	out, err := zlogProcess(t, "ulimit -n 12", append([]string{"diagnose", "--no-ignore"}, files...)...).CombinedOutput()
	if s := exitStatus(t, err); s != "0" && s != "2" || strings.Contains(string(out), "goroutine ") {
		t.Errorf("exit status %s, output: %s", s, out)
	}
	c := zlogProcess(t, "ulimit -n 24", append([]string{"diagnose", "--no-ignore", "--follow"}, files...)...)
	output, err := c.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewReader(output)
	for line := ""; !strings.Contains(line, "too many open files"); {
		if line, err = lines.ReadString('\n'); err != nil {
			t.Fatalf("no error about too many open files: %v", err)
		}
	}
	_ = c.Process.Signal(syscall.SIGINT)
	rest, _ := io.ReadAll(lines)
	if s := exitStatus(t, c.Wait()); s != "130" || strings.Contains(string(rest), "goroutine ") {
		t.Errorf("exit status %s, output: %s", s, rest)
	}
}

func TestInput_NamedPipe(t *testing.T) {
	for _, follow := range []string{"--follow=false", "--follow"} {
		name := filepath.Join(t.TempDir(), "pipe")
		if err := syscall.Mkfifo(name, 0o600); err != nil {
			t.Fatal(err)
		}
		go func() {
			f, err := os.OpenFile(name, os.O_WRONLY, 0)
			if err == nil {
				_, _ = io.WriteString(f, infoLine+diskFullLine)
				f.Close()
			}
		}()
		out, err := zlogProcess(t, "", "diagnose", "--no-ignore", follow, name).CombinedOutput()
		if s := exitStatus(t, err); s != "1" || !strings.Contains(string(out), " · disk-full") {
			t.Errorf("%s: exit status %s, output: %s", follow, s, out)
		}
	}
}

// repeatReader repeats a text until it has returned a given number of bytes.
type repeatReader struct {
	text      []byte
	remaining int64
	offset    int
}

func (r *repeatReader) Read(p []byte) (int, error) {
	if r.remaining <= 0 {
		return 0, io.EOF
	}
	n := 0
	for n < len(p) && r.remaining > 0 {
		k := copy(p[n:min(len(p), n+int(min(r.remaining, 1<<20)))], r.text[r.offset:])
		n, r.remaining, r.offset = n+k, r.remaining-int64(k), (r.offset+k)%len(r.text)
	}
	return n, nil
}

// Long lines, NUL bytes and unterminated records must not increase memory use without limit.
func TestInput_MemoryIsBounded(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	const maxRSS = 208 << 20 // an empty log takes about 40 MB, and garbage is collected at 160 MB

	// On Linux, a child's peak RSS starts at that of its parent, which earlier tests have raised. So the measurement runs
	// in a fresh test process.
	if os.Getenv("ZLOG_TEST_FRESH_PROCESS") == "" {
		self, err := os.Executable()
		if err != nil {
			t.Fatal(err)
		}
		c := exec.Command(self, "-test.run=^"+t.Name()+"$")
		c.Dir, c.Env = "e2e", append(os.Environ(), "ZLOG_TEST_FRESH_PROCESS=1")
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return
	}
	for name, text := range map[string]string{
		"a line of 256 MB":      strings.Repeat("x", 1<<20),
		"256 MB of NUL":         strings.Repeat("\x00", 1<<16),
		"open objects":          `{"a":`,
		"goroutines of a panic": "panic: x\ngoroutine 1 [running]:\nmain.main()\n\t/x.go:1\n\n",
		"repeated matches":      diskFullLine,
		"continuation lines":    "  and so on\n",
	} {
		t.Run(name, func(t *testing.T) {
			for _, args := range [][]string{{"diagnose"}, {"diagnose", "--follow"}} {
				c := zlogProcess(t, "", append(args, "--no-ignore", "-q")...)
				head := "time=\"2026-11-22T19:32:10Z\" level=error msg=x\n"
				size := int64(32 << 20)
				if strings.Contains(name, "256 MB") {
					size = 256 << 20
				}
				c.Stdin = io.MultiReader(strings.NewReader(head), &repeatReader{text: []byte(text), remaining: size}, strings.NewReader("\n"+infoLine))
				var output bytes.Buffer
				c.Stdout, c.Stderr = &output, &output
				if err := c.Start(); err != nil {
					t.Fatal(err)
				}
				err := c.Wait()
				if s := exitStatus(t, err); s != "0" && s != "1" && s != "2" || output.Len() > 1<<16 {
					t.Errorf("%v: exit status %s, output: %.500s", args, s, output.String())
				}
				if use, ok := c.ProcessState.SysUsage().(*syscall.Rusage); ok && use.Maxrss<<10 > maxRSS {
					t.Errorf("%v: used %d MB", args, use.Maxrss>>10)
				}
			}
		})
	}
}
