package export

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/diagnosis"
	"zlog/rules"
)

// Options configures Write.
//
//	signature, diagnosis ─► exportedRule ─► drop unsupported conditions ─► query, alert or rule
//	                                        (each is a Loss, and an error unless Weaken is set)
//
// The exported rules assume that the store holds the controllers' JSON logs, with one record per entry. A Go runtime
// crash is recognized by its first line.
type Options struct {
	To       string        // one of Languages
	Selector string        // the store's filter for controller logs; empty for the language's default
	Node     string        // the label or field that names the node; defaults to "node"
	Cluster  string        // the label or field that names the cluster; empty if Selector matches only one
	Window   time.Duration // how far back alerts and counts look; defaults to ten minutes
	Keyword  string        // the suffix of Elasticsearch fields that are not analyzed, such as ".keyword"
	Weaken   bool          // omit the conditions that the language cannot express, and report them
	Skip     bool          // omit the rules that cannot be translated exactly
}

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
	return strings.Join(each(ls, Loss.Error), "\n")
}

// mapSlice returns the result of calling f on each element of list.
func each[T, U any](list []T, to func(T) U) []U {
	out := make([]U, len(list))
	for i, x := range list {
		out[i] = to(x)
	}
	return out
}

// exportedRule is the intermediate form of one query, alert or rule. It comes from a signature or from one variant of a
// diagnosis.
type traveller struct {
	kind     string // "signature" or "diagnosis"
	id       string
	former   []string // IDs in earlier versions
	way      int      // from 1; 0 for a signature or a diagnosis with one variant
	title    string
	category string // for a diagnosis, its kind
	severity diagnosis.Severity
	sure     diagnosis.Confidence // empty for a signature
	summary  string
	cause    string
	remedy   string
	normal   string
	links    []string

	when   *condition // the condition on a single line
	parts  []part     // when, split by signature, for languages that correlate rules
	times  int        // minimum number of matches, at least 1
	in     time.Duration
	apart  bool     // matches are counted separately for each node
	nodes  int      // minimum number of nodes with a match
	by     []string // additional fields to group matches by
	then   *traveller
	losses Losses
}

// signaturePart is the condition that one signature contributes to an exportedRule.
type part struct {
	sig   *rules.Signature
	when  *condition
	extra bool // the diagnosis adds conditions to those of the signature
}

// name returns an identifier for t that is unique within an export.
func (t *traveller) name() string {
	n := t.kind + "-" + t.id
	if t.way > 0 {
		n += "-" + strconv.Itoa(t.way)
	}
	return n
}

// displayName returns the name of t for messages and comments.
func (t *traveller) called() string {
	if t.way > 0 {
		return t.kind + " " + t.id + ", way " + strconv.Itoa(t.way)
	}
	return t.kind + " " + t.id
}

// language describes the capabilities and output format of an export target.
type language struct {
	can   func(*Options, *leaf) string // returns why a leaf cannot be expressed, or ""
	order bool                         // it can express that one event follows another
	wakes bool                         // its rules are alerts
	write writer
}

// writer renders a list of rules as one document.
type writer func(*Options, []*traveller) ([]byte, error)

var languages = map[string]language{
	"logsql":        {can: canLogsQL, write: queries((*Options).logsQL, (*Options).logsQLCount)},
	"logql":         {can: canLogQL, write: queries((*Options).logQL, (*Options).logQLCount)},
	"vmalert":       {can: canLogsQL, wakes: true, write: alerts("vlogs", (*Options).logsQLCount)},
	"loki-ruler":    {can: canLogQL, wakes: true, write: alerts("", (*Options).logQLCount)},
	"sigma":         {can: canSigma, order: true, write: writeSigma},
	"elasticsearch": {can: canElastic, write: writeElastic},
}

// alwaysExported holds diagnoses that the first version of zlog could export exactly, and that have since gained
// conditions that no query can express. They are weakened without Options.Weaken, so existing commands keep working.
var alwaysExported = map[string]bool{"certificate-expired": true, "certificate-wrong-ca": true}

// IsAlertFormat reports whether the named language defines alerts, for which informational rules are unsuitable.
func Wakes(to string) bool { return languages[to].wakes }

