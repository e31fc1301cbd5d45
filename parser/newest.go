package parser

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"time"

	"zlog/internal/event"
)

// mostTurned is how long an input may be that has its newest line first: it is read whole, and from its end.
const mostTurned = 256 << 20

// turned is an input with its newest line first, as journalctl -r and log consoles give it, from its end.
type turned struct {
	reshaped
	text []byte
}

// turn gives what b holds in the order written, and the number of its lines if that was not so already.
func turn(name string, b *bufio.Reader) (io.Reader, int, error) {
	head, _ := b.Peek(2 * headBytes)
	if !newestFirst(head) {
		return b, 0, nil
	}
	text, err := io.ReadAll(io.LimitReader(b, mostTurned+1))
	if err == nil && len(text) > mostTurned {
		err = fmt.Errorf("%s: log is in newest-first order and larger than %d MiB; reverse it first with tac", name, mostTurned>>20)
	}
	if err != nil {
		return nil, 0, err
	}
	t := &turned{text: bytes.TrimSuffix(text, []byte("\n"))}
	t.next = t.last
	return t, bytes.Count(t.text, []byte("\n")) + 1, nil
}

// last hands on the last of the lines that are left.
func (t *turned) last() error {
	i := bytes.LastIndexByte(t.text, '\n')
	t.out = append(append(t.out, t.text[i+1:]...), '\n')
	t.text = t.text[:max(i, 0)]
	if i < 0 {
		return io.EOF
	}
	return nil
}

// newestFirst says whether the times in the first lines of an input fall. Lines that overtook each other as they were written, by less than a
// second, may make them rise once in a while.
func newestFirst(head []byte) bool {
	const rarely = 8 // falls for each rise
	var c secondCache
	var u unwrapper
	defer u.done()
	var last stamp
	var gone time.Duration // from the first line to the last
	falls, rises := 0, 0
	for len(head) > 0 {
		line, rest, whole := bytes.Cut(head, []byte("\n"))
		if head = rest; !whole && falls > 0 {
			break
		}
		if len(line) == 0 { // between the records of a list, for their numbers
			continue
		}
		at := c.look(bytes.TrimRight(line, "\r")).at
		if w := (wrapped{}); at.clock == event.ClockNone && u.unwrap(line, &c, &w) != wrapNone {
			if at = c.look(w.payload).at; at.clock == event.ClockNone {
				at = w.at
			}
		}
		if at.clock == event.ClockNone || at.clock != last.clock {
			last = at
			continue
		}
		step := at.since(last)
		switch gone += step; {
		case step < 0:
			falls++
		case step > 0:
			rises++
		}
		if step >= time.Second || rises > 1+falls/rarely {
			return false
		}
		last = at
	}
	return falls > 2 && falls >= rarely*rises && gone < 0
}
