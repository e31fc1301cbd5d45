package redact

import (
	"net/netip"
	"slices"
	"strings"
)

// normalizeKey returns a field name in lowercase and without dots, dashes, underscores, spaces or @.
func normalizeKey(key string) string {
	plain := true
	for i := 0; i < len(key); i++ {
		if c := key[i]; c < 'a' || c > 'z' {
			plain = false
			break
		}
	}
	if plain {
		return key
	}

	var b [64]byte
	out := b[:0]
	for i := 0; i < len(key) && len(out) < len(b); i++ {
		switch c := key[i]; {
		case c >= 'A' && c <= 'Z':
			out = append(out, c|0x20)
		case c == '.' || c == '-' || c == '_' || c == ' ' || c == '@':
		default:
			out = append(out, c)
		}
	}
	return string(out)
}

// wordsOfKey returns the runs of letters in a field name, divided at its capitals and in lowercase.
func wordsOfKey(key string) (words []string) {
	for from, to := range runsOf(key, isLetter) {
		for i := from + 1; i <= to; i++ {
			if i == to || startsCamelCaseWord(key[:to], i) {
				words = append(words, lowerASCII(key[from:i]))
				from = i
			}
		}
	}
	return words
}

// harmlessKeys holds the fields whose values should not be private and may be needed for a diagnosis, such as source
// locations, times, levels and versions.
var harmlessKeys = newStringSet(`file func level time timestamp version goversion builddate revision
	serverversion localversion remoteversion routerversion arch os eventtype namespace module pooltype logger caller
	term index realtimetimestamp sourcerealtimetimestamp type entitytype priority transport useragentversion oid
	tz timezone`)

// secretKeyWords holds the substrings that mark a field as a secret.
var secretKeyWords = strings.Fields(`passw passphrase secret apikey accesskey privatekey authorization cookie
	credential creds token bearer jwt recoverycode encryptionkey signingkey sharedkey accountkey sessionkey masterkey
	privkey authkey licensekey unsealkey recoverykey zitipwd
	contraseña passwort kennwort motdepasse senha wachtwoord lösenord hasło пароль 密码 密碼 パスワード 비밀번호`)

// secretKeys holds the field names that mark a secret only as an exact match.
var secretKeys = newStringSet(`pwd pass otp totp sig signature xamzsignature auth pin seed salt nonce ztsession
	xauth ott ottca erott csrf xsrf pgpass psk userpass hmac mfacode basicauth connectionstring dsn codeverifier
	pw aeskey hmackey authcode totpcode otpcode passcode verificationcode onetimecode`)

// metadataSuffixes mark a field as describing a secret rather than holding it, as in tokenType or secretName.
var metadataSuffixes = strings.Fields(`id type count name audience audiences expires expiresat expiry expiration
	ttl timeout length size url uri endpoint path file limit lifetime duration issuer status method policy resetat
	age valid error enabled required minutes seconds bucket used remaining kind algorithm alg version hint state len
	attempts attempt changed failures errors usage source provider`)

// secretLastWords mark a field as a secret only as its last word, as in HSM_PIN and userPinValue but not "spin".
var secretLastWords = newStringSet(`pin puk pass pw psk otp totp passcode userpin sopin dbpass storepass keypass`)

// secretClass returns Secret if name is that of a field or variable for a secret, and "" otherwise.
func secretClass(name string) Class {
	words := slices.DeleteFunc(wordsOfKey(name), func(w string) bool { return w == "value" || w == "code" })
	key := normalizeKey(name)
	endsInSecret := len(words) > 0 && secretLastWords[words[len(words)-1]] && key != "proxypass"
	if endsInSecret || secretKeys[key] || isSecretID(key) {
		return Secret
	}

	hasSecretWord := strings.HasSuffix(key, "pwd")
	for _, word := range secretKeyWords {
		if strings.Contains(key, word) {
			hasSecretWord = true
			break
		}
	}
	if !hasSecretWord {
		return ""
	}

	for _, suffix := range metadataSuffixes {
		if strings.HasSuffix(key, suffix) {
			return ""
		}
	}
	return Secret
}