// Write exports the signatures and diagnoses that choose accepts, or all of them if choose is nil, as one document
// sorted by category and ID.
//
// If the language cannot express some conditions, Write returns an error of type Losses that lists them all. With
// Weaken, it omits those conditions instead, along with any rule that has none left. With Skip, it omits the affected
// rules. The second result lists what was omitted.
func Write(set *rules.Set, e Options, choose func(kind, id string) bool) ([]byte, Losses, error) {
	lang, ok := languages[e.To]
	if !ok {
		return nil, nil, fmt.Errorf("%q: want %s", e.To, strings.Join(Languages, ", "))
	}
	e.Node, e.Window = cmp.Or(e.Node, "node"), cmp.Or(e.Window, 10*time.Minute)
	var out []*traveller
	var refused, accepted Losses
	for _, t := range travellers(set, choose) {
		lost, left := t.fit(&e, lang)
		switch {
		case len(lost) == 0 || left && (e.Weaken || !e.Skip && alwaysExported[t.id]):
			t.losses = lost
			out = append(out, t)
		case e.Weaken || e.Skip || alwaysExported[t.id]:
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
		return nil, accepted, fmt.Errorf("no rules are left to export")
	}
	data, err := lang.write(&e, out)
	return data, accepted, err
}

// selectRules returns the rules that choose accepts, sorted by kind (diagnoses last), category and ID.
func travellers(set *rules.Set, choose func(kind, id string) bool) []*traveller {
	var out []*traveller
	for _, sig := range set.Signatures {
		if choose == nil || choose("signature", sig.ID) {
			out = append(out, fromSignature(sig))
		}
	}
	for _, dg := range set.Diagnoses {
		if choose == nil || choose("diagnosis", dg.ID) {
			out = append(out, fromDiagnosis(set, dg)...)
		}
	}
	slices.SortStableFunc(out, func(a, b *traveller) int {
		return cmp.Or(cmp.Compare(b.kind, a.kind), cmp.Compare(a.category, b.category), cmp.Compare(a.id, b.id), cmp.Compare(a.way, b.way))
	})
	return out
}

func fromSignature(sig *rules.Signature) *traveller {
	t := &traveller{kind: "signature", id: sig.ID, title: sig.Title, category: sig.Category, severity: sig.Severity, cause: oneLine(sig.Meaning.Get()),
		remedy: oneLine(sig.Remedy.Get()), normal: oneLine(sig.Normal), links: sig.References, former: sig.Was, times: 1, apart: true}
	t.summary = sig.Title + " ({node})"
	t.remedy = cmp.Or(t.remedy, "Run zlog diagnose on the logs to see this message in context.")
	t.see(sig, nil)
	t.when = ofParts(t.parts)
	return t
}

// addSignature adds sig to t. extra is an optional condition on the signature's captured values.
func (t *traveller) see(sig *rules.Signature, extra *condition) {
	t.parts = append(t.parts, part{sig, all(ofSignature(sig), extra), extra != nil})
}

func ofParts(parts []part) *condition {
	return some(each(parts, func(p part) *condition { return p.when })...)
}

// adaptTo removes the conditions of t that lang cannot express. It returns them and reports whether a usable rule
// remains.
func (t *traveller) fit(e *Options, lang language) (lost Losses, left bool) {
	lost = t.losses
	if t.then != nil && !lang.order {
		lost = append(lost, t.loss(t.then.summary, "a query cannot correlate two lines by order or time"))
		t.then = nil
	}
	add := func(l *leaf, why string) {
		if !slices.ContainsFunc(lost, func(o Loss) bool { return o.Condition == l.says }) {
			lost = append(lost, t.loss(l.says, why))
		}
	}
	for one := t; one != nil; one = one.then {
		for i := range one.parts {
			when := &one.parts[i].when
			nothing := t.loss("remaining conditions", "there are none, so every line would match")
			if *when == nil {
				nothing = t.loss("stack trace", "a log store keeps each line separately")
			}
			if *when = (*when).bend(func(l *leaf) string { return lang.can(e, l) }, add, true); *when == nil {
				return append(lost, nothing), false
			}
		}
		one.when = ofParts(one.parts)
		if len(one.parts) == 0 {
			return lost, false
		}
	}
	for _, l := range [...][2]string{{"node", e.Node}, {"cluster", e.Cluster}} {
		what, label := l[0], l[1]
		if label != "" && e.To != "sigma" && slices.Contains(t.when.fields(nil), label) {
			return append(lost, t.loss("field "+label, "it conflicts with the "+what+" label; change --"+what+"-label")), false
		}
	}
	if e.To == "sigma" && t.nodes > 1 && t.times > t.nodes {
		lost = append(lost, t.loss(fmt.Sprintf("%d times", t.times), "Sigma counts events or nodes, not both"))
		t.times = t.nodes
	}
	return lost, true
}

func (t *traveller) loss(condition, why string) Loss {
	return Loss{Rule: t.called(), Condition: condition, Why: why}
}

// groupKeys returns the keys by which the matches of t are grouped: the cluster, the node unless nodes are being
// counted, and the bound fields. name converts each key to the target language.
func (e *Options) by(t *traveller, name func(string) string) []string {
	var by []string
	if e.Cluster != "" {
		by = append(by, name(e.Cluster))
	}
	if t.apart && t.nodes <= 1 {
		by = append(by, name(e.Node))
	}
	return append(by, each(t.by, name)...)
}

// oneLine replaces each run of white space in s with a single space.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
