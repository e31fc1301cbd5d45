package export

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"zlog/internal/base/generic"
	"zlog/rules"
)

// unsupportedInLogQL returns the reason that Loki cannot evaluate l, or "" if it can.
func unsupportedInLogQL(_ *Options, l *leaf) string {
	if l.comparedField() != "" {
		return "LogQL cannot compare two fields"
	}
	return l.notStoredReason()
}

// logQL returns a query for the lines that match t: a coarse line filter, followed by label filters on the extracted
// fields. Parse errors for lines that are not JSON are dropped.
//
//	{app=~"ziti.*"} |= "raft heartbeat" | json msg="msg" | drop __error__, __error_details__ | msg=~`…`
func (o *Options) logQL(t *exportedRule) string {
	q := cmp.Or(o.Selector, DefaultSelector)
	if hints := t.when.lineFilterLiterals(); hints != nil {
		q += " |= " + strings.Join(generic.Map(hints, quoteLiteral), " or ")
	}
	if fields := t.fields(); len(fields) > 0 {
		label := func(f string) string { return logQLName(f) + "=" + strconv.Quote(logQLPath(f)) }
		q += " | json " + strings.Join(generic.Map(fields, label), ", ") + " | drop __error__, __error_details__"
	}
	if t.when.testsWholeLine() {
		q += " | label_format " + logQLLineLabel + "=`{{ __line__ }}`"
	}
	return q + " | " + t.when.logQL(false)
}

// logQLLineLabel is the label that holds the raw line, for conditions on wholeLine.
const logQLLineLabel = "line"

// logQLCount returns a metric query that counts the matches of t within its time window.
func (o *Options) logQLCount(t *exportedRule) string {
	by := o.groupKeys(t, logQLName)
	group := ""
	if len(by) > 0 {
		group = " by (" + strings.Join(by, ", ") + ")"
	}

	count := "(count_over_time(" + o.logQL(t) + " [" + o.timeWindow(t).String() + "]))"
	q := "sum" + group + " " + count + " >= " + strconv.Itoa(t.minMatches)
	if t.minNodes > 1 {
		byNode := strings.Join(append([]string{logQLName(o.Node)}, by...), ", ")
		q = fmt.Sprintf("(%s) and (count%s (sum by (%s) %s > 0) >= %d)", q, group, byNode, count, t.minNodes)
	}
	return q
}

// logQL returns c as a label filter, negated if not is set. LogQL has no general negation, so it is pushed down to the
// comparisons.
func (c *condition) logQL(not bool) string {
	if c.leaf != nil {
		return c.leaf.logQL(not)
	}
	if c.join == joinNot {
		return c.operands[0].logQL(!not)
	}
	word := " or "
	if (c.join == joinAll) != not {
		word = " and "
	}
	return "(" + strings.Join(generic.Map(c.operands, func(x *condition) string { return x.logQL(not) }), word) + ")"
}

// logQL returns l as a label comparison, negated if not is set. Loki treats a missing label as empty, and its regular
// expressions must match the whole value.
func (l *leaf) logQL(not bool) string {
	name := logQLLineLabel
	if l.field != wholeLine {
		name = logQLName(l.field)
	}

	equal, like := "=", "=~"
	if not {
		equal, like = "!=", "!~"
	}
	if l.testsPresenceOnly() {
		return name + map[bool]string{false: "!=", true: "="}[not] + `""`
	}
	const anyPrefix = `(?s).*`

	switch l.op {
	case rules.OpContains:
		return name + like + quoteLiteral(anyPrefix+regexp.QuoteMeta(l.text)+".*")
	case rules.OpIs:
		return name + equal + quoteLiteral(l.text)
	case rules.OpPrefix:
		return name + like + quoteLiteral("(?s)"+regexp.QuoteMeta(l.text)+".*")
	case rules.OpSuffix:
		return name + like + quoteLiteral(anyPrefix+regexp.QuoteMeta(l.text))
	case rules.OpRegex:
		return name + like + quoteLiteral("(?s:.*)(?:"+l.text+")(?s:.*)")
	case rules.OpIn:
		if l.fold {
			return name + like + quoteLiteral("(?i)"+alternation(l.texts))
		}
		return name + like + quoteLiteral(alternation(l.texts))
	}

	number := quoteLiteral(strings.Trim(numberPattern, "^$"))
	if not {
		return "(" + name + "!~" + number + " or " + name + negatedSymbols[l.op] + l.text + ")"
	}
	return "(" + name + "=~" + number + " and " + name + comparisonSymbols[l.op] + l.text + ")"
}

var invalidLabelChar = regexp.MustCompile(`[^A-Za-z0-9_]`)

// logQLName converts a field name to a label name: peer.ID becomes peer_ID.
func logQLName(field string) string {
	name := invalidLabelChar.ReplaceAllString(field, "_")
	if name[0] >= '0' && name[0] <= '9' {
		name = "_" + name
	}
	return name
}

// logQLPath converts a field name to a JSON path: peers.0.id becomes peers[0].id, and last-index becomes
// ["last-index"].
func logQLPath(field string) string {
	path := ""
	for part := range strings.SplitSeq(field, ".") {
		_, err := strconv.Atoi(part)
		switch {
		case err == nil && path != "":
			path += "[" + part + "]"
		case invalidLabelChar.MatchString(part):
			path += "[" + strconv.Quote(part) + "]"
		case path == "":
			path = part
		default:
			path += "." + part
		}
	}
	return path
}
