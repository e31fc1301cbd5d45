package redact

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"net/url"
	"strings"
	"unicode/utf8"
)

// redactEncoded decodes the URL-encoded, base64 and hex runs in s, redacts them and re-encodes those that changed.
func (r *Redactor) redactEncoded(s string, depth int) string {
	if depth >= maxDepth {
		return s
	}

	sp := splicer{src: s}
	for i := 0; i < len(s); {
		if !isEncodedByte(s[i]) {
			i++
			continue
		}

		end := i
		hasPercent := false
		for end < len(s) && isEncodedByte(s[end]) {
			hasPercent = hasPercent || s[end] == '%'
			end++
		}
		run := s[i:end]
		from := i
		i = end
		if len(run) < 8 {
			continue
		}

		var out string
		if hasPercent {
			out = r.redactURLEncoded(run, depth)
		} else {
			out = r.redactBase64OrHex(run, depth)
		}
		if out == run {
			continue
		}
		sp.replace(from, end, out)
	}
	return sp.finish()
}

func isEncodedByte(c byte) bool {
	return isWordByte(c) || c == '+' || c == '/' || c == '=' || c == '-' || c == '%' || c == '.' || c == '~'
}

// basicAuthPattern matches the decoded user:password of an HTTP Basic authentication header.
var basicAuthPattern = newLazyRegexp(`^[A-Za-z0-9._@+\-]{1,64}:[!-~]{3,128}$`)

func (r *Redactor) redactURLEncoded(run string, depth int) string {
	// In password=a%26b, the & is part of the value.
	if key, value, ok := strings.Cut(run, "="); ok && r.classOfFreeTextKey(key) == Secret {
		if v, err := url.QueryUnescape(value); err == nil && !isBlankSecret(v) && !r.isAlias(v) {
			return key + "=" + r.replaceValue(Secret, v)
		}
	}

	plain, err := url.QueryUnescape(run)
	if err != nil {
		if plain, err = url.PathUnescape(run); err != nil {
			return run
		}
	}
	if plain == run || !strings.Contains(run, "%") || !isPrintable(plain) {
		return run
	}

	out := r.redactOnce(plain, depth+1)
	if r.mode >= Standard {
		out = r.redactUnknownWords(out)
	}
	if out == plain {
		return run
	}
	return url.QueryEscape(out)
}

// redactBase64OrHex redacts the content of a base64 or hex string. If run has the form key=value, only the value is
// decoded.
func (r *Redactor) redactBase64OrHex(run string, depth int) string {
	if at := strings.LastIndexByte(strings.TrimRight(run, "="), '='); at >= 0 {
		if len(run)-at-1 < 8 {
			return run
		}
		return run[:at+1] + r.redactBase64OrHex(run[at+1:], depth)
	}
	if strings.HasPrefix(run, "eyJ") {
		return run // a JWT is replaced as a whole
	}
	if strings.IndexByte(run, '.') >= 0 {
		return run
	}

	if len(run)%2 == 0 && len(run) >= 12 && isHex(run) {
		if raw, err := hex.DecodeString(run); err == nil {
			if out, ok := r.redactDecoded(raw, depth); ok {
				return hex.EncodeToString([]byte(out))
			}
			return run
		}
	}

	if !r.plain && !mayBeBase64Text(run) {
		return run
	}
	body := strings.TrimRight(run, "=")
	encoding := base64.RawStdEncoding
	if strings.ContainsAny(body, "-_") {
		encoding = base64.RawURLEncoding
	}
	if len(body)%4 == 1 { // truncated
		body = body[:len(body)-1]
	}
	raw, err := encoding.DecodeString(body)
	if err != nil {
		return run
	}

	if len(run) >= 12 && bytes.IndexByte(raw, ':') > 0 && basicAuthPattern.get().Match(raw) {
		return r.replaceValue(Secret, run)
	}

	out, ok := r.redactDecoded(raw, depth)
	if !ok {
		return run
	}

	if strings.HasSuffix(run, "=") {
		if encoding == base64.RawURLEncoding {
			return base64.URLEncoding.EncodeToString([]byte(out))
		}
		return base64.StdEncoding.EncodeToString([]byte(out))
	}
	return encoding.EncodeToString([]byte(out))
}

// redactDecoded redacts decoded bytes if they are text, and reports whether anything changed.
func (r *Redactor) redactDecoded(raw []byte, depth int) (string, bool) {
	s := string(raw)
	if len(s) < 4 || !isPrintable(s) {
		return "", false
	}
	out := r.redactOnce(r.redactPEM(s), depth+1)
	return out, out != s
}

// isPrintable reports whether s is readable text, as opposed to binary data that happens to be valid UTF-8.
func isPrintable(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}

	nonASCII := 0
	for _, c := range s {
		if isBinaryRune(c) {
			return false
		}
		if c > 0x7e {
			nonASCII++
		}
	}
	return nonASCII*8 <= len(s)
}

// isBinaryRune reports whether c is a control character that text does not have.
func isBinaryRune(c rune) bool {
	switch c {
	case '\n', '\r', '\t', 0x1b: // ESC starts a color code
		return false
	}
	return c < ' ' || c == 0x7f
}

// base64Values holds the value of each character of the standard and the URL alphabet.
var base64Values = func() (values [256]byte) {
	for i, c := range []byte("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/") {
		values[c] = byte(i)
	}
	values['-'], values['_'] = values['+'], values['/']
	return values
}()

// mayBeBase64Text reports whether the first 8 bytes of run decode to the start of a text. Few words and IDs do.
func mayBeBase64Text(run string) bool {
	if len(run) < 8 || strings.IndexByte(run[:8], '=') >= 0 {
		return true
	}

	var bits uint64
	for i := range 8 {
		bits = bits<<6 | uint64(base64Values[run[i]])
	}
	var decoded [8]byte
	binary.BigEndian.PutUint64(decoded[:], bits)

	for rest := decoded[2:]; utf8.FullRune(rest); {
		c, size := utf8.DecodeRune(rest)
		if isBinaryRune(c) || c == utf8.RuneError && size == 1 {
			return false
		}
		rest = rest[size:]
	}
	return true
}
