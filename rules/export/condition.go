package export

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/event"
	"zlog/rules"
)

// condition is a boolean expression over the fields of one log line. A nil condition is one that was omitted.
type condition struct {
	join     joinKind
	operands []*condition // exactly one for joinNot
	leaf     *leaf        // set only for joinNone
}

type joinKind uint8

const (
	joinNone joinKind = iota
	joinAll
	joinAny
	joinNot
)

// leaf tests one field of a log line.
type leaf struct {
	field       string   // a dotted path into the JSON record, or wholeLine
	op          rules.Op // never rules.OpNot
	text        string
	texts       []string
	fold        bool   // makes rules.OpIn case-insensitive
	description string // the condition as the rule states it, for messages
}

// The spellings of the numeric comparisons in the target languages.
var (
	comparisonNames   = map[rules.Op]string{rules.OpGreater: "gt", rules.OpLess: "lt"}
	comparisonSymbols = map[rules.Op]string{rules.OpGreater: ">", rules.OpLess: "<"}
	negatedSymbols    = map[rules.Op]string{rules.OpGreater: "<=", rules.OpLess: ">="}
)

// wholeLine is the field name of a leaf that tests the raw line.
const wholeLine = ""

func allOf(of ...*condition) *condition { return combine(joinAll, of) }
func anyOf(of ...*condition) *condition { return combine(joinAny, of) }
func not(c *condition) *condition       { return &condition{join: joinNot, operands: []*condition{c}} }
func leafCondition(l leaf) *condition   { return &condition{leaf: &l} }

// combine joins conditions with j. It flattens nested joins, drops nil and duplicate operands, and returns a single
// operand as is.
func combine(j joinKind, of []*condition) *condition {
	var list []*condition
	for _, c := range of {
		parts := []*condition{c}
		if c == nil {
			continue
		} else if c.join == j {
			parts = c.operands
		}
		for _, p := range parts {
			if !slices.ContainsFunc(list, func(o *condition) bool { return reflect.DeepEqual(o, p) }) {
				list = append(list, p)
			}
		}
	}

	switch len(list) {
	case 0:
		return nil
	case 1:
		return list[0]
	}
	return &condition{join: j, operands: list}
}

// signatureCondition returns the condition that a stored line must meet to match sig.
func signatureCondition(sig *rules.Signature) *condition {
	dumps := slices.ContainsFunc(sig.Samples.Get().Match, rules.DumpStart.MatchString)
	translate := func(alternatives []*rules.Condition, matchesCrash bool) *condition {
		c := anyOf(generic.Map(alternatives, func(t *rules.Condition) *condition {
			return translateAlternative(t, matchesCrash)
		})...)
		text := anyOf(generic.Map(alternatives, translateForPlainText)...)
		if text == nil || !slices.Contains(plainTextPrograms, sig.Program) {
			return c
		}
		if len(sig.When) == 0 && sig.Program == "sdk-c" { // it logs no JSON, and VictoriaLogs limits a query to 16 KiB
			return text
		}
		return anyOf(c, allOf(not(isJSONObject()), text))
	}

	c := translate(sig.Conditions(), dumps)
	if c == nil { // only stack frames identify it, and its exclusions alone would match almost every line
		return nil
	}
	for i := range sig.Unless {
		c = allOf(c, not(translate([]*rules.Condition{&sig.Unless[i]}, false)))
	}
	return c
}

// plainTextPrograms are built on the C SDK, or may be. That SDK cannot log JSON.
var plainTextPrograms = []string{"sdk-c", "edge-tunnel", "desktop-win", "tunneler", "client", "sdk"}

// translateForPlainText translates an alternative for a line that is not JSON. It returns nil if the alternative tests
// more than the message and the source location, which are searched for in the whole line:
//
//	(77)[  120.250]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[0.4/a1B2/Connecting] failed to connect
func translateForPlainText(alternative *rules.Condition) *condition {
	var all []*condition
	for _, f := range alternative.Fields {
		if !slices.Contains([]string{"msg", "text", "file", "func"}, f.Field) {
			return nil
		}
		switch f.Op { // the value does not start the line
		case rules.OpIs, rules.OpPrefix, rules.OpSuffix:
			f.Op = rules.OpContains
		case rules.OpRegex:
			if rest, ok := strings.CutPrefix(f.Text, "^"); ok && f.Field != "text" {
				f.Text = " " + rest
			}
		}
		all = append(all, fieldCondition(&f, wholeLine))
	}
	return allOf(all...)
}

