package query

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// A Suggestion is a filter that the user may have meant.
type Suggestion struct {
	Reason string // what the user may have overlooked
	Filter string
}

// WordsApart is why a filter matches other records than the result of AsInGrep.
const WordsApart = "a space separates two terms, which are matched apart"

// Suggestions returns variants of the filter that are worth trying if it matches nothing.
func (q *Query) Suggestions() (all []Suggestion) {
	tokens, err := tokenize(q.Text)
	if err != nil || isPastedLine(q.Text) {
		return nil
	}
	add := func(reason, filter string) {
		if filter != "" && filter != q.Text {
			all = append(all, Suggestion{reason, filter})
		}
	}

	if q.OperatorNote() != "" {
		add("the operators are written differently", withOwnOperators(tokens))
		return all
	}
	together, _ := q.AsInGrep()
	add(WordsApart, together)

	for i, t := range q.Terms[:len(tokens)] {
		with := func(text string) string {
			return q.Text[:tokens[i].offset] + text + q.Text[tokens[i].offset+len(t.Text):]
		}
		switch {
		case t.Negated:
		case t.field != nil:
			add("the text is only part of the field", with(t.field.asParts()))
			add("the text is elsewhere in the line", with(t.field.asText()))
		case t.Description == TimeRangeTerm || event.ParseLevel(t.Text) != event.LevelUnknown:
			add("in quotes, "+t.Text+" is matched as text", with(`"`+t.Text+`"`))
		}
	}
	return all
}

// asParts returns a term for the fields that contain one of the values.
func (f *fieldMatcher) asParts() string {
	var parts []string
	for _, value := range f.values {
		part := "*" + strings.Trim(value, "*") + "*"
		if strings.ContainsAny(part, " |") {
			part = `"` + part + `"`
		}
		parts = append(parts, part)
	}
	return f.key + "=" + strings.Join(parts, "|")
}

// asText returns a term for the lines that contain one of the values.
func (f *fieldMatcher) asText() string { return `"` + strings.Join(f.literals(), `"|"`) + `"` }

// AsInGrep returns the filter that reads the words of q as grep -E would: together, up to each bar. It also returns a
// filter for each of its alternatives that has several words. It returns nothing unless q has only such words.
func (q *Query) AsInGrep() (filter string, phrases []string) {
	text := strings.ReplaceAll(q.Text, `\|`, "|")
	if !strings.Contains(text, " ") || strings.ContainsAny(text, `"=!/<>~`) || isPastedLine(text) {
		return "", nil
	}

	quote := `"`
	if _, err := regexp.Compile(text); err == nil && strings.ContainsAny(text, `\^$*+?`) {
		quote = "/"
	}
	for part := range strings.SplitSeq(text, "|") {
		if strings.Contains(part, " ") {
			phrases = append(phrases, quote+part+quote)
		}
	}
	if quote == `"` {
		text = strings.ReplaceAll(text, "|", `"|"`)
	}
	return quote + text + quote, phrases
}

// AliasNotes returns a note for each address or ID in q that also selects records which do not contain it.
func (q *Query) AliasNotes() (notes []string) {
	for _, t := range q.Terms {
		word := strings.TrimPrefix(t.Text, "!")
		isAlias := func(s diagnosis.Subject) bool { return !slices.Contains(q.known.withNodesCalled(word), s.Name) }
		called := q.known.subjectsCalled(word)
		if len(called) > 0 && generic.Every(called, isAlias) && !strings.EqualFold(called[0].Name, word) {
			notes = append(notes, fmt.Sprintf(`%s stands for the records %s; to match only this text, write "%s"`,
				word, t.Description, word))
		}
	}
	return notes
}

// The words that other tools have as operators.
var (
	andWords = []string{"AND", "&&"}
	orWords  = []string{"OR", "||", "|"}
	notWords = []string{"NOT"}
)

// OperatorNote returns a warning if a term is an operator of other tools, or else "". Such a filter may well match
// something, but hardly what was meant.
func (q *Query) OperatorNote() string {
	for _, t := range q.Terms {
		var remedy string
		switch {
		case slices.Contains(andWords, t.Text):
			remedy = "leave it out, because every term must match"
		case slices.Contains(orWords, t.Text):
			remedy = `write this|"that text", without spaces around the bar`
		case slices.Contains(notWords, t.Text):
			remedy = "write !word"
		case t.field != nil && strings.Contains(t.Text, "|") && !strings.Contains(t.Text, `"`):
			return "the bar in " + t.Text + ` does not separate values; for that, write key="a"|"b"`
		default:
			continue
		}
		return t.Text + " is treated as text, not as an operator; " + remedy
	}
	return ""
}

// withQuotedValues turns key=a|b and key=a|key=b into key="a"|"b". It returns any other term unchanged.
func withQuotedValues(term string) string {
	m := fieldTermPattern.FindStringSubmatch(term)
	if m == nil || !strings.Contains(term, "|") || strings.Contains(term, `"`) {
		return term
	}
	values := strings.ReplaceAll(m[3], "|"+m[1]+m[2], "|")
	if strings.Contains(values, "=") {
		return term
	}
	return m[1] + m[2] + `"` + strings.ReplaceAll(values, "|", `"|"`) + `"`
}

// withOwnOperators returns a filter in which AND, OR and NOT are replaced by their equivalents.
func withOwnOperators(tokens []token) string {
	var terms []string
	joins, prefix := false, ""
	for _, t := range tokens {
		switch {
		case slices.Contains(andWords, t.raw):
		case slices.Contains(orWords, t.raw):
			joins = len(terms) > 0
		case slices.Contains(notWords, t.raw):
			prefix = "!"
		case joins:
			terms[len(terms)-1] += "|" + t.raw
			joins = false
		default:
			terms = append(terms, prefix+t.raw)
			prefix = ""
		}
	}
	return strings.Join(generic.Map(terms, withQuotedValues), " ")
}
