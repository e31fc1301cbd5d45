package redact

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// LongLineNotice returns the text that replaces a line of n bytes that is too long to redact.
func LongLineNotice(n int) string {
	return fmt.Sprintf("[zlog: omitted a line of %d bytes: too long to redact]", n)
}

// OmitLongLine returns the notice that replaces a line of n bytes, of which only head was read. Call it instead of
// Learn or QueueRedacted. The head is dropped, because the context that identifies a secret may be in the missing part,
// and the line is assumed to open a PEM block. In mode Off, the head is kept.
func (s *Stream) OmitLongLine(head []byte, n int) []byte {
	if s.r.mode == Off {
		return fmt.Appendf(head[:len(head):len(head)], " [zlog: omitted %d more bytes]", n-len(head))
	}
	s.lineNumber++
	s.inPEM = true
	s.inPEMHeader = false
	s.pendingKey = ""
	return []byte(LongLineNotice(n))
}

// redactClipped redacts a record that may have been truncated. It first removes any trailing text that could be the
// start of a known value, or part of a secret's unterminated object or array.
func (r *Redactor) redactClipped(s string) string {
	s, cut := strings.CutSuffix(s, textutil.ClipMark)
	if !cut {
		return r.RedactText(s)
	}

	s = s[:r.unterminatedSecretStart(s)]
	s = s[:strings.LastIndexAny(s, " \t\n\"',;")+1]
	s = s[:r.partialValueStart(s)]
	return strings.TrimRight(r.RedactText(s), " ") + textutil.ClipMark
}

// unterminatedSecretStart returns the offset in s of a secret's value that is an unterminated object or array, or
// len(s) if there is none.
func (r *Redactor) unterminatedSecretStart(s string) int {
	for i := 1; i < len(s); i++ {
		if s[i] != ':' && s[i] != '=' {
			continue
		}
		key, _ := keyBefore(s, i)
		if key == "" || r.classOf(key) != Secret {
			continue
		}
		if from := skipSpace(s, i+1); opensUnterminatedValue(s, from) {
			return from
		}
	}
	return len(s)
}

// opensUnterminatedValue reports whether s[i] opens an object or array that does not end in s.
func opensUnterminatedValue(s string, i int) bool {
	switch byteAt(s, i) {
	case '{':
		return jsonEnd(s, i, 0) < 0
	case '[': // it need not be JSON: password=[violet lantern]
		return strings.IndexByte(s[i:], ']') < 0
	}
	return false
}

// partialValueStart returns the offset of a suffix of s that is the beginning of a known value, or len(s) if there is
// none.
func (r *Redactor) partialValueStart(s string) int {
	if r.sortedKnown == nil || r.sortedKnown.tableSize != len(r.aliases.entries) {
		r.sortedKnown = newSortedValueList(r.aliases.entries)
	}

	low := lowerASCII(s)
	for i := max(0, len(low)-maxSearchBytes); i+minSearchBytes <= len(low); i++ {
		if i > 0 && isWordByte(low[i-1]) && isWordByte(low[i]) {
			continue
		}
		if r.sortedKnown.hasProperPrefix(low[i:]) {
			return i
		}
	}
	return len(s)
}

// sortedValueList holds the searchable values in lowercase and in sorted order. tableSize is the size of the aliasTable
// when they were copied.
type sortedValueList struct {
	tableSize int
	texts     []string
}

func newSortedValueList(values []aliasEntry) *sortedValueList {
	list := &sortedValueList{tableSize: len(values)}
	for i := range values {
		if values[i].searchable {
			list.texts = append(list.texts, lowerASCII(values[i].text))
		}
	}
	slices.Sort(list.texts)
	return list
}

// hasProperPrefix reports whether any value starts with s and is longer than s.
func (l *sortedValueList) hasProperPrefix(s string) bool {
	i, whole := slices.BinarySearch(l.texts, s)
	if whole {
		i++
	}
	return i < len(l.texts) && strings.HasPrefix(l.texts[i], s)
}

// maxMapValueBytes is the length above which a value is abbreviated in the redaction map.
const maxMapValueBytes = 4 << 10

// abbreviate returns value unchanged if it is at most maxMapValueBytes long, and otherwise its start, length and hash.
func abbreviate(value string) string {
	if len(value) <= maxMapValueBytes {
		return value
	}
	sum := sha256.Sum256([]byte(value))
	return fmt.Sprintf("%s… (%d bytes, sha256 %x)", strings.ToValidUTF8(value[:64], ""), len(value), sum)
}