func isJSONObject() *condition {
	return leafCondition(leaf{field: wholeLine, op: rules.OpPrefix, text: "{", description: "the line is an object"})
}

// translateAlternative translates one alternative of a signature. Crash output is not JSON, so the whole line is its
// message. If matchesCrash is set or the alternative itself matches crash output, and it tests only the message, it
// also applies to lines that are not JSON objects.
func translateAlternative(alternative *rules.Condition, matchesCrash bool) *condition {
	var asObject, asDump []*condition
	messageOnly := true
	for i := range alternative.Fields {
		f := &alternative.Fields[i]
		asObject = append(asObject, fieldCondition(f, f.Field))
		switch f.Field {
		case "msg":
			asDump = append(asDump, fieldCondition(f, wholeLine))
			matchesCrash = matchesCrash || rules.DumpStart.MatchString(f.Text)
		case "text":
			asDump = append(asDump, fieldCondition(f, f.Field))
		case "frames":
			asDump = append(asDump, fieldCondition(f, f.Field))
			matchesCrash = true
		default:
			messageOnly = false
		}
	}

	c := allOf(asObject...)
	if !matchesCrash || !messageOnly {
		return c
	}
	line := allOf(append([]*condition{not(isJSONObject())}, asDump...)...)
	if slices.ContainsFunc(alternative.Fields, func(f rules.FieldCondition) bool {
		return f.Field == "frames" || f.Op == rules.OpPrefix && rules.DumpStart.MatchString(f.Text)
	}) {
		return line // JSON records have no frames, and their messages never start like a crash
	}
	return anyOf(c, line)
}

// fieldCondition applies the field test f to field, which is a JSON key or wholeLine.
func fieldCondition(f *rules.FieldCondition, field string) *condition {
	if f.Op == rules.OpNot {
		return not(fieldCondition(f.Not, field))
	}
	l := leaf{field: field, op: f.Op, text: f.Text, texts: f.Texts, description: f.String()}
	switch {
	case f.Op == rules.OpExists && f.Text == "false":
		l.text = "true"
		return not(leafCondition(l))
	case field == "text":
		l.field = wholeLine
	case field == "level":
		return leafCondition(levelLeaf(f))
	case field == "func" || field == "file": // slog nests both under "source"
		inner := l
		inner.field = map[string]string{"func": "source.function", "file": "source.file"}[field]
		return anyOf(leafCondition(l), leafCondition(inner))
	}
	return leafCondition(l)
}

// levelLeaf returns a leaf that matches every spelling of the levels that satisfy f.
func levelLeaf(f *rules.FieldCondition) leaf {
	l := leaf{field: "level", op: rules.OpIn, fold: true, description: f.String()}
	for v := event.LevelTrace; v <= event.LevelPanic; v++ {
		if !f.Holds(&event.Event{Level: v}) {
			continue
		}
		l.texts = append(l.texts, v.String())
		switch v {
		case event.LevelWarning:
			l.texts = append(l.texts, "warn")
		case event.LevelError:
			l.texts = append(l.texts, "err")
		}
	}
	return l
}

// weaken returns c without the leaves for which unsupported returns a reason, and passes each of those to lost.
// positive is false if c is under a negation. An omitted leaf counts as true, or as false under a negation, so the
// result matches at least the same lines. It returns nil if nothing remains.
func (c *condition) weaken(unsupported func(*leaf) string, lost func(*leaf, string), positive bool) *condition {
	if c == nil {
		return nil
	}
	switch c.join {
	case joinNone:
		if why := unsupported(c.leaf); why != "" {
			lost(c.leaf, why)
			return nil
		}
		return c
	case joinNot:
		if inner := c.operands[0].weaken(unsupported, lost, !positive); inner != nil {
			return not(inner)
		}
		return nil
	}

	var list []*condition
	whole := true
	for _, operand := range c.operands {
		if weakened := operand.weaken(unsupported, lost, positive); weakened != nil {
			list = append(list, weakened)
		} else {
			whole = false
		}
	}
	if !whole && (c.join == joinAny) == positive {
		return nil
	}
	return combine(c.join, list)
}

