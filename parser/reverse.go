package parser

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"time"

	"zlog/internal/data/event"
)

// maxReversedBytes is the size limit for a log in newest-first order, which must be read into memory.
const maxReversedBytes = 256 << 20

// reverseReader returns the lines of a newest-first log, as from journalctl -r or a log console, in chronological
// order.
type reverseReader struct {
	reshapeReader
	text []byte
}

// reverseIfNewestFirst returns a reader of b's lines in chronological order. If it had to reverse them it also returns
// their number, and otherwise 0.
func reverseIfNewestFirst(name string, b *bufio.Reader) (io.Reader, int, error) {
	head, _ := b.Peek(2 * headBytes)
	if !isNewestFirst(head) {
		return b, 0, nil
	}

	text, err := io.ReadAll(io.LimitReader(b, maxReversedBytes+1))
	if err == nil && len(text) > maxReversedBytes {
		err = fmt.Errorf(
			"%s: log is in newest-first order and larger than %d MiB; reverse it first with tac",
			name,
			maxReversedBytes>>20,
		)
	}
	if err != nil {
		return nil, 0, err
	}

	reversed := &reverseReader{text: bytes.TrimSuffix(text, []byte("\n"))}
	reversed.next = reversed.writeLastRemainingLine
	return reversed, bytes.Count(reversed.text, []byte("\n")) + 1, nil
}

// writeLastRemainingLine outputs the last remaining line.
func (r *reverseReader) writeLastRemainingLine() error {
	i := bytes.LastIndexByte(r.text, '\n')
	r.out = append(append(r.out, r.text[i+1:]...), '\n')
	r.text = r.text[:max(i, 0)]
	if i < 0 {
		return io.EOF
	}
	return nil
}

// isNewestFirst reports whether the timestamps in the first lines of an input decrease. It tolerates occasional
// increases of less than a second, which concurrent writers cause.
func isNewestFirst(head []byte) bool {
	const fallsPerRise = 8 // decreases required per increase
	var c classifier
	var u unwrapper
	defer u.release()

	var last timestamp
	var elapsed time.Duration // net change since the first line
	falls, rises := 0, 0
	for len(head) > 0 {
		line, rest, whole := bytes.Cut(head, []byte("\n"))
		head = rest
		if !whole && falls > 0 {
			break
		}
		if len(line) == 0 { // padding that preserves line numbers; see reshapeReader
			continue
		}

		at := c.classify(bytes.TrimRight(line, "\r")).at
		if w := (unwrappedLine{}); at.clock == event.ClockNone && u.unwrap(line, &c, &w) != wrapNone {
			at = c.classify(w.payload).at
			if at.clock == event.ClockNone {
				at = w.at
			}
		}
		if at.clock == event.ClockNone || at.clock != last.clock {
			last = at
			continue
		}

		step := at.since(last)
		elapsed += step
		switch {
		case step < 0:
			falls++
		case step > 0:
			rises++
		}
		if step >= time.Second || rises > 1+falls/fallsPerRise {
			return false
		}
		last = at
	}

	return falls > 2 && falls >= fallsPerRise*rises && elapsed < 0
}
