package parser

import (
	"bytes"
	"iter"
	"strconv"
)

// With -b, grep's prefix ends with the byte offset of the line, which follows the line number of -n:
//
//	ctrl1.log-16-803-{"level":"info",…}
//	ctrl1.log:17:1062:{"level":"error",…}
//
// Two lines are neighbors if their offsets differ by the length of the first.

// An offsetLine is a line of grep's output whose prefix ends with what may be a byte offset.
type offsetLine struct {
	prefix     []byte
	start, end int // of its text in the file, with the newline
}

// parseOffsetLine parses a line that starts with file, if that is not empty, and so many numbers. separator follows
// each of them.
func parseOffsetLine(line []byte, file string, numbers int, separator byte) (parsed offsetLine, ok bool) {
	const maxDigits = 15
	text := line
	if file != "" {
		if text, ok = bytes.CutPrefix(line, append([]byte(file), separator)); !ok {
			return parsed, false
		}
	}

	for range numbers {
		end := bytes.IndexByte(text[:min(len(text), maxDigits+1)], separator)
		if end < 0 || !isDigits(text[:end]) {
			return parsed, false
		}
		parsed.start, _ = strconv.Atoi(string(text[:end]))
		text = text[end+1:]
	}

	parsed.prefix = line[:len(line)-len(text)]
	parsed.end = parsed.start + len(bytes.TrimSuffix(text, []byte("\n"))) + 1
	return parsed, true
}

// contextByOffset yields the prefixes of the context lines around lines[i], if that is a match in file with an offset.
func contextByOffset(lines [][]byte, i int, file string) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for numbers := 1; numbers <= 2; numbers++ {
			match, ok := parseOffsetLine(lines[i], file, numbers, ':')
			if !ok {
				return
			}

			for _, step := range []int{-1, 1} {
				for k, last := i+step, match; k >= 0 && k < len(lines); k += step {
					next, ok := parseOffsetLine(lines[k], file, numbers, '-')
					adjoins := next.start == last.end
					if step < 0 {
						adjoins = next.end == last.start
					}
					if !ok || !adjoins {
						break
					}
					if !yield(next.prefix) {
						return
					}
					last = next
				}
			}
		}
	}
}
