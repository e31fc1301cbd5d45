package redact

import (
	"strings"
	"sync"
)

var awsKeyPattern = newLazyRegexp(`\b(?:AKIA|ASIA|ABIA|AROA|AIDA)[A-Z0-9]{16}\b`)

// agentPIDPattern matches a command whose -p selects a process: ziti agent stack -p 1234.
var agentPIDPattern = newLazyRegexp(`\bziti agent [a-z -]*[a-z] -p \d+(?:\s|$)`)

// selectsProcess reports whether the only -p in a text is that of ziti agent.
func selectsProcess(s string) bool {
	return strings.Count(s, " -p") == 1 && agentPIDPattern.get().MatchString(s)
}

// secretCondition is an additional test that a pattern's match must pass to count as a secret.
type secretCondition uint8

const (
	alwaysSecret secretCondition = iota // the pattern is sufficient
	ifRandom                            // the match looks random
	ifNotProse                          // the match does not consist of common words
)

// secretPattern describes one form of secret.
type secretPattern struct {
	keyword   string
	condition secretCondition
	re        *lazyRegexp
}

// Fragments of secretPatterns. Tabs and quotes may be escaped any number of times, as in logrus text.
const (
	separatorFragment = `(?:[ \t:=]|\\+t)`
	openingFragment   = `(?:[\[(]|\\*['"])`
)

