package export

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/generic"
	"zlog/rules"
)

// unsupportedInLogsQL returns the reason that VictoriaLogs cannot evaluate l, or "" if it can.
func unsupportedInLogsQL(_ *Options, l *leaf) string {
	if l.indexesArray() {
		return "VictoriaLogs stores an array as a single string"
	}
	return l.notStoredReason()
}

// queryWriter returns a writer for queries separated by blank lines. counted builds the query for a rule that needs a
// count of matches, and lines builds the others. Each query is preceded by # comments with its name and its omitted
// conditions.
func queryWriter(lines, counted func(*Options, *exportedRule) string) writer {
	return func(opts *Options, exported []*exportedRule) ([]byte, error) {
		var b bytes.Buffer
		for i, rule := range exported {
			if i > 0 {
				b.WriteByte('\n')
			}
			for _, line := range append([]string{rule.heading()}, rule.lossComments()...) {
				fmt.Fprintf(&b, "# %s\n", line)
			}
			query := lines
			if rule.needsCount() {
				query = counted
			}
			b.WriteString(query(opts, rule) + "\n")
		}
		return b.Bytes(), nil
	}
}

// heading returns a one-line description of er: its name, severity, confidence and title.
func (er *exportedRule) heading() string {
	how := string(er.severity)
	if er.confidence != "" {
		how += ", " + string(er.confidence)
	}
	return fmt.Sprintf("%s (%s): %s", er.displayName(), how, oneLine(er.title))
}

// lossComments returns one line for each condition that was omitted from er.
func (er *exportedRule) lossComments() []string {
	return generic.Map(
		er.losses,
		func(l Loss) string { return "weakened: without [" + oneLine(l.Condition) + "]: " + l.Why },
	)
}

// needsCount reports whether er requires more than one match or more than one node.
func (er *exportedRule) needsCount() bool { return er.minMatches > 1 || er.minNodes > 1 }

// timeWindow returns how far back t looks: its own time limit, or else the default window.
func (o *Options) timeWindow(t *exportedRule) rules.Span {
	return rules.Span{Duration: cmp.Or(t.window, o.Window)}
}

// logsQL returns a query for the lines that match t: a coarse filter on the raw line, followed by field filters.
//
//	{app=~"ziti.*"} _msg:~"raft heartbeat" | unpack_json fields (msg) | filter msg:~"…"
func (o *Options) logsQL(t *exportedRule) string { return o.logsQLWithin(t, "") }

func (o *Options) logsQLWithin(t *exportedRule, within string) string {
	q := cmp.Or(o.Selector, DefaultSelector) + within
	if hints := t.when.lineFilterLiterals(); hints != nil {
		q += " _msg:" + logsQLPattern(alternation(hints))
	}
	if fields := t.fields(); len(fields) > 0 {
		q += " | unpack_json fields (" + strings.Join(generic.Map(fields, logsQLName), ", ") + ")"
	}
	return q + " | filter " + t.when.logsQL(true)
}

// logsQLCount returns a query that counts the matches of t in a time window that ends now.
func (o *Options) logsQLCount(t *exportedRule) string {
	by := o.groupKeys(t, logsQLName)
	q := o.logsQLWithin(t, " _time:"+o.timeWindow(t).String()) + " | stats "
	if len(by) > 0 {
		q += "by (" + strings.Join(by, ", ") + ") "
	}
	q += "count() as matches"
	if t.minNodes > 1 {
		q += ", count_uniq(" + logsQLName(o.Node) + ") as nodes"
	}
	q += " | filter matches:>=" + strconv.Itoa(t.minMatches)
	if t.minNodes > 1 {
		q += " nodes:>=" + strconv.Itoa(t.minNodes)
	}
	return q
}

// fields returns the JSON keys that er tests or groups by.
func (er *exportedRule) fields() []string {
	fields := er.when.appendFields(nil)
	for _, f := range er.groupBy {
		if !slices.Contains(fields, f) {
			fields = append(fields, f)
		}
	}
	return fields
}

// alternation returns a Go regular expression that matches any of the literal texts.
func alternation(texts []string) string {
	return strings.Join(generic.Map(texts, regexp.QuoteMeta), "|")
}

func (c *condition) logsQL(outer bool) string {
	if c.leaf != nil {
		return c.leaf.logsQL()
	}
	if c.join == joinNot {
		return "!(" + c.operands[0].logsQL(true) + ")"
	}
	list := generic.Map(c.operands, func(x *condition) string { return x.logsQL(false) })
	if c.join == joinAll {
		text := strings.Join(list, " ")
		if outer {
			return text
		}
		return "(" + text + ")"
	}
	return "(" + strings.Join(list, " or ") + ")"
}

// numberPattern matches the field values that are treated as numbers.
const numberPattern = `^[+-]?[0-9]*\.?[0-9]+([eE][+-]?[0-9]+)?$`

// logsQL returns l as a LogsQL filter. Substrings are matched with regular expressions, because a phrase filter matches
// only whole words.
func (l *leaf) logsQL() string {
	name := "_msg"
	if l.field != wholeLine {
		name = logsQLName(l.field)
	}
	if l.testsPresenceOnly() {
		return name + ":*"
	}

	switch l.op {
	case rules.OpContains:
		return name + ":" + logsQLPattern(regexp.QuoteMeta(l.text))
	case rules.OpIs:
		return name + ":=" + quoteLiteral(l.text)
	case rules.OpPrefix:
		return name + ":=" + quoteLiteral(l.text) + "*"
	case rules.OpSuffix:
		return name + ":" + logsQLPattern(regexp.QuoteMeta(l.text)+"$")
	case rules.OpRegex:
		return name + ":" + logsQLPattern(l.text)
	case rules.OpIn:
		if l.fold {
			return name + ":" + logsQLPattern("(?i)^("+alternation(l.texts)+")$")
		}
		return name + ":in(" + strings.Join(generic.Map(l.texts, quoteLiteral), ", ") + ")"
	}

	number := name + ":" + logsQLPattern(numberPattern) + " "
	if other := l.comparedField(); other != "" {
		a, b := name, logsQLName(other)
		number += b + ":" + logsQLPattern(numberPattern) + " "
		if l.op == rules.OpGreater {
			a, b = b, a
		}
		return "(" + number + a + ":lt_field(" + b + "))"
	}
	return "(" + number + name + ":" + comparisonSymbols[l.op] + l.text + ")"
}

func logsQLPattern(p string) string { return "~" + quoteLiteral(p) }

// quoteLiteral returns s as a string literal for LogsQL and LogQL, which both follow Go's syntax. It uses backquotes if
// that avoids escapes.
func quoteLiteral(s string) string {
	quoted := strconv.Quote(s)
	if strconv.CanBackquote(s) && len(quoted) > len(s)+2 {
		return "`" + s + "`"
	}
	return quoted
}

var plainName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_.]*$`)

// logsQLName returns a field name, quoted if it is a keyword or contains special characters.
func logsQLName(s string) string {
	switch strings.ToLower(s) {
	case "and", "or", "not", "in", "by", "as", "if", "options":
		return strconv.Quote(s)
	}
	if plainName.MatchString(s) {
		return s
	}
	return strconv.Quote(s)
}
