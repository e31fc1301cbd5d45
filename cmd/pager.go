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

	"zlog/internal/base/textutil"
)

// showText prints text, through a pager if it is taller than the terminal. If there is no pager, the first line is
// repeated at the end, so that the headline stays visible.
func (e *env) showText(text []byte) error {
	height := e.terminalHeight()
	if height == 0 || bytes.Count(text, []byte("\n")) < height {
		return e.writeStdout(text)
	}
	if !e.noPager && os.Getenv("TERM") != "dumb" && e.runPager(text) {
		return nil
	}

	headline, _, _ := bytes.Cut(text, []byte("\n"))
	return e.writeStdout(append(append(bytes.Clone(text), '\n'), append(headline, '\n')...))
}

// writeStdout writes to standard output. A broken pipe, as with "zlog | head", is not an error.
func (e *env) writeStdout(text []byte) error {
	if _, err := e.out.Write(text); err != nil && !errors.Is(err, syscall.EPIPE) {
		return err
	}
	return nil
}

// terminalHeight returns the number of rows of the terminal on standard output, or 0 if it is not a terminal.
func (e *env) terminalHeight() int {
	f, ok := fileOf(e.out)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return 0
	}

	_, height, err := term.GetSize(int(f.Fd()))
	if err != nil {
		return 0
	}
	return height
}

// runPager shows text in $ZLOG_PAGER, $PAGER or less, and reports whether the pager could be started. While it runs,
// zlog ignores Ctrl-C.
func (e *env) runPager(text []byte) bool {
	argv := pagerCommand()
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
	c.Stdout = screen
	c.Stderr = unwrapEscapingWriter(e.err)
	in, err := c.StdinPipe()
	if err != nil {
		return false
	}

	e.state.paging.Store(true)
	defer e.state.paging.Store(false)
	if c.Start() != nil {
		return false
	}

	_, _ = io.Copy(in, bytes.NewReader(text)) // the user may quit before the end
	in.Close()
	_ = c.Wait()
	return true
}

// pagerCommand returns the pager's command line, or nil if the user has disabled paging with "cat" or an empty value.
func pagerCommand() []string {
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
