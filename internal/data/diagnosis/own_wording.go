package diagnosis

import (
	_ "embed"
	"strings"
	"sync"

	"zlog/internal/base/textutil"
)

// ownWordingText lists each place where zlog's own texts have a word that stands like a name, such as "* connection
// refused". A node with that name stays bare there. TestOwnWording derives the list from the pack and the source.
//
//go:embed own_wording.txt
var ownWordingText string

var ownWording = sync.OnceValue(func() map[string]bool {
	phrases := map[string]bool{}
	for line := range strings.Lines(ownWordingText) {
		phrases[strings.TrimSpace(line)] = true
	}
	return phrases
})

// anyWord stands for a neighbor that is no word. A text may be joined to any other there.
const anyWord = "*"

var (
	previousWord = textutil.LazyRegexp(`(?:^|[ (])([A-Za-z]+) $`)
	nextWord     = textutil.LazyRegexp(`^(?: ([A-Za-z]+)|('s))\b`)
)

// neighbors returns the words before and after the name.
func (o nameInText) neighbors() (previous, next string) {
	previous, next = anyWord, anyWord
	if found := previousWord().FindStringSubmatch(o.before); found != nil {
		previous = found[1]
	}
	if found := nextWord().FindStringSubmatch(o.after); found != nil {
		next = found[1] + found[2]
	}
	return previous, next
}

func (o nameInText) between(previous, next string) string {
	return strings.ToLower(previous + " " + o.name + " " + next)
}

// isOwnWording reports whether one of zlog's texts has the name as a word, between the same neighbors.
func (o nameInText) isOwnWording(isNode func(string) bool) bool {
	previous, next := o.neighbors()
	known := ownWording()
	if known[o.between(previous, next)] {
		return true
	}

	mayOpenText := next != anyWord && !followsKind().MatchString(o.before)
	mayEndText := previous != anyWord
	opensText := mayOpenText && known[o.between(anyWord, next)]
	endsText := mayEndText && known[o.between(previous, anyWord)]
	return (opensText || endsText) && !o.isListed(isNode)
}
