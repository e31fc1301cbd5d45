package redact

import (
	_ "embed"
	"strings"
	"sync"
)

// vocabularyText lists the terms that diagnose a fault, such as time zones and signals. Unlike a word of the
// dictionary, a term counts only as a whole, so that it makes no name public of which it is a part.
//
//go:embed vocabulary.txt
var vocabularyText string

// vocabulary holds the sections of vocabularyText by their names.
var vocabulary = sync.OnceValue(func() map[string]map[string]bool {
	sections := map[string]map[string]bool{}
	var section map[string]bool
	for line := range strings.Lines(vocabularyText) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "## "); ok {
			section = map[string]bool{}
			sections[name] = section
		} else if line[0] != '#' {
			for term := range strings.FieldsSeq(line) {
				section[term] = true
			}
		}
	}

	sections[libraryStarts] = map[string]bool{}
	for name := range sections["libraries"] {
		sections[libraryStarts][name[:2]] = true
	}
	return sections
})

// libraryStarts is a derived section, with the first two letters of each library.
const libraryStarts = "library starts"

// libraryPattern captures the name of a library, without its version and extension: libssl.so.3, libcrypto-3-x64.dll.
var libraryPattern = newLazyRegexp(`^(.+?)(?:[-.]?\d[\d._]{0,8})?(?:-x64|-dev|t64|-x86[-_]64|-aarch64|-armhf)?` +
	`(?:\.so(?:\.\d{1,3}){0,3}|\.dylib|\.dll)?$`)

// maxTermBytes is more than the name of any cipher suite has.
const maxTermBytes = 64

// isKeptTerm reports whether the level keeps v although its position suggests a name: v is a term such as libssl.so.3,
// and no name is known to contain it. A term that has only letters may be a name too.
func (r *Redactor) isKeptTerm(v string) bool {
	return r.mode < Strict && lettersEnd(v, 0) < len(v) && isTerm(v) && !r.hasNameWord(v)
}

// isTerm reports whether word is in the vocabulary.
func isTerm(word string) bool {
	if word == "" || len(word) > maxTermBytes {
		return false
	}

	sections := vocabulary()
	lower := lowerASCII(word)
	if sections["exact"][word] || sections["words"][lower] {
		return true
	}
	if isLikeShortName(word) {
		return false
	}
	if hasOnlyParts(lower, sections["algorithms"]) || hasOnlyParts(lower, sections["platforms"]) {
		return true
	}
	if !sections[libraryStarts][lower[:min(len(lower), 2)]] { // the pattern is slow
		return false
	}
	m := libraryPattern.get().FindStringSubmatch(lower)
	return m != nil && sections["libraries"][m[1]]
}

// isLikeShortName reports whether word is written like Ede or des-1, which consist of the parts of terms by chance.
func isLikeShortName(word string) bool {
	const maxBytes = 5
	return len(word) <= maxBytes && (lettersEnd(word, 0) == len(word) || strings.ContainsAny(word, "-_"))
}

// hasOnlyParts reports whether word consists of the given parts, joined by dashes, underscores and slashes.
func hasOnlyParts(word string, parts map[string]bool) bool {
	found := false
	for part := range strings.FieldsFuncSeq(word, func(c rune) bool { return c == '-' || c == '_' || c == '/' }) {
		if !parts[part] {
			return false
		}
		found = true
	}
	return found
}

// windowsZonePattern matches a text that starts within the name that Windows has for a zone.
var windowsZonePattern = newLazyRegexp(`^(?:[A-Z][a-z]+ )?(?:Standard|Daylight|Summer) Time\b`)

// zoneOfTimePattern matches a text that ends in a zone after a time of day, or in parentheses as timedatectl has it.
var zoneOfTimePattern = newLazyRegexp(`\d:\d\d(?:\.\d+)? (?:[AP]M |[+-]\d{4} )?[A-Z]{3,4}$|\([A-Z]{3,4}$`)

// isZoneOfTime reports whether s[from:to] is the zone of a time, which means little without it.
func isZoneOfTime(s string, from, to int) bool {
	return vocabulary()["exact"][s[from:to]] && zoneOfTimePattern.get().MatchString(s[max(0, from-maxTermBytes):to])
}

// isInZoneName reports whether s[from:to] is a part of the name of a time zone, such as Europe/Berlin.
func isInZoneName(s string, from, to int) bool {
	if isUpper(s[from]) && windowsZonePattern.get().MatchString(s[from:min(len(s), to+len(" Standard Time."))]) {
		return true
	}
	if byteAt(s, from-1) != '/' && byteAt(s, to) != '/' {
		return false
	}

	isZoneByte := func(c byte) bool { return isHostByte(c) || c == '/' }
	start, end := from, to
	for start > 0 && from-start < maxTermBytes && isZoneByte(s[start-1]) {
		start--
	}
	for end < len(s) && end-to < maxTermBytes && isZoneByte(s[end]) {
		end++
	}

	const directory = "/zoneinfo/"
	if at := strings.Index(s[start:from], directory); at >= 0 {
		start += at + len(directory)
	}
	return vocabulary()["exact"][strings.TrimRight(s[start:end], ".")]
}
