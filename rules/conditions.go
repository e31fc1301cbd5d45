package rules

import (
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/fastre"
	"zlog/internal/data/event"
)

// A Condition tests a log record. It holds if all of its field conditions do.
//
//	{msg: failed to get previous log, error: log not found, last-index: {gt: 0}}
type Condition struct {
	Fields []FieldCondition
	hint   string // a literal in every matching raw line, if Fields implies none
	quote  fieldQuote
}

// A FieldCondition tests one field of a log record.
type FieldCondition struct {
	Field string
	Op    Op
	Text  string
	Texts []string
	re    *fastre.Expr
	Not   *FieldCondition

	levels uint16 // bit set of the accepted levels; 0 unless Field is "level"
}

// Op is the operator of a FieldCondition.
type Op uint8

// The operators, as documented in docs/rules.md.
const (
	OpContains Op = iota
	OpIs
	OpPrefix
	OpSuffix
	OpRegex
	OpIn
	OpGreater
	OpLess
	OpExists
	OpNot
)

// readNode implements nodeReader.
func (c *Condition) readNode(d *decoder, n *yaml.Node) {
	if n.Kind != yaml.MappingNode || len(n.Content) == 0 {
		d.failWithExample(n, "expected field conditions, such as {msg: some text}")
		return
	}

	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, val := n.Content[i], n.Content[i+1]
		if seen[key.Value] {
			d.fail(key, "duplicate field %q; use two alternatives or one regex", key.Value)
		}
		seen[key.Value] = true

		if key.Value == "hint" {
			d.read(val, &c.hint)
			continue
		}
		switch f := readFieldCondition(d, key.Value, val); {
		case f == nil || !f.checkLevels(d, val):
		case quotedName(f.Text) != "" && f.Op <= OpSuffix && c.quote.name == "":
			c.quote = fieldQuote{name: quotedName(f.Text), field: f.Field, op: f.Op}
		case strings.Contains(f.String(), "{quote:"):
			d.fail(val, "field %q: use one quote, as the whole value of contains, is, prefix or suffix", f.Field)
		default:
			f.precomputeLevelSet()
			c.Fields = append(c.Fields, *f)
		}
	}
}

// precomputeLevelSet precomputes the level bit set that Holds uses.
func (f *FieldCondition) precomputeLevelSet() {
	switch f.Field {
	case "level":
		switch f.Op {
		case OpIs:
			f.levels = 1 << event.ParseLevel(f.Text)
		case OpIn:
			for _, l := range f.Texts {
				f.levels |= 1 << event.ParseLevel(l)
			}
		}
	}

	if f.Not != nil {
		f.Not.precomputeLevelSet()
	}
}

// checkLevels reports whether a condition on the level names only valid levels. If not, it records an error.
func (f *FieldCondition) checkLevels(d *decoder, n *yaml.Node) bool {
	namesValues := f.Op == OpContains || f.Op == OpIs || f.Op == OpIn
	if f.Field != "level" || !namesValues {
		return true
	}

	for _, l := range append(f.Texts, f.Text) {
		if l != "" && event.ParseLevel(l).String() != l {
			d.fail(n, "field \"level\": invalid level %q; use trace, debug, info, warning, error, fatal or panic", l)
			return false
		}
	}
	return true
}

var opsByKey = map[string]Op{
	"contains": OpContains, "is": OpIs, "prefix": OpPrefix, "suffix": OpSuffix, "regex": OpRegex, "in": OpIn,
	"gt": OpGreater, "lt": OpLess, "exists": OpExists, "not": OpNot,
}

func readFieldCondition(d *decoder, field string, n *yaml.Node) *FieldCondition {
	f := &FieldCondition{Field: field}
	if n.Kind == yaml.ScalarNode {
		if n.Value == "" {
			d.fail(n, "field %q: an empty string would match every line", field)
			return nil
		}
		f.Text = n.Value
		return f
	}

	if n.Kind == yaml.SequenceNode {
		f.Op = OpIn
		d.read(n, &f.Texts)
		return f
	}

	if n.Kind != yaml.MappingNode || len(n.Content) != 2 {
		d.fail(n, "field %q: expected a string or one operator, such as {is: text}", field)
		return nil
	}
	key, val := n.Content[0], n.Content[1]
	op, ok := opsByKey[key.Value]
	if !ok {
		d.fail(key, "field %q: unknown operator %q%s", field, key.Value, didYouMean(key.Value, opsByKey))
		return nil
	}

	f.Op = op
	f.Text = val.Value
	needsString := op != OpIn && op != OpNot // these take a list and a condition
	hasString := val.Kind == yaml.ScalarNode && val.Value != ""
	if needsString && !hasString {
		d.fail(val, "field %q: %s needs a string", field, key.Value)
		return nil
	}

	switch op {
	case OpRegex:
		if len(val.Value) > maxPatternLen {
			d.fail(val, "field %q: regex is longer than %d bytes", field, maxPatternLen)
			return nil
		}

		re, err := fastre.Parse(val.Value)
		if err != nil {
			d.fail(val, "field %q: %v", field, err)
			return nil
		}
		f.re = re
	case OpIn:
		d.read(val, &f.Texts)
	case OpExists:
		if f.Text != "true" && f.Text != "false" {
			d.fail(val, "field %q: exists needs true or false", field)
			return nil
		}
	case OpGreater, OpLess:
		if _, err := strconv.ParseFloat(f.Text, 64); err != nil && !strings.HasPrefix(f.Text, "$") {
			d.fail(val, "field %q: expected a number or $FIELD", field)
			return nil
		}
	case OpNot:
		f.Not = readFieldCondition(d, field, val)
		if f.Not == nil {
			return nil
		}
	}
	return f
}

// maxPatternLen limits the length of a pattern. Go's patterns run in linear time, so no other limit is needed.
const maxPatternLen = 1000

// holds reports whether e satisfies every field condition.
func (c *Condition) holds(e *event.Event) bool {
	for i := range c.Fields {
		if !c.Fields[i].Holds(e) {
			return false
		}
	}
	return true
}

// Holds reports whether e satisfies the condition.
func (f *FieldCondition) Holds(e *event.Event) bool {
	if f.levels != 0 {
		return f.levels>>e.Level&1 == 1
	}
	v, has := e.Field(f.Field)
	return f.holdsFor(e, v, has)
}

// holdsFor reports whether v, the value of the field in e, satisfies the condition. has is false if e lacks the field.
func (f *FieldCondition) holdsFor(e *event.Event, v string, has bool) bool {
	switch f.Op {
	case OpNot:
		return !f.Not.Holds(e)
	case OpExists:
		return has == (f.Text != "false")
	}
	if !has {
		return false
	}

	switch f.Op {
	case OpContains:
		return strings.Contains(v, f.Text)
	case OpIs:
		return v == f.Text
	case OpPrefix:
		return strings.HasPrefix(v, f.Text)
	case OpSuffix:
		return strings.HasSuffix(v, f.Text)
	case OpRegex:
		return f.re.Matches(v)
	case OpIn:
		return slices.Contains(f.Texts, v)
	}

	other := f.Text
	if name, ok := strings.CutPrefix(other, "$"); ok {
		other, has = e.Field(name)
		if !has {
			return false
		}
	}

	a, err1 := strconv.ParseFloat(v, 64)
	b, err2 := strconv.ParseFloat(other, 64)
	if err1 != nil || err2 != nil {
		return false
	}
	if f.Op == OpGreater {
		return a > b
	}
	return a < b
}