// isSecretID reports whether a normalized key names the ID of a secret, as secretId does, rather than that of something
// else, as jwtSignerId does. OpenZiti calls the ID of a signer extJwtId too.
func isSecretID(key string) bool {
	name, ok := strings.CutSuffix(strings.TrimSuffix(key, "s"), "id")
	if !ok || hasAnySuffix(name, "extjwt", "externaljwt") {
		return false
	}
	for _, name := range []string{name, strings.TrimRight(name, "u"), strings.TrimSuffix(name, "gu")} { // UUID, GUID
		name = strings.TrimSuffix(name, "s")
		if hasAnySuffix(name, secretKeyWords...) || hasAnySuffix(name, "password", "pwd", "otp", "psk") {
			return true
		}
	}
	return false
}

// keyInfo is what the name of a field implies at one redaction level.
type keyInfo struct {
	normalized string
	class      Class // of the field's values; empty if the name implies none
	harmless   bool  // the name is in harmlessKeys
}

// keyCache holds the results of lookupKey for each mode.
type keyCache [Strict + 1]map[string]*keyInfo

// lookupKey returns the keyInfo for a field name at the current level.
func (r *Redactor) lookupKey(key string) *keyInfo {
	if info, ok := r.keyCache[r.mode][key]; ok {
		return info
	}

	key = strings.Clone(key)
	normalized := normalizeKey(key)
	info := &keyInfo{normalized: normalized, class: r.classOfUncached(key), harmless: harmlessKeys[normalized]}

	if r.keyCache[r.mode] == nil {
		r.keyCache[r.mode] = map[string]*keyInfo{}
	}
	if len(r.keyCache[r.mode]) < maxCachedKeys {
		r.keyCache[r.mode][key] = info
	}
	return info
}

// classOf returns the class of a field's values, or "" if the field's name does not imply one.
func (r *Redactor) classOf(key string) Class { return r.lookupKey(key).class }

// classOfUncached returns the class that a field's name implies for its values, or "" if there is none. It does not use
// the cache.
func (r *Redactor) classOfUncached(key string) Class {
	normalized := normalizeKey(key)
	if class, ok := r.configuredKeys[normalized]; ok {
		if (class == Pod || class == Namespace) && r.mode < Strict {
			return ""
		}
		return class
	}

	if at := strings.Index(key, "secret-"); at >= 0 && at+7 < len(key) && isDigit(key[at+7]) {
		return "" // the key contains an alias
	}
	if class := secretClass(key); class != "" {
		return class
	}

	switch {
	case strings.HasSuffix(normalized, "hostname") || strings.HasSuffix(normalized, "dnsname"):
		return Host
	case strings.HasSuffix(normalized, "username"):
		return User
	case strings.HasSuffix(normalized, "servicename") ||
		strings.HasSuffix(normalized, "service") && len(normalized) > 7:
		return Service
	case strings.HasSuffix(normalized, "identityname"):
		return Identity
	case strings.HasSuffix(normalized, "routername"):
		return Router
	case strings.HasSuffix(normalized, "email"):
		return Email
	case hasAnySuffix(normalized, "macaddress", "macaddresses"):
		return Device
	}

	if r.mode < Strict {
		return ""
	}
	switch {
	case strings.Contains(normalized, "fingerprint") || strings.HasSuffix(normalized, "thumbprint"):
		return Fingerprint
	case hasAnySuffix(key, "Id", "ID", "Ids", "_id") || normalized == "id":
		return ID
	}
	return ""
}

// redactField redacts s, the string value of the field key. The class is empty if the key does not imply one.
func (r *Redactor) redactField(key string, class Class, s string, depth int) string {
	if s == "" {
		return s
	}
	if class == "" && r.isHarmlessField(key, s) {
		return s
	}
	if class != "" && class.minMode() > r.mode { // the value is kept, but may contain a secret
		return r.redactOnce(s, depth+1)
	}

	switch class {
	case "":
		if out := r.redactOnce(s, depth+1); out != s || r.mode < Standard || !isAddressKey(key) {
			return out
		}
		return r.redactHostPort(s)
	case Node:
		if r.nodeNameKeys[normalizeKey(key)] {
			r.KeepNodeNames(s)
		}
		return string(r.appendPrivate(nil, Node, s, depth+1))
	case Secret:
		if isBlankSecret(s) {
			return s
		}
		return r.replaceValue(Secret, s)
	case Pod, Namespace:
		return r.redactPodField(class, s, depth)
	case Host:
		return r.redactHostField(s, depth)
	case ID, Fingerprint:
		if len(s) > 128 || strings.ContainsAny(s, " \n") || strings.Trim(s, "0123456789") == "" {
			return r.redactOnce(s, depth+1)
		}
		return r.replaceValue(class, s)
	}
	return r.redactNameField(class, s, depth)
}

