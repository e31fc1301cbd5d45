package query

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
)

var (
	comparisonPattern = regexp.MustCompile(`^(` + keyPattern + `)([<>]=?)(.*)$`)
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
	key := newFieldPath(name)
	lastName := strings.ToLower(name[strings.LastIndexByte(name, '.')+1:])
	isWanted := func(rest []byte) bool {
		n, ok := leadingNumber(bytes.TrimLeft(rest, `\["{ `))
		return ok && holds(n, limit)
	}

	return Term{
		Description:  "number comparison",
		requiredText: []byte(lastName),
		highlight:    regexp.QuoteMeta(lastName),
		matchLine:    func(_, low []byte) bool { return key.hasValue(low, isWanted) || bytes.Contains(low, literal) },
	}, true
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
