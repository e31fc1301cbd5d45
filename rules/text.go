package rules

import (
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/multimatch"
	"zlog/internal/data/event"
)

// Text is a message as it appears in a program's source: a format string with verbs such as %s for the variable parts.
//
//	service %s has no terminators
type Text struct {
	Text    string `yaml:"text"`
	File    string `yaml:"file"`         // the source file that logs it, if the message is short or ambiguous
	Level   string `yaml:"level"`        // its level; needed to match lines below warning
	AtEnd   bool   `yaml:"at-end,end"`   // for a reason: match only at the end of the error
	Generic bool   `yaml:"generic,weak"` // match only if no other text does
	Quote   string `yaml:"quote"`        // the name by which other rules quote it; its wordings share one

	Distinctive *bool `yaml:"distinctive"` // whether only OpenZiti logs it; see isDistinctive for the default

	Values []string `yaml:"values"` // the placeholders that its verbs fill, in order

	anchor string // the substring by which the messageIndex finds it; "" if not yet chosen
}

// readNode implements nodeReader. The node is a string or a mapping.
func (t *Text) readNode(d *decoder, n *yaml.Node) {
	if n.Kind == yaml.ScalarNode {
		t.Text = n.Value
	} else {
		type plain Text
		d.read(n, (*plain)(t))
	}

	if t.literalLen() < multimatch.MinLiteral && !t.AtEnd {
		d.fail(n, "text %q has fewer than %d literal characters", t.Text, multimatch.MinLiteral)
	}
	if l := len(t.condition().requiredLiteral()); t.belowWarning() && l < multimatch.MinLongLiteral {
		d.fail(n, "text %q: at level %s, a text needs %d consecutive literal characters",
			t.Text, t.Level, multimatch.MinLongLiteral)
	}
	if verbs := len(t.literalParts()) - 1; len(t.Values) > verbs {
		d.fail(n, "text %q has more values than verbs; list at most one name for each %%s", t.Text)
	}
	if t.Level != "" && event.ParseLevel(t.Level).String() != t.Level {
		d.fail(n, "text %q: invalid level %q", t.Text, t.Level)
	}
}

// belowWarning reports whether the message is logged below warning level, so that the prefilter must look for it.
func (t *Text) belowWarning() bool {
	l := event.ParseLevel(t.Level)
	return l != event.LevelUnknown && l < event.LevelWarning
}

// condition returns a condition that requires the text's literal parts in the message.
func (t *Text) condition() *Condition {
	out := &Condition{}
	for _, p := range t.literalParts() {
		p = strings.TrimSpace(p)
		if len(p) >= multimatch.MinLiteral {
			f := FieldCondition{Field: "msg", Text: p}
			f.precomputeLevelSet()
			out.Fields = append(out.Fields, f)
		}
	}
	return out
}

// literalLen returns the number of literal characters in t.
func (t *Text) literalLen() int { return totalLiteralLen(t.literalParts()) }

func totalLiteralLen(parts []string) int {
	n := 0
	for _, p := range parts {
		n += len(strings.TrimSpace(p))
	}
	return n
}

// literalParts splits the text at its verbs. The first and the last part may be empty.
func (t *Text) literalParts() []string {
	out := make([]string, 0, strings.Count(t.Text, "%")+1)
	rest := t.Text
	from := 0
	for i := 0; i+1 < len(rest); i++ {
		if rest[i] != '%' {
			continue
		}

		end := i + 1
		for end < len(rest)-1 && strings.IndexByte("+-#0123456789.", rest[end]) >= 0 {
			end++
		}

		switch c := rest[end]; {
		case c == '%':
			i = end
			continue
		case c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z':
			out = append(out, rest[from:i])
			from = end + 1
			i = end
		}
	}
	return append(out, rest[from:])
}

// findParts finds the parts in text, in order, and returns where they start and end. The final literal may lack its
// trailing spaces, as when "for instanceId %s" is logged with an empty ID.
func findParts(text string, parts []string) (from, to int, ok bool) {
	from = -1
	for i, p := range parts {
		last := i == len(parts)-1
		if last {
			p = strings.TrimRight(p, " ")
		}

		at := strings.Index(text[to:], p)
		bare := strings.TrimRight(p, " ")
		beforeFinalVerb := i+2 == len(parts) && parts[i+1] == ""
		if at < 0 && beforeFinalVerb && bare != "" && strings.HasSuffix(text[to:], bare) {
			if from < 0 {
				from = len(text) - len(bare)
			}
			return from, len(text), true
		}
		if at < 0 {
			return 0, 0, false
		}

		if from < 0 && p != "" {
			from = to + at
		}
		to += at + len(p)
	}

	if parts[0] == "" {
		from = 0
	}
	if parts[len(parts)-1] == "" {
		to = len(text)
	}
	return max(from, 0), to, true
}

// containsParts reports whether the parts occur in text, in order. If alone is set, they must form a whole element of a
// colon-separated error chain.
func containsParts(text string, parts []string, alone bool) bool {
	from, to, ok := findParts(text, parts)
	if !ok || !alone {
		return ok
	}

	before, after := strings.TrimRight(text[:from], " "), strings.TrimLeft(text[to:], " ")
	startsElement := before == "" || strings.HasSuffix(before, ":")
	endsElement := after == "" || strings.IndexByte(":([,", after[0]) >= 0
	return startsElement && endsElement
}
