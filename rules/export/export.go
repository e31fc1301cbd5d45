package export

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
	"zlog/rules/fill"
)

// Options configures Write.
//
//	signature, diagnosis ─► exportedRule ─► drop unsupported conditions ─► query, alert or rule
//	                                        (each is a Loss, and an error unless Weaken is set)
//
// The exported rules assume that the store holds OpenZiti's logs, with one line per entry. A Go runtime
// crash is recognized by its first line.
type Options struct {
	To       string        // one of Languages
	Selector string        // the store's filter for the logs; empty for the language's default
	Node     string        // the label or field that names the node; defaults to "node"
	Cluster  string        // the label or field that names the cluster; empty if Selector matches only one
	Window   time.Duration // how far back alerts and counts look; defaults to ten minutes
	Keyword  string        // the suffix of Elasticsearch fields that are not analyzed, such as ".keyword"
	Weaken   bool          // omit the conditions that the language cannot express, and report them
	Skip     bool          // omit the rules that cannot be translated exactly
}

// DefaultSelector selects the streams of every component in Loki and VictoriaLogs, whether they share the label
// app="ziti", as docs/stores.md recommends, or have one each, such as app="ziti-router".
const DefaultSelector = `{app=~"ziti.*"}`

// Languages lists the valid values of Options.To.
var Languages = []string{"logsql", "logql", "vmalert", "loki-ruler", "sigma", "elasticsearch"}

// Loss is a condition that a language cannot express.
type Loss struct {
	Rule      string // such as "signature go-panic", or "diagnosis disk-full, way 2"
	Condition string // as the rule states it
	Why       string
	LeftOut   bool // the whole rule was omitted as a result
}

// Error describes the loss on one line.
func (l Loss) Error() string {
	return l.Rule + ": " + l.Condition + ": " + l.Why
}

// Losses lists the conditions that an export could not express. Write returns it as an error unless the options allow
// them.
type Losses []Loss

// Error describes each loss on its own line.
func (ls Losses) Error() string {
	return strings.Join(generic.Map(ls, Loss.Error), "\n")
}

// exportedRule is the intermediate form of one query, alert or rule. It comes from a signature or from one variant of a
// diagnosis.
type exportedRule struct {
	kind         string // "signature" or "diagnosis"
	id           string
	variant      int // from 1; 0 for a signature or a diagnosis with one variant
	title        string
	category     string // for a diagnosis, its kind
	severity     diagnosis.Severity
	confidence   diagnosis.Confidence // empty for a signature
	summary      string
	cause        string
	remedy       string
	harmlessWhen string
	links        []string

	when       *condition      // the condition on a single line
	parts      []signaturePart // when, split by signature, for languages that correlate rules
	minMatches int             // minimum number of matches, at least 1
	window     time.Duration
	perNode    bool     // matches are counted separately for each node
	minNodes   int      // minimum number of nodes with a match
	groupBy    []string // additional fields to group matches by
	followedBy *exportedRule
	losses     Losses
}

// signaturePart is the condition that one signature contributes to an exportedRule.
type signaturePart struct {
	sig   *rules.Signature
	when  *condition
	extra bool // the diagnosis adds conditions to those of the signature
}

// name returns an identifier for er that is unique within an export.
func (er *exportedRule) name() string {
	n := er.kind + "-" + er.id
	if er.variant > 0 {
		n += "-" + strconv.Itoa(er.variant)
	}
	return n
}

// displayName returns the name of er for messages and comments.
func (er *exportedRule) displayName() string {
	if er.variant > 0 {
		return er.kind + " " + er.id + ", way " + strconv.Itoa(er.variant)
	}
	return er.kind + " " + er.id
}

// language describes the capabilities and output format of an export target.
type language struct {
	unsupported func(*Options, *leaf) string // returns why a leaf cannot be expressed, or ""
	hasOrdering bool                         // it can express that one event follows another
	isAlert     bool                         // its rules are alerts
	write       writer
}

