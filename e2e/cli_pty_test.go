//go:build unix

package e2e

import (
	"bytes"
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"charm.land/cvt"
	"github.com/creack/pty"
	"golang.org/x/term"

	"zlog/e2e/zlogtest"
)

// terminalSession is a zlog process on a pseudo-terminal.
type terminalSession struct {
	t      *testing.T
	cmd    *exec.Cmd
	master *os.File // the master side
	slave  *os.File
	state  *term.State
	dir    string

	mu          sync.Mutex
	out         bytes.Buffer
	screen      *cvt.Emulator // renders the output
	outputReady chan struct{}
	closed      chan struct{}
}

// startTerminal starts zlog on a terminal of w by h cells. If stdin is not nil, it replaces the terminal as standard
// input.
func startTerminal(t *testing.T, w, h uint16, stdin *os.File, args ...string) *terminalSession {
	t.Helper()
	return startTerminalOfType(t, "tmux-256color", w, h, stdin, args...)
}

// startTerminalOfType is like startTerminal, but sets TERM to kind.
func startTerminalOfType(t *testing.T, kind string, w, h uint16, stdin *os.File, args ...string) *terminalSession {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	master, slave, err := pty.Open()
	if err != nil {
		t.Skipf("NO TERMINAL WAS TESTED: %v", err)
	}
	s := &terminalSession{t: t, master: master, slave: slave, dir: t.TempDir(), screen: cvt.NewEmulator(int(w), int(h)), outputReady: make(chan struct{}, 1), closed: make(chan struct{})}
	if err := pty.Setsize(master, &pty.Winsize{Rows: h, Cols: w}); err != nil {
		t.Fatal(err)
	}
	if s.state, err = term.GetState(int(slave.Fd())); err != nil {
		t.Fatal(err)
	}
	s.cmd = exec.Command(self)
	s.cmd.Args = append([]string{"zlog"}, args...) // the test binary acts as zlog under this name
	s.cmd.Dir = s.dir
	s.cmd.Stdin, s.cmd.Stdout, s.cmd.Stderr = slave, slave, slave
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 1}
	if stdin != nil {
		s.cmd.Stdin = stdin
	}
	s.cmd.Env = append(os.Environ(), "TERM="+kind, "CI=", "TMUX=", "LANG=C.UTF-8", "LC_ALL=", "LC_CTYPE=", "NO_COLOR=1", "XDG_CONFIG_HOME="+s.dir, "TMPDIR="+s.dir)
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go s.read()
	t.Cleanup(func() {
		_ = s.cmd.Process.Kill()
		slave.Close()
		master.Close()
		<-s.closed
	})
	return s
}

func (s *terminalSession) read() {
	defer close(s.closed)
	buf := make([]byte, 64<<10)
	for {
		n, err := s.master.Read(buf)
		s.mu.Lock()
		s.out.Write(buf[:n])
		_, _ = s.screen.Write(buf[:n])
		s.mu.Unlock()
		select {
		case s.outputReady <- struct{}{}:
		default:
		}
		if err != nil {
			return
		}
	}
}

// waitFor blocks until want is on the screen.
func (s *terminalSession) waitFor(want string) {
	s.t.Helper()
	late := time.After(30 * time.Second)
	for {
		s.mu.Lock()
		text := s.screen.String()
		s.mu.Unlock()
		if strings.Contains(text, want) {
			return
		}
		select {
		case <-s.outputReady:
		case <-late:
			s.t.Fatalf("%q is not on the screen:\n%s", want, text)
		}
	}
}

func (s *terminalSession) resize(w, h int) {
	s.t.Helper()
	s.mu.Lock()
	s.screen.Resize(w, h)
	s.mu.Unlock()
	if err := pty.Setsize(s.master, &pty.Winsize{Rows: uint16(h), Cols: uint16(w)}); err != nil {
		s.t.Fatal(err)
	}
}

func (s *terminalSession) press(keys string) {
	s.t.Helper()
	if _, err := s.master.WriteString(keys); err != nil {
		s.t.Fatal(err)
	}
}

// rawOutput returns everything that was written to the terminal.
func (s *terminalSession) rawOutput() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.String()
}

