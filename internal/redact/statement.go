package redact

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// statement is the parsed format string of an OpenZiti log statement. Its literal text is public; the values of its
// placeholders may be private.
//
//	router already connected id: %s, name: %s
//	└────────── head ───────────┘  └ after ┘
type statement struct {
	head string
	gaps []gap
	size int // number of letters in the literal text
}

// placeholder is a formatting verb in a statement, such as %s.
type gap struct {
	holds byte   // one of the holds constants
	class Class  // class of a private value, inferred from the preceding words
	after string // literal text up to the next placeholder or the end
}

// Kinds of values in a placeholder or field. Each is the letter of its verb in statements.txt.
const (
	holdsPrivate  = 's'
	holdsSecret   = 'p'
	holdsHarmless = 'd'
	holdsReason   = 'v'
)

// statementIndex holds the known log statements, indexed by their first bytes.
type statements struct {
	whole map[string]bool         // statements without placeholders
	long  map[string][]*statement // by the first longPrefixLen bytes
	short map[string][]*statement // by the first shortPrefixLen bytes
	open  []*statement            // statements whose head is too short to index
	words map[string]bool         // all literal words, in lowercase
}

// Key lengths for statementIndex. Few enough statements share a prefix that they can be tried in turn.
const (
	longHead  = 14
	shortHead = 5
)

// minUnindexedLetters is the number of literal letters required in a statement that starts with a placeholder. With
// fewer, it would match other programs' messages.
const leastLetters = 8

// LoadStatements parses a file of log statements, one per line, and returns them as a configuration for New. The format
// is described at the top of pack/redaction/statements.txt.
func Statements(name string, data []byte) (*Config, error) {
	c := &Config{statements: &statements{whole: map[string]bool{}, long: map[string][]*statement{}, short: map[string][]*statement{}, words: map[string]bool{}}}
	n := 0
	for line := range strings.Lines(string(data)) {
		n++
		line = strings.TrimRight(line, "\r\n")
		if line == "" || line[0] == '#' {
			continue
		}
		if err := c.statements.add(line); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, n, err)
		}
	}
	c.statements.sort()
	return c, nil
}

// add parses one line of a statements file and adds it to the index.
func (t *statements) add(line string) error {
	x, constant, from := &statement{}, make([]byte, 0, len(line)), 0
	close := func() {
		if len(x.gaps) == 0 {
			x.head = string(constant)
		} else {
			x.gaps[len(x.gaps)-1].after = string(constant[from:])
		}
		from = len(constant)
	}
	for i := 0; i < len(line); i++ {
		c := line[i]
		if c != '%' && c != '\\' {
			constant = append(constant, c)
			continue
		}
		i++
		switch {
		case i < len(line) && line[i] == c:
			constant = append(constant, c)
		case c == '\\' && i < len(line) && line[i] == 'n':
			constant = append(constant, '\n')
		case c == '%' && i < len(line) && strings.IndexByte("spdv", line[i]) >= 0:
			class := classInGap(string(constant), from, line[i])
			close()
			x.gaps = append(x.gaps, gap{holds: line[i], class: class})
		default:
			return fmt.Errorf("%q: invalid escape; want %%s, %%p, %%d, %%v, %%%%, \\n or \\\\", line)
		}
	}
	close()
	for w := range strings.FieldsFuncSeq(string(constant), func(c rune) bool { return c|0x20 < 'a' || c|0x20 > 'z' }) {
		t.words[strings.ToLower(w)] = true
		x.size += len(w)
	}
	for w := range strings.FieldsFuncSeq(string(constant), func(c rune) bool { return (c|0x20 < 'a' || c|0x20 > 'z') && c != '-' && c != '_' }) {
		t.words[strings.ToLower(w)] = true // compounds such as edge-router are common words too
	}
	for i := len(x.gaps) - 2; i >= 0; i-- { // merge adjacent placeholders
		if x.gaps[i].after == "" {
			next := x.gaps[i+1]
			// the more private kind wins
			if strings.IndexByte("dvsp", next.holds) > strings.IndexByte("dvsp", x.gaps[i].holds) {
				x.gaps[i].holds, x.gaps[i].class = next.holds, next.class
			}
			x.gaps[i].after = next.after
			x.gaps = slices.Delete(x.gaps, i+1, i+2)
		}
	}
	switch {
	case len(x.gaps) == 0:
		t.whole[x.head] = true
	case len(x.head) >= longHead:
		t.long[x.head[:longHead]] = append(t.long[x.head[:longHead]], x)
	case len(x.head) >= shortHead:
		t.short[x.head[:shortHead]] = append(t.short[x.head[:shortHead]], x)
	case x.size >= leastLetters || strings.Contains(string(constant), "}->"): // ch{ctrl}->u{classic}->i{x/y}
		t.open = append(t.open, x)
	}
	return nil
}

