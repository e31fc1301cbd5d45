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
	before after first second last old new other current previous latest final failing working broken full data info
	pod node server startup messages config another`)

// terms stand wherever a name can in zlog's sentences, so only what follows a role, a list or "on" tells them apart.
var terms = strings.Fields(`backup boot both certificate controller default device dial dials disk enrollment host
	identity it login memory network one policy quorum recovery router tunneler zlog`)

func isOrdinary(name string) bool {
	isSmallNumber := isNumber(name) && len(name) < 3
	return len(name) == 1 || isSmallNumber || slices.Contains(ordinaryWords, strings.ToLower(name))
}

func isNumber(name string) bool { return strings.Trim(name, "0123456789") == "" }

const (
	// verbs follow a subject. They cannot be taken for nouns, unlike presentVerbs.
	verbs = `is|was|ha[ds]|can|cannot|could|did|does|may|must|will|would|still|also|never|no longer|now|probably|` +
		`silently|shut|lost|became|began|found|ran|left|sent|took|got|went|kept|keeps|belongs|rejects|refuses|` +
		`authenticates|connects|reconnects|leads|adds|removes|accepts|receives|appears|shows|stays|begins|ends|` +
		`[a-z]{2,}[a-df-z]ed`
	presentVerbs = `logs|runs|hosts|dials|starts|stops|fails|reports|lists|uses|needs|exits|joins|works|restarts`
)

var (
	// A name is no mention of its node inside a longer name or a path, or where a sentence needs a pod, an ID or the
	// name of something else.
	joinsBefore = textutil.LazyRegexp(`(?:[\w./:=@-]|\b(?:[Pp]od|[Cc]ontainer|ID|[Ss]ervice|file|[Ss]teps?) )$`)
	joinsAfter  = textutil.LazyRegexp(`^(?:[\w/@-]|[.:,]\w| \d\d:\d\d(?: UTC|:))`)

	opensSentence = textutil.LazyRegexp(`(?:^|\. )$`)
	followsKind   = textutil.LazyRegexp(`(?:\b(?i:controller|router|tunneler)s?|(?:^|\. )(?:Client|Process)s?) $`)
	opensClause   = textutil.LazyRegexp(`(?:^|[.;:,] |\b(?i:and|but|because|if|once|since|so|until|when|` +
		`whether|while|after|before|(?:check|confirm|ensure|means|shows?|so|suggests|sure|verify) that) )$`)
	startsPredicate = textutil.LazyRegexp(`^(?:'s| (?:` + verbs + `))\b`)
	startsPresent   = textutil.LazyRegexp(`^ (?:` + presentVerbs + `|[a-z]+s (?:the|its|an?|no))\b`)

	opensObject = textutil.LazyRegexp(`(?:\(|\b(?i:by|for|from|of|on|with|between|through|reach|involves|keep|` +
		`adds?|added|remov(?:e|es|ed|ing)|reset|(?:re)?start(?:ing)?|stop|upgrade|rejected|rejects|lost|` +
		`(?:\w*connect\w*|dials?|channels?|links?|heartbeats?|traffic|access) to) )$`)
	endsObject = textutil.LazyRegexp(`^(?:$|[,.:;)]|'s\b| \(| (?:and|again|are|as|at|because|but|fails?|for|from|in|` +
		`on|since|to|were|with|` + verbs + `)\b)`)

	opensIndirectObject = textutil.LazyRegexp(`\bgives? (?:(?:router|tunneler|client) )?$`)
	opensPlace          = textutil.LazyRegexp(`(?:^on|\b[Tt]hen, on|\bincluding those from|\(logged by) $`)
	endsPlace           = textutil.LazyRegexp(`^(?:$|[,.)]| and )`)
	startsWithArticle   = textutil.LazyRegexp(`^ (?:an?|the|no) `)
	followsLog          = textutil.LazyRegexp(`\blogs? (?:of|from) $`)

	// These have a word such as "last" or "2" in its usual sense. The first opens with it, and the others end with it.
	ordinaryOpening = textutil.LazyRegexp(`(?i)^(?:(?:first|last) (?:at|logged|seen|failed|dialed|started|worked)|` +
		`before (?:and after|the)|\d+ (?:of|more|others?|planned|(?:and|to) \d+)|logs failed)\b`)
	ordinaryEnding = textutil.LazyRegexp(`(?i)\b(?:another|` +
		`(?:for|of|with|by) (?:data|startup|events|messages|errors|logs|output)|` +
		`(?:(?:re)?start|stop|keep|removed) (?:first|last|log|timeout|\w+ing)|` +
		`(?:of|by|with|for|lost|keep|adds?) \d+|for good|on (?:failure|restart|success)|` +
		`(?:controller|router|tunneler|rejected) (?:pod|container|config|log)|client and server|\w: node)$`)
	// compoundNoun has a role that only describes the next word, as in "a router restart".
	compoundNoun = textutil.LazyRegexp(`(?i)\b(?:an?|the|any|that|no|its|each|or|after|and) (?:\w+ )?\w+ $`)
	// endsReason is the rest of an error such as "permission denied", which a log may word in any way.
	endsReason = textutil.LazyRegexp(`^ [a-z]+ed(?:$|[.,;:)]| by\b)`)
	// followsLetter is what can follow the name "a", but not the article.
	followsLetter = textutil.LazyRegexp(`^(?:$|[,.:;)]|'s| \(| (?:and|at|for|in|on|to|with|is|was|ha[ds]|can|cannot|` +
		`could|did|does|\w+ (?:the|its|to|at|with|down))\b)`)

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
	if o.isJoined() {
		return false
	}

	isWord := isNumber(o.name) || !strings.ContainsFunc(o.name, func(c rune) bool { return !unicode.IsLetter(c) })
	switch {
	case !isWord:
		return true
	case o.isSentence && opensSentence().MatchString(o.before) && unicode.IsLower([]rune(o.name)[0]):
		return true
	case o.isPlace():
		return true
	}
	return o.standsLikeName(isNode) && (slices.Contains(certificateNames, o.name) || !o.isOwnWording(isNode))
}