// secretPatterns match secrets that are recognizable by their form or by the surrounding words. A pattern is tried only
// if the lowercase text contains its keyword.
var secretPatterns = []secretPattern{
	// a whole or partial JWT: eyJhbGciOiJSUzI1NiIsImtpZCI6…
	{"eyj", alwaysSecret, newLazyRegexp(`eyJ[A-Za-z0-9_\-]{8,}(?:\.[A-Za-z0-9_\-]*){0,4}={0,2}`)},
	{"bearer", ifNotProse, newLazyRegexp(`(?i)\bbearer` + separatorFragment + `+(?:\\*")?([A-Za-z0-9._~+/\-]{6,}=*)`)},
	{"basic", ifRandom, newLazyRegexp(`(?i)\bbasic ([A-Za-z0-9+/]{8,}={0,2})`)},
	{"negotiate", alwaysSecret, newLazyRegexp(`(?i)\bnegotiate ([A-Za-z0-9+/]{16,}={0,2})`)},
	{"digest ", alwaysSecret, newLazyRegexp(`(?i)\bdigest (username=[^\n]{8,})`)},
	// Enter password [admin]: hunter2
	{"password", alwaysSecret, newLazyRegexp(`Enter [\w ]*password[\w' ]* \[[^\]]*\]: +(\S+)`)},
	// https://user:password@host
	{"@", alwaysSecret, newLazyRegexp(
		`[a-zA-Z][a-zA-Z0-9+.\-]*:(?://)?([^\s/@:"'<>]*:[^\s@"'<>]+|[^\s/@:"'<>]{3,})@[\w\[]`)},
	{"akia", alwaysSecret, awsKeyPattern},
	{"asia", alwaysSecret, awsKeyPattern},
	{"abia", alwaysSecret, awsKeyPattern},
	{"aroa", alwaysSecret, awsKeyPattern},
	{"aida", alwaysSecret, awsKeyPattern},
	{"sg.", alwaysSecret, newLazyRegexp(`\bSG\.[A-Za-z0-9_\-]{10,}\.[A-Za-z0-9_\-]{16,}`)},
	{"dckr_pat_", alwaysSecret, newLazyRegexp(`\bdckr_pat_[A-Za-z0-9_\-]{16,}`)},
	{"age-secret-key-", alwaysSecret, newLazyRegexp(`\bAGE-SECRET-KEY-1[A-Z0-9]{20,}`)},
	{"otpauth:", alwaysSecret, newLazyRegexp(`otpauth://[^\s"'<>]+`)},
	{"gh", alwaysSecret, newLazyRegexp(`\bgh[pousr]_[A-Za-z0-9]{20,}\b`)},
	{"github_pat_", alwaysSecret, newLazyRegexp(`\bgithub_pat_[A-Za-z0-9_]{20,}\b`)},
	{"glpat-", alwaysSecret, newLazyRegexp(`\bglpat-[A-Za-z0-9_\-]{16,}`)},
	{"xox", alwaysSecret, newLazyRegexp(`\bxox[abeoprs]-[A-Za-z0-9\-]{10,}`)},
	// https://hooks.slack.com/services/T0/B0/…: a webhook's URL is its credential
	{"hook", ifRandom, newLazyRegexp(`(?i)\bhttps?://[^\s"'/]*(?:/[^\s"'/]*)*?hooks?[^\s"'/]*/([^\s"'?]{12,})`)},
	{"aiza", alwaysSecret, newLazyRegexp(`\bAIza[A-Za-z0-9_\-]{30,}`)},
	{"k_live_", alwaysSecret, newLazyRegexp(`\b[spr]k_live_[A-Za-z0-9]{10,}`)},
	{"npm_", alwaysSecret, newLazyRegexp(`\bnpm_[A-Za-z0-9]{30,}`)},
	{"hv", alwaysSecret, newLazyRegexp(`\bhv[sbr]\.[A-Za-z0-9_\-]{16,}`)},
	{"sk-", alwaysSecret, newLazyRegexp(`\bsk-[A-Za-z0-9_\-]{20,}`)},
	{"$2", alwaysSecret, newLazyRegexp(`\$2[aby]?\$\d\d\$[./A-Za-z0-9]{53}`)},
	{"$argon2", alwaysSecret, newLazyRegexp(`\$argon2[a-z]*\$[^\s"']{20,}`)},
	{"$6$", alwaysSecret, newLazyRegexp(`\$6\$[^\s"':]{20,}`)},
	// ziti edge login -u admin -p …; mysql -p…
	{" -p", alwaysSecret, newLazyRegexp(
		`(?:(?i:\b(?:login|ziti|sshpass)\b[^\n]*? -p)|(?i:\bmysql\b)[^\n]*? -p)[ =]?['"]?` +
			`([^\s'"]{2,}\\"\w[^\s'"]*|[^\s'"]{3,})`)},
	// mysql -P and psql -p take a port. Anything else there may be a password after the wrong flag.
	{" -p", alwaysSecret, newLazyRegexp(
		`(?i)\b(?:mysql|psql)\b[^\n]*? -p[ =]?['"]?(\d*[^\s'"\d][^\s'"]{2,}|\d+[^\s'"\d;][^\s'"]*|\d{6,})`)},
	// --password …, --client-secret=…, --basic-auth 'bob:two words'
	{"--", alwaysSecret, newLazyRegexp(
		`(?i)--(?:(?:[a-z]+-)*(?:pass(?:word|phrase|code)?|pwd|pin|puk|psk|t?otp|secret|token)|` +
			`jwt|basic-auth|api-key)[ =]+` +
			`(?:\\*"([^"\\\n]+)\\*"|'([^'\n]+)'|\\*['"]?((?:[^\s'",\]\\-]|-[^\s'",\]-]|\\[^\s"])[^\s'",\]]+))`)},
	// "session token 0c7f0d3e-… not found", "with api key abc123…"
	{"token", ifRandom, newLazyRegexp(
		`(?i)\btokens?\b` + separatorFragment + `*(?:is |was |of |for |value )?` + openingFragment +
			`*([A-Za-z0-9+/=_.~\-]{12,})`)},
	{"key", ifRandom, newLazyRegexp(
		`(?i)(?:\b|_)(?:api|access|private|secret|shared|signing|encryption|session|account)[ _-]?key\b` +
			separatorFragment + `*(?:is |was )?` + openingFragment + `*([A-Za-z0-9+/=_.~\-]{12,})`)},
	// {Name:ZITI_PWD Value:…}, an environment variable printed by Go
	{"value:", alwaysSecret, newLazyRegexp(
		`(?i)\bname:[\w.\-]*(?:pwd|passw|secret|token|key)[\w.\-]* +value:([^\s}\]]+)`)},
	{"secret", ifRandom, newLazyRegexp(
		`(?i)\bsecret` + separatorFragment + `+(?:is |was )?([A-Za-z0-9+/=_.~\-]{16,})`)},
	{"code", alwaysSecret, newLazyRegexp(`(?i)\b(?:recovery|backup)[ _-]?codes?\b[^\[\n]{0,12}\[([^\]\n]{4,})\]`)},
	{"codes", alwaysSecret, newLazyRegexp(`(?i)\b(?:recovery|backup) codes:? +((?:\d{6,8},? +)+\d{6,8})\b`)},
	{"code=", alwaysSecret, newLazyRegexp(`[?&]code=([\w\-./~%]{8,})`)},
	// openssl pkcs12 -passout pass:PASSWORD
	{"pass:", alwaysSecret, newLazyRegexp(`-(?:pass(?:in|out|word)?|secret)[ =]+['"]?pass:([^\s'"]+)`)},
	{"pass ", alwaysSecret, newLazyRegexp(` -(?:src|dest)?(?:store|key)pass +['"]?([^\s'"]+)`)}, // keytool
	// curl -u admin:…
	{"-u", alwaysSecret, newLazyRegexp(`(?:^|\s)(?:-u|--user|--proxy-user)[ =]?['"]?[^\s:'"]+:([^\s'"]+)`)},
	// <password>…</password>, <add key="password" value="…"/>
	{"</", alwaysSecret, newLazyRegexp(
		`(?i)<[\w:.\-]*(?:passw(?:or)?d|secret|token|api_?key|passphrase|credential)[\w.\-]*(?: [^<>]*)?>` +
			`([^<\s][^<]*)</`)},
	{"value=", alwaysSecret, newLazyRegexp(
		`(?i)(?:key|name)=\\?"[^"\\]*` +
			`(?:passw(?:or)?d|secret|token|api_?key|passphrase)[^"\\]*\\?" +value=\\?"([^"\\]+)`)},
	{"code", ifRandom, newLazyRegexp(
		`(?i)\b(?:mfa|totp|otp|verification|recovery|one.time)[ _-]?codes?\b[ :=]*(?:is |was )?[\[('"]*` +
			`([A-Za-z0-9]{6,12})\b`)},
}