// writer renders a list of rules as one document.
type writer func(*Options, []*exportedRule) ([]byte, error)

var languages = map[string]language{
	"logsql": {
		unsupported: unsupportedInLogsQL,
		write:       queryWriter((*Options).logsQL, (*Options).logsQLCount),
	},
	"logql": {
		unsupported: unsupportedInLogQL,
		write:       queryWriter((*Options).logQL, (*Options).logQLCount),
	},
	"vmalert": {
		unsupported: unsupportedInLogsQL,
		isAlert:     true,
		write:       alertWriter("vlogs", (*Options).logsQLCount),
	},
	"loki-ruler": {
		unsupported: unsupportedInLogQL,
		isAlert:     true,
		write:       alertWriter("", (*Options).logQLCount),
	},
	"sigma": {
		unsupported: unsupportedInSigma,
		hasOrdering: true,
		write:       writeSigma,
	},
	"elasticsearch": {
		unsupported: unsupportedInElastic,
		write:       writeElastic,
	},
}

// IsAlertFormat reports whether the named language defines alerts, for which informational rules are unsuitable.
func IsAlertFormat(to string) bool { return languages[to].isAlert }

// Write exports the signatures and diagnoses that choose accepts, or all of them if choose is nil, as one document
// sorted by category and ID.
//
// If the language cannot express some conditions, Write returns an error of type Losses that lists them all. With
// Weaken, it omits those conditions instead, along with any rule that has none left. With Skip, it omits the affected
// rules. The second result lists what was omitted.
func Write(set *rules.Set, opts Options, choose func(kind, id string) bool) ([]byte, Losses, error) {
	lang, ok := languages[opts.To]
	if !ok {
		return nil, nil, fmt.Errorf("%q: want %s", opts.To, strings.Join(Languages, ", "))
	}
	opts.Node = cmp.Or(opts.Node, "node")
	opts.Window = cmp.Or(opts.Window, 10*time.Minute)

	var out []*exportedRule
	var refused, accepted Losses
	for _, rule := range selectRules(set, choose) {
		lost, left := rule.dropUnsupported(&opts, lang)
		weakened := set.Diagnosis(rule.id) != nil && set.Diagnosis(rule.id).ExportWeakened
		mayWeaken := opts.Weaken || weakened && !opts.Skip // Skip overrides the rule's own export-weakened
		switch {
		case len(lost) == 0, left && mayWeaken:
			rule.losses = lost
			out = append(out, rule)
		case opts.Weaken || opts.Skip || weakened:
			for i := range lost {
				lost[i].LeftOut = true
			}
		default:
			refused = append(refused, lost...)
		}
		accepted = append(accepted, lost...)
	}

	if len(refused) > 0 {
		return nil, nil, refused
	}
	if len(out) == 0 {
		return nil, accepted, errors.New("no rules are left to export")
	}

	data, err := lang.write(&opts, out)
	return data, accepted, err
}

// selectRules returns the rules that choose accepts, sorted by kind (diagnoses last), category and ID.
func selectRules(set *rules.Set, choose func(kind, id string) bool) []*exportedRule {
	var out []*exportedRule
	for _, sig := range set.Signatures {
		if choose == nil || choose("signature", sig.ID) {
			t := fromSignature(sig)
			t.remedy = cmp.Or(formatSteps(set.ExpandSteps(sig.Steps.Get())), t.remedy)
			out = append(out, t)
		}
	}
	for _, dg := range set.Diagnoses {
		if choose == nil || choose("diagnosis", dg.ID) {
			out = append(out, fromDiagnosis(set, dg)...)
		}
	}

	slices.SortStableFunc(out, func(a, b *exportedRule) int {
		return cmp.Or(
			cmp.Compare(b.kind, a.kind),
			cmp.Compare(a.category, b.category),
			cmp.Compare(a.id, b.id),
			cmp.Compare(a.variant, b.variant),
		)
	})
	return out
}

