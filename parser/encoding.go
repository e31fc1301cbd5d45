package parser

import (
	"bytes"
	"fmt"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// NewUTF8Reader returns the text of r as UTF-8 without a byte order mark. It converts UTF-16 that has a mark, such as
// PowerShell's > operator writes, and leaves all other bytes as they are.
func NewUTF8Reader(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

// ToUTF8 is NewUTF8Reader for text in memory.
func ToUTF8(text []byte) []byte {
	if len(text) == 0 || text[0] < 0xef { // no byte order mark starts lower
		return text
	}
	text, _ = io.ReadAll(NewUTF8Reader(bytes.NewReader(text))) // neither reader fails
	return text
}

// UTF16Mark returns the byte order mark of a file that starts with head, or nil unless it is UTF-16.
func UTF16Mark(head []byte) []byte {
	if bytes.HasPrefix(head, []byte("\xff\xfe")) || bytes.HasPrefix(head, []byte("\xfe\xff")) {
		return head[:2:2]
	}
	return nil
}

// binaryDataError returns the error for a file that is not text. UTF-16 without a byte order mark looks the same.
func binaryDataError(name string) error {
	const remedy = "if it is UTF-16 text, convert it with: iconv -f UTF-16LE -t UTF-8"
	return fmt.Errorf("%s: not a log: binary data; %s", name, remedy)
}
