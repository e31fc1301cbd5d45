package fill

import (
	"iter"
	"strings"
)

// A Placeholder is {name} or {name,other|fallback}, which stands for the first known name or else the fallback text.
// A leading dot marks a recipe's parameter that the caller did not supply.
type Placeholder struct {
	Names    string // as written, with their commas
	Fallback string

	start, end int // the position in the text, including the braces
}

// placeholders yields the placeholders in text. Every text of a plan passes through it once per enclosing recipe, which
// is too often for a regular expression.
func placeholders(text string) iter.Seq[Placeholder] {
	return func(yield func(Placeholder) bool) {
		for from := 0; ; {
			before, _, isClosed := strings.Cut(text[from:], "}")
			if !isClosed {
				return
			}

			end := from + len(before) + 1
			if open := strings.LastIndexByte(before, '{'); open >= 0 {
				names, fallback, _ := strings.Cut(before[open+1:], "|")
				if isNameList(names) && !yield(Placeholder{names, fallback, from + open, end}) {
					return
				}
			}
			from = end
		}
	}
}

// isNameList reports whether text can be the names of a placeholder, unlike the inside of ${HOME} or of a JSON object.
func isNameList(text string) bool {
	const nameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.,-"
	text = strings.TrimPrefix(text, ".")
	startsInLowercase := text != "" && 'a' <= text[0] && text[0] <= 'z'
	return startsInLowercase && strings.TrimLeft(text, nameCharacters) == ""
}

// ReplacePlaceholders replaces each placeholder in text with the result of with, which receives the whole placeholder,
// its names and its fallback text.
func ReplacePlaceholders(text string, with func(p, name, words string) string) string {
	var b strings.Builder
	last := 0
	for p := range placeholders(text) {
		b.WriteString(text[last:p.start])
		b.WriteString(with(text[p.start:p.end], p.Names, p.Fallback))
		last = p.end
	}
	return b.String() + text[last:]
}

// WithoutPlaceholders replaces each placeholder by one word, because its fallback text is not shell syntax.
func WithoutPlaceholders(script string) string {
	return ReplacePlaceholders(script, func(_, _, _ string) string { return "x" })
}

// WholePlaceholder returns the placeholder that makes up all of text, or nil.
func WholePlaceholder(text string) *Placeholder {
	for p := range placeholders(text) {
		if p.end-p.start == len(text) {
			return &p
		}
	}
	return nil
}

// Names returns the names in all placeholders of text.
func Names(text string) []string {
	var out []string
	for p := range placeholders(text) {
		out = append(out, strings.Split(p.Names, ",")...)
	}
	return out
}
