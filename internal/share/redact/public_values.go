package redact

import "strings"

// This file recognizes values that identify no one: numbers, times, versions, generated IDs, and common words from
// English and from OpenZiti's log statements. Addresses consist of common words and numbers too, so a value that is
// kept for that reason must pass through searchCommonText.

// isScalar reports whether v is a number, duration, timestamp, version, boolean or empty value. IP addresses, and
// numbers that are as long as a phone number, do not count.
func isScalar(v string) bool {
	switch v {
	case "", "true", "false", "nil", "<nil>", "null", "none", "-", "[]", "{}", "map[]":
		return true
	}
	if hex, ok := strings.CutPrefix(strings.TrimPrefix(v, "+"), "0x"); ok { // a pointer or offset
		return len(hex) <= 16 && strings.Trim(hex, "0123456789abcdefABCDEF") == ""
	}
	isGitCommit := len(v) == 8 && v[0] == 'g' && isLowerHexWithDigit(v[1:])
	if isGitCommit {
		return true
	}

	i := 0
	if len(v) < 7 && v[0] == ':' { // a port
		i = 1
	}
	for i < len(v) && strings.IndexByte("v+-#.", v[i]) >= 0 {
		i++
	}
	if i == len(v) || i > 1 || !isDigit(v[i]) {
		return false
	}

	// 2026-11-22T19:32:09.475Z, 2026-11-22 19:32:09 +0000 UTC m=+0.01
	if len(v) > 18 && len(v) < 64 && v[i+4] == '-' && v[i+7] == '-' {
		rest := strings.Trim(v, "0123456789-:.+TZUCmMSE= ")
		zone := strings.LastIndexByte(v, ' ') + 1
		return rest == "" || isZoneOfTime(v, zone, len(v)) && strings.Trim(v[:zone], "0123456789-:.+ ") == ""
	}
	return isNumberTimeOrVersion(v, i)
}

// isNumberTimeOrVersion reports whether v[i:], which starts with a digit, is a number with an optional unit, a
// duration, a time of day or a version.
func isNumberTimeOrVersion(v string, i int) bool {
	var digitRun, letters, dots int
	for ; i < len(v); i++ {
		switch c := v[i]; {
		case isDigit(c):
			digitRun++
			maxDigits := 12
			if letters == 0 && dots == 0 {
				maxDigits = 8 // a longer plain number may be a phone or account number
			}
			if digitRun > maxDigits {
				return false
			}
			continue
		case c == '.':
			dots++
		case strings.IndexByte("hmsunµ\xc2%", c) >= 0: // 30m0s, 288.996ms, 12µs, 40%
			letters++
		case c == ':' && (i == 2 || i == 5): // 19:32:09
		case c == '-' && dots == 2: // 2.0.0-rc1
			suffix := v[i:]
			isPrerelease := strings.HasPrefix(suffix, "-pre") || strings.HasPrefix(suffix, "-rc")
			return isPrerelease && len(suffix) < 8
		default:
			return false
		}
		digitRun = 0
	}
	mayBeAddress := dots == 2 && (digitsEnd(v, 0) == 3 || isSeparatedMAC(v)) // 172.22.9 or 0050.5612.3456
	return dots < 3 && letters < 8 && !mayBeAddress
}

// isGeneratedID reports whether v looks machine-generated, like 3waMmq7w7, a UUID or a hash. Names that people choose
// contain words, or switch less often between lowercase, uppercase and digits.
func isGeneratedID(v string) bool {
	switch {
	case len(v) == 36 && v[8] == '-' && v[13] == '-' && v[18] == '-' && v[23] == '-':
		return strings.Trim(v, "0123456789abcdefABCDEF-") == ""
	case len(v) == 25 && v[0] == 'c':
		return strings.Trim(v, "0123456789abcdefghijklmnopqrstuvwxyz") == "" && strings.ContainsAny(v, "0123456789")
	case len(v) < 8 || len(v) > 64:
		return false
	case len(v) >= 12 && isLowerHexWithDigit(v):
		return true
	case len(v) > 24 || !isRandomMixedCase(v):
		return false
	}
	isHostname := isDomain(v) && v == strings.ToLower(v) // db01.eu2.net
	return !isHostname
}

func isLowerHexWithDigit(v string) bool {
	return isHex(v) && lowerASCII(v) == v && strings.ContainsAny(v, "0123456789")
}

// isRandomMixedCase reports whether v switches often between lowercase, uppercase and digits, and has no long run of
// letters that could be a word.
func isRandomMixedCase(v string) bool {
	lastKind := byte(charSeparator)
	var changes, wordLen, longestWord int
	hasVowel := false
	for i := 0; i < len(v); i++ {
		flags := idCharKinds[v[i]]
		if flags == charInvalid {
			return false
		}

		kind := flags &^ vowelFlag
		capitalized := lastKind == charUpper && kind == charLower && wordLen == 1
		if kind != lastKind && !capitalized {
			if kind != charSeparator && lastKind != charSeparator {
				changes++
			}
			wordLen = 0
			hasVowel = false
		}
		lastKind = kind

		if lastKind == charLower || lastKind == charUpper {
			wordLen++
			hasVowel = hasVowel || flags&vowelFlag != 0
			if hasVowel {
				longestWord = max(longestWord, wordLen)
			}
		}
	}

	// The more random v looks otherwise, the longer the word that it may contain by chance.
	switch {
	case changes >= 8 && len(v) > 20:
		return longestWord < 7
	case changes >= 3:
		return longestWord < 5
	case changes == 2:
		return longestWord < 3
	}
	return false
}

