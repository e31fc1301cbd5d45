package summary

import (
	"slices"
	"strings"

	"zlog/internal/base/generic"
)

const (
	minDistinctError = 20 // bytes; a shorter error, such as "connection refused", can be about anything
	minLongMessage   = 50 // bytes; a shorter message fits in one row
)

// WithoutEchoes returns some evidence of a without the lines that add nothing to a stronger one.
func (a *Answer) WithoutEchoes(lines []EvidenceLine) []EvidenceLine {
	ranked := generic.Filter(lines, func(l EvidenceLine) bool { return !l.isBarePanic(lines) })
	slices.SortStableFunc(ranked, func(x, y EvidenceLine) int { return a.compareStrength(y, x) })

	var kept []EvidenceLine
	for _, l := range ranked {
		if !slices.ContainsFunc(kept, l.echoes) {
			kept = append(kept, l)
		}
	}
	return generic.Filter(lines, func(l EvidenceLine) bool { return slices.Contains(kept, l) })
}

// isBarePanic reports whether l only has the address of an earlier message, which is among lines.
func (l EvidenceLine) isBarePanic(lines []EvidenceLine) bool {
	const maxLinesApart = 3
	return strings.Contains(ParseMessage(l.Text).Text, "panic: (*logrus.Entry)") &&
		slices.ContainsFunc(lines, func(o EvidenceLine) bool {
			return o.Source == l.Source && o.Line < l.Line && l.Line-o.Line <= maxLinesApart
		})
}

// echoes reports whether l has the same error as o, logged by another node, relayed or in other words.
func (l EvidenceLine) echoes(o EvidenceLine) bool {
	isAnnotated := l.Note != "" && l.Note != l.Names // with more than the names of its entities
	isProof := l.Symptom || isAnnotated || strings.HasPrefix(l.Signature, "evidence:")
	isAboutOthers := l.Names != "" && o.Names != "" && l.Names != o.Names
	if isProof || isAboutOthers || l.Text == "" {
		return false
	}

	text, other := ParseMessage(l.Text).Text, ParseMessage(o.Text).Text
	if l.Count <= 1 { // the same event on a second node, such as a shutdown, is news
		return text == other && len(text) >= minLongMessage
	}
	isSameMessage := l.Signature == o.Signature && l.Phrase == o.Phrase && l.Message == o.Message
	return isSameMessage || endsWithErrorOf(text, other) || endsWithErrorOf(other, text)
}

// endsWithErrorOf reports whether text ends with the innermost error of another message.
func endsWithErrorOf(text, other string) bool {
	parts := strings.Split(strings.TrimRight(other, ") "), ": ")
	innermost := parts[len(parts)-1]
	return len(innermost) >= minDistinctError && strings.HasSuffix(strings.TrimRight(text, ") "), innermost)
}
