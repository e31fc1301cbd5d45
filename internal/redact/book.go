package redact

import (
	"fmt"
	"net/netip"
	"sort"
	"strconv"
	"strings"
)

// aliasTable maps private values to their aliases. A value has one alias, whichever classes it appears as.
type book struct {
	places map[string]int32 // position in entries, by lowercase value
	values []value          // in order of appearance
	next   map[Class]int
	nets   map[netip.Prefix]int // subnet numbers; nil in a learning worker, which assigns no real aliases
	net    int                  // highest subnet number in use
	low    []byte               // scratch space for lookups
	texts  strings.Builder      // backs many values, which reduces garbage collection work
	drafts bool                 // aliases are being assigned but not yet written to output
	frozen bool                 // shared with other workers and must not change
	late   bool                 // a change was needed while read-only
	wrote  []*value             // entries first written to output while read-only
}

// aliasEntry is a private value and its alias. The alias is empty until the value is first replaced.
type value struct {
	text, token string
	class       Class
	sought      bool // the value is also replaced in free text
	exactly     bool // match case, because the lowercase form is a common word
	written     bool // the alias appears in the output of this or an earlier run
}

// Entry is one entry of a redaction map, which lets the owner of the logs translate aliases back to values.
type Entry struct {
	Token string `json:"token"`
	Class Class  `json:"class"`
	Value string `json:"value"`
}

func newBook() *book {
	return &book{places: map[string]int32{}, next: map[Class]int{}, nets: map[netip.Prefix]int{}}
}

// find returns the entry for text, ignoring ASCII case, or nil. The pointer is valid until the next insertion.
func (b *book) find(text string) *value {
	b.low = b.low[:0]
	for i := range len(text) {
		b.low = append(b.low, lower(text[i]))
	}
	if i, ok := b.places[string(b.low)]; ok {
		return &b.values[i]
	}
	return nil
}

// aliasFor returns the alias for text, assigning one of class c if it has none.
func (b *book) token(c Class, text string) string { return b.given(b.entry(c, shortened(text))) }

// findOrInsert returns the entry for text, creating one of class c if needed. The pointer is valid until the next
// insertion.
func (b *book) entry(c Class, text string) *value {
	if v := b.find(text); v != nil {
		return v
	}
	if !b.frozen { // a read-only table does not retain text
		text = b.clone(text)
	}
	return b.enter(value{text: text, class: c})
}

// copyToArena returns a copy of text that is stored in the table's arena.
func (b *book) clone(text string) string {
	if b.texts.Cap()-b.texts.Len() < len(text) {
		b.texts = strings.Builder{}
		b.texts.Grow(max(64<<10, len(text)))
	}
	b.texts.WriteString(text)
	return b.texts.String()[b.texts.Len()-len(text):]
}

// useAlias returns v's alias, assigning one if needed, and records that it appears in the output.
func (b *book) given(v *value) string {
	if v.token == "" && b.nets == nil {
		v.token = "name-1"
	} else if v.token == "" && !b.frozen {
		b.next[v.class]++
		v.token = b.clone(string(v.class) + "-" + strconv.Itoa(b.next[v.class]))
	}
	b.write(v)
	return v.token
}

// markWritten records that v's alias appears in the output.
func (b *book) write(v *value) {
	switch {
	case b.frozen && v.token == "":
		b.late = true
	case v.written || b.drafts:
	case b.frozen:
		b.wrote = append(b.wrote, v)
	default:
		v.written = true
	}
}

func (b *book) enter(v value) *value {
	if b.frozen {
		b.late = true
		return &v
	}
	low := folded(v.text) // shares memory with v.text if that is lowercase
	if low != v.text {
		low = b.clone(low)
	}
	b.places[low] = int32(len(b.values))
	b.values = append(b.values, v)
	return &b.values[len(b.values)-1]
}