// checkCleanExit waits for zlog to exit and checks that it restored the terminal.
func (s *terminalSession) checkCleanExit() {
	s.t.Helper()
	done := make(chan error, 1)
	go func() { done <- s.cmd.Wait() }()
	select {
	case err := <-done:
		if err != nil {
			s.t.Errorf("zlog failed: %v", err)
		}
	case <-time.After(30 * time.Second):
		s.t.Fatal("zlog did not exit")
	}
	is, err := term.GetState(int(s.slave.Fd()))
	if err != nil {
		s.t.Fatal(err)
	}
	if *is != *s.state {
		s.t.Error("the terminal mode was not restored")
	}
	late := time.After(10 * time.Second)
	for !strings.Contains(s.rawOutput(), "\x1b[?1049l") || !strings.Contains(s.rawOutput(), "\x1b[?25h") {
		select {
		case <-s.outputReady:
		case <-late:
			s.t.Fatal("the screen or the cursor was not restored")
		}
	}
	if left, _ := filepath.Glob(filepath.Join(s.dir, "zlog-spool-*")); len(left) > 0 {
		s.t.Errorf("left behind: %v", left)
	}
}

func logPaths(t *testing.T, name string) []string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join("testdata", "logs", name, "*.log"))
	if err != nil || len(found) == 0 {
		t.Fatalf("case %s: %v", name, err)
	}
	for i := range found {
		if found[i], err = filepath.Abs(found[i]); err != nil {
			t.Fatal(err)
		}
	}
	return found
}

// browse opens the log view, filters it, saves it, resizes the terminal and returns to the answer.
func (s *terminalSession) browse(filter string) {
	s.t.Helper()
	s.waitFor("quorum")
	s.press("\r")
	s.waitFor("[2 Log]")
	s.press("f" + filter + "\r")
	s.waitFor("1 term")
	s.press("\x13") // Ctrl-S
	s.waitFor("saved to")
	s.resize(120, 40)
	s.waitFor("filter " + filter)
	s.press("1")
	s.waitFor("[1 Answer]")
	data, err := os.ReadFile(filepath.Join(s.dir, "zlog-view.log"))
	if err != nil || bytes.Count(data, []byte("\n")) < 5 || bytes.Contains(data, []byte(`"level":"info"`)) {
		s.t.Errorf("the saved view has %d bytes (%v)", len(data), err)
	}
}

func TestTUI_OnTerminal(t *testing.T) {
	s := startTerminal(t, 80, 24, nil, append([]string{"tui"}, logPaths(t, "quorum-loss")...)...)
	s.browse("error")
	s.press("yc")
	s.waitFor("copied")
	_, osc, _ := strings.Cut(s.rawOutput(), "\x1b]52;c;")
	osc, _, _ = strings.Cut(osc, "\a")
	copied, _ := base64.StdEncoding.DecodeString(osc)
	step := zlogtest.Diagnose(t, "", logPaths(t, "quorum-loss")...).Diagnoses[0].Remediation[0]
	if got := string(copied); !strings.HasPrefix(got, ": 'on ") || !strings.HasSuffix(got, "'\n"+step.Command) {
		t.Errorf("copied %q, want the step's host and %q", got, step.Command)
	}
	s.press("r")
	s.waitFor("report saved to")
	s.press("\x03")
	s.checkCleanExit()
}

// A terminal that does not respond to a query would delay the first screen, and every other command, by five seconds.
func TestTUI_SendsNoTerminalQueries(t *testing.T) {
	s := startTerminalOfType(t, "xterm-256color", 80, 24, nil, append([]string{"tui"}, logPaths(t, "quorum-loss")...)...)
	s.waitFor("quorum")
	s.press("\x03")
	s.checkCleanExit()
	for _, question := range []string{"\x1b]10;?", "\x1b]11;?", "\x1b[6n", "\x1b[c"} {
		if strings.Contains(s.rawOutput(), question) {
			t.Errorf("zlog sent the query %q", question)
		}
	}
}

