package redact

import (
	"maps"
	"slices"
	"sort"
	"strings"
	"sync"
)

// Redactor replaces private values with aliases. Use one Redactor per run. It is not safe for concurrent use.
type Redactor struct {
	mode    Mode
	book    *book
	keys    map[string]Class  // class of a field's values, by normalized field name
	classes map[Class]bool    // all valid alias prefixes
	shapes  []Pattern         // from configurations
	hosts   map[string]bool   // domains that are kept, with their subdomains
	keep    map[string]bool   // lowercase values that are kept, except as secrets
	common  map[string]bool   // lowercase words that are not private
	own     map[string]bool   // normalized fields in which a node logs its own name
	texts   *statements       // OpenZiti's log statements; may be nil
	fields  map[string]*key   // cache of lookupField
	fronts  map[string]string // cache of appendCollectorPrefix
	left    map[string]int    // counts of unknown words that were kept
	known   index             // values to search for in free text
	sorted  *inOrder          // the same values, for clipped text; built on demand
	marks   []int             // stack of placeholder offsets of the statements in progress
	members []member          // stack of members of the JSON objects in progress
	out     []byte            // output buffer
	seen    memory            // cache of redactOnce
	room    int               // bytes that the caches may still use
	met     [1 << 14]uint32   // hashes for seenBefore
	age     int               // number of calls to clearCaches
	counted []Class           // replacements not yet added to a stream's counts
	noted   int               // number of calls to noteUnknownWord
	sources []*Stream
	now     *Stream  // receives the counts; nil disables counting and caching
	learn   bool     // values are being collected and output is discarded
	only    *words   // restricts learning; nil to learn everything
	studied *studied // lines that were already learned
	hears   *words   // receives all words while a LearnFilter is built
	lot     *lot     // the batch that is being filled
	sent    *lot     // the batch that the workers are processing
	lanes   []*Redactor
	lane

	secretsPass bool                 // withoutSecrets has lowered mode temporarily
	seenSecrets memory               // the counterpart of textCache for withoutSecrets
	keyClasses  map[keyAtLevel]Class // cache of classOf
}

// New returns a Redactor that uses the built-in configuration, extended by configs.
func New(mode Mode, configs ...*Config) (*Redactor, error) {
	r := &Redactor{
		lot: &lot{}, sent: &lot{}, mode: mode, book: newBook(), room: mostRemembered,
		keys: map[string]Class{}, keyClasses: map[keyAtLevel]Class{}, classes: map[Class]bool{},
		hosts: map[string]bool{}, keep: map[string]bool{}, common: map[string]bool{}, own: map[string]bool{},
		fields: map[string]*key{}, fronts: map[string]string{}, left: map[string]int{},
		seen: memory{}, seenSecrets: memory{},
	}
	for _, c := range builtinClasses {
		r.classes[c] = true
	}
	base, err := base()
	if err != nil {
		return nil, err
	}
	for _, c := range append([]*Config{base}, configs...) {
		for class, keys := range c.Keys {
			r.classes[class] = true
			for _, k := range keys {
				r.keys[fold(k)] = class
			}
		}
		for _, p := range c.Patterns {
			r.classes[p.Class] = true
			r.shapes = append(r.shapes, p)
		}
		for _, h := range c.Allow.Hosts {
			r.hosts[strings.ToLower(h)] = true
		}
		for _, v := range c.Allow.Values {
			r.keep[strings.ToLower(v)] = true
		}
		for _, name := range c.Names {
			r.spread(Name, name)
		}
		for _, w := range c.Common {
			r.common[w] = true
		}
		for _, k := range c.Own {
			r.own[fold(k)] = true
		}
		if c.statements != nil {
			r.texts = c.statements
			maps.Copy(r.common, c.statements.words)
		}
	}
	for w := range strings.FieldsSeq(plainWords) {
		r.common[w] = true
	}
	return r, nil
}

// builtinConfig returns the parsed built-in configuration.
var base = sync.OnceValues(func() (*Config, error) { return Load("builtin.yaml", builtin) })

// Mode returns the redaction level.
func (r *Redactor) Mode() Mode { return r.mode }

// Keep exempts short node names from redaction, except in mode Strict. A name is still replaced where it appears as a
// secret, and DNS names are never exempted.
func (r *Redactor) Keep(names ...string) {
	if r.mode >= Strict || r.secretsPass {
		return
	}
	for _, n := range names {
		if shortName(n) && !r.keep[folded(n)] {
			if r.book.frozen {
				r.book.late = true
				return
			}
			n = strings.Clone(n)
			if r.side {
				r.kept = append(r.kept, n)
			}
			r.keep[strings.ToLower(n)], r.keep[folded(n)] = true, true
			r.forget()
		}
	}
}

// isShortName reports whether s could be a node name: one word of at most 40 bytes that is not a DNS name.
func shortName(s string) bool {
	if len(s) == 0 || len(s) > 40 {
		return false
	}
	for _, c := range s {
		if !letterOrDigit(c) && c != '_' && c != '-' && c != '.' {
			return false
		}
	}
	return !domain(s)
}

