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

// show prints a text for people. On a terminal that is too low for it, a pager shows its beginning first, as git does; without a
// pager the first line, which is the answer, comes once more at the end.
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

// print writes to standard output. That a reader had enough is no trouble.
func (e *env) print(text []byte) error {
	if _, err := e.out.Write(text); err != nil && !errors.Is(err, syscall.EPIPE) {
		return err
	}
	return nil
}

// rows gives the lines of the terminal that standard output is, 0 if it is none.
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

// throughPager shows a text in $ZLOG_PAGER, $PAGER or less, and says whether there was one. While it runs, Ctrl-C is the pager's.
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
	_, _ = io.Copy(in, bytes.NewReader(text)) // it may be left before the end
	in.Close()
	_ = c.Wait()
	return true
}

// pager gives the command that shows long texts, none for "cat" and for a variable that is set to nothing.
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

// lessOptions lets less end by itself if all fits, show colours, and leave the text on the terminal. Whoever has options of their
// own keeps them; colours are shown in any case.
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