// secretKeywords returns the filter for the keywords of secretPatterns.
var secretKeywords = sync.OnceValue(func() *keywordFilter {
	return newKeywordFilter(secretPatterns, func(p secretPattern) string { return p.keyword })
})

// redactSecrets replaces the matches of secretPatterns in s.
func (r *Redactor) redactSecrets(s string) string {
	candidates := r.keywordCandidates(secretKeywords(), s)
	if candidates == 0 {
		return s
	}

	low := strings.ToLower(s)
	for i := 0; i < len(secretPatterns) && candidates>>i != 0; i++ {
		p := &secretPatterns[i]
		if candidates&(1<<i) == 0 || !strings.Contains(low, p.keyword) {
			continue
		}

		out := r.replaceMatches(s, p.re, func(v string) string {
			if r.isAlias(v) || isBlankSecret(v) || !r.meetsCondition(p.condition, v) {
				return v
			}
			if p.keyword == " -p" && isDigits(v) && selectsProcess(s) {
				return v
			}
			if p.keyword == "@" && r.isRedactedUserinfo(v) {
				return v
			}
			return r.replaceValue(Secret, v)
		})
		if out != s {
			s = out
			low = strings.ToLower(out)
			candidates = r.keywordCandidates(secretKeywords(), s)
		}
	}
	return s
}

// meetsCondition reports whether v, the match of a pattern with the given condition, is a secret.
func (r *Redactor) meetsCondition(condition secretCondition, v string) bool {
	switch condition {
	case ifRandom:
		return looksRandom(v)
	case ifNotProse:
		return !r.isProse(v)
	}
	return true
}

// isRedactedUserinfo reports whether v, the user or user:password part of a URL, already consists of aliases.
func (r *Redactor) isRedactedUserinfo(v string) bool {
	user, pass, both := strings.Cut(v, ":")
	return r.isAlias(user) && (!both || r.isAlias(pass))
}

// isProse reports whether v consists of common words, as the end of "password is incorrect" does.
func (r *Redactor) isProse(v string) bool {
	for w := range strings.FieldsSeq(strings.ToLower(v)) {
		if !r.isProseWord(strings.Trim(w, ".,;!")) {
			return false
		}
	}
	return true
}