// finishLearning processes the queued lines and switches from learning to redacting. It does nothing if r is not
// learning.
func (r *Redactor) settle() {
	if r.learn {
		r.Flush()
		r.learn, r.book.drafts, r.lanes = false, false, nil
		r.forget()
	}
}

// redactUntilStable redacts s repeatedly until it stops changing, which makes redaction idempotent. One pass may not be
// enough, because an alias can change where a neighboring value appears to end.
func (r *Redactor) settled(s string, depth int) string {
	out := r.text(s, depth)
	if out == s || r.learn {
		return out
	}
	now := r.now
	r.now = nil // later passes are not counted
	defer func() { r.now = now }()
	for range 6 {
		next := r.text(out, depth)
		if next == out {
			break
		}
		out = next
	}
	return out
}

// RedactText redacts text that does not belong to a stream, such as a summary or a name.
func (r *Redactor) Text(s string) string {
	if r.mode == Off {
		return s
	}
	r.settle()
	return string(r.whole(nil, r.pemBlocks(s)))
}

// RedactKnown replaces only the values that were learned from the logs. Use it for text written by rules, whose
// commands contain arguments that look like secrets, such as "-p User".
func (r *Redactor) Known(s string) string {
	if r.mode == Off {
		return s
	}
	r.settle()
	r.hear(s)
	if len(s) > longestKnown { // values this long are not indexed
		s = r.secrets(s)
	}
	s = r.addresses(s, true)
	return r.knownValues(s)
}

// countReplacement counts one replaced value of class c for the current stream.
func (r *Redactor) count(c Class) {
	if r.now != nil {
		r.counted = append(r.counted, c)
	}
}

// replaceValue returns the alias for value and counts the replacement. The value is searched for in free text from then
// on. An exempt value is returned unchanged.
func (r *Redactor) put(c Class, value string) string {
	r.hear(value)
	if r.stays(c, value) {
		return value
	}
	r.count(c)
	if r.unseen(value) {
		return "name-1"
	}
	v := r.book.entry(c, shortened(value))
	r.seek(v)
	return r.book.given(v)
}

// isExempt reports whether a value of class c is kept: it is empty, allowed or already an alias, or the mode is too
// low.
func (r *Redactor) stays(c Class, value string) bool {
	return value == "" || c.from() > r.mode || r.isToken(value) || c != Secret && r.keeps(value)
}

// Summary counts the replacements by class, in total and for each source.
type Summary struct {
	Mode    string         `json:"mode"`
	Classes map[Class]int  `json:"classes"`
	Sources []SourceCounts `json:"sources"`
}

// SourceCounts counts the replacements in one source by class.
type SourceCounts struct {
	Name    string        `json:"name"`
	Classes map[Class]int `json:"classes"`
}

// Summary returns the number of replacements in each source. For a source that was learned but not copied, it counts
// the values found. Source names are redacted.
func (r *Redactor) Summary() Summary {
	out := Summary{Mode: r.mode.String(), Classes: map[Class]int{}, Sources: []SourceCounts{}}
	for _, s := range r.sources {
		c := maps.Clone(s.seen)
		for k, n := range s.counts {
			c[k] = max(c[k], n)
		}
		out.Sources = append(out.Sources, SourceCounts{Name: r.Name(s.Name), Classes: c})
		for k, n := range c {
			out.Classes[k] += n
		}
	}
	return out
}

// ResetCounts clears the replacement counts of all sources. Call it before redacting the same lines again.
func (r *Redactor) Recount() {
	for _, s := range r.sources {
		clear(s.counts)
		clear(s.seen)
	}
}

// Review summarizes the output for the person who will share it: the number of distinct values that were replaced, and
// the unknown words that were kept.
type Check struct {
	Names, Addresses, Secrets int
	Left                      []Left
}

// KeptWord is an unknown word that was not replaced although it may be a name.
type Left struct {
	Word  string
	Count int
}

// Review summarizes the output so far. The most frequent kept words come first.
func (r *Redactor) Check() Check {
	var c Check
	for i := range r.book.values {
		switch v := &r.book.values[i]; {
		case !v.written:
		case v.class == Secret:
			c.Secrets++
		case v.class == IP || v.class == Host:
			c.Addresses++
		default:
			c.Names++
		}
	}
	for _, w := range slices.Sorted(maps.Keys(r.left)) {
		c.Left = append(c.Left, Left{w, r.left[w]})
	}
	slices.SortStableFunc(c.Left, func(a, b Left) int { return b.Count - a.Count })
	return c
}

// SortedClasses returns the keys of m, with Secret first and the rest in alphabetical order.
func Classes(m map[Class]int) []Class {
	out := slices.Sorted(maps.Keys(m))
	sort.SliceStable(out, func(i, j int) bool { return out[i] == Secret && out[j] != Secret })
	return out
}
