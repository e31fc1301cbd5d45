package textutil

import "strings"

// AppendSentence appends a sentence to a text, which it first ends with a period if needed.
func AppendSentence(text, sentence string) string {
	text = strings.TrimSpace(text)
	if text != "" && !strings.ContainsAny(text[len(text)-1:], ".!?") {
		text += "."
	}
	return strings.TrimSpace(text + " " + sentence)
}
