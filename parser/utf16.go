package parser

import (
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
)

// isUTF16 reports whether head starts with a UTF-16 byte order mark, as files written by PowerShell's > operator do.
func isUTF16(head []byte) bool {
	return bytes.HasPrefix(head, []byte{0xff, 0xfe}) || bytes.HasPrefix(head, []byte{0xfe, 0xff})
}

// newUTF16Reader returns a reader that converts UTF-16 to UTF-8.
func newUTF16Reader(r io.Reader) io.Reader {
	return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(r)
}

// ToUTF8 returns text as UTF-8 without a byte order mark, converting it from UTF-16 if necessary.
func ToUTF8(text []byte) []byte {
	if isUTF16(text) {
		text, _ = io.ReadAll(newUTF16Reader(bytes.NewReader(text)))
	}
	return bytes.TrimPrefix(text, []byte("\xef\xbb\xbf"))
}
