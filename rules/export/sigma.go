package export

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"zlog/rules"

	"go.yaml.in/yaml/v3"
)

// The output follows version 2.1 of the Sigma specification (https://github.com/SigmaHQ/sigma-specification). Matching
// is case-sensitive, as in zlog. The field "message" holds the raw line.

// unsupportedInSigma returns the reason that Sigma cannot express l, or "" if it can.
func canSigma(_ *Options, l *leaf) string {
	switch {
	case l.other() != "":
		return "Sigma cannot compare two numeric fields"
	case l.element():
		return "Sigma cannot select array elements"
	case l.op == rules.OpRegex:
		if _, err := sigmaPattern.pattern(l.text); err != nil {
			return err.Error()
		}
	}
	return l.tooDeep()
}

// sigmaIDPrefix is prepended to a rule's name to derive its UUID.
const sigmaName = "zlog/rules/"

// writeSigma writes one YAML document per rule. The rules that a correlation refers to precede it, and each appears
// once.
func writeSigma(e *Options, ts []*traveller) ([]byte, error) {
	var docs []*yaml.Node
	done := map[string]bool{}
	for _, t := range ts {
		if t.kind == "signature" {
			done[t.name()] = true
		}
	}
	for _, t := range ts {
		if !t.often() && t.then == nil {
			docs = append(docs, detection(t, true))
			continue
		}
		var rules []string
		for one := t; one != nil; one = one.then {
			step := []string{}
			for _, p := range one.parts {
				b := fromSignature(p.sig)
				name := b.name()
				if p.extra || len(t.losses) > 0 {
					b.id, b.when = t.id+"-"+strconv.Itoa(t.way)+"-"+p.sig.ID, p.when
					name = b.name()
				}
				if !done[name] {
					done[name] = true
					docs = append(docs, detection(b, false))
				}
				step = append(step, name)
			}
			if t.then != nil && len(step) > 1 { // a step with several signatures needs one combined rule
				b := fromSignature(one.parts[0].sig)
				b.id, b.title, b.when = fmt.Sprintf("%s-%d-step-%d", t.id, t.way, len(rules)+1), "A step of "+t.title, one.when
				docs = append(docs[:len(docs)-len(step)], detection(b, false))
				step = []string{b.name()}
			}
			rules = append(rules, step...)
		}
		docs = append(docs, e.correlation(t, rules))
	}
	return documents(docs...)
}

// uuidFromName returns a name-based UUID (RFC 9562, version 8).
func uuid(name string) string {
	h := sha256.Sum256([]byte(name))
	h[6], h[8] = h[6]&0x0f|0x80, h[8]&0x3f|0x80
	return fmt.Sprintf("%x-%x-%x-%x-%x", h[:4], h[4:6], h[6:8], h[8:10], h[10:16])
}

var sigmaLevels = map[string]string{"info": "informational", "warning": "medium", "error": "high", "critical": "critical"}

// sigmaMetadata returns the metadata that precedes a rule's conditions. full is false for a rule that only a
// correlation uses, which has no description.
func about(t *traveller, named, full bool) *yaml.Node {
	title := []rune(oneLine(t.title))
	n := mapped("title", str(string(title[:min(len(title), 256)])), "id", str(uuid(sigmaName+t.name())))
	if named {
		pair(n, "name", str(t.name()))
	}
	if full {
		pair(n, "status", str("test"))
		pair(n, "description", str(t.cause))
		if len(t.links) > 0 {
			pair(n, "references", strs(slices.Compact(slices.Sorted(slices.Values(t.links)))))
		}
	}
	n.HeadComment = strings.Join(t.remarks(), "\n")
	return n
}

// addSigmaTrailer adds the keys that follow a rule's conditions to n: false positives, level and remedy.
func ending(n *yaml.Node, t *traveller) {
	if len(t.normal) > 1 {
		pair(n, "falsepositives", strs([]string{t.normal}))
	}
	pair(n, "level", str(sigmaLevels[string(t.severity)]))
	pair(n, "remedy", str(t.remedy))
}

// sigmaDetection returns a Sigma detection rule, which matches a single line.
func detection(t *traveller, full bool) *yaml.Node {
	n := about(t, true, full)
	pair(n, "logsource", mapped("product", str("openziti"), "service", str("controller"),
		"definition", str("Controller logs in JSON, with each key as a field and the raw line in message.")))
	d := &searches{node: mapped()}
	condition := d.say(t.when, true)
	pair(d.node, "condition", str(condition))
	pair(n, "detection", d.node)
	if full {
		ending(n, t)
	}
	return n
}

