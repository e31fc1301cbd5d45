package redact

import "strings"

var awsKey = later(`\b(?:AKIA|ASIA|ABIA|AROA|AIDA)[A-Z0-9]{16}\b`)

// secretCondition is an additional test that a pattern's match must pass to count as a secret.
type sure uint8

const (
	shape      sure = iota // the pattern is sufficient
	looksDrawn             // the match looks random
	said                   // the match does not consist of common words
	mixed                  // like ifNotProse, and the match has both letters and digits
)

// secretPatterns match secrets that are recognizable by their form or by the surrounding words. A pattern is tried only
// if the lowercase text contains its keyword.
var shapes = []struct {
	hint string
	how  sure
	re   *pattern
}{
	// a whole or partial JWT: eyJhbGciOiJSUzI1NiIsImtpZCI6…
	{"eyj", shape, later(`eyJ[A-Za-z0-9_\-]{8,}(?:\.[A-Za-z0-9_\-]*){0,4}={0,2}`)},
	{"bearer", shape, later(`(?i)\bbearer[ :=]+"?([A-Za-z0-9._~+/\-]{6,}=*)`)},
	{"basic", looksDrawn, later(`(?i)\bbasic ([A-Za-z0-9+/]{8,}={0,2})`)},
	{"negotiate", shape, later(`(?i)\bnegotiate ([A-Za-z0-9+/]{16,}={0,2})`)},
	{"digest ", shape, later(`(?i)\bdigest (username=[^\n]{8,})`)},
	// https://user:password@host
	{"@", shape, later(`[a-zA-Z][a-zA-Z0-9+.\-]*:(?://)?([^\s/@:"'<>]*:[^\s@"'<>]+|[^\s/@:"'<>]{3,})@[\w\[]`)},
	{"akia", shape, awsKey},
	{"asia", shape, awsKey},
	{"abia", shape, awsKey},
	{"aroa", shape, awsKey},
	{"aida", shape, awsKey},
	{"sg.", shape, later(`\bSG\.[A-Za-z0-9_\-]{10,}\.[A-Za-z0-9_\-]{16,}`)},
	{"dckr_pat_", shape, later(`\bdckr_pat_[A-Za-z0-9_\-]{16,}`)},
	{"age-secret-key-", shape, later(`\bAGE-SECRET-KEY-1[A-Z0-9]{20,}`)},
	{"otpauth:", shape, later(`otpauth://[^\s"'<>]+`)},
	{"gh", shape, later(`\bgh[pousr]_[A-Za-z0-9]{20,}\b`)},
	{"github_pat_", shape, later(`\bgithub_pat_[A-Za-z0-9_]{20,}\b`)},
	{"glpat-", shape, later(`\bglpat-[A-Za-z0-9_\-]{16,}`)},
	{"xox", shape, later(`\bxox[abeoprs]-[A-Za-z0-9\-]{10,}`)},
	// https://hooks.slack.com/services/T0/B0/…: a webhook's URL is its credential
	{"hook", looksDrawn, later(`(?i)\bhttps?://[^\s"'/]*(?:/[^\s"'/]*)*?hooks?[^\s"'/]*/([^\s"'?]{12,})`)},
	{"aiza", shape, later(`\bAIza[A-Za-z0-9_\-]{30,}`)},
	{"k_live_", shape, later(`\b[spr]k_live_[A-Za-z0-9]{10,}`)},
	{"npm_", shape, later(`\bnpm_[A-Za-z0-9]{30,}`)},
	{"hvs.", shape, later(`\bhv[sbr]\.[A-Za-z0-9_\-]{16,}`)},
	{"sk-", shape, later(`\bsk-[A-Za-z0-9_\-]{20,}`)},
	{"$2", shape, later(`\$2[aby]?\$\d\d\$[./A-Za-z0-9]{53}`)},
	{"$argon2", shape, later(`\$argon2[a-z]*\$[^\s"']{20,}`)},
	{"$6$", shape, later(`\$6\$[^\s"':]{20,}`)},
	// ziti edge login -u admin -p …; mysql -p…
	{" -p", shape, later(`(?i)\b(?:login|ziti|mysql|psql|sshpass)\b[^\n]*? -p[ =]?['"]?([^\s'"]{3,})`)},
	{"--pass", shape, later(`(?i)--pass(?:word|phrase)?[ =]+['"]?([^\s'",\]]{2,})`)},
	{"--secret", shape, later(`(?i)--secret[ =]+['"]?([^\s'",\]]{2,})`)},
	{"--token", shape, later(`(?i)--token[ =]+['"]?([^\s'",\]]{2,})`)},
	{"--jwt", shape, later(`(?i)--jwt[ =]+['"]?([^\s'",\]]{2,})`)},
	// "session token 0c7f0d3e-… not found", "with api key abc123…"
	{"token", looksDrawn, later(`(?i)\btokens?\b[ :=]*(?:is |was |of |for |value )?[\[('"]*([A-Za-z0-9+/=_.~\-]{12,})`)},
	{"key", looksDrawn, later(`(?i)(?:\b|_)(?:api|access|private|secret|shared|signing|encryption|session|account)[ _-]?key\b[ :=]*(?:is |was )?[\[('"]*([A-Za-z0-9+/=_.~\-]{12,})`)},
	{"passw", said, later(`(?i)\bpassw(?:or)?d\b ?(?:is|was|of|=|:)? ?[\[('"]([^\s'"\])]{3,})[\])'"]`)},
	{"secret", said, later(`(?i)\bsecret\b ?(?:is|was|of|=|:)? ?[\[('"]([^\s'"\])]{3,})[\])'"]`)},
	{"passw", said, later(`(?i)\bpassw(?:or)?d (?:is|was|of) ([^\s'"\]),;]{4,})`)},
	{"pass", mixed, later(`(?i)\bpass(?:w(?:or)?d|phrase|code) ([^\s'"\]),;:=]{5,})`)},
	// {Name:ZITI_PWD Value:…}, an environment variable printed by Go
	{"value:", shape, later(`(?i)\bname:[\w.\-]*(?:pwd|passw|secret|token|key)[\w.\-]* +value:([^\s}\]]+)`)},
	{"pass", said, later(`(?i)\bpass(?:word|wd|phrase)\b ?(?:is|was|of|=|:|->)? ?(?:"([^"\n\\= ][^"\n\\=]{2,80})"|'([^'\n\\= ][^'\n\\=]{2,80})')`)},
	{"secret", said, later(`(?i)\bsecret\b ?(?:is|was|of|=|:|->)? ?(?:"([^"\n\\= ][^"\n\\=]{2,80})"|'([^'\n\\= ][^'\n\\=]{2,80})')`)},
	{"secret", looksDrawn, later(`(?i)\bsecret[ :=]+(?:is |was )?([A-Za-z0-9+/=_.~\-]{16,})`)},
	{"code", shape, later(`(?i)\b(?:recovery|backup)[ _-]?codes?\b[^\[\n]{0,12}\[([^\]\n]{4,})\]`)},
	{"code=", shape, later(`[?&]code=([\w\-./~%]{8,})`)},
	// ziti edge create authenticator updb IDENTITY USER PASSWORD
	{"updb", shape, later(`\bcreate authenticator updb(?: [^\s-]\S*){2} ['"]?([^\s'"-][^\s'"]*)`)},
	// openssl pkcs12 -passout pass:PASSWORD
	{"pass:", shape, later(`-(?:pass(?:in|out|word)?|secret)[ =]+['"]?pass:([^\s'"]+)`)},
	// curl -u admin:…
	{"-u", shape, later(`(?:^|\s)(?:-u|--user|--proxy-user)[ =]?['"]?[^\s:'"]+:([^\s'"]+)`)},
	// <password>…</password>, <add key="password" value="…"/>
	{"</", shape, later(`(?i)<[\w:.\-]*(?:passw(?:or)?d|secret|token|api_?key|passphrase|credential)[\w.\-]*(?: [^<>]*)?>([^<\s][^<]*)</`)},
	{"value=", shape, later(`(?i)(?:key|name)=\\?"[^"\\]*(?:passw(?:or)?d|secret|token|api_?key|passphrase)[^"\\]*\\?" +value=\\?"([^"\\]+)`)},
	{"code", looksDrawn, later(`(?i)\b(?:mfa|totp|otp|verification|recovery|one.time)[ _-]?codes?\b[ :=]*(?:is |was )?[\[('"]*([A-Za-z0-9]{6,12})\b`)},
}