// The terminal keeps the mouse for selecting text until F2 passes clicks and the wheel to zlog.
func TestTUI_Mouse(t *testing.T) {
	s := startTerminal(t, 80, 24, nil, append([]string{"tui"}, logPaths(t, "quorum-loss")...)...)
	s.waitFor("quorum")
	if strings.Contains(s.rawOutput(), "\x1b[?1002h") || strings.Contains(s.rawOutput(), "\x1b[?1000h") {
		t.Error("mouse reporting is on by default")
	}
	s.press("\x1bOQ")
	s.waitFor("mouse capture on")
	s.press("\x1b[<0;13;2M\x1b[<0;13;2m") // click a tab
	s.waitFor("[2 Log]")
	s.press("g")
	s.waitFor("line 1 of 681")
	s.press("\x1b[<65;10;10M") // scroll
	s.waitFor("line 4 of 681")
	s.press("\x1b[<0;10;5M\x1b[<0;10;5m") // click a row
	s.waitFor("line 1 of 681")
	s.press("\x1b[<0;10;5M\x1b[<0;10;5m") // click it again
	s.waitFor("Line details")
	s.press("\x03")
	s.checkCleanExit()
	if !strings.Contains(s.rawOutput(), "\x1b[?1002h") || !strings.Contains(s.rawOutput(), "\x1b[?1002l") {
		t.Error("mouse reporting was not enabled and disabled again")
	}
}

// NO_COLOR leaves only bold and reverse video. The screen recovers after the terminal was too small.
func TestTUI_NoColorAndSmallTerminal(t *testing.T) {
	s := startTerminal(t, 80, 24, nil, append([]string{"tui"}, logPaths(t, "quorum-loss")...)...)
	s.waitFor("quorum")
	s.resize(1, 1)
	s.resize(20, 5)
	s.waitFor("Too small")
	s.resize(80, 24)
	s.waitFor("quorum")
	s.press("q")
	s.checkCleanExit()
	if seq := regexp.MustCompile("\x1b\\[([0-9;]*;)?[349][0-8](;[0-9;]*)?m").FindString(s.rawOutput()); seq != "" {
		t.Errorf("NO_COLOR is set and %q is drawn", seq)
	}
}

func TestRedact_EscapesTerminalOutput(t *testing.T) {
	log := filepath.Join(t.TempDir(), "a.log")
	if err := os.WriteFile(log, []byte("one \x1b[2J\u009b31m\u202etwo\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := startTerminal(t, 80, 24, nil, "redact", "--level", "secrets", "-o", "-", log)
	s.waitFor("two")
	if got := s.rawOutput(); !strings.Contains(got, `one \x1b[2J\u009b31m\u202etwo`) {
		t.Errorf("the terminal got %q", got)
	}
}

func TestTUI_LogsOnStdin(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	s := startTerminal(t, 80, 24, r, "tui")
	r.Close()
	logs := logPaths(t, "quorum-loss")
	data, err := os.ReadFile(logs[0])
	if err != nil {
		t.Fatal(err)
	}
	half := bytes.IndexByte(data[len(data)/2:], '\n') + len(data)/2 + 1
	go func() {
		_, _ = w.Write(data[:half])
	}()
	s.waitFor("FOLLOW")
	go func() {
		_, _ = w.Write(data[half:])
	}()
	s.browse("error")
	s.press("2F")
	s.waitFor("FOLLOW")
	w.Close()
	s.press("\x03")
	s.checkCleanExit()
}

func TestTUI_WithoutTerminalPrintsReport(t *testing.T) {
	t.Parallel()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(self)
	cmd.Args = append([]string{"zlog", "tui"}, logPaths(t, "quorum-loss")...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // no controlling terminal
	cmd.Env = append(os.Environ(), "XDG_CONFIG_HOME="+t.TempDir())
	var out, errOut bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errOut
	if err := cmd.Run(); err != nil {
		t.Errorf("zlog failed: %v", err)
	}
	if !strings.Contains(errOut.String(), "no terminal") || !strings.Contains(out.String(), "quorum") {
		t.Errorf("stderr %q, %d bytes on stdout", errOut.String(), out.Len())
	}
}

func TestTerminal_BundleShowsLegend(t *testing.T) {
	logs, err := filepath.Abs("testdata/networks/router-machine-dead")
	if err != nil {
		t.Fatal(err)
	}
	s := startTerminal(t, 100, 50, nil, "bundle", logs, "-o", "t.tar.gz")
	s.waitFor("again with --map aliases.json")
	if !regexp.MustCompile(`router-\d+ +edge-malmo-01`).MatchString(s.rawOutput()) {
		t.Errorf("the legend does not name the router:\n%s", s.rawOutput())
	}
}