// isNoService reports whether a name that a service has too can only be that of the node.
func (o nameInText) isNoService() bool {
	return !o.isJoined() && (followsKind().MatchString(o.before) || o.isPlace())
}

func (o nameInText) isPlace() bool {
	return opensPlace().MatchString(o.before) && endsPlace().MatchString(o.after)
}

func (o nameInText) isJoined() bool {
	return joinsBefore().MatchString(o.before) || joinsAfter().MatchString(o.after)
}

// standsLikeName reports whether a word stands where a sentence could have a name.
func (o nameInText) standsLikeName(isNode func(string) bool) bool {
	switch {
	case slices.Contains(terms, strings.ToLower(o.name)):
		return o.isIndirectObject() || o.isListed(isNode)
	case followsLog().MatchString(o.before) &&
		(endsObject().MatchString(o.after) || startsPresent().MatchString(o.after)):
		return true
	case o.isOrdinaryUse():
		return false
	}
	return o.isSubject() || o.isObject() || o.isIndirectObject() || o.isListed(isNode)
}

// isOrdinaryUse reports whether the word is known to have its usual sense here.
func (o nameInText) isOrdinaryUse() bool {
	isCapitalized := opensSentence().MatchString(o.before) && unicode.IsUpper([]rune(o.name)[0])
	isFirstWord := isCapitalized && isOrdinary(o.name)
	isArticle := o.name == "a" && !followsLetter().MatchString(o.after)
	return isFirstWord || isArticle ||
		ordinaryOpening().MatchString(o.name+o.after) || ordinaryEnding().MatchString(o.before+o.name)
}

func (o nameInText) isSubject() bool {
	if isNumber(o.name) && endsWithItem().MatchString(o.before) { // one of several counts
		return false
	}
	if strings.HasSuffix(o.before, ": ") && endsReason().MatchString(o.after) {
		return false
	}
	hasVerb := startsPredicate().MatchString(o.after) || !isOrdinary(o.name) && startsPresent().MatchString(o.after)
	return hasVerb && (opensClause().MatchString(o.before) || followsKind().MatchString(o.before))
}

func (o nameInText) isObject() bool {
	if isNumber(o.name) && strings.HasSuffix(o.before, "(") && o.after != ")" { // a count
		return false
	}
	mayBeNoun := isOrdinary(o.name) && unicode.IsLower([]rune(o.name)[0]) && len(o.name) > 1
	hasKind := followsKind().MatchString(o.before) && !mayBeNoun && !compoundNoun().MatchString(o.before)
	return (hasKind || opensObject().MatchString(o.before)) && endsObject().MatchString(o.after)
}

// isIndirectObject reports whether the name is used as in "gives tunneler anna an edge router".
func (o nameInText) isIndirectObject() bool {
	return opensIndirectObject().MatchString(o.before) && startsWithArticle().MatchString(o.after)
}

// isListed reports whether the name is next to that of another node in a list.
func (o nameInText) isListed(isNode func(string) bool) bool {
	if next := startsWithItem().FindStringSubmatch(o.after); next != nil && isNode(next[1]) {
		return strings.HasPrefix(o.after, " ") || opensClause().MatchString(o.before) || o.isObject()
	}

	previous := endsWithItem().FindStringSubmatch(o.before)
	if previous == nil || !isNode(previous[1]) {
		return false
	}
	precedesVerb := !isOrdinary(o.name) && startsPresent().MatchString(o.after)
	return endsObject().MatchString(o.after) || startsWithArticle().MatchString(o.after) || precedesVerb
}
