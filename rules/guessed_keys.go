package rules

import (
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/data/diagnosis"
)

// smallestRule has what a signature needs to be reported with a cause and a step.
const smallestRule = `signatures:
  - id: site-upload-failed
    title: Audit upload failed
    severity: error
    when: {msg: upload failed}
    meaning: The bucket is full.  # optional
    steps:                        # optional
      - repair: Raise the quota of the bucket.
`

// exampleNote follows the errors of an author who has guessed the form of a rule.
var exampleNote = "\nThe smallest rule file:\n\n  " +
	strings.ReplaceAll(strings.TrimSpace(smallestRule), "\n", "\n  ") +
	"\n\nTo draft one from a log line, run \"zlog rules new FILE:LINE\"."

// A guess lists the words that other tools use for one of our keys.
type guess struct{ key, words string }

const (
	ruleListWords  = "rules rule patterns errors"
	conditionWords = "pattern patterns regex regexp match matches message msg condition conditions contains query"
	meaningWords   = "diagnosis description explanation"
	remedyWords    = "remediation fix solution resolution recommendation action actions"
	linkWords      = "runbook link links url docs"
	countWords     = "threshold count"
	periodWords    = "window period timeframe"
)

// guesses has the guessed keys of each part of a rule file.
var guesses = map[reflect.Type][]guess{
	reflect.TypeFor[Signature](): {
		{"when", conditionWords}, {"meaning", meaningWords + " summary"}, {"steps", remedyWords},
		{"title", "name"}, {"severity", "level priority"}, {"samples", "example examples"}, {"references", linkWords},
	},
	reflect.TypeFor[Diagnosis](): {
		{"when", conditionWords}, {"summary", meaningWords + " meaning"}, {"remedy", remedyWords + " steps"},
		{"title", "name"}, {"severity", "level priority"}, {"references", linkWords},
	},
	reflect.TypeFor[Clause]():    {{"times", countWords}, {"in", periodWords}},
	reflect.TypeFor[plainStep](): {{"repair", remedyWords + " description text step"}, {"command", "run cmd shell"}},
}

// signatureForms shows the values of the keys that are not plain text.
var signatureForms = map[string]string{
	"when":    "{msg: TEXT} or {msg: {regex: PATTERN}}",
	"steps":   "[{repair: TEXT}]",
	"samples": "{match: [LINE]}",
}

// failUnknownKey reports a key that the struct type t does not have, and names the one that was probably meant.
func (d *decoder) failUnknownKey(key, value *yaml.Node, t reflect.Type) {
	namesRules := slices.Contains(strings.Fields(ruleListWords), key.Value)
	guessed := t
	if t == reflect.TypeFor[document]() && !namesRules { // a rule that is in no list
		guessed = reflect.TypeFor[Signature]()
	}

	for _, g := range guesses[guessed] {
		if slices.Contains(strings.Fields(g.words), strings.ToLower(key.Value)) {
			form := ""
			if guessed == reflect.TypeFor[Signature]() && signatureForms[g.key] != "" {
				form = ", with " + signatureForms[g.key]
			}
			d.failWithExample(key, "unknown key %q; use %q%s", key.Value, g.key, form)
			if g.key == "severity" {
				d.checkSeverity(value)
			}
			return
		}
	}

	isRule := t == reflect.TypeFor[Signature]() || t == reflect.TypeFor[Diagnosis]() || t == reflect.TypeFor[Variant]()
	if isRule && slices.Contains(strings.Fields(countWords+" "+periodWords), key.Value) {
		d.fail(key, `unknown key %q; count lines in a diagnosis's "when": "steps: [{see: ID, times: 5, in: 1m}]"`,
			key.Value)
		return
	}

	if t == reflect.TypeFor[document]() && (namesRules || d.isSignatureKey(key.Value)) {
		d.failWithExample(key, `unknown key %q; list rules about one line under "signatures", others under "diagnoses"`,
			key.Value)
		if namesRules {
			d.checkGuessedList(value)
		}
		return
	}
	d.fail(key, "unknown key %q%s", key.Value, didYouMean(key.Value, currentKeys(t)))
}