// sigmaCorrelation returns a Sigma correlation rule that counts or orders the matches of the named rules.
func (e *Options) correlation(t *traveller, rules []string) *yaml.Node {
	n := about(t, false, true)
	group := e.by(t, func(f string) string { return f })
	c := mapped("type", str("event_count"), "rules", strs(rules), "group-by", strs(group), "timespan", str(sigmaSpan(e, t)))
	switch {
	case t.then != nil:
		c.Content[1].SetString("temporal_ordered")
	case t.nodes > 1:
		c.Content[1].SetString("value_count")
		pair(c, "condition", mapped("field", str(e.Node), "gte", number(t.nodes)))
	default:
		pair(c, "condition", mapped("gte", number(t.times)))
	}
	pair(n, "correlation", c)
	ending(n, t)
	return n
}

func number(i int) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: strconv.Itoa(i)}
}

// sigmaTimespan returns the time window of t as a number with a single unit, such as 90s.
func sigmaSpan(e *Options, t *traveller) string {
	d := e.span(t).Duration
	if t.then != nil {
		d = t.then.in
	}
	s := int(d.Seconds())
	for _, u := range []struct {
		size int
		name string
	}{{86400, "d"}, {3600, "h"}, {60, "m"}} {
		if s%u.size == 0 && s > 0 {
			return strconv.Itoa(s/u.size) + u.name
		}
	}
	return strconv.Itoa(max(s, 1)) + "s"
}

// sigmaSelections collects the named selections of a detection rule.
type searches struct {
	node *yaml.Node
	n    int
}

func (d *searches) add(what *yaml.Node) string {
	d.n++
	name := "selection_" + strconv.Itoa(d.n)
	pair(d.node, name, what)
	return name
}

// addCondition adds the leaves of c as selections and returns the Sigma condition expression that combines them.
func (d *searches) say(c *condition, outer bool) string {
	switch {
	case c.leaf != nil:
		k, v := sigmaTest(c.leaf)
		return d.add(mapped(k, v))
	case c.join == joinNot:
		return "not " + d.say(c.of[0], false)
	}
	var words []string
	leaves := mapped()
	lists := list()
	for _, x := range c.of {
		if x.leaf == nil {
			continue
		}
		k, v := sigmaTest(x.leaf)
		if c.join == joinSome {
			lists.Content = append(lists.Content, mapped(k, v))
		} else if !slices.ContainsFunc(leaves.Content, func(n *yaml.Node) bool { return n.Value == k }) {
			pair(leaves, k, v)
		} else {
			words = append(words, d.add(mapped(k, v)))
		}
	}
	switch len(lists.Content) {
	case 0:
	case 1:
		words = append(words, d.add(lists.Content[0]))
	default:
		words = append(words, d.add(lists))
	}
	if len(leaves.Content) > 0 {
		words = append([]string{d.add(leaves)}, words...)
	}
	for _, x := range c.of {
		if x.leaf == nil {
			words = append(words, d.say(x, false))
		}
	}
	text := strings.Join(words, map[join]string{joinAll: " and ", joinSome: " or "}[c.join])
	if outer || len(words) == 1 {
		return text
	}
	return "(" + text + ")"
}

// sigmaLeaf returns the key, which is a field name with modifiers, and the value that express l.
func sigmaTest(l *leaf) (string, *yaml.Node) {
	name := "message"
	if l.field != wholeLine {
		name = l.field
	}
	switch l.op {
	case rules.OpContains:
		return name + "|contains|cased", str(sigmaText(l.text))
	case rules.OpIs:
		return name + "|cased", str(sigmaText(l.text))
	case rules.OpPrefix:
		return name + "|startswith|cased", str(sigmaText(l.text))
	case rules.OpSuffix:
		return name + "|endswith|cased", str(sigmaText(l.text))
	case rules.OpRegex:
		p, _ := sigmaPattern.pattern(l.text) // validated by unsupportedInSigma
		n := str(p)
		if strings.ContainsFunc(p, unicode.IsControl) {
			n.Style = yaml.DoubleQuotedStyle // a block scalar would not escape them
		}
		return name + "|re", n
	case rules.OpIn:
		if l.fold {
			return name, strs(each(l.texts, sigmaText))
		}
		return name + "|cased", strs(each(l.texts, sigmaText))
	case rules.OpExists:
		return name + "|exists", &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true"}
	}
	tag := "!!float"
	if _, err := strconv.Atoi(l.text); err == nil {
		tag = "!!int"
	}
	return name + "|" + map[rules.Op]string{rules.OpGreater: "gt", rules.OpLess: "lt"}[l.op], &yaml.Node{Kind: yaml.ScalarNode, Tag: tag, Value: l.text}
}

// escapeSigma escapes the wildcards * and ?, and any backslash that could be read as an escape.
func sigmaText(s string) string {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c == '*' || c == '?':
			b.WriteByte('\\')
		case c == '\\' && (i+1 == len(s) || strings.IndexByte(`*?\`, s[i+1]) >= 0):
			b.WriteByte('\\')
		}
		b.WriteByte(s[i])
	}
	return b.String()
}
