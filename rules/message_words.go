package rules

import (
	"strings"

	"zlog/internal/data/event"
)

// maxWordBytes limits how much of a message or an error hashWords reads.
const maxWordBytes = 500

// hashWords returns event.Match.Words for a record. State files store the result, so the hash has no random seed.
func hashWords(e *event.Event) uint32 {
	const fnvOffset = 2166136261
	hash := addPlainWords(fnvOffset, e.Msg)
	for i := range e.Fields {
		if e.Fields[i].Key == "error" {
			return addPlainWords(hash, e.Fields[i].Value)
		}
	}
	return hash
}

// addPlainWords adds the plain words in the first line of text to an FNV-1a hash.
func addPlainWords(hash uint32, text string) uint32 {
	const fnvPrime = 16777619
	text, _, _ = strings.Cut(text, "\n")
	if len(text) > maxWordBytes { // without the word that the limit cuts
		text = text[:max(0, strings.LastIndexByte(text[:maxWordBytes], ' '))]
	}

	for word := range strings.SplitSeq(text, " ") {
		plain := plainWord(word)
		if plain == "" {
			plain = plainPath(word)
		}
		for _, c := range []byte(plain) {
			hash = (hash ^ uint32(c)) * fnvPrime
		}
	}
	return hash
}

// plainWord returns a word without the punctuation of its sentence, or "" if it may be a value, such as an address, a
// number or an ID. About one short OpenZiti ID in seven has no digit, but nearly all of those have several capitals.
func plainWord(word string) string {
	word = strings.TrimLeft(word, "(")
	letters, capitals := 0, 0
	for ; letters < len(word); letters++ {
		if c := word[letters]; 'A' <= c && c <= 'Z' {
			capitals++
		} else if c < 'a' || c > 'z' {
			break
		}
	}

	if capitals > 1 || strings.TrimRight(word[letters:], ",:;.)") != "" {
		return ""
	}
	return word[:letters]
}

// plainPath returns the path in a word such as request[/current-identity], or "" if there is none or it may hold an ID.
func plainPath(word string) string {
	_, path, _ := strings.Cut(word, "[/")
	path, _, _ = strings.Cut(path, "]")
	if strings.ContainsFunc(path, func(c rune) bool { return (c < 'a' || c > 'z') && c != '-' && c != '/' }) {
		return ""
	}
	return path
}
