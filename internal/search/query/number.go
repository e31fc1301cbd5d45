package query

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
)

var (
	comparisonPattern = regexp.MustCompile(`^([A-Za-z_][\w.-]*)([<>]=?)(.*)$`)
	numberPattern     = regexp.MustCompile(`^-?\d+(\.\d+)?$`)
)

// parseComparison parses a term such as term>2, and reports whether s is one. The term also matches s as text.
func (q *Query) parseComparison(s string) (Term, bool) {
	m := comparisonPattern.FindStringSubmatch(s)
	if m == nil {
		return Term{}, false
	}
	name, op, operand := m[1], m[2], m[3]
	if !numberPattern.MatchString(operand) {
		q.warnings = append(q.warnings, "“"+s+"” is treated as text; to compare numbers, write "+name+op+"2")
		return Term{}, false
	}

	limit, _ := strconv.ParseFloat(operand, 64) // too many digits give infinity, which still compares
	holds := comparisons[float64]()[op]
	literal := []byte(strings.ToLower(s))
	keys := [][]byte{[]byte(strings.ToLower(name))}
	if last := keys[0][strings.LastIndexByte(name, '.')+1:]; len(last) > 0 && len(last) < len(name) {
		keys = append(keys, last) // a nested field is logged under its last name
	}

	return Term{
		Description:  "number comparison",
		requiredText: keys[len(keys)-1],
		highlight:    regexp.QuoteMeta(string(keys[len(keys)-1])),
		matchLine: func(_, low []byte) bool {
			for _, key := range keys {
				if hasNumber(low, key, func(n float64) bool { return holds(n, limit) }) {
					return true
				}
			}
			return bytes.Contains(low, literal)
		},
	}, true
}

// hasNumber reports whether line has a field named key whose value is a number that is wanted. It finds fields as
// parseField does, but without a regular expression, because a key is on far more lines than a value.
func hasNumber(line, key []byte, wanted func(float64) bool) bool {
	for from := 0; ; {
		i := bytes.Index(line[from:], key)
		if i < 0 {
			return false
		}
		start := from + i
		from = start + len(key)
		if start > 0 && isKeyByte(line[start-1]) {
			continue
		}

		rest := bytes.TrimLeft(line[from:], `\" `)
		if len(rest) == 0 || rest[0] != ':' && rest[0] != '=' {
			continue
		}
		if n, ok := leadingNumber(bytes.TrimLeft(rest[1:], `\["{ `)); ok && wanted(n) {
			return true
		}
	}
}

// leadingNumber returns the number at the start of text. A duration, a version, an address or a time is not a number.
func leadingNumber(text []byte) (float64, bool) {
	const maxBytes = 40
	end := 0
	for end < min(len(text), maxBytes) && (isKeyByte(text[end]) || text[end] == ':' || text[end] == '+') {
		end++
	}
	if end == 0 || end == maxBytes || text[end-1] > '9' { // ParseFloat accepts "inf" and "nan"
		return 0, false
	}
	n, err := strconv.ParseFloat(string(text[:end]), 64)
	return n, err == nil
}

func isKeyByte(c byte) bool { return c != ':' && isWordByte(c) }
