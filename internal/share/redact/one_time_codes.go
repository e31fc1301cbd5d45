package redact

import "strings"

// An MFA code is often in a field that is just called "code", as are the codes of errors. Only its form and its
// neighbors tell them apart.

var (
	// quotedCodePattern matches a TOTP or recovery code in a string:
	//
	//	{"Command":"SubmitMFA","Data":{"Identifier":"a.json","Code":"915370"}}
	quotedCodePattern = newLazyRegexp(`(?i)(?:mfa|totp).*?\bcode\\*"\s*:\s*\\*"([a-z0-9]{6,8})\\*"` +
		`|\bcode\\*"\s*:\s*\\*"(\d{6})\\*"`)

	// numericCodePattern matches a code that is a number in JSON, or the value of a field in text. It captures the
	// quote that ends a JSON key, with its escapes, and the number.
	//
	//	{"code":915370}    code=915370    {code=[915370]}    {'code': 915370}
	numericCodePattern = newLazyRegexp(`(?i)\b(?:code|mfa)(?:(\\*") *: *|'?[:=] ?(?:\[|'|\\*")?)(\d{6,8})\b`)

	// errorLabelPattern matches a text that makes the code after it that of an error.
	errorLabelPattern = newLazyRegexp(`(?i)(?:(?:error|err|exit|status|return)[ .-]|error\\*" *: *\{ *\\*")$`)

	mfaWordPattern = newLazyRegexp(`(?i)mfa|otp|2fa`)
)

// redactOneTimeCodes replaces MFA codes.
func (r *Redactor) redactOneTimeCodes(s string) string {
	if !mayHaveCodeKey(s) {
		return s
	}

	s = r.replaceMatches(s, quotedCodePattern, func(v string) string {
		if !strings.ContainsAny(v, "0123456789") && r.isProse(v) {
			return v
		}
		return r.replaceValue(Secret, v)
	})
	return r.redactNumericCodes(s)
}

// redactNumericCodes replaces the codes of six digits, and the longer ones in a text about MFA. In JSON, the alias is a
// string.
func (r *Redactor) redactNumericCodes(s string) string {
	const totpDigits, maxLabel = 6, 24

	matches := numericCodePattern.findAll(s)
	isAboutMFA := len(matches) > 0 && mfaWordPattern.get().MatchString(s)

	sp := splicer{src: s}
	for _, m := range matches {
		from, to := m[4], m[5]
		isDecimal := byteAt(s, to) == '.' && isDigit(byteAt(s, to+1))
		isError := errorLabelPattern.get().MatchString(s[max(0, m[0]-maxLabel):m[0]])
		hasCodeLength := to-from == totpDigits || isAboutMFA
		if isDecimal || isError || !hasCodeLength {
			continue
		}

		quote := ""
		if m[2] >= 0 {
			quote = s[m[2]:m[3]]
		}
		if alias := r.replaceValue(Secret, s[from:to]); alias != s[from:to] {
			sp.replace(from, to, quote+alias+quote)
		}
	}
	return sp.finish()
}

// mayHaveCodeKey reports whether s contains the end of a key that one of the patterns needs.
func mayHaveCodeKey(s string) bool {
	return hasKeyEnding(s, "ode") || hasKeyEnding(s, "mfa")
}

// hasKeyEnding reports whether a quote, an escape or a separator follows ending anywhere in s.
func hasKeyEnding(s, ending string) bool {
	for {
		var found bool
		_, s, found = strings.Cut(s, ending)
		if !found || s == "" {
			return false
		}
		if strings.IndexByte(`"\':=`, s[0]) >= 0 {
			return true
		}
	}
}
