package redact

import "strings"

// A password such as Welcome2026! consists of a common word and a number, as edge-router-7 does. Its symbol, which the
// rules for passwords demand, tells them apart.

const (
	passwordSymbols   = "!#$%&*+?@^~" //nolint:gosec // the symbols, and no password
	minPasswordLength = 6
)

var (
	// technicalSymbolsPattern matches the ordinary uses of passwordSymbols beside letters and digits.
	technicalSymbolsPattern = newLazyRegexp(strings.Join([]string{
		`^@?v?\d+[.-]\d.*`,                  // a version, a quantity or a time: v1.30.2+k3s1
		`@(?:v?\d+\.\d|v\d+$|sha\d+$).*`,    // raft@v1.7.1, ziti-router@sha256
		`@\d+\.(?:service|socket|slice)$`,   // an instance of a systemd unit
		`@(?:tls|tcp|udp|wss?|https?)$`,     // the C SDK's channel: router1@tls://…
		`@g?[0-9a-f]{7,}$`,                  // a commit
		`[+@]?0x[0-9a-f]+\??`,               // an offset, or a pointer that may be stale
		`#0(?:1[125]|33)`,                   // rsyslog's escape for a control character
		`^#\d+[-~].*`,                       // the build of a kernel: #101-Ubuntu
		`^[*&]+(?:[a-z][a-z\d_]*)?\.`,       // a type or a wildcard name: *x509.Certificate
		`^\$[A-Z]+_[A-Z\d_]+$`,              // a variable
		`^[A-Z]{6}~\d$`,                     // a short name of Windows
		`%(?:2[0-9A-F]|3[A-F]|[57][B-D])\D`, // an escape in a URL
		`%(?:en[ops]?|eth|wlan|u?tun)\d.*`,  // the zone of an IPv6 address
	}, "|"))

	// joinedPasswordPattern matches a password whose symbol also joins the words of names, which are in lowercase.
	joinedPasswordPattern = newLazyRegexp(`^(?:[A-Z][a-z]{3,})+(?:[-_.]\d+|\d+[-_])$`)

	// numberedTermPattern matches a count, a status or a release, which only its word tells from Welcome#12.
	numberedTermPattern = newLazyRegexp(`^(?i:attempt|retry|error|windows|ubuntu|debian)[#-]\d{1,3}$`)
)

// endsToken reports whether c separates words, and is not among the symbols of a password.
func endsToken(c byte) bool { return isWordSeparator(c) && strings.IndexByte(passwordSymbols, c) < 0 }

// passwordEnd returns the end of the password that starts at s[from], or from if there is none. It also returns the end
// of the text that it has examined.
func (r *Redactor) passwordEnd(s string, from int) (end, examined int) {
	for examined = from; examined < len(s) && !endsToken(s[examined]); {
		examined++
	}

	token := strings.TrimRight(s[from:examined], ".")
	if key := strings.LastIndexAny(token, "?&"); key >= 0 && byteAt(s, examined) == '=' { // ?limit=10&offset=0
		token = token[:key]
	}
	if !r.isPasswordLike(token) {
		return from, examined
	}
	return from + len(token), examined
}

// isPasswordLike reports whether token mixes letters, digits and a symbol, and is not known as a whole.
func (r *Redactor) isPasswordLike(token string) bool {
	if len(token) < minPasswordLength || !mixesLettersAndDigits(token) {
		return false
	}
	if !strings.ContainsAny(token, passwordSymbols) {
		return isUpper(token[0]) && joinedPasswordPattern.get().MatchString(token) &&
			!r.isAlias(lowerASCII(token)) && !r.isAllowed(token) && !isNumberedOrListedTerm(token)
	}

	word := strings.TrimRight(token, "!?") // the end of a sentence
	if r.isCommonWord(word) || isNumberedOrListedTerm(word) {
		return false
	}
	isSymbol := func(c rune) bool { return strings.ContainsRune(passwordSymbols, c) }
	for part := range strings.FieldsFuncSeq(token, isSymbol) {
		// The digits are those of an alias or of a name that stays: admin@host-1.
		if r.isAlias(strings.Trim(part, ".-_")) || r.isAllowed(part) && strings.ContainsAny(part, "0123456789") {
			return false
		}
	}
	return strings.ContainsAny(technicalSymbolsPattern.get().ReplaceAllString(token, ""), passwordSymbols)
}

func isNumberedOrListedTerm(word string) bool {
	return isTerm(word) || numberedTermPattern.get().MatchString(word)
}

// isLikeRole reports whether the only symbol of token is the sign that starts a role, as in #tier2 and @router1.
func isLikeRole(token string) bool {
	return (token[0] == '#' || token[0] == '@') && !strings.ContainsAny(token[1:], passwordSymbols)
}

// mixesLettersAndDigits reports whether s has a digit and at least three letters, and no byte that ends a token.
func mixesLettersAndDigits(s string) bool {
	var letters, digits int
	for i := range len(s) {
		switch c := s[i]; {
		case isDigit(c):
			digits++
		case isLetter(c):
			letters++
		case endsToken(c):
			return false
		}
	}
	return digits > 0 && letters >= 3
}

// hasPassword reports whether any token of s is like a password.
func (r *Redactor) hasPassword(s string) bool {
	for from := 0; from+minPasswordLength <= len(s); {
		end, examined := r.passwordEnd(s, from)
		if end > from {
			return true
		}
		from = examined + 1
	}
	return false
}
