package redact

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
)

// Notice returns the text that replaces a line of n bytes that is too long to redact.
func Notice(n int) string {
	return fmt.Sprintf("[zlog: omitted a line of %d bytes: too long to redact]", n)
}

// TooLong gives what stands for a line of n bytes of which only the head is there, and is called in its place both for Learn
// and for Copy. A head is not redacted: what gives a value away may stand in what is missing, as the end of the
// object that it is in. A PEM block may have begun there, too. In mode Off the head stays.
func (s *Stream) TooLong(head []byte, n int) []byte {
	if s.r.mode == Off {
		return fmt.Appendf(head[:len(head):len(head)], " [zlog: omitted %d more bytes]", n-len(head))
	}
	s.number++
	s.pem, s.header, s.after = true, false, ""
	return []byte(Notice(n))
}

// clipped is what a text ends with that rules clipped.
const clipped = " …"

// seam redacts a text that may have been clipped: what stands at its end may be the beginning of a value that is known only whole, or
// lie in something that is a secret's.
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

// torn gives where the value of a secret's key begins that is an object or a list without an end, len(s) if there is none.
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

// before gives where a known value begins of which the text has only the beginning, len(s) if it ends in none.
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

// inOrder is the values that are sought, in alphabetical order; of how many they were taken.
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

// beginning says whether a value goes on after the text that it begins with.
func (x *inOrder) beginning(s string) bool {
	i, whole := slices.BinarySearch(x.texts, s)
	if whole {
		i++
	}
	return i < len(x.texts) && strings.HasPrefix(x.texts[i], s)
}

// A value that is longer than longestValue stands in the map with its head and what tells it from others.
const longestValue = 4 << 10

// shortened gives a value as the book keeps it.
func shortened(value string) string {
	if len(value) <= longestValue {
		return value
	}
	sum := sha256.Sum256([]byte(value))
	return fmt.Sprintf("%s… (%d bytes, sha256 %s)", strings.ToValidUTF8(value[:64], ""), len(value), hex.EncodeToString(sum[:]))
}
