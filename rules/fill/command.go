package fill

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// Command is like Prose for a shell command. Values come from logs and may be hostile, so each is quoted to remain a
// single word or part of one. An unknown value becomes a required variable, and the shell runs nothing until it is set:
//
//	cluster remove {id|its id}           cluster remove "${MY_ID:?its id}"
//	stop; cp {dir|the directory} /x      : "${MY_DIR:?the directory}" && stop; cp "${MY_DIR}" /x
//
// A value counts as unknown if it cannot be quoted, or does not have the form that is expected in its place.
func Command(command string, value ValueFunc) string {
	var b strings.Builder
	var required []string // variables to check before the first command
	compound := isCompound(WithoutPlaceholders(command))
	quote := byte(0)
	last := 0

	for p := range placeholders(command) {
		b.WriteString(command[last:p.start])
		quote = openQuoteAfter(quote, command[last:p.start])
		last = p.end

		v := value.First(p.Names)
		looksLikeOption := strings.HasPrefix(v, "-") && !InsideWord(b.String())
		switch {
		case v == "" || looksLikeOption || !hasExpectedForm(v, p.Names, command[:p.start]): // ask for it below
		case quote == 0 && ShellQuote(v) != "":
			suffix := wordSuffix().FindString(command[last:])
			b.WriteString(ShellQuote(v + suffix))
			last += len(suffix)
			continue
		case quote != 0 && safeInQuotes(v, command):
			b.WriteString(v)
			continue
		}

		variable, ask := shellVariableForms(p.Names, p.Fallback)
		if compound {
			ask = `"` + ask + `"`
			if !slices.Contains(required, ask) {
				required = append(required, ask)
			}
			ask = variable
		}
		b.WriteString(map[byte]string{0: `"` + ask + `"`, '"': ask, '\'': `'"` + ask + `"'`}[quote])
	}

	filled := emptyQuoteRemover.Replace(strings.TrimSpace(b.String() + command[last:]))
	if len(required) > 0 {
		filled = ": " + strings.Join(required, " ") + " && " + filled
	}
	return filled
}

// wordSuffix matches the text after a value that belongs inside its quotes. PowerShell reads 'a b'.json as a property.
var wordSuffix = textutil.LazyRegexp(`^[\w./-]*`)

// emptyQuoteRemover removes the empty quotes that remain when a quoted word held only a required variable.
var emptyQuoteRemover = strings.NewReplacer(`''"${`, `"${`, `}"''`, `}"`)

// isCompound reports whether command runs more than one program, so that the first could run before the shell notices
// that a variable for the second is unset.
func isCompound(command string) bool {
	quote := byte(0)
	for i := 0; i < len(command); i++ {
		quote = openQuoteAfter(quote, command[i:i+1])
		switch c := command[i]; {
		case quote == '\'': // nothing is special in single quotes
		case c == '\\':
			i++
		case c == '`', strings.HasPrefix(command[i:], "$("):
			return true
		case quote != 0: // double quotes allow a substitution, but no separator
		case c == ';', c == '|', c == '\n':
			return true
		case c == '&' && !strings.HasSuffix(command[:i], ">"): // 2>&1 is not a separator
			return true
		}
	}
	return false
}

// openQuoteAfter returns the quote character that is open after text, or 0. quote is the one that is open before it.
func openQuoteAfter(quote byte, text string) byte {
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\' && quote != '\'':
			i++
		case quote == 0 && (c == '\'' || c == '"'):
			quote = c
		case c == quote:
			quote = 0
		}
	}
	return quote
}

// InsideWord reports whether text appended to before would continue a word. At the start of a word, a value that begins
// with "-" would be taken for an option.
func InsideWord(before string) bool {
	return before != "" && strings.IndexByte(" \t\n'\"", before[len(before)-1]) < 0
}

// shellVariableForms returns the plain and the required form of the shell variable for an unknown value, such as
// ${MY_PEER_ID} and ${MY_PEER_ID:?the id of the peer}. The MY_ prefix avoids variables that the user has already set.
func shellVariableForms(name, words string) (variable, ask string) {
	name, _, _ = strings.Cut(strings.TrimPrefix(name, "."), ",")
	if words == "" {
		head, part, dotted := strings.Cut(variableName(name), ".")
		words = "the " + humanizePlaceholder(head)
		if dotted {
			words = "the " + humanizePlaceholder(part) + " of the " + head
		}
	}

	words = strings.Map(func(r rune) rune {
		if strings.ContainsRune("\"`$\\'!", r) { // special to the shell even inside ${…}
			return -1
		}
		return r
	}, words)

	name = "MY_" + strings.ToUpper(strings.NewReplacer(".", "_", "-", "_").Replace(variableName(name)))
	return "${" + name + "}", "${" + name + ":?" + words + "}"
}

var wordBoundary = textutil.LazyRegexp(`([a-z])-?([A-Z])|([a-z])-([a-z])`)

// humanizePlaceholder turns a placeholder's name into words, such as "router ID" for routerId and "service name" for
// service.
func humanizePlaceholder(name string) string {
	switch name {
	case "service", "identity", "router", "policy", "namespace", "container", "pod", "volume", "share", "type":
		return name + " name"
	}

	words := strings.ToLower(wordBoundary().ReplaceAllString(name, "$1$3 $2$4"))
	if subject, ok := strings.CutSuffix(words, " id"); ok {
		return subject + " ID"
	}
	return words
}