// isHarmlessField reports whether both the key and the value of a field are those of a record's header or a version.
func (r *Redactor) isHarmlessField(key, value string) bool {
	if !r.lookupKey(key).harmless {
		return false
	}
	return isRecordHeader(value) || isVersionQuad(key, value)
}

// redactNameField redacts the value of a field that holds the name of a user, identity, service or router.
func (r *Redactor) redactNameField(class Class, s string, depth int) string {
	name := strings.TrimSpace(s)
	if _, err := netip.ParseAddr(name); err == nil || len(name) > 256 || strings.ContainsAny(name, "\n{}") {
		return r.redactOnce(s, depth+1)
	}
	if (class == Service || class == Router) && r.onlyCommonWords(name) {
		return r.searchCommonText(s)
	}
	if strings.Contains(name, "://") || strings.HasPrefix(name, "tls:") || strings.HasPrefix(name, "/") {
		return r.redactOnce(s, depth+1)
	}

	if r.isExempt(class, name) {
		return s
	}

	if emailPattern.get().MatchString(name) && emailPattern.get().FindString(name) == name {
		class = Email
	}
	if out := r.redactOnce(name, depth+1); onlyAliases(r, out) { // a host, an address or an alias
		return strings.Replace(s, name, out, 1)
	}
	return strings.Replace(s, name, r.replaceValue(class, name), 1)
}

// onlyAliases reports whether s consists of one or more aliases and separators.
func onlyAliases(r *Redactor, s string) bool {
	some := false
	for _, w := range strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(" ,;/@:[]()", c) }) {
		if !r.isAlias(w) {
			return false
		}
		some = true
	}
	return some
}

// onlyCommonWords reports whether every run of letters in s is a common word.
func (r *Redactor) onlyCommonWords(s string) bool {
	for _, w := range strings.FieldsFunc(strings.ToLower(s), func(c rune) bool { return c < 'a' || c > 'z' }) {
		if !r.commonWords[w] {
			return false
		}
	}
	return true
}

// redactHostField redacts a field that holds a comma-separated list of hosts, each with an optional scheme and port.
func (r *Redactor) redactHostField(s string, depth int) string {
	if len(s) > 1024 || strings.ContainsAny(s, "\n{}\"=") {
		return r.redactOnce(s, depth+1)
	}
	if strings.Count(s, " ") > 0 && !strings.Contains(s, ",") {
		return r.redactOnce(s, depth+1)
	}

	parts := strings.Split(s, ",")
	for i, p := range parts {
		v := strings.TrimSpace(p)
		out := r.redactOnce(v, depth+1)
		if out == v {
			host, rest := v, ""
			if at := strings.LastIndexByte(v, ':'); at > 0 && isDigits(v[at+1:]) && !strings.Contains(v[:at], ":") {
				host, rest = v[:at], v[at:]
			}
			if _, err := netip.ParseAddr(host); err != nil && looksLikeHost(host) {
				out = r.redactHost(host) + rest
			}
		}
		parts[i] = strings.Replace(p, v, out, 1)
	}
	return strings.Join(parts, ",")
}

// isAddressKey reports whether a field name implies an address, so that a value such as hera:6262 contains a host.
func isAddressKey(key string) bool {
	return hasAnySuffix(normalizeKey(key), "address", "addr", "endpoint")
}

// redactHostPort replaces the host if s has the form host:port.
func (r *Redactor) redactHostPort(s string) string {
	host, port, ok := strings.Cut(s, ":")
	if !ok || !isDigits(port) || len(port) > 5 || !looksLikeHost(host) {
		return s
	}
	return r.redactHost(host) + ":" + port
}

// looksLikeHost reports whether s has the syntax of a hostname or wildcard name and contains at least one letter.
func looksLikeHost(s string) bool {
	name := strings.TrimPrefix(s, "*")
	hasLetter := false
	for i := range len(name) {
		if !isHostByte(name[i]) {
			return false
		}
		hasLetter = hasLetter || isLetter(name[i])
	}
	return hasLetter && len(s) <= 253
}

// isBlankSecret reports whether s stands for an absent or masked secret, such as "null" or "****".
func isBlankSecret(s string) bool {
	switch strings.ToLower(strings.TrimSpace(s)) {
	case "", "null", "nil", "<nil>", "none", "true", "false", "n/a", "unset", "undefined",
		"redacted", "[redacted]", "<redacted>":
		return true
	}
	return strings.Trim(s, "*x•.") == ""
}
