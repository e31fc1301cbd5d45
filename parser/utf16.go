package parser

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
)

// utf8Mark is the byte order mark with which Windows programs start UTF-8.
var utf8Mark = []byte("\xef\xbb\xbf")

// isUTF16 reports whether head is the start of UTF-16 text, such as PowerShell's > operator writes.
func isUTF16(head []byte) bool {
	_, ok := utf16Order(head)
	return ok
}

// utf16Order returns the byte order of UTF-16 text. Without a byte order mark, the text must start with ASCII.
func utf16Order(head []byte) (order unicode.Endianness, ok bool) {
	switch {
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}), startsWithWideASCII(head, 0):
		return unicode.LittleEndian, true
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}), startsWithWideASCII(head, 1):
		return unicode.BigEndian, true
	}
	return order, false
}

// startsWithWideASCII reports whether head starts with pairs of bytes that have text at offset low, and zero beside it.
func startsWithWideASCII(head []byte, low int) bool {
	const sampleBytes = 32
	if len(head) < sampleBytes {
		return false
	}
	for i := 0; i < sampleBytes; i += 2 {
		if c := head[i+low]; c < '\t' || c > '~' || head[i+1-low] != 0 {
			return false
		}
	}
	return true
}

// newUTF16Reader returns a reader that converts r, which starts with head, from UTF-16 to UTF-8.
func newUTF16Reader(r io.Reader, head []byte) io.Reader {
	order, _ := utf16Order(head)
	return unicode.UTF16(order, unicode.UseBOM).NewDecoder().Reader(r)
}

// ToUTF8 returns text as UTF-8 without a byte order mark, converting it from UTF-16 if necessary.
func ToUTF8(text []byte) []byte {
	if isUTF16(text) {
		text, _ = io.ReadAll(newUTF16Reader(bytes.NewReader(text), text))
	}
	return bytes.TrimPrefix(text, utf8Mark)
}

// withoutUTF8Mark returns r without its byte order mark, if it has one.
func withoutUTF8Mark(r io.Reader) io.Reader {
	buffered := bufio.NewReader(r)
	if start, _ := buffered.Peek(len(utf8Mark)); bytes.Equal(start, utf8Mark) {
		_, _ = buffered.Discard(len(utf8Mark)) // they are buffered
	}
	return buffered
}
