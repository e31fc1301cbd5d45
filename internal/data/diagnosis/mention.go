package diagnosis

import (
	"slices"
	"strings"
	"unicode"

	"zlog/internal/base/textutil"
)

// A node may be called "last" or "2". Such a word refers to it only where a sentence needs a name.

// An OrdinaryWord is a usual name of a log that is also a word of zlog's sentences. It identifies nobody, and redaction
// leaves it in them.
type OrdinaryWord string

var ordinaryWords = strings.Fields(`log logs journal stdin stdout stderr output error errors debug console terminal cli
	status events system kernel docker container app application sdk tunnel edge raft cluster leader follower member
	before after first second last old new other current previous latest final failing working broken full data info`)

func isOrdinary(name string) bool {
	return len(name) == 1 || isNumber(name) && len(name) < 3 || slices.Contains(ordinaryWords, strings.ToLower(name))
}

func isNumber(name string) bool { return strings.Trim(name, "0123456789") == "" }

const (
	// verbs follow a subject. They cannot be taken for nouns, unlike presentVerbs.
	verbs = `is|was|ha[ds]|can|cannot|could|did|does|may|must|will|would|still|also|never|no longer|now|probably|` +
		`silently|shut|lost|became|began|found|ran|left|sent|took|got|went|kept|keeps|belongs|rejects|refuses|` +
		`authenticates|connects|reconnects|leads|adds|removes|accepts|receives|appears|shows|stays|[a-z]{2,}[a-df-z]ed`
	presentVerbs = `logs|runs|hosts|dials|starts|stops|fails|reports|lists|uses|needs|exits|joins|works|restarts`
)

var (
	// A name is no mention of its node inside a longer name or a path, or where a sentence needs a pod, an ID or the
	// name of something else.
	joinsBefore = textutil.LazyRegexp(`(?:[\w./:=@-]|\b(?:[Pp]od|[Cc]ontainer|ID|[Ss]ervice|file|[Ss]teps?) )$`)
	joinsAfter  = textutil.LazyRegexp(`^(?:[\w/@-]|[.:,]\w)`)

	opensSentence = textutil.LazyRegexp(`(?:^|\. )$`)
	followsKind   = textutil.LazyRegexp(`(?:\b(?i:controller|router|tunneler)s?|(?:^|\. )(?:Client|Process)s?) $`)
	opensClause   = textutil.LazyRegexp(`(?:^|[.;:,] |\b(?i:and|but|because|if|once|since|so|that|until|when|` +
		`whether|while|after|before) )$`)
	startsPredicate = textutil.LazyRegexp(`^(?:'s| (?:` + verbs + `))\b`)
	startsPresent   = textutil.LazyRegexp(`^ (?:` + presentVerbs + `)\b`)

	opensObject = textutil.LazyRegexp(`(?:\(|\b(?i:by|for|from|of|on|with|between|through|reach|involves|` +
		`adds?|added|remov(?:e|es|ed|ing)|reset|(?:re)?start(?:ing)?|stop|upgrade|rejected|rejects|lost|` +
		`(?:\w*connect\w*|dials?|channels?|links?|heartbeats?|traffic|access) to) )$`)
	endsObject = textutil.LazyRegexp(`^(?:$|[,.:;)]|'s\b| \(| (?:and|again|are|as|at|because|but|fails?|for|from|in|` +
		`on|since|to|were|with|` + verbs + `)\b)`)

	// These have a word such as "last" or "2" in its usual sense.
	ordinaryUse = textutil.LazyRegexp(`(?i)^(?:(?:first|last) (?:at|logged|seen|failed|dialed|worked|tried|used)|` +
		`before (?:and after|the)|\d+ (?:of|to|more|others?|and \d))\b`)
	ordinaryObject = textutil.LazyRegexp(`(?i)\b(?:(?:of|with|for|by|from|lost) (?:data|output|errors?|logs)|` +
		`(?:re)?start (?:first|last|failing|working)|(?:of|by|with|for|lost) \d+)$`)

	endsWithItem   = textutil.LazyRegexp(`([^\s(]+)(?:,| and| or) $`)
	startsWithItem = textutil.LazyRegexp(`^(?:,| and| or) ([^\s,;)']*[^\s,;)'.:])`)
)

// contextBytes is how much text before a name decides whether it is one.
const contextBytes = 60

// A nameInText is a name with the text around it.
type nameInText struct {
	before, name, after string
	isSentence          bool // the text is capitalized, unless it opens with a name
}

// isMention reports whether the name refers to its node. isNode tells the names of all nodes.
func (o nameInText) isMention(isNode func(string) bool) bool {
	if joinsBefore().MatchString(o.before) || joinsAfter().MatchString(o.after) {
		return false
	}

	isWord := isNumber(o.name) || !strings.ContainsFunc(o.name, func(c rune) bool { return !unicode.IsLetter(c) })
	switch {
	case !isWord:
		return true
	case o.isSentence && opensSentence().MatchString(o.before) && unicode.IsLower([]rune(o.name)[0]):
		return true
	case ordinaryUse().MatchString(o.name+o.after) && !o.isListed(isNode), ordinaryObject().MatchString(o.before + o.name):
		return false
	}
	return o.isSubject() || o.isObject() || o.isListed(isNode)
}

func (o nameInText) isSubject() bool {
	hasVerb := startsPredicate().MatchString(o.after) || !isOrdinary(o.name) && startsPresent().MatchString(o.after)
	return hasVerb && (opensClause().MatchString(o.before) || followsKind().MatchString(o.before))
}

func (o nameInText) isObject() bool {
	if isNumber(o.name) && strings.HasSuffix(o.before, "(") && o.after != ")" { // a count
		return false
	}
	return endsObject().MatchString(o.after) && (opensObject().MatchString(o.before) || followsKind().MatchString(o.before))
}

// isListed reports whether the name is next to that of another node in a list.
func (o nameInText) isListed(isNode func(string) bool) bool {
	if next := startsWithItem().FindStringSubmatch(o.after); next != nil && isNode(next[1]) {
		return strings.HasPrefix(o.after, " ") || opensClause().MatchString(o.before) || o.isObject()
	}

	previous := endsWithItem().FindStringSubmatch(o.before)
	return previous != nil && isNode(previous[1]) && !ordinaryUse().MatchString(o.name+o.after) &&
		(endsObject().MatchString(o.after) || !isOrdinary(o.name) && startsPresent().MatchString(o.after))
}
