package summary

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// paragraph joins texts into one paragraph, dropping any sentence that has already appeared.
func paragraph(texts ...string) string {
	var out []string
	for _, text := range texts {
		for _, s := range strings.SplitAfter(EnsurePeriod(text)+" ", ". ") {
			s = diagnosis.CapitalizeThisNode(strings.TrimSpace(s))
			if s != "" && !slices.Contains(out, s) {
				out = append(out, s)
			}
		}
	}
	return strings.Join(out, " ")
}

func firstSentence(text string) string {
	first, _, _ := strings.Cut(text, ". ")
	return first
}

// join concatenates the non-empty parts with sep between them.
func join(sep string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), sep)
}

// EnsurePeriod adds a period to s unless it already ends with punctuation.
func EnsurePeriod(s string) string {
	s = strings.TrimSpace(s)
	if s == "" || strings.ContainsAny(s[len(s)-1:], ".!?:") {
		return s
	}
	return s + "."
}

// labeled returns text as a sentence after label, or "" if text is empty.
func labeled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + ": " + EnsurePeriod(text)
}

// Words returns a constant such as "root-cause" as it is shown to the reader.
func Words[T ~string](constant T) string { return strings.ReplaceAll(string(constant), "-", " ") }