// redactSecrets replaces the matches of secretPatterns in s.
func (r *Redactor) secrets(s string) string {
	low := ""
	for i := range shapes {
		p := &shapes[i]
		if low == "" {
			low = strings.ToLower(s)
		}
		if !strings.Contains(low, p.hint) {
			continue
		}
		out := r.replace(s, p.re, func(v string) string {
			if r.isToken(v) || emptyValue(v) || p.how == looksDrawn && !random(v) || p.how == mixed && !letterAndDigit(v) || p.how >= said && r.prose(v) {
				return v
			}
			if p.hint == "@" && r.plainUser(v) {
				return v
			}
			return r.put(Secret, v)
		})
		if out != s {
			s, low = out, ""
		}
	}
	return s
}

// oneTimeCodePattern matches a TOTP or recovery code in a field that is just called "code":
//
//	{"Command":"SubmitMFA","Data":{"Identifier":"a.json","Code":"915370"}}
var oneTimeCode = later(`(?i)(?:mfa|totp).*?\bcode\\*"\s*:\s*\\*"([a-z0-9]{6,8})\\*"` +
	`|\bcode\\*"\s*:\s*\\*"(\d{6})\\*"`)

// redactOneTimeCodes replaces MFA codes.
func (r *Redactor) oneTimeCodes(s string) string {
	if !strings.Contains(s, `ode"`) && !strings.Contains(s, `ode\`) {
		return s
	}
	return r.replace(s, oneTimeCode, func(v string) string {
		if !strings.ContainsAny(v, "0123456789") && r.prose(v) {
			return v
		}
		return r.put(Secret, v)
	})
}

// isRedactedUserinfo reports whether v, the user or user:password part of a URL, already consists of aliases.
func (r *Redactor) plainUser(v string) bool {
	user, pass, both := strings.Cut(v, ":")
	return r.isToken(user) && (!both || r.isToken(pass))
}

// isProse reports whether v consists of common words, as the end of "password is incorrect" does.
func (r *Redactor) prose(v string) bool {
	for _, w := range strings.Fields(strings.ToLower(v)) {
		if w = strings.Trim(w, ".,;!"); !r.common[w] && !proseWords[w] {
			return false
		}
	}
	return true
}

// hasLetterAndDigit reports whether v contains a digit but is not just a number, time or percentage.
func letterAndDigit(v string) bool {
	return strings.ContainsAny(v, "0123456789") && strings.Trim(v, "0123456789.:-%") != ""
}

// looksRandom reports whether v resembles a random token: it has several digits, or a mix of upper and lower case.
func random(v string) bool {
	digit, upper, low := 0, 0, 0
	for i := 0; i < len(v); i++ {
		switch c := v[i]; {
		case c >= '0' && c <= '9':
			digit++
		case c >= 'A' && c <= 'Z' && i > 0:
			upper++
		case c >= 'a' && c <= 'z':
			low++
		}
	}
	if strings.Contains(v, "://") || strings.Contains(v, "/") && digit == 0 {
		return false
	}
	return digit > 1 || upper > 2 && low > 2
}

// pemBlockPattern matches a complete PEM or SSH2 key block. Its newlines may be escaped or encoded.
var pemBlock = later(`(?s)-----BEGIN [A-Z0-9 ]+-----.*?-----END [A-Z0-9 ]+-----|---- BEGIN SSH2 [A-Z0-9 ]+----.*?---- END SSH2 [A-Z0-9 ]+----`)
var pemOpen = later(`(?s)(?:-----BEGIN [A-Z0-9 ]+-----|---- BEGIN SSH2 [A-Z0-9 ]+----)((?:\\.|[^"\\])*)`)

const pemBegin, pemEnd, ssh2Begin, ssh2End = "-----BEGIN ", "-----END ", "---- BEGIN SSH2 ", "---- END SSH2 "

// redactPEM replaces the PEM blocks in s, whatever their type, including one that is not terminated.
func (r *Redactor) pemBlocks(s string) string {
	if !strings.Contains(s, "BEGIN ") {
		return s
	}
	s = pemBlock.get().ReplaceAllStringFunc(s, func(v string) string {
		r.count(Secret)
		return r.book.token(Secret, pemValue(v))
	})
	return pemOpen.get().ReplaceAllStringFunc(s, func(string) string {
		r.count(Secret)
		return r.book.token(Secret, "PEM block")
	})
}

// opensPEMBlock reports whether line starts a PEM block that continues on the next line.
func pemOpens(line string) bool {
	if !strings.Contains(line, "BEGIN ") { // faster than LastIndex
		return false
	}
	begin := max(strings.LastIndex(line, pemBegin), strings.LastIndex(line, ssh2Begin))
	if begin < 0 {
		return false
	}
	_, end := pemEnds(line[begin:])
	return !end
}

// cutPEMEnd returns the text after the END marker of a PEM block, and whether line has such a marker.
func pemEnds(line string) (string, bool) {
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
func pemValue(v string) string {
	v = strings.NewReplacer(`\\n`, "\n", `\n`, "\n", `\r`, "", "\r", "").Replace(v)
	return v
}

var pemBody = later(`^[A-Za-z0-9+/=]+`)

// isPEMBodyLine reports whether s could be a line inside a PEM block: base64 with an optional log prefix, a header such
// as "Proc-Type: 4,ENCRYPTED", an SSH2 header that continues with a backslash, or a blank line.
func pemLine(s string) bool {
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
	if pemBody.get().FindString(last) != last {
		return false
	}
	return len(fields) == 1 || len(last) >= 40 || strings.HasSuffix(last, "=")
}
