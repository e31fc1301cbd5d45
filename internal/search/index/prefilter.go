package index

import (
	"bytes"
	"encoding/binary"

	"zlog/internal/data/event"
)

// MarkLines returns a parser.Filter for the lines that contain need, as Query.Need is matched. An index of only those
// records serves that query as well as a complete one. The filter is not safe for concurrent use.
func MarkLines(need []byte) func(block []byte, marks []event.Mark) []event.Mark {
	var lowered []byte
	return func(block []byte, marks []event.Mark) []event.Mark {
		lowered = lowerBlock(lowered, block)
		for at := 0; at < len(lowered); at += len(need) {
			i := bytes.Index(lowered[at:], need)
			if i < 0 {
				break
			}
			at += i
			marks = append(marks, event.Mark{At: at})
		}
		return marks
	}
}

// lowerBlock returns block with its ASCII letters in lower case, in buf if that has room. It converts eight bytes at a
// time, because every byte of the logs passes through it.
func lowerBlock(buf, block []byte) []byte {
	const ones, high = 0x0101010101010101, 0x8080808080808080
	buf = append(append(buf[:0], block...), make([]byte, 7)...)
	for rest := buf; len(rest) >= 8; rest = rest[8:] {
		word := binary.LittleEndian.Uint64(rest)
		ascii := word &^ high
		isUpper := (ascii + (0x80-'A')*ones) &^ (ascii + (0x7f-'Z')*ones) &^ word & high
		binary.LittleEndian.PutUint64(rest, word|isUpper>>2)
	}
	return buf[:len(block)]
}
