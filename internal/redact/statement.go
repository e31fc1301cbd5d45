package redact

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// statement is the text of a log statement of OpenZiti's: constant words, which are public, and gaps, in which stands what varies.
//
//	router already connected id: %s, name: %s
//	└────── head ───────────────┘ └─after─┘
type statement struct {
	head string
	gaps []gap
	size int // letters of the constant words
}

// gap is one place of a statement in which something varies.
type gap struct {
	holds byte   // what the data file says: one of the letters below
	class Class  // of what is private in it, as the words before it say
	after string // the constant words up to the next gap or the end
}

// What a gap holds.
const (
	holdsPrivate  = 's'
	holdsSecret   = 'p'
	holdsHarmless = 'd'
	holdsReason   = 'v'
)

// statements are the texts that are known, found by their beginning.
type statements struct {
	whole map[string]bool         // those without a gap
	long  map[string][]*statement // by the first longHead bytes
	short map[string][]*statement // by the first shortHead bytes
	open  []*statement            // those that begin with a gap, or nearly so
	words map[string]bool         // all of their constant words, in lower case
}

// The statements that begin alike are few enough to be tried one after the other.
const (
	longHead  = 14
	shortHead = 5
)

// leastLetters is how many letters a statement needs that begins with a gap: fewer fit texts that are another program's.
const leastLetters = 8

// Statements reads the texts of statements, one a line; the file's head says how gaps are written. It gives a configuration for New.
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

// add reads one text.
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
		t.words[strings.ToLower(w)] = true // edge-router; who names something so has it replaced where it is named only
	}
	for i := len(x.gaps) - 2; i >= 0; i-- { // two gaps without a word between them are one
		if x.gaps[i].after == "" {
			next := x.gaps[i+1]
			if strings.IndexByte("dvsp", next.holds) > strings.IndexByte("dvsp", x.gaps[i].holds) { // the more private one counts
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

// sort puts the texts that say most first, and of those the ones with more gaps.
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

// find gives the statement that covers all of a text, and where its gaps begin and end, which it adds to at.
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

// fits says whether the statement covers all of a text.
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

// wordClasses say what stands behind a word.
var wordClasses = map[string]Class{"router": Router, "routers": Router, "er": Router, "service": Service, "services": Service, "identity": Identity, "client": Identity,
	"cn": Identity, "common": Identity, "signer": Name, "user": User, "username": User, "admin": User, "lookup": Host, "host": Host, "hostname": Host, "server": Host, "address": Host, "addr": Host, "endpoint": Host,
	"url": Host, "domain": Host, "proxy": Host, "password": Secret, "passphrase": Secret, "secret": Secret, "token": Secret, "tokens": Secret, "jwt": Secret, "id": ID, "ids": ID,
	"circuit": ID, "session": ID, "link": ID, "terminator": ID, "fingerprint": ID, "sequence": ID, "replyfor": ID, "r": ID, "s": ID, "c": ID, "t": ID, "l": ID, "i": ID,
	"file": Path, "path": Path, "directory": Path, "dir": Path, "folder": Path, "peer": Node, "node": Node, "controller": Node, "email": Email}

// classInGap gives the class of what stands behind a text whose last gap was at from. If nothing but "name" stands between the two, what is
// before the last one tells whose.
func classInGap(text string, from int, holds byte) Class {
	if between := strings.Trim(text[from:], " ,:=[]()'\"/"); between == "" || between == "name" {
		return classBefore(text, holds)
	}
	return classBefore(text[from:], holds)
}

// classBefore gives the class of what stands in a gap by the last word before it that tells one.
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
	return Word // it may be anything: creating, link
}
