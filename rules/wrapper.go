package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// openEnding matches the end of a format string that is filled with an error: ": %s", ", reason=%s" or " (%s)".
var openEnding = textutil.LazyRegexp(`(?:: %[svw]|, reason=%s| ?\(%[svw]\))$`)

// errorFieldName matches the key of an error field in any log format.
var errorFieldName = textutil.LazyRegexp(`\berror(?:"\s*:|=)`)

// isOpen reports whether t says only that an operation failed, and is followed in a line by whatever error caused that.
//
//	cannot locate signer: %s
func (t *Text) isOpen(line string) bool {
	message := openEnding().ReplaceAllString(t.Text, "")
	hasError := message != t.Text || strings.Contains(line, message+": ") || errorFieldName().MatchString(line)
	links := errorChainOffsets(message)
	return hasError && isWrapper(message[links[len(links)-1]:])
}

// Wrapper returns the open text by which sig matches a line. It returns "" if there is none, or if another of its texts
// says more about that line.
func (sig *Signature) Wrapper(line string) (wrapper string) {
	for i := range sig.Texts {
		t := &sig.Texts[i]
		if !containsParts(line, t.literalParts(), false) {
			continue
		}
		if !t.isOpen(line) {
			return ""
		}
		wrapper += t.Text + "\n"
	}
	return strings.TrimSpace(wrapper)
}

// causesOf classifies the causes of a signature. Those that only the words of a wrapper point to are the most likely,
// but not confirmed: that takes its inner error.
func (l *LineContext) causesOf(sig *Signature) (confirmed, possible []Cause) {
	confirmed, possible = l.classifyCauses(sig.Causes.Get())
	bare := *l
	bare.reason = ""
	if bare.Text = sig.Wrapper(l.Text); bare.Text == "" {
		return confirmed, possible
	}
	suggested := bare.suggestedCauses(sig)
	for i, c := range slices.Backward(confirmed) {
		if slices.ContainsFunc(suggested, func(s Cause) bool { return s.Cause == c.Cause }) {
			c.Confirmed = false
			confirmed, possible = slices.Delete(confirmed, i, i+1), slices.Insert(possible, 0, c)
		}
	}
	if len(confirmed) == 1 {
		confirmed[0].Confirmed = true
	}
	return confirmed, possible
}

// suggestedCauses returns the causes of a signature that the words of the line point to, as possible ones.
func (l *LineContext) suggestedCauses(sig *Signature) []Cause {
	suggested, _ := l.classifyCauses(sig.Causes.Get())
	for i := range suggested {
		suggested[i].Confirmed = false
	}
	return suggested
}
