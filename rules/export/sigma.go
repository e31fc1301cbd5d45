package export

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/generic"
	"zlog/internal/base/yamlout"
	"zlog/rules"
)

// The output follows version 2.1 of the Sigma specification (https://github.com/SigmaHQ/sigma-specification). Matching
// is case-sensitive, as in zlog. The field "message" holds the raw line.

// unsupportedInSigma returns the reason that Sigma cannot express l, or "" if it can.
func unsupportedInSigma(_ *Options, l *leaf) string {
	switch {
	case l.comparedField() != "":
		return "Sigma cannot compare two numeric fields"
	case l.indexesArray():
		return "Sigma cannot select array elements"
	case l.op == rules.OpRegex:
		if _, err := sigmaRegexp.translate(l.text); err != nil {
			return err.Error()
		}
	}
	return l.notStoredReason()
}

// sigmaIDPrefix is prepended to a rule's name to derive its UUID.
const sigmaIDPrefix = "zlog/rules/"

// writeSigma writes one YAML document per rule. The rules that a correlation refers to precede it, and each appears
// once.
func writeSigma(opts *Options, exported []*exportedRule) ([]byte, error) {
	var docs []*yaml.Node
	written := map[string]bool{}
	for _, rule := range exported {
		if rule.kind == "signature" {
			written[rule.name()] = true
		}
	}

	for _, rule := range exported {
		if !rule.needsCount() && rule.followedBy == nil {
			docs = append(docs, sigmaDetection(rule, true))
			continue
		}

		var rules []string
		for stage := rule; stage != nil; stage = stage.followedBy {
			if rule.followedBy != nil && len(stage.parts) > 1 { // each step of a sequence must be one rule
				base := fromSignature(stage.parts[0].sig)
				base.id = fmt.Sprintf("%s-%d-step-%d", rule.id, rule.variant, len(rules)+1)
				base.title = "A step of " + rule.title
				base.when = stage.when
				base.parts = stage.parts
				docs = append(docs, sigmaDetection(base, false))
				rules = append(rules, base.name())
				continue
			}

			for _, p := range stage.parts {
				base := fromSignature(p.sig)
				name := base.name()
				if p.extra || len(rule.losses) > 0 {
					base.id = rule.id + "-" + strconv.Itoa(rule.variant) + "-" + p.sig.ID
					base.when = p.when
					name = base.name()
				}
				if !written[name] {
					written[name] = true
					docs = append(docs, sigmaDetection(base, false))
				}
				rules = append(rules, name)
			}
		}
		docs = append(docs, opts.sigmaCorrelation(rule, rules))
	}
	return yamlout.Encode(docs...)
}

// uuidFromName returns a name-based UUID (RFC 9562, version 8).
func uuidFromName(name string) string {
	h := sha256.Sum256([]byte(name))
	h[6] = h[6]&0x0f | 0x80
	h[8] = h[8]&0x3f | 0x80
	return fmt.Sprintf("%x-%x-%x-%x-%x", h[:4], h[4:6], h[6:8], h[8:10], h[10:16])
}

var sigmaLevels = map[string]string{
	"info":     "informational",
	"warning":  "medium",
	"error":    "high",
	"critical": "critical",
}

// sigmaMetadata returns the metadata that precedes a rule's conditions. full is false for a rule that only a
// correlation uses, which has no description.
func sigmaMetadata(t *exportedRule, named, full bool) *yaml.Node {
	title := []rune(oneLine(t.title))
	n := yamlMap(
		"title", yamlString(string(title[:min(len(title), 256)])),
		"id", yamlString(uuidFromName(sigmaIDPrefix+t.name())),
	)
	if named {
		addPair(n, "name", yamlString(t.name()))
	}
	if full {
		addPair(n, "status", yamlString("test"))
		addPair(n, "description", yamlString(t.cause))
		if len(t.links) > 0 {
			addPair(n, "references", yamlStrings(slices.Compact(slices.Sorted(slices.Values(t.links)))))
		}
	}
	n.HeadComment = strings.Join(t.lossComments(), "\n")
	return n
}

// addSigmaTrailer adds the keys that follow a rule's conditions to n: false positives, level and remedy.
func addSigmaTrailer(n *yaml.Node, t *exportedRule) {
	if len(t.harmlessWhen) > 1 {
		addPair(n, "falsepositives", yamlStrings([]string{t.harmlessWhen}))
	}
	addPair(n, "level", yamlString(sigmaLevels[string(t.severity)]))
	addPair(n, "remedy", yamlString(t.remedy))
}

// sigmaDetection returns a Sigma detection rule, which matches a single line.
func sigmaDetection(t *exportedRule, full bool) *yaml.Node {
	n := sigmaMetadata(t, true, full)
	addPair(n, "logsource", sigmaLogSource(t.parts))

	d := &sigmaSelections{node: yamlMap()}
	condition := d.addCondition(t.when, true)
	addPair(d.node, "condition", yamlString(condition))
	addPair(n, "detection", d.node)
	if full {
		addSigmaTrailer(n, t)
	}
	return n
}

// sigmaServices are the programs that have a log of their own. The lines of any other, such as an SDK or the tunneler
// that routers embed, appear in the logs of several programs.
var sigmaServices = []string{"controller", "router", "edge-tunnel", "desktop-win", "zrok", "cli"}

