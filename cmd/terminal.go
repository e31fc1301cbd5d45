package cmd

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/term"

	"zlog/internal/base/textutil"
	"zlog/internal/input/fileio"
)

// colorModes are the values of --color.
var colorModes = []string{"auto", "always", "never"}

// validateColor applies --no-color and checks the value of --color.
func (e *env) validateColor() error {
	if e.noColor {
		e.color = "never"
	}
	if !slices.Contains(colorModes, e.color) {
		return fmt.Errorf("--color %q: want %s", e.color, textutil.Or(colorModes))
	}
	return nil
}

// enableColorIfWanted reports whether w gets color, and if so lets color sequences pass through it. A caller that adds
// color must therefore escape untrusted text itself, as the renderers in package report do.
func (e *env) enableColorIfWanted(w io.Writer) bool {
	if !e.wantsColor(w) {
		return false
	}

	if c, ok := w.(*outputBuffer); ok {
		c.color = true
		w = c.dest
	}
	if escaping, ok := w.(*textutil.EscapingWriter); ok {
		escaping.AllowColor()
	}
	return true
}

// wantsColor applies --color, then NO_COLOR, CLICOLOR_FORCE and TERM=dumb, and otherwise reports whether w is a
// terminal.
func (e *env) wantsColor(w io.Writer) bool {
	c, ok := w.(*outputBuffer)
	switch force := os.Getenv("CLICOLOR_FORCE"); {
	case e.color == "always":
		return true
	case ok && c.dest == nil: // a file
		return false
	case e.color == "never", os.Getenv("NO_COLOR") != "":
		return false
	case force != "" && force != "0":
		return true
	case os.Getenv("TERM") == "dumb", os.Getenv("CLICOLOR") == "0":
		return false
	}
	return isTTY(w)
}

// asciiLocale reports whether the locale rules out UTF-8, as LC_ALL=C does. If no locale is set, UTF-8 is assumed.
func asciiLocale() bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if v := strings.ToLower(os.Getenv(name)); v != "" {
			return !strings.Contains(v, "utf-8") && !strings.Contains(v, "utf8")
		}
	}
	return false
}

// isTTY reports whether w writes to a terminal.
func isTTY(w io.Writer) bool {
	f, ok := fileOf(w)
	return ok && term.IsTerminal(int(f.Fd()))
}

// sameDestination reports whether two streams lead to the same terminal, pipe or file, as they do after 2>&1.
func sameDestination(a, b io.Writer) bool {
	fileA, okA := fileOf(a)
	fileB, okB := fileOf(b)
	if !okA || !okB {
		return false
	}

	infoA, errA := fileA.Stat()
	infoB, errB := fileB.Stat()
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}

// terminalWidth returns the width of the terminal that w writes to, or 80 if it is not a terminal.
func terminalWidth(w io.Writer) int {
	if f, ok := fileOf(w); ok {
		if n, _, err := term.GetSize(int(f.Fd())); err == nil && n > 0 {
			return n
		}
	}
	return 80
}

// errorTrackingWriter wraps standard output and remembers the first write error, because help, tables and cobra's own
// output are written without checking for errors.
type errorTrackingWriter struct {
	io.Writer
	firstErr error
}

// Write implements io.Writer.
func (w *errorTrackingWriter) Write(b []byte) (int, error) {
	n, err := w.Writer.Write(b)
	if err != nil && w.firstErr == nil {
		w.firstErr = err
	}
	return n, err
}

// finalExitCode returns code, or exitError if writing to standard output failed for a reason other than a broken pipe.
func (e *env) finalExitCode(code int) int {
	p, ok := unwrapEscapingWriter(e.out).(*errorTrackingWriter)
	if !ok || p.firstErr == nil || errors.Is(p.firstErr, syscall.EPIPE) {
		return code
	}

	fmt.Fprintf(e.err, "zlog: %v\n", p.firstErr)
	return exitError
}

// unwrapEscapingWriter returns the stream behind w's escaping filter. It is for archives, redacted copies of logs and
// the progress meter, whose bytes must arrive unchanged.
func unwrapEscapingWriter(w io.Writer) io.Writer {
	if escaping, ok := w.(*textutil.EscapingWriter); ok {
		return escaping.Unwrap()
	}
	return w
}

// openStdin returns standard input. If it is a pipe that the command reads, a signal closes the pipe instead of
// canceling the command.
func (e *env) openStdin(paths []string) io.Reader {
	f, ok := e.in.(*os.File)
	if !ok || e.state == nil || !slices.Contains(paths, "-") {
		return e.in
	}

	if info, err := f.Stat(); err != nil {
		return e.in
	} else if info.Mode().IsRegular() {
		from, _ := f.Seek(0, io.SeekCurrent)
		return io.NewSectionReader(f, from, info.Size()-from)
	}

	p, err := fileio.NewPipe(f)
	if err != nil {
		return e.in
	}
	if isTTY(e.err) {
		p.KeepCopy(maxPreviewBytes)
	}
	e.state.pipe.Store(p)
	return p
}

// fileOf returns the file behind a stream.
func fileOf(w io.Writer) (*os.File, bool) {
	if c, ok := w.(*outputBuffer); ok {
		w = c.dest
	}
	w = unwrapEscapingWriter(w)
	if p, ok := w.(*errorTrackingWriter); ok {
		w = p.Writer
	}
	f, ok := w.(*os.File)
	return f, ok
}