// lowerASCII returns s with its ASCII letters in lowercase. Unlike strings.ToLower, it preserves byte offsets.
func folded(s string) string {
	for i := range len(s) {
		if lower(s[i]) != s[i] {
			out := []byte(s)
			for j := i; j < len(out); j++ {
				out[j] = lower(out[j])
			}
			return string(out)
		}
	}
	return s
}

// aliasForIP returns the alias for an IP address, such as net-1.ip-3. Addresses in the same subnet (/24, or /64 for
// IPv6) share the net number. An IPv4-mapped address has the alias of its IPv4 address.
func (b *book) address(a netip.Addr) string {
	a = a.Unmap().WithZone("")
	var room [48]byte
	text := a.AppendTo(room[:0])
	if i, ok := b.places[string(text)]; ok {
		b.write(&b.values[i])
		return b.values[i].token
	}
	switch {
	case b.frozen:
		b.late = true
		return ""
	case b.nets == nil:
		return b.enter(value{text: b.clone(string(text)), class: IP, token: "net-1.ip-1"}).token
	}
	p := subnet(a)
	if b.nets[p] == 0 {
		b.net++
		b.nets[p] = b.net
	}
	b.next[IP]++
	return b.enter(value{text: b.clone(string(text)), class: IP, written: !b.drafts, token: b.clone("net-" + strconv.Itoa(b.nets[p]) + ".ip-" + strconv.Itoa(b.next[IP]))}).token
}

func subnet(a netip.Addr) netip.Prefix {
	bits := 64
	if a.Is4() {
		bits = 24
	}
	p, _ := a.Prefix(bits)
	return p
}

// isAlias reports whether s has the form of an alias. Aliases are never replaced, which makes redaction idempotent.
func (r *Redactor) isToken(s string) bool {
	s = strings.TrimPrefix(s, "*")
	dash := len(s)
	for dash > 0 && s[dash-1] >= '0' && s[dash-1] <= '9' {
		dash--
	}
	if dash == len(s) || dash < 3 || dash > 32 || s[dash-1] != '-' {
		return false
	}
	word := s[:dash-1]
	if net, ok := strings.CutPrefix(word, "net-"); ok {
		n, isIP := strings.CutSuffix(net, ".ip")
		return isIP && digits(n)
	}
	return r.classes[Class(word)]
}

// Map returns every value that was replaced, sorted by alias. The result is private and must not be shared.
func (r *Redactor) Map() []Entry {
	out := []Entry{}
	for _, v := range r.book.values {
		if v.written {
			out = append(out, Entry{Token: v.token, Class: v.class, Value: v.text})
		}
	}
	sort.SliceStable(out, func(i, j int) bool {
		if out[i].Class != out[j].Class {
			return out[i].Class < out[j].Class
		}
		return number(out[i].Token) < number(out[j].Token)
	})
	return out
}

func number(token string) int {
	n, _ := strconv.Atoi(token[strings.LastIndexByte(token, '-')+1:])
	return n
}

// LoadMap loads the redaction map of an earlier run, so that its values keep their aliases.
func (r *Redactor) Continue(entries []Entry) error {
	for i, e := range entries {
		dash := strings.LastIndexByte(e.Token, '-')
		if dash < 0 || !digits(e.Token[dash+1:]) || e.Value == "" || !className.get().MatchString(string(e.Class)) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, e.Token)
		}
		r.classes[e.Class] = true
		if !r.isToken(e.Token) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, e.Token)
		}
		r.book.next[e.Class] = max(r.book.next[e.Class], number(e.Token))
		if a, err := netip.ParseAddr(e.Value); err == nil && e.Class == IP {
			n, _, _ := strings.Cut(strings.TrimPrefix(e.Token, "net-"), ".")
			r.book.nets[subnet(a)], _ = strconv.Atoi(n)
			r.book.net = max(r.book.net, r.book.nets[subnet(a)])
		}
		if r.book.find(e.Value) == nil {
			r.book.enter(value{text: e.Value, token: e.Token, class: e.Class, written: true})
			r.spread(e.Class, e.Value)
		}
	}
	return nil
}