// sigmaLogSource returns the logsource of a rule that consists of parts. A backend may search only the logs of the
// service, so there is none unless all parts are from the same program.
func sigmaLogSource(parts []signaturePart) *yaml.Node {
	programs := slices.Compact(generic.Map(parts, func(p signaturePart) string {
		return cmp.Or(p.sig.Program, "controller") // the rules about Raft name none, and users select them by service
	}))

	source := yamlMap("product", yamlString("openziti"))
	if len(programs) == 1 && slices.Contains(sigmaServices, programs[0]) {
		addPair(source, "service", yamlString(programs[0]))
	}
	addPair(source, "definition", yamlString("OpenZiti logs, with each key as a field and the raw line in message."))
	return source
}

// sigmaCorrelation returns a Sigma correlation rule that counts or orders the matches of the named rules.
func (o *Options) sigmaCorrelation(t *exportedRule, rules []string) *yaml.Node {
	n := sigmaMetadata(t, false, true)
	group := o.groupKeys(t, func(f string) string { return f })
	c := yamlMap(
		"type", yamlString("event_count"),
		"rules", yamlStrings(rules),
		"group-by", yamlStrings(group),
		"timespan", yamlString(sigmaTimespan(o, t)),
	)

	switch {
	case t.followedBy != nil:
		c.Content[1].SetString("temporal_ordered")
	case t.minNodes > 1:
		c.Content[1].SetString("value_count")
		addPair(c, "condition", yamlMap("field", yamlString(o.Node), "gte", yamlInt(t.minNodes)))
	default:
		addPair(c, "condition", yamlMap("gte", yamlInt(t.minMatches)))
	}

	addPair(n, "correlation", c)
	addSigmaTrailer(n, t)
	return n
}

func yamlInt(i int) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: strconv.Itoa(i)}
}

// sigmaTimespan returns the time window of t as a number with a single unit, such as 90s.
func sigmaTimespan(opts *Options, t *exportedRule) string {
	d := opts.timeWindow(t).Duration
	if t.followedBy != nil {
		d = t.followedBy.window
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
type sigmaSelections struct {
	node *yaml.Node
	n    int
}

func (s *sigmaSelections) add(what *yaml.Node) string {
	s.n++
	name := "selection_" + strconv.Itoa(s.n)
	addPair(s.node, name, what)
	return name
}

// addCondition adds the leaves of c as selections and returns the Sigma condition expression that combines them.
func (s *sigmaSelections) addCondition(c *condition, outer bool) string {
	switch {
	case c.leaf != nil:
		k, v := sigmaLeaf(c.leaf)
		return s.add(yamlMap(k, v))
	case c.join == joinNot:
		return "not " + s.addCondition(c.operands[0], false)
	}

	var words []string
	leaves := yamlMap()
	lists := yamlList()
	for _, operand := range c.operands {
		if operand.leaf == nil {
			continue
		}
		k, v := sigmaLeaf(operand.leaf)
		if c.join == joinAny {
			lists.Content = append(lists.Content, yamlMap(k, v))
		} else if !slices.ContainsFunc(leaves.Content, func(n *yaml.Node) bool { return n.Value == k }) {
			addPair(leaves, k, v)
		} else {
			words = append(words, s.add(yamlMap(k, v)))
		}
	}

	switch len(lists.Content) {
	case 0:
	case 1:
		words = append(words, s.add(lists.Content[0]))
	default:
		words = append(words, s.add(lists))
	}
	if len(leaves.Content) > 0 {
		words = append([]string{s.add(leaves)}, words...)
	}

	for _, operand := range c.operands {
		if operand.leaf == nil {
			words = append(words, s.addCondition(operand, false))
		}
	}

	text := strings.Join(words, map[joinKind]string{joinAll: " and ", joinAny: " or "}[c.join])
	if outer || len(words) == 1 {
		return text
	}
	return "(" + text + ")"
}

// sigmaLeaf returns the key, which is a field name with modifiers, and the value that express l.
func sigmaLeaf(l *leaf) (string, *yaml.Node) {
	name := "message"
	if l.field != wholeLine {
		name = l.field
	}

	switch l.op {
	case rules.OpContains:
		return name + "|contains|cased", yamlString(escapeSigma(l.text))
	case rules.OpIs:
		return name + "|cased", yamlString(escapeSigma(l.text))
	case rules.OpPrefix:
		return name + "|startswith|cased", yamlString(escapeSigma(l.text))
	case rules.OpSuffix:
		return name + "|endswith|cased", yamlString(escapeSigma(l.text))
	case rules.OpRegex:
		p, _ := sigmaRegexp.translate(l.text) // validated by unsupportedInSigma
		n := yamlString(p)
		if strings.ContainsFunc(p, unicode.IsControl) {
			n.Style = yaml.DoubleQuotedStyle // a block scalar would not escape them
		}
		return name + "|re", n
	case rules.OpIn:
		if l.fold {
			return name, yamlStrings(generic.Map(l.texts, escapeSigma))
		}
		return name + "|cased", yamlStrings(generic.Map(l.texts, escapeSigma))
	case rules.OpExists:
		return name + "|exists", &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true"}
	}

	tag := "!!float"
	if _, err := strconv.Atoi(l.text); err == nil {
		tag = "!!int"
	}
	return name + "|" + comparisonNames[l.op], &yaml.Node{Kind: yaml.ScalarNode, Tag: tag, Value: l.text}
}

// escapeSigma escapes the wildcards * and ?, and any backslash that could be read as an escape.
func escapeSigma(s string) string {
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