func fromSignature(sig *rules.Signature) *exportedRule {
	t := &exportedRule{
		kind:         "signature",
		id:           sig.ID,
		title:        sig.Title,
		category:     sig.Category,
		severity:     sig.Severity,
		cause:        oneLine(fill.General(sig.Meaning.Get())),
		remedy:       oneLine(sig.Remedy.Get()),
		harmlessWhen: oneLine(sig.HarmlessNote),
		links:        sig.References,
		minMatches:   1,
		perNode:      true,
	}
	t.summary = sig.Title + " ({node})"
	t.remedy = cmp.Or(t.remedy, "Run zlog diagnose on the logs to see this message in context.")
	t.addSignature(sig, nil)
	t.when = anyOfParts(t.parts)
	return t
}

// addSignature adds sig to er. extra is an optional condition on the signature's captured values.
func (er *exportedRule) addSignature(sig *rules.Signature, extra *condition) {
	er.parts = append(er.parts, signaturePart{sig, allOf(signatureCondition(sig), extra), extra != nil})
}

func anyOfParts(parts []signaturePart) *condition {
	return anyOf(generic.Map(parts, func(p signaturePart) *condition { return p.when })...)
}

// dropUnsupported removes the conditions of er that lang cannot express. It returns them and reports whether a usable
// rule remains.
func (er *exportedRule) dropUnsupported(opts *Options, lang language) (lost Losses, usable bool) {
	lost = er.losses
	if er.followedBy != nil && !lang.hasOrdering {
		lost = append(lost, er.newLoss(er.followedBy.summary, "a query cannot correlate two lines by order or time"))
		er.followedBy = nil
	}

	add := func(l *leaf, why string) {
		if !slices.ContainsFunc(lost, func(o Loss) bool { return o.Condition == l.description }) {
			lost = append(lost, er.newLoss(l.description, why))
		}
	}

	for step := er; step != nil; step = step.followedBy {
		for i := range step.parts {
			when := &step.parts[i].when
			nothing := er.newLoss("remaining conditions", "there are none, so every line would match")
			if *when == nil {
				nothing = er.newLoss("stack trace", "a log store keeps each line separately")
			}
			*when = (*when).weaken(func(l *leaf) string { return lang.unsupported(opts, l) }, add, true)
			if *when == nil {
				return append(lost, nothing), false
			}
		}
		step.when = anyOfParts(step.parts)
		if len(step.parts) == 0 {
			return lost, false
		}
	}

	for _, l := range [...][2]string{{"node", opts.Node}, {"cluster", opts.Cluster}} {
		what, label := l[0], l[1]
		if label != "" && opts.To != "sigma" && slices.Contains(er.when.appendFields(nil), label) {
			why := "it conflicts with the " + what + " label; change --" + what + "-label"
			return append(lost, er.newLoss("field "+label, why)), false
		}
	}

	if opts.To == "sigma" && er.minNodes > 1 && er.minMatches > er.minNodes {
		lost = append(lost,
			er.newLoss(fmt.Sprintf("%d times", er.minMatches), "Sigma counts events or nodes, not both"))
		er.minMatches = er.minNodes
	}
	return lost, true
}

func (er *exportedRule) newLoss(condition, why string) Loss {
	return Loss{Rule: er.displayName(), Condition: condition, Why: why}
}

// groupKeys returns the keys by which the matches of t are grouped: the cluster, the node unless nodes are being
// counted, and the bound fields. name converts each key to the target language.
func (o *Options) groupKeys(t *exportedRule, name func(string) string) []string {
	var by []string
	if o.Cluster != "" {
		by = append(by, name(o.Cluster))
	}
	if t.perNode && t.minNodes <= 1 {
		by = append(by, name(o.Node))
	}
	return append(by, generic.Map(t.groupBy, name)...)
}

// oneLine replaces each run of white space in s with a single space.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