// appendFields appends the JSON keys that c tests to list, skipping duplicates and wholeLine.
func (c *condition) appendFields(list []string) []string {
	if c == nil {
		return list
	}
	if c.leaf != nil {
		for _, f := range []string{c.leaf.field, c.leaf.comparedField()} {
			if f != wholeLine && !slices.Contains(list, f) {
				list = append(list, f)
			}
		}
		return list
	}
	for _, x := range c.operands {
		list = x.appendFields(list)
	}
	return list
}

// lineFilterLiterals returns literals of which one appears in every raw line that satisfies c, or nil if none are
// known. The literals contain only characters that JSON encoders never escape.
func (c *condition) lineFilterLiterals() []string {
	switch c.join {
	case joinNone:
		return c.leaf.lineFilterLiterals()
	case joinAny:
		var list []string
		for _, operand := range c.operands {
			literals := operand.lineFilterLiterals()
			if literals == nil {
				return nil
			}
			list = append(list, literals...)
		}
		slices.Sort(list)
		return slices.Compact(list)
	case joinAll:
		var best []string
		for _, operand := range c.operands {
			literals := operand.lineFilterLiterals()
			if literals != nil && (best == nil || minLen(literals) > minLen(best)) {
				best = literals
			}
		}
		return best
	}
	return nil
}

// minHintLen is the length of the shortest literal that makes a useful line filter.
const minHintLen = 4

func (l *leaf) lineFilterLiterals() []string {
	texts := []string{l.text}
	switch l.op {
	case rules.OpContains, rules.OpIs, rules.OpPrefix, rules.OpSuffix:
	case rules.OpRegex:
		texts = rules.RequiredLiterals(l.text)
	case rules.OpIn:
		texts = l.texts
		if l.fold {
			return nil
		}
	default:
		return nil
	}

	best := ""
	var list []string
	for _, t := range texts {
		run := rules.LongestUnescaped(t)
		if len(run) > len(best) {
			best = run
		}
		if len(run) < minHintLen && l.op != rules.OpRegex {
			return nil
		}
		list = append(list, run)
	}

	if l.op == rules.OpRegex { // all of the literals are required, so the longest is enough
		list = []string{best}
	}
	if len(list) == 0 || minLen(list) < minHintLen {
		return nil
	}
	return list
}

func minLen(texts []string) int {
	n := len(texts[0])
	for _, t := range texts {
		n = min(n, len(t))
	}
	return n
}

// testsWholeLine reports whether any leaf of c tests the raw line.
func (c *condition) testsWholeLine() bool {
	if c.leaf != nil {
		return c.leaf.field == wholeLine
	}
	return slices.ContainsFunc(c.operands, (*condition).testsWholeLine)
}

// comparedField returns the other field in a numeric comparison such as a > $b, or "" if there is none.
func (l *leaf) comparedField() string {
	if name, ok := strings.CutPrefix(l.text, "$"); ok && (l.op == rules.OpGreater || l.op == rules.OpLess) {
		return name
	}
	return ""
}

// testsPresenceOnly reports whether l requires only that its field is present and not empty.
func (l *leaf) testsPresenceOnly() bool {
	return l.op == rules.OpExists || l.op == rules.OpRegex && l.text == nonEmptyPattern
}

// notStoredReason returns why no log store has the field that l tests, or "" if stores have it.
func (l *leaf) notStoredReason() string {
	if l.field == "frames" || l.field == "stack" {
		return "a stack trace spans many lines, which a log store keeps separately"
	}
	if l.comparesWith("{}") {
		return "a log store flattens objects, so an empty one leaves no field"
	}
	return ""
}

// comparesWith reports whether l tests its field for being exactly value, alone or as one of a list.
func (l *leaf) comparesWith(value string) bool {
	if l.op == rules.OpIn {
		return slices.Contains(l.texts, value)
	}
	return l.op == rules.OpIs && l.text == value
}

// indexesArray reports whether the path of l's field contains an array index.
func (l *leaf) indexesArray() bool {
	for part := range strings.SplitSeq(l.field, ".") {
		if _, err := strconv.Atoi(part); err == nil {
			return true
		}
	}
	return false
}