// sortBySpecificity orders the candidates for each prefix by most literal text, then by most placeholders.
func (t *statements) sort() {
	most := func(a, b *statement) int { return cmp.Or(b.size-a.size, len(b.gaps)-len(a.gaps)) }
	for _, list := range t.long {
		slices.SortStableFunc(list, most)
	}
	for _, list := range t.short {
		slices.SortStableFunc(list, most)
	}
	slices.SortStableFunc(t.open, most)
}

// find returns the statement that matches all of s, or nil. It appends the start and end of each placeholder's value to
// offsets.
func (t *statements) find(s string, at []int) (*statement, []int) {
	if len(s) >= longHead {
		if x, got := first(t.long[s[:longHead]], s, at); x != nil {
			return x, got
		}
	}
	if len(s) >= shortHead {
		if x, got := first(t.short[s[:shortHead]], s, at); x != nil {
			return x, got
		}
	}
	return first(t.open, s, at)
}

func first(list []*statement, s string, at []int) (*statement, []int) {
	for _, x := range list {
		if got, ok := x.fits(s, at); ok {
			return x, got
		}
	}
	return nil, at
}

// match reports whether the statement matches all of s. If so, it appends the start and end of each placeholder's value
// to offsets.
func (x *statement) fits(s string, at []int) ([]int, bool) {
	if !strings.HasPrefix(s, x.head) {
		return at, false
	}
	pos, from := len(x.head), len(at)
	for i := range x.gaps {
		g, end := &x.gaps[i], len(s)-len(x.gaps[i].after)
		if i < len(x.gaps)-1 {
			n := strings.Index(s[pos:], g.after)
			if n < 0 {
				return at[:from], false
			}
			end = pos + n
		} else if end < pos || s[end:] != g.after || (g.after == "]" || g.after == ")") && strings.Contains(s[pos:end], g.after) {
			return at[:from], false
		}
		at = append(at, pos, end)
		pos = end + len(g.after)
	}
	return at, true
}

// keywordClasses maps a word to the class of the value that follows it in a message.
var wordClasses = map[string]Class{"router": Router, "routers": Router, "er": Router, "service": Service, "services": Service, "identity": Identity, "client": Identity,
	"cn": Identity, "common": Identity, "signer": Name, "user": User, "username": User, "admin": User, "lookup": Host, "host": Host, "hostname": Host, "server": Host, "address": Host, "addr": Host, "endpoint": Host,
	"url": Host, "domain": Host, "proxy": Host, "password": Secret, "passphrase": Secret, "secret": Secret, "token": Secret, "tokens": Secret, "jwt": Secret, "id": ID, "ids": ID,
	"circuit": ID, "session": ID, "link": ID, "terminator": ID, "fingerprint": ID, "sequence": ID, "replyfor": ID, "r": ID, "s": ID, "c": ID, "t": ID, "l": ID, "i": ID,
	"file": Path, "path": Path, "directory": Path, "dir": Path, "folder": Path, "peer": Node, "node": Node, "controller": Node, "email": Email}

// placeholderClass returns the class of a placeholder that follows the literal text, in which the previous placeholder
// is at offset from. If only punctuation or "name" separates the two, the words before the previous one count too.
func classInGap(text string, from int, holds byte) Class {
	if between := strings.Trim(text[from:], " ,:=[]()'\"/"); between == "" || between == "name" {
		return classBefore(text, holds)
	}
	return classBefore(text[from:], holds)
}

// classBefore returns the class of a value that follows text, based on the nearest keyword among the last four words.
func classBefore(text string, holds byte) Class {
	if holds == holdsSecret {
		return Secret
	}
	text = strings.ToLower(text[max(0, len(text)-48):])
	whose := false
	for n := 0; n < 4; n++ {
		end := strings.LastIndexFunc(text, func(c rune) bool { return c >= 'a' && c <= 'z' })
		if end < 0 {
			break
		}
		from := strings.LastIndexFunc(text[:end+1], func(c rune) bool { return c < 'a' || c > 'z' }) + 1
		word := text[from : end+1]
		if c, ok := wordClasses[word]; ok {
			if c == Secret && whose {
				return User // password for …
			}
			return c
		}
		whose = whose || word == "for" || word == "of"
		text = text[:from]
	}
	return Word // no keyword, so the value could be anything
}