// Character kinds in a generated ID. vowelFlag is combined with charLower or charUpper.
const (
	charInvalid = iota // never occurs in an ID
	charSeparator
	charLower
	charUpper
	charDigit
	vowelFlag = 8
)

var idCharKinds = func() (kinds [256]byte) {
	for chars, kind := range map[string]byte{
		".-_": charSeparator, "0123456789": charDigit,
		"bcdfghjklmnpqrstvwxz": charLower, "aeiouy": charLower | vowelFlag,
		"BCDFGHJKLMNPQRSTVWXZ": charUpper, "AEIOUY": charUpper | vowelFlag,
	} {
		for _, c := range []byte(chars) {
			kinds[c] = kind
		}
	}
	return kinds
}()

// isCommonCompound reports whether every part of word is a common word or a number, as in CreateCircuit,
// pool.listener.link and edge-router-7.
func (r *Redactor) isCommonCompound(word string) bool {
	if containsUUID(word) { // its letters can be words by chance
		return false
	}

	for i := 0; i < len(word); {
		if word[i] >= 0x80 {
			return false
		}
		end := lettersEnd(word, i)
		if end == i {
			i++
			continue
		}
		if !r.isCommonCamelCase(word[i:end]) {
			return false
		}
		i = end
	}
	return true
}

// containsUUID reports whether s has a UUID other than the one of zeros.
func containsUUID(s string) bool {
	const zeros = "00000000-0000-0000-0000-000000000000"
	for from := 0; from+len(zeros) <= len(s); from++ {
		uuid := s[from : from+len(zeros)]
		hasDashes := uuid[8] == '-' && uuid[13] == '-' && uuid[18] == '-' && uuid[23] == '-'
		if hasDashes && isGeneratedID(uuid) && uuid != zeros {
			return true
		}
	}
	return false
}

// isCommonCamelCase reports whether s, a run of letters, is a common word or a camel-case sequence of common words.
func (r *Redactor) isCommonCamelCase(s string) bool {
	if len(s) < 2 || r.isCommonWord(s) {
		return true
	}
	from := 0
	for i := 1; i <= len(s); i++ {
		if i < len(s) && !startsCamelCaseWord(s, i) {
			continue
		}
		word := s[from:i]
		if len(word) == len(s) {
			return false // already looked up
		}
		if len(word) > 1 && !r.isCommonWord(word) {
			return false
		}
		from = i
	}
	return true
}

// startsCamelCaseWord reports whether s[i] starts a new word in s, a run of letters. i is at least 1.
func startsCamelCaseWord(s string, i int) bool {
	isLower := func(c byte) bool { return c >= 'a' }
	if isLower(s[i]) {
		return false
	}
	return isLower(s[i-1]) || isLower(byteAt(s, i+1)) // the S of apiSession, or of APISession
}

// isCommonWord reports whether word is in the dictionary of non-private words, ignoring ASCII case.
func (r *Redactor) isCommonWord(word string) bool {
	var low [32]byte
	if len(word) > len(low) {
		return false
	}
	for i := range len(word) {
		low[i] = lowerByte(word[i])
	}
	return r.commonWords[string(low[:len(word)])]
}

// lettersEnd returns the end of the run of ASCII letters that starts at s[i].
func lettersEnd(s string, i int) int {
	for i < len(s) && isLetter(s[i]) {
		i++
	}
	return i
}

// isCommonText reports whether v is non-empty and each of its space-separated fields is a scalar or made of common
// words.
func (r *Redactor) isCommonText(v string) bool {
	for w := range strings.FieldsSeq(v) {
		isCommon := isScalar(w) || r.isCommonCompound(w) && !r.hasPassword(w) || r.isPublicPod(w)
		if !isCommon {
			return false
		}
	}
	return v != ""
}

// isStateOrType reports whether v is a state or type rather than a name. It must consist of common words, and may have
// digits only if it contains * or / or is a config type such as host.v1.
func (r *Redactor) isStateOrType(v string) bool {
	if !r.isCommonText(v) {
		return false
	}
	return !strings.ContainsAny(v, "0123456789") || strings.ContainsAny(v, "*/") ||
		configTypePattern.get().MatchString(v)
}

// searchCommonText replaces the addresses in v, which consists of common words and numbers, as https://10.0.0.1/keys
// and login.example.com do.
func (r *Redactor) searchCommonText(v string) string {
	if !strings.ContainsAny(v, ".:-_@") {
		return v
	}
	return r.redactAddresses(v, false)
}

// isVersionQuad reports whether v is a version or object ID that looks like an IPv4 address. before is the name of its
// field, or the text that precedes it.
func isVersionQuad(before, v string) bool {
	return strings.Count(v, ".") == 3 && strings.Trim(v, "0123456789.") == "" && followsVersionWord(before, len(before))
}

// isRecordHeader reports whether v has the form of a record's time, level or source location. Such a value needs no
// search, but the name of its field does not prove that: "file" may name a certificate, and "caller" a client.
func isRecordHeader(v string) bool {
	isLevelOrTime := lettersEnd(v, 0) == len(v) || isScalar(v)
	return isLevelOrTime || isSourceLocation(v)
}
