package tui

import (
	"regexp"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/rules/fill"
)

// A commandWrapper breaks a command into screen rows that a shell reads as the same command, so that they can be
// selected with the mouse and pasted.
//
// A break between words adds a continuation mark, and the next row is indented. A word that is longer than a row is
// split, and its rest starts in the first column, because an indentation would become part of the word:
//
//	   sudo sh -c \
//	     'mkdir -p /opt/openziti/etc/identities && '\
//	'cd /opt/openziti/etc/identities'
type commandWrapper struct {
	margin     int // the column in which a line of the command starts
	w          int // the width of a row, including the margin
	powerShell bool
}

// A commandToken is a character of a command, or several that must stay on one row.
type commandToken struct {
	text   string
	closer byte // closes the innermost quotes or substitution before the token; 0 if there is none
}

// wrap returns the rows of command, each with its margin.
func (c commandWrapper) wrap(command string) []string {
	if strings.Contains(command, "<<") { // a margin would become part of a here-document
		c.margin = 0
	}

	var rows []string
	unclosed := "" // the previous lines, if they end inside quotes
	for line := range strings.Lines(command) {
		line = sanitize(strings.TrimSuffix(line, "\n"))
		margin := strings.Repeat(" ", c.margin)
		if unclosed != "" {
			margin = ""
		}

		tokens, endsQuoted := tokenize(unclosed, line)
		rows = append(rows, c.wrapLine(margin, tokens)...)

		if endsQuoted {
			unclosed += line + "\n"
		} else {
			unclosed = ""
		}
	}
	return rows
}

// wrapLine returns the rows of one line of a command.
func (c commandWrapper) wrapLine(margin string, tokens []commandToken) []string {
	whole := margin + joinTokens(tokens)
	indent := whole[:len(whole)-len(strings.TrimLeft(whole, " "))]
	hanging := strings.Repeat(" ", min(len(indent)+2, c.w/2))
	mark := ` \`
	if c.powerShell {
		mark = " `"
	}

	var rows []string
	for width(margin+joinTokens(tokens)) > c.w {
		fitting := countFittingTokens(tokens, c.w-len(margin)-len(mark))
		space := lastWordBreak(tokens, fitting)
		if space > 0 && !isComment(tokens[space+1]) {
			rows = append(rows, margin+joinTokens(tokens[:space])+mark)
			margin = hanging
			tokens = tokens[space+1:]
			continue
		}
		if space > 0 {
			rows = append(rows, margin+joinTokens(tokens[:space]))
			tokens = tokens[space+1:]
		}
		if start := skipSpaces(tokens); start < len(tokens) && isComment(tokens[start]) {
			return append(rows, c.wrapComment(indent, tokens[start].text)...)
		}
		if c.powerShell && margin != "" { // it cannot continue a word, which may fit without a margin
			margin = ""
			continue
		}

		var head string
		head, tokens = c.splitWord(tokens, fitting)
		rows = append(rows, margin+head)
		margin = ""
	}
	return append(rows, margin+joinTokens(tokens))
}

// splitWord ends a row inside a word, after at most n tokens. It prefers to do so after a space or a slash.
func (c commandWrapper) splitWord(tokens []commandToken, n int) (head string, rest []commandToken) {
	for i := n; i > n/2; i-- {
		if previous := tokens[i-1].text; previous == " " || previous == "/" {
			n = i
			break
		}
	}

	head = joinTokens(tokens[:n])
	rest = tokens[n:]
	switch {
	case c.powerShell || len(rest) == 0:
		return head, rest
	case rest[0].closer == '\'': // a backslash has no meaning inside single quotes
		return head + `'\`, append([]commandToken{{text: "'"}}, rest...)
	}
	return head + `\`, rest
}

// wrapComment returns a comment as rows that are each a comment.
func (c commandWrapper) wrapComment(indent, comment string) []string {
	rows := textutil.WrapVerbatim(strings.TrimLeft(comment, "# "), c.w-len(indent)-len("# "))
	for i := range rows {
		rows[i] = indent + "# " + rows[i]
	}
	return rows
}

// countFittingTokens returns how many tokens fit in w cells. It is at least two, so that every row makes progress even
// if it opens with a repeated quote.
func countFittingTokens(tokens []commandToken, w int) int {
	for i, t := range tokens {
		w -= width(t.text)
		if w < 0 && i >= 2 {
			return i
		}
	}
	return len(tokens)
}

// lastWordBreak returns the index of the last space between two words that follows at most n tokens, or 0 if there is
// none. It separates an option from its value only if half of the row would otherwise stay empty.
func lastWordBreak(tokens []commandToken, n int) int {
	last, preferred := 0, 0
	word := skipSpaces(tokens)
	for i := word; i <= n && i+1 < len(tokens); i++ {
		if tokens[i].text != " " || isQuote(tokens[i].closer) {
			continue
		}

		next := joinTokens(tokens[i+1:])
		isContinuationMark := next == `\` || next == "`"
		followsOption := strings.HasPrefix(tokens[word].text, "-") && !strings.HasPrefix(next, "-")
		word = i + 1
		if isContinuationMark {
			continue
		}

		last = i
		if !followsOption {
			preferred = i
		}
	}
	if preferred > n/2 {
		return preferred
	}
	return last
}

// blankValue matches a value that the reader must replace, such as <router name>.
var blankValue = regexp.MustCompile(`^<[a-z][\w -]{0,20}\w>`)

// tokenize splits a line that follows the lines in before. It also reports whether the line ends inside quotes.
func tokenize(before, line string) (tokens []commandToken, endsQuoted bool) {
	text := before + line + "\n"
	end := len(text) - 1
	next := len(before) // the index of the first byte that no token has
	for i, closer := range fill.Enclosed(text) {
		if i == end {
			return tokens, isQuote(closer)
		}
		if i < next {
			continue
		}

		rest := text[i:end]
		startsWord := i == len(before) || text[i-1] == ' '
		if closer == 0 && rest[0] == '#' && startsWord {
			return append(tokens, commandToken{text: rest}), false
		}

		token := commandToken{text: firstToken(rest, closer), closer: closer}
		tokens = append(tokens, token)
		next = i + len(token.text)
	}
	return tokens, false // the line ends with a continuation mark
}

// firstToken returns the start of text that must stay on one row.
func firstToken(text string, closer byte) string {
	if blank := blankValue.FindString(text); blank != "" {
		return blank
	}

	runes := []rune(text)
	isEscape := text[0] == '\\' && closer != '\''
	isExpansion := strings.HasPrefix(text, "$(") || strings.HasPrefix(text, "${")
	if len(runes) > 1 && (isEscape || isExpansion) {
		return string(runes[:2])
	}
	return string(runes[:1])
}

func isQuote(closer byte) bool { return closer == '"' || closer == '\'' }

// isComment reports whether t is a whole comment. Any other # is a token of its own.
func isComment(t commandToken) bool { return len(t.text) > 1 && t.text[0] == '#' }

// skipSpaces returns the index of the first token that is not a space.
func skipSpaces(tokens []commandToken) int {
	i := 0
	for i < len(tokens) && tokens[i].text == " " {
		i++
	}
	return i
}

func joinTokens(tokens []commandToken) string {
	var b strings.Builder
	for _, t := range tokens {
		b.WriteString(t.text)
	}
	return b.String()
}
