package redact

import "strings"

// windowsAccountPattern matches DOMAIN\user, with or without an escaped backslash. It does not match inside a path.
var windowsAccountPattern = newLazyRegexp(
	`(?:^|[\s"'=(\[,;{])([A-Za-z][\w.\-]{1,62})\\{1,4}([A-Za-z_][\w.$\-]{0,62})(?:$|[^\w\\$.\-])`,
)

// accountKeywords holds the words that confirm that the following text is a Windows account.
var accountKeywords = newStringSet(`user username login logon account principal for as by of owner runas`)

// wellKnownDomains holds the built-in Windows account domains and the registry roots, which are not private.
var wellKnownDomains = newStringSet(`authority builtin hklm hkcu hkcr hku`)

// redactWindowsAccounts replaces both parts of each DOMAIN\user in s.
func (r *Redactor) redactWindowsAccounts(s string) string {
	if strings.IndexByte(s, '\\') < 0 {
		return s
	}

	sp := splicer{src: s}
	for at := 0; at < len(s); {
		m := windowsAccountPattern.get().FindStringSubmatchIndex(s[at:])
		if m == nil {
			break
		}

		from, slash := at+m[2], at+m[3]   // the domain
		userStart, to := at+m[4], at+m[5] // the user
		at = to
		domainName := s[from:slash]
		user := strings.TrimRight(s[userStart:to], ".-$")
		if user == "" || !r.isWindowsAccount(s[:from], domainName, user) {
			continue
		}
		sp.replace(from, slash, r.replaceValue(Host, domainName))
		sp.replace(userStart, userStart+len(user), r.replaceValue(User, user))
	}
	return sp.finish()
}

// isWindowsAccount reports whether domain\user is an account, judging by both words and the preceding text. It rejects
// escapes such as EOF\terror and prose such as READ\WRITE.
func (r *Redactor) isWindowsAccount(before, domainName, user string) bool {
	lowerDomain := strings.ToLower(domainName)
	lowerUser := strings.ToLower(user)
	if r.isAlias(user) || wellKnownDomains[lowerDomain] || hasFileExtension(user) {
		return false
	}

	commonDomain := r.isProseWord(lowerDomain)
	words := strings.Fields(strings.ToLower(before[max(0, len(before)-64):])) // only the last word matters
	hasKeyword := len(words) > 0 && accountKeywords[strings.Trim(words[len(words)-1], `"'=([,:;{`)]
	if strings.IndexByte("abfnrtuvx", user[0]) >= 0 { // \n, \t, \u003e, \x16
		rest := lowerUser[1:]
		if rest == "" || r.isProseWord(rest) || isDigit(rest[0]) {
			return false // the text after the escape makes sense alone
		}
		if commonDomain && !hasKeyword {
			return false
		}
	}

	if hasKeyword {
		return true
	}
	if commonDomain && r.isProseWord(lowerUser) {
		return false
	}
	return r.isAlias(domainName) || isDomain(domainName) || isNetBIOSName(domainName)
}

// isNetBIOSName reports whether s has the form of a NetBIOS domain name: short, uppercase and without dots.
func isNetBIOSName(s string) bool {
	return len(s) <= 15 && s == strings.ToUpper(s) && strings.IndexByte(s, '.') < 0
}
