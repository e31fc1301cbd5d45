package redact

import "strings"

var (
	// +34 600 111 222, +1 (202) 555-0143, or a number without a country code after a word such as "phone"
	phone = later(`(?:^|[^\w.+])(\+[1-9]\d{0,2}[ \-]?\(?\d{1,4}\)?(?:[ \-]?\d{2,4}){2,4})\b|(?i:\b(?:phone|tel|mobile|fax|call)[ :.=]{1,2})(\d{2,4}(?:[ \-]?\d{2,4}){2,4})\b`)
	// 4111 1111 1111 1111
	card = later(`(?:^|[^\w.\-])([3-6]\d{3}(?:[ \-]?\d{4}){2}[ \-]?\d{1,4})(?:[^\w.\-]|$)`)
	// 02:42:ac:11:00:02, but not part of a longer fingerprint
	mac = later(`(?:^|[^\w:\-])([0-9a-fA-F]{2}(?::[0-9a-fA-F]{2}){5}|[0-9a-fA-F]{2}(?:-[0-9a-fA-F]{2}){5})(?:[^\w:\-]|$)`)
)

// redactNumbers replaces phone numbers, payment card numbers and MAC addresses.
func (r *Redactor) numbers(s string) string {
	if strings.IndexByte(s, '+') >= 0 || strings.IndexByte(s, ' ') >= 0 && mayCall(s) {
		s = r.replace(s, phone, func(v string) string { return r.put(Phone, v) })
	}
	longest, run := 0, 0
	for i := range len(s) {
		switch c := s[i]; {
		case c >= '0' && c <= '9':
			run++
			longest = max(longest, run)
		case c != ' ' && c != '-':
			run = 0
		}
	}
	if longest >= 13 {
		s = r.replace(s, card, func(v string) string {
			if !luhn(v) {
				return v
			}
			return r.put(Secret, v)
		})
	}
	if strings.Count(s, ":") >= 5 || strings.Count(s, "-") >= 5 {
		s = r.replace(s, mac, func(v string) string { return r.put(Device, v) })
	}
	return s
}

// hasPhoneKeyword reports whether s contains a word that can introduce a phone number.
func mayCall(s string) bool {
	low := strings.ToLower(s)
	for _, w := range []string{"phone", "tel", "mobile", "fax", "call"} {
		if strings.Contains(low, w) {
			return true
		}
	}
	return false
}

// isCardNumber reports whether s has at least 13 digits and passes the Luhn check.
func luhn(s string) bool {
	sum, n := 0, 0
	for i := len(s) - 1; i >= 0; i-- {
		if s[i] < '0' || s[i] > '9' {
			continue
		}
		d := int(s[i] - '0')
		if n++; n%2 == 0 {
			if d *= 2; d > 9 {
				d -= 9
			}
		}
		sum += d
	}
	return n >= 13 && sum%10 == 0
}
