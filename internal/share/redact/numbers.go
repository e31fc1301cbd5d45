package redact

import "strings"

var (
	// +34 600 111 222, +1 (202) 555-0143, or a number without a country code after a word such as "phone"
	phonePattern = newLazyRegexp(
		`(?:^|[^\w.+])(\+[1-9]\d{0,2}[ \-]?\(?\d{1,4}\)?(?:[ \-]?\d{2,4}){2,4})\b` +
			`|(?i:\b(?:phone|tel|mobile|fax|call)[ :.=]{1,2})(\d{2,4}(?:[ \-]?\d{2,4}){2,4})\b`)
	// 4111 1111 1111 1111
	cardPattern = newLazyRegexp(`(?:^|[^\w.\-])([3-6]\d{3}(?:[ \-]?\d{4}){2}[ \-]?\d{1,4})(?:[^\w.\-]|$)`)
)

// redactPhoneCardAndMAC replaces phone numbers, payment card numbers and MAC addresses.
func (r *Redactor) redactPhoneCardAndMAC(s string) string {
	if strings.IndexByte(s, '+') >= 0 || strings.IndexByte(s, ' ') >= 0 && hasPhoneKeyword(s) {
		s = r.replaceMatches(s, phonePattern, func(v string) string { return r.replaceValue(Phone, v) })
	}

	mostDigits, numDigits := 0, 0
	for i := range len(s) {
		switch c := s[i]; {
		case isDigit(c):
			numDigits++
			mostDigits = max(mostDigits, numDigits)
		case c != ' ' && c != '-':
			numDigits = 0
		}
	}

	if mostDigits >= 13 {
		s = r.replaceMatches(s, cardPattern, func(v string) string {
			if !isCardNumber(v) {
				return v
			}
			return r.replaceValue(Secret, v)
		})
	}

	return r.redactMACs(s)
}

// hasPhoneKeyword reports whether s contains a word that can introduce a phone number.
func hasPhoneKeyword(s string) bool {
	low := strings.ToLower(s)
	for _, w := range []string{"phone", "tel", "mobile", "fax", "call"} {
		if strings.Contains(low, w) {
			return true
		}
	}
	return false
}

// isCardNumber reports whether s has at least 13 digits and passes the Luhn check.
func isCardNumber(s string) bool {
	sum := 0
	numDigits := 0
	for i := len(s) - 1; i >= 0; i-- {
		if !isDigit(s[i]) {
			continue
		}

		digit := int(s[i] - '0')
		numDigits++
		if numDigits%2 == 0 {
			digit *= 2
			if digit > 9 {
				digit -= 9
			}
		}
		sum += digit
	}
	return numDigits >= 13 && sum%10 == 0
}
