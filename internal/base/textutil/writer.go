package textutil

import (
	"io"
	"regexp"
	"strings"
	"sync"
	"unicode/utf8"
)

// colorSequence matches an ANSI SGR sequence.
var colorSequence = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\x1b\[[0-9;]*m`) })

// EscapingWriter applies EscapeLines to everything written through it. It is safe for concurrent use.
type EscapingWriter struct {
	mu      sync.Mutex
	w       io.Writer
	color   bool
	partial string // an incomplete UTF-8 sequence at the end of the last write
}

// NewEscapingWriter returns a writer that escapes text before writing it to w.
func NewEscapingWriter(w io.Writer) *EscapingWriter { return &EscapingWriter{w: w} }

// Unwrap returns the underlying writer, for output that must not be altered.
func (e *EscapingWriter) Unwrap() io.Writer { return e.w }

// AllowColor lets color sequences through from now on. The writer cannot tell who produced a sequence, so the caller
// must escape untrusted text before adding color to it.
func (e *EscapingWriter) AllowColor() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.color = true
}

// Write implements io.Writer. A character that is split across writes is held back until it is complete.
func (e *EscapingWriter) Write(p []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	s := e.partial + string(p)
	end := len(s)
	for i := len(s) - 1; i >= max(0, len(s)-utf8.UTFMax+1); i-- {
		if utf8.RuneStart(s[i]) {
			if !utf8.FullRuneInString(s[i:]) {
				end = i
			}
			break
		}
	}
	s, e.partial = s[:end], strings.Clone(s[end:])
	if _, err := io.WriteString(e.w, e.escape(s)); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (e *EscapingWriter) escape(s string) string {
	if !e.color {
		return EscapeLines(s)
	}
	var b strings.Builder
	last := 0
	for _, m := range colorSequence().FindAllStringIndex(s, -1) {
		b.WriteString(EscapeLines(s[last:m[0]]))
		b.WriteString(s[m[0]:m[1]])
		last = m[1]
	}
	b.WriteString(EscapeLines(s[last:]))
	return b.String()
}
