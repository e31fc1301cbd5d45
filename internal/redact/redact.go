package redact

import (
	"maps"
	"slices"
	"sort"
	"strings"
	"sync"
)

// Redactor replaces values by tokens. It is for one run, and for one goroutine.
type Redactor struct {
	mode    Mode
	book    *book
	keys    map[string]Class  // data key, folded, → class of its value
	classes map[Class]bool    // all that tokens may start with
	shapes  []Pattern         // the operator's own
	hosts   map[string]bool   // hosts that stay, and what is below them
	keep    map[string]bool   // values that stay, folded; never an excuse for a secret
	common  map[string]bool   // words that name nobody, in lower case
	own     map[string]bool   // fields, folded, in which a node says what it is called itself
	texts   *statements       // what OpenZiti's programs say; nil if that is not known
	fields  map[string]*key   // what is known of a record's fields
	fronts  map[string]string // what collectors put before records, and what is shown of it
	left    map[string]int    // words that stayed although they may be names
	known   index             // values to search for in texts
	sorted  *inOrder          // the same, for texts that were cut; nil until one comes
	marks   []int             // where gaps begin and end, of all statements at hand
	members []member          // of all objects at hand
	out     []byte            // a line as it is written
	seen    memory            // texts seen before; logs repeat themselves
	room    int               // bytes that may still be remembered
	met     [1 << 14]uint32   // hashes of texts that were seen once
	age     int               // how often all that was remembered was forgotten
	counted []Class           // what was replaced and is not in its stream's counts yet
	noted   int               // words that were noted as left
	sources []*Stream
	now     *Stream  // whose counts go up
	learn   bool     // only collect values
	only    *words   // that names are learned for; nil for all
	studied *studied // lines that were learned from
	hears   *words   // the words of all that is looked at; nil if nobody asks
	lot     *lot     // lines that are gathered
	sent    *lot     // lines that the lanes have
	lanes   []*Redactor
	lane    // if it is one

	secretsPass bool                 // withoutSecrets has lowered mode temporarily
	seenSecrets memory               // the counterpart of seen for withoutSecrets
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

// base is the built-in configuration; it is read once.
var base = sync.OnceValues(func() (*Config, error) { return Load("builtin.yaml", builtin) })

// Mode gives the redactor's mode.
func (r *Redactor) Mode() Mode { return r.mode }

// Keep names values that stay unless the mode is strict: the nodes' short names. What is seen to be a secret, or a host
// with dots, does not stay for that.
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

// shortName: a name that may be a node's and is no host's.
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

// settle ends learning.
func (r *Redactor) settle() {
	if r.learn {
		r.Flush()
		r.learn, r.book.drafts, r.lanes = false, false, nil
		r.forget()
	}
}

// settled redacts a text until nothing changes any more: a token may end a value earlier than what it stands for did,
// and what follows is then seen in another light. Redacting what is redacted is to change nothing.
func (r *Redactor) settled(s string, depth int) string {
	out := r.text(s, depth)
	if out == s || r.learn {
		return out
	}
	now := r.now
	r.now = nil // what is found only now is not counted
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

// Text redacts a text that is no line of a source: a summary, a name.
func (r *Redactor) Text(s string) string {
	if r.mode == Off {
		return s
	}
	r.settle()
	return string(r.whole(nil, r.pemBlocks(s)))
}

// Known replaces only values that were seen in the logs; for texts that rules wrote. In their commands much looks like a secret: -p User.
func (r *Redactor) Known(s string) string {
	if r.mode == Off {
		return s
	}
	r.settle()
	r.hear(s)
	if len(s) > longestKnown { // a value that is as long is not sought
		s = r.secrets(s)
	}
	s = r.addresses(s, true)
	return r.knownValues(s)
}

// count counts a value of a class for the source at hand.
func (r *Redactor) count(c Class) {
	if r.now != nil {
		r.counted = append(r.counted, c)
	}
}

// put gives the token of a value, counts it, and has it searched for in texts from then on.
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

// stays says whether a value is left as it is.
func (r *Redactor) stays(c Class, value string) bool {
	return value == "" || c.from() > r.mode || r.isToken(value) || c != Secret && r.keeps(value)
}

// Summary is what was replaced: how many values of each class, by source.
type Summary struct {
	Mode    string         `json:"mode"`
	Classes map[Class]int  `json:"classes"`
	Sources []SourceCounts `json:"sources"`
}

// SourceCounts is the summary of one source.
type SourceCounts struct {
	Name    string        `json:"name"`
	Classes map[Class]int `json:"classes"`
}

// Summary counts what was replaced in the lines of each source, or, where they were only learned from, what was found
// there. The sources' names are redacted too.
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

// Recount has the lines counted from now on: those until then are handed over again.
func (r *Redactor) Recount() {
	for _, s := range r.sources {
		clear(s.counts)
		clear(s.seen)
	}
}

// Check is what to look at before something is handed over: how many different values have a stand-in, and which words were left.
type Check struct {
	Names, Addresses, Secrets int
	Left                      []Left
}

// Left is a word that stays although it may be a name.
type Left struct {
	Word  string
	Count int
}

// Check sums up what was written so far. The words that stand most often come first.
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

// Classes gives the classes of a count in order: secrets first, then by name.
func Classes(m map[Class]int) []Class {
	out := slices.Sorted(maps.Keys(m))
	sort.SliceStable(out, func(i, j int) bool { return out[i] == Secret && out[j] != Secret })
	return out
}
