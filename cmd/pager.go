package cmd

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"golang.org/x/term"

	"zlog/internal/textutil"
)

// showText prints text, through a pager if it is taller than the terminal. If there is no pager, the first line is
// repeated at the end, so that the headline stays visible.
func (e *env) show(text []byte) error {
	high := e.rows()
	if high == 0 || bytes.Count(text, []byte("\n")) < high {
		return e.print(text)
	}
	if !e.noPager && os.Getenv("TERM") != "dumb" && e.throughPager(text) {
		return nil
	}
	headline, _, _ := bytes.Cut(text, []byte("\n"))
	return e.print(append(append(bytes.Clone(text), '\n'), append(headline, '\n')...))
}

// writeStdout writes to standard output. A broken pipe, as with "zlog | head", is not an error.
func (e *env) print(text []byte) error {
	if _, err := e.out.Write(text); err != nil && !errors.Is(err, syscall.EPIPE) {
		return err
	}
	return nil
}

// terminalHeight returns the number of rows of the terminal on standard output, or 0 if it is not a terminal.
func (e *env) rows() int {
	f, ok := fileOf(e.out)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return 0
	}
	_, high, err := term.GetSize(int(f.Fd()))
	if err != nil {
		return 0
	}
	return high
}

// runPager shows text in $ZLOG_PAGER, $PAGER or less, and reports whether the pager could be started. While it runs,
// zlog ignores Ctrl-C.
func (e *env) throughPager(text []byte) bool {
	argv := pager()
	if len(argv) == 0 {
		return false
	}
	path, err := exec.LookPath(argv[0])
	if err != nil {
		return false
	}
	c := exec.Command(path, argv[1:]...) //nolint:gosec // the operator's own command, without a shell
	c.Env = append(os.Environ(), "LESS="+lessOptions(), "LV=-c")
	screen, _ := fileOf(e.out)
	c.Stdout, c.Stderr = screen, unescaped(e.err)
	in, err := c.StdinPipe()
	if err != nil {
		return false
	}
	e.running.paging.Store(true)
	defer e.running.paging.Store(false)
	if c.Start() != nil {
		return false
	}
	_, _ = io.Copy(in, bytes.NewReader(text)) // the user may quit before the end
	in.Close()
	_ = c.Wait()
	return true
}

// pagerCommand returns the pager's command line, or nil if the user has disabled paging with "cat" or an empty value.
func pager() []string {
	for _, name := range []string{"ZLOG_PAGER", "PAGER"} {
		value, set := os.LookupEnv(name)
		if !set {
			continue
		}
		argv, err := textutil.SplitCommand(value)
		if err != nil || argv[0] == "cat" {
			return nil
		}
		return argv
	}
	return []string{"less"}
}

// lessOptions returns the value of LESS for the pager. By default, less exits if the text fits, shows color and leaves
// the text on the screen. If the user has set LESS, only color support is added.
func lessOptions() string {
	own := os.Getenv("LESS")
	switch {
	case own == "":
		return "FRX"
	case strings.ContainsAny(own, "rR"):
		return own
	}
	return own + " -R"
}
