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

// Options say what is written, and how.
//
//	signature, diagnosis ─► travellers ─► without what the language cannot say ─► query, alert or rule
//	                        (condition)   (a loss each; none is allowed unless Weaken)
//
// The lines in the store are taken to be as the controllers write them in JSON, one record an entry; a crash of Go's
// runtime is known by its first line.
type Options struct {
	To       string        // logsql, logql, vmalert, loki-ruler, sigma or elasticsearch
	Selector string        // the store's own filter for the controllers' logs, "" for the language's usual one
	Node     string        // the label or field that names the node, "" for node
	Cluster  string        // the label or field that names the cluster, "" if the selector leaves one cluster
	Window   time.Duration // how far back an alert, a metric or a count looks, 0 for ten minutes
	Keyword  string        // what Elasticsearch adds to a field's name for its unanalysed text, such as ".keyword"
	Weaken   bool          // leave out the conditions that the language cannot express, and say so
	Skip     bool          // leave out the rules that do not translate
}

// Languages are the languages that rules can be exported to.
var Languages = []string{"logsql", "logql", "vmalert", "loki-ruler", "sigma", "elasticsearch"}

// Loss is a condition that a language cannot express.
type Loss struct {
	Rule      string // such as "signature go-panic", or "diagnosis disk-full, way 2"
	Condition string // in the rule's words
	Why       string
	LeftOut   bool // the whole rule was left out for it
}

// Error gives one line.
func (l Loss) Error() string {
	return l.Rule + ": " + l.Condition + ": " + l.Why
}

// Losses are all losses of an export; an error, if they are not allowed.
type Losses []Loss

// Error gives a line a loss.
func (ls Losses) Error() string {
	return strings.Join(each(ls, Loss.Error), "\n")
}

// each gives what becomes of each of a list.
func each[T, U any](list []T, to func(T) U) []U {
	out := make([]U, len(list))
	for i, x := range list {
		out[i] = to(x)
	}
	return out
}

// traveller is one query, alert or rule to be: a signature, or one way to see a diagnosis.
type traveller struct {
	kind     string // signature or diagnosis
	id       string
	former   []string // IDs in earlier versions
	way      int      // from 1; 0 for a signature and for the only way of a diagnosis
	title    string
	category string // of a diagnosis its kind
	severity diagnosis.Severity
	sure     diagnosis.Confidence // "" for a signature
	summary  string
	cause    string
	remedy   string
	normal   string
	links    []string

	when   *condition // of one event
	parts  []part     // by signature, for languages that correlate rules; all of when
	times  int        // at least so many events, at least 1
	in     time.Duration
	apart  bool     // counted node by node
	nodes  int      // on at least so many nodes
	by     []string // and by these fields
	then   *traveller
	losses Losses
}

// part is what one signature gives to a traveller.
type part struct {
	sig   *rules.Signature
	when  *condition
	extra bool // more is asked of it than the signature asks
}

// name is unique in an export.
func (t *traveller) name() string {
	n := t.kind + "-" + t.id
	if t.way > 0 {
		n += "-" + strconv.Itoa(t.way)
	}
	return n
}

// called is how messages and comments name it.
func (t *traveller) called() string {
	if t.way > 0 {
		return t.kind + " " + t.id + ", way " + strconv.Itoa(t.way)
	}
	return t.kind + " " + t.id
}

// language is one way to write travellers.
type language struct {
	can   func(*Options, *leaf) string // why a condition cannot be said, "" if it can
	order bool                         // it can say that one event follows another in time
	wakes bool                         // its rules wake somebody
	write writer
}

// writer writes one whole document.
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

// Wakes says whether rules in a language wake somebody, so that those which only inform do not belong there.
func Wakes(to string) bool { return languages[to].wakes }

// Write gives the signatures and diagnoses that choose picks (all, if it is nil), in order of category and id, as one
// document. Conditions that the language cannot express are an error, Losses, which names them all; with Weaken they
// are left out instead, and so is a rule of which nothing is left. With Skip the rules that do not translate are left out. The losses
// that were accepted, and the rules that were left out, are in the second value.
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

// travellers gives what is chosen, in order of kind (diagnoses last), category and id.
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

// see adds a signature, with what a step asks of its captures.
func (t *traveller) see(sig *rules.Signature, extra *condition) {
	t.parts = append(t.parts, part{sig, all(ofSignature(sig), extra), extra != nil})
}

func ofParts(parts []part) *condition {
	return some(each(parts, func(p part) *condition { return p.when })...)
}

// fit leaves out what the language cannot say, and tells what that was and whether anything is left.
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

// by gives what a traveller's events are counted by: the cluster, the node if they are counted node by node (not where nodes
// are what is counted), and fields, each by its name in the language.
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

// oneLine puts a text on one line.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }
