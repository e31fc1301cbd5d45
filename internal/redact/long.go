package redact

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
)

// LongLineNotice returns the text that replaces a line of n bytes that is too long to redact.
func Notice(n int) string {
	return fmt.Sprintf("[zlog: omitted a line of %d bytes: too long to redact]", n)
}

// OmitLongLine returns the notice that replaces a line of n bytes, of which only head was read. Call it instead of
// Learn or Copy. The head is dropped, because the context that identifies a secret may be in the missing part, and the
// line is assumed to open a PEM block. In mode Off, the head is kept.
func (s *Stream) TooLong(head []byte, n int) []byte {
	if s.r.mode == Off {
		return fmt.Appendf(head[:len(head):len(head)], " [zlog: omitted %d more bytes]", n-len(head))
	}
	s.number++
	s.pem, s.header, s.after = true, false, ""
	return []byte(Notice(n))
}

// clipMarker is the suffix that package rules adds to a truncated record.
const clipped = " …"

// redactClipped redacts a record that may have been truncated. It first removes any trailing text that could be the
// start of a known value, or part of a secret's unterminated object or array.
func (r *Redactor) seam(s string) string {
	s, cut := strings.CutSuffix(s, clipped)
	if !cut {
		return r.Text(s)
	}
	s = s[:r.torn(s)]
	s = s[:strings.LastIndexAny(s, " \t\n\"',;")+1]
	s = s[:r.before(s)]
	return strings.TrimRight(r.Text(s), " ") + clipped
}

// unterminatedSecretStart returns the offset in s of a secret's value that is an unterminated object or array, or
// len(s) if there is none.
func (r *Redactor) torn(s string) int {
	for i := 1; i < len(s); i++ {
		if s[i] != ':' && s[i] != '=' {
			continue
		}
		key, _ := keyBefore(s, i)
		if key == "" || r.classOf(key) != Secret {
			continue
		}
		from := space(s, i+1)
		if from < len(s) && (s[from] == '{' || s[from] == '[') && jsonEnd(s, from, 0) < 0 && (s[from] == '{' || strings.IndexByte(s[from:], ']') < 0) {
			return from
		}
	}
	return len(s)
}

// partialValueStart returns the offset of a suffix of s that is the beginning of a known value, or len(s) if there is
// none.
func (r *Redactor) before(s string) int {
	if r.sorted == nil || r.sorted.of != len(r.book.values) {
		r.sorted = sortedValues(r.book.values)
	}
	low := folded(s)
	for i := max(0, len(low)-longestKnown); i+shortest <= len(low); i++ {
		if i > 0 && wordByte(low[i-1]) && wordByte(low[i]) {
			continue
		}
		if r.sorted.beginning(low[i:]) {
			return i
		}
	}
	return len(s)
}

// sortedValueList holds the searchable values in lowercase and in sorted order. tableSize is the size of the aliasTable
// when they were copied.
type inOrder struct {
	of    int
	texts []string
}

func sortedValues(values []value) *inOrder {
	x := &inOrder{of: len(values)}
	for i := range values {
		if values[i].sought {
			x.texts = append(x.texts, folded(values[i].text))
		}
	}
	slices.Sort(x.texts)
	return x
}

// hasProperPrefix reports whether any value starts with s and is longer than s.
func (x *inOrder) beginning(s string) bool {
	i, whole := slices.BinarySearch(x.texts, s)
	if whole {
		i++
	}
	return i < len(x.texts) && strings.HasPrefix(x.texts[i], s)
}

// maxValueBytes is the length above which a value is abbreviated in the redaction map.
const longestValue = 4 << 10

// abbreviate returns value unchanged if it is at most maxValueBytes long, and otherwise its start, length and hash.
func shortened(value string) string {
	if len(value) <= longestValue {
		return value
	}
	sum := sha256.Sum256([]byte(value))
	return fmt.Sprintf("%s… (%d bytes, sha256 %s)", strings.ToValidUTF8(value[:64], ""), len(value), hex.EncodeToString(sum[:]))
}
