package survey

import (
	"strings"

	"zlog/internal/data/event"
	"zlog/rules"
)

// maxCachedTemplates bounds the memory of Types.
const maxCachedTemplates = 20_000

// Types numbers the types of message. The zero value is ready for use. It is not safe for concurrent use.
type Types struct {
	byTemplate map[string]uint32
	byName     map[string]uint32
	names      []string
	key, spare []byte
}

// Of returns the number of the type of e.
func (t *Types) Of(e *event.Event) uint32 {
	t.key = append(append(append(t.key[:0], byte(e.Level)), e.Func...), 0)
	start := len(t.key)
	t.key, t.spare = rules.AppendTemplate(t.key, t.spare, e)
	if n, ok := t.byTemplate[string(t.key)]; ok {
		return n
	}
	if t.byName == nil {
		t.byTemplate, t.byName = map[string]uint32{}, map[string]uint32{}
	} else if len(t.byTemplate) == maxCachedTemplates {
		clear(t.byTemplate)
	}
	name := typeName(e, string(t.key[start:]))
	n, ok := t.byName[name]
	if !ok {
		n = uint32(len(t.names))
		t.byName[name], t.names = n, append(t.names, name)
	}
	t.byTemplate[string(t.key)] = n
	return n
}

// typeName identifies a type of message by its function and first words, and by the end of its error. The rest of a
// message tends to have names, which would make every service a new type.
func typeName(e *event.Event, template string) string {
	const keyWords = 3
	words := strings.Fields(withoutValues(template))
	name := e.Func[strings.LastIndexByte(e.Func, '/')+1:] + " " + strings.Join(words[:min(len(words), keyWords)], " ")
	if e.Level >= event.LevelWarning {
		name += " " + strings.Join(words[max(0, len(words)-keyWords):], " ")
	}
	return name
}

// withoutValues removes what is in square brackets, a word in parentheses, and a word that follows an equals sign.
func withoutValues(text string) string {
	var out strings.Builder
	for {
		i := strings.IndexAny(text, "[(=")
		if i < 0 {
			return out.String() + text
		}
		out.WriteString(text[:i])
		n := valueLength(text[i:])
		if n == 0 {
			out.WriteByte(text[i])
		}
		text = text[i+max(n, 1):]
	}
}

// valueLength returns the length of the value at the start of text, with its delimiters, or 0 if there is none.
func valueLength(text string) int {
	switch text[0] {
	case '[':
		return strings.IndexByte(text, ']') + 1
	case '(':
		if end := strings.IndexAny(text, ") "); end > 0 && text[end] == ')' {
			return end + 1
		}
		return 0
	}
	end := strings.IndexAny(text, " \t\n\f\r[(")
	if end < 0 {
		end = len(text)
	}
	if end == 1 {
		return 0
	}
	return end
}