// looksRandom reports whether v resembles a random token: it has several digits, or a mix of upper and lower case.
func looksRandom(v string) bool {
	var digits, upper, lower int
	for i := 0; i < len(v); i++ {
		switch c := v[i]; {
		case isDigit(c):
			digits++
		case c >= 'A' && c <= 'Z' && i > 0:
			upper++
		case c >= 'a' && c <= 'z':
			lower++
		}
	}

	if strings.Contains(v, "://") || strings.Contains(v, "/") && digits == 0 {
		return false
	}
	return digits > 1 || upper > 2 && lower > 2
}

// pemBlockPattern matches a complete PEM or SSH2 key block. Its newlines may be escaped or encoded.
var pemBlockPattern = newLazyRegexp(
	`(?s)-----BEGIN [A-Z0-9 ]+-----.*?-----END [A-Z0-9 ]+-----` +
		`|---- BEGIN SSH2 [A-Z0-9 ]+----.*?---- END SSH2 [A-Z0-9 ]+----`)

var unterminatedPEMPattern = newLazyRegexp(
	`(?s)(?:-----BEGIN [A-Z0-9 ]+-----|---- BEGIN SSH2 [A-Z0-9 ]+----)((?:\\.|[^"\\])*)`)

// The markers of PEM and SSH2 key blocks.
const (
	pemBegin  = "-----BEGIN "
	pemEnd    = "-----END "
	ssh2Begin = "---- BEGIN SSH2 "
	ssh2End   = "---- END SSH2 "
)

// redactPEM replaces the PEM blocks in s, whatever their type, including one that is not terminated.
func (r *Redactor) redactPEM(s string) string {
	if !strings.Contains(s, "BEGIN ") {
		return s
	}

	s = pemBlockPattern.get().ReplaceAllStringFunc(s, func(v string) string {
		r.countReplacement(Secret)
		return r.aliases.aliasFor(Secret, normalizePEM(v))
	})
	return unterminatedPEMPattern.get().ReplaceAllStringFunc(s, func(v string) string {
		if r.isOwnMatch(v) {
			return v
		}
		r.countReplacement(Secret)
		return r.aliases.aliasFor(Secret, "PEM block")
	})
}

// opensPEMBlock reports whether line starts a PEM block that continues on the next line.
func opensPEMBlock(line string) bool {
	if !strings.Contains(line, "BEGIN ") { // faster than LastIndex
		return false
	}
	begin := max(strings.LastIndex(line, pemBegin), strings.LastIndex(line, ssh2Begin))
	if begin < 0 {
		return false
	}
	_, end := cutPEMEnd(line[begin:])
	return !end
}

// cutPEMEnd returns the text after the END marker of a PEM block, and whether line has such a marker.
func cutPEMEnd(line string) (string, bool) {
	for _, mark := range [...]string{pemEnd, ssh2End} {
		if _, rest, ok := strings.Cut(line, mark); ok {
			if _, after, ok := strings.Cut(rest, "----"); ok {
				return strings.TrimPrefix(after, "-"), true
			}
			return rest, true
		}
	}
	return "", false
}

// normalizePEM unescapes the newlines in a PEM block, so that a key has the same alias however it is escaped.
func normalizePEM(v string) string {
	return strings.NewReplacer(`\\n`, "\n", `\n`, "\n", `\r`, "", "\r", "").Replace(v)
}

var base64PrefixPattern = newLazyRegexp(`^[A-Za-z0-9+/=]+`)

// isPEMBodyLine reports whether s could be a line inside a PEM block: base64 with an optional log prefix, a header such
// as "Proc-Type: 4,ENCRYPTED", an SSH2 header that continues with a backslash, or a blank line.
func isPEMBodyLine(s string) bool {
	t := strings.TrimSpace(s)
	if t == "" || strings.HasSuffix(t, `\`) {
		return true
	}
	for _, h := range [...]string{"Proc-Type:", "DEK-Info:", "Comment:", "Subject:", "x-"} {
		if strings.HasPrefix(t, h) {
			return true
		}
	}

	fields := strings.Fields(t)
	last := strings.Trim(fields[len(fields)-1], `"'},`)
	if base64PrefixPattern.get().FindString(last) != last {
		return false
	}
	return len(fields) == 1 || len(last) >= 40 || strings.HasSuffix(last, "=")
}