// checkGuessedList reports the mistakes of the signatures in a misplaced list. It skips diagnoses, and overrides, which
// match nothing themselves.
func (d *decoder) checkGuessedList(list *yaml.Node) {
	for i := 0; list.Kind == yaml.SequenceNode && i < len(list.Content); i++ {
		n := list.Content[i]
		isSet := func(key string) bool { return mappingValue(n, key) != nil }
		if !isSet("kind") && slices.ContainsFunc(strings.Fields(conditionWords+" when texts"), isSet) {
			d.checkGuessedSignature(n)
		}
	}
}

// checkGuessedSignature reports all mistakes of a signature that cannot be loaded, so that one correction is enough.
func (d *decoder) checkGuessedSignature(n *yaml.Node) {
	if ruleID(n) == "" {
		d.failWithExample(n, "this signature has no id")
	}
	if n.Kind == yaml.MappingNode && len(n.Content) > 0 {
		d.read(n, &Signature{})
		d.checkRequiredKeys(n)
	}
}

// checkRequiredKeys reports an invalid ID or severity, and the keys that are neither set nor guessed.
func (d *decoder) checkRequiredKeys(n *yaml.Node) {
	if id := ruleID(n); id != "" && !IsID(id) {
		d.fail(n, invalidID)
	}
	d.checkSeverity(mappingValue(n, "severity"))
	for _, g := range guesses[reflect.TypeFor[Signature]()] {
		isSet := func(key string) bool { return mappingValue(n, key) != nil }
		isRequired := g.key == "title" || g.key == "severity"
		if isRequired && !isSet(g.key) && !isSet("same-as") && !slices.ContainsFunc(strings.Fields(g.words), isSet) {
			d.failWithExample(n, "missing %s", g.key)
		}
	}
}

// checkSeverity reports a value, which may be nil, that is no severity.
func (d *decoder) checkSeverity(n *yaml.Node) {
	if n != nil && n.Kind == yaml.ScalarNode && diagnosis.Severity(n.Value).Rank() < 0 {
		d.fail(n, invalidSeverity, n.Value)
	}
}

const (
	invalidID       = "invalid id; use lowercase letters, digits and hyphens"
	invalidSeverity = "invalid severity %q; use info, warning, error or critical"
)

// warnOfWildcards warns of literal texts in a user's signature that were probably meant as patterns.
func (d *decoder) warnOfWildcards(sig *Signature) {
	const message = `".*" in %q matches only itself; `
	for _, when := range sig.When {
		for _, f := range when.Fields {
			if f.Op != OpRegex && strings.Contains(f.Text, ".*") {
				d.warnings.add(sig.pos, sig.ID, message+"for a pattern, write {%s: {regex: PATTERN}}", f.Text, f.Field)
			}
		}
	}
	for _, t := range sig.Texts {
		if strings.Contains(t.Text, ".*") {
			d.warnings.add(sig.pos, sig.ID, message+"for any value, write %%s", t.Text)
		}
	}
}

func (d *decoder) isSignatureKey(key string) bool {
	_, ok := d.fieldIndexByKey(reflect.TypeFor[Signature]())[key]
	return ok
}

// failNotMapping reports a node that should be a mapping with the keys of the struct type t.
func (d *decoder) failNotMapping(n *yaml.Node, t reflect.Type) {
	switch t {
	case reflect.TypeFor[document]():
		d.failWithExample(n, `expected a mapping; put each rule in a list under "signatures"`)
		d.checkGuessedList(n)
	case reflect.TypeFor[Samples]():
		d.fail(n, "expected a mapping, such as %s", signatureForms["samples"])
	case reflect.TypeFor[plainStep]():
		d.failWithExample(n, `expected a step, such as "- repair: Restart the router."`)
	default:
		d.fail(n, "expected a mapping")
	}
}

// failWithExample is like fail, for an error that the smallest rule helps to fix.
func (d *decoder) failWithExample(n *yaml.Node, format string, args ...any) {
	d.fail(n, format, args...)
	d.errs[len(d.errs)-1].needsExample = true
}

// Example returns the smallest rule file, as a note that starts with a blank line, if it helps to fix any of the
// errors. Otherwise it returns "".
func (e ValidationErrors) Example() string {
	if slices.ContainsFunc(e, func(m ValidationError) bool { return m.needsExample }) {
		return exampleNote
	}
	return ""
}
