package redact

import (
	"fmt"
	"net/netip"
	"sort"
	"strconv"
	"strings"
)

// aliasTable maps private values to their aliases. A value has one alias, whichever classes it appears as.
type aliasTable struct {
	positions    map[string]int32 // position in entries, by lowercase value
	entries      []aliasEntry     // in order of appearance
	lastNumber   map[Class]int
	subnets      map[netip.Prefix]int // subnet numbers; nil in a learning worker, which assigns no real aliases
	lastSubnet   int                  // highest subnet number in use
	lowerBuf     []byte               // scratch space for lookups
	arena        strings.Builder      // backs many values, which reduces garbage collection work
	learning     bool                 // aliases are being assigned but not yet written to output
	readOnly     bool                 // shared with other workers and must not change
	missed       bool                 // a change was needed while read-only
	newlyWritten []*aliasEntry        // entries first written to output while read-only
}

// aliasEntry is a private value and its alias. The alias is empty until the value is first replaced.
type aliasEntry struct {
	text, alias string
	class       Class
	searchable  bool // the value is also replaced in free text
	matchCase   bool // match case, because the lowercase form is a common word
	written     bool // the alias appears in the output of this or an earlier run
}

// Entry is one entry of a redaction map, which lets the owner of the logs translate aliases back to values.
type Entry struct {
	Token string `json:"token"`
	Class Class  `json:"class"`
	Value string `json:"value"`
}

func newAliasTable() *aliasTable {
	return &aliasTable{positions: map[string]int32{}, lastNumber: map[Class]int{}, subnets: map[netip.Prefix]int{}}
}

// find returns the entry for text, ignoring ASCII case, or nil. The pointer is valid until the next insertion.
func (b *aliasTable) find(text string) *aliasEntry {
	b.lowerBuf = b.lowerBuf[:0]
	for i := range len(text) {
		b.lowerBuf = append(b.lowerBuf, lowerByte(text[i]))
	}
	if i, ok := b.positions[string(b.lowerBuf)]; ok {
		return &b.entries[i]
	}
	return nil
}

// aliasFor returns the alias for text, assigning one of class c if it has none.
func (b *aliasTable) aliasFor(c Class, text string) string {
	return b.useAlias(b.findOrInsert(c, abbreviate(text)))
}

// findOrInsert returns the entry for text, creating one of class c if needed. The pointer is valid until the next
// insertion.
func (b *aliasTable) findOrInsert(c Class, text string) *aliasEntry {
	if v := b.find(text); v != nil {
		return v
	}
	if !b.readOnly { // a read-only table does not retain text
		text = b.copyToArena(text)
	}
	return b.insert(aliasEntry{text: text, class: c})
}

// copyToArena returns a copy of text that is stored in the table's arena.
func (b *aliasTable) copyToArena(text string) string {
	if b.arena.Cap()-b.arena.Len() < len(text) {
		b.arena = strings.Builder{}
		b.arena.Grow(max(64<<10, len(text)))
	}
	b.arena.WriteString(text)
	return b.arena.String()[b.arena.Len()-len(text):]
}

// useAlias returns v's alias, assigning one if needed, and records that it appears in the output.
func (b *aliasTable) useAlias(v *aliasEntry) string {
	if v.alias == "" && b.subnets == nil {
		v.alias = "name-1"
	} else if v.alias == "" && !b.readOnly {
		b.lastNumber[v.class]++
		v.alias = b.copyToArena(string(v.class) + "-" + strconv.Itoa(b.lastNumber[v.class]))
	}
	b.markWritten(v)
	return v.alias
}

// markWritten records that v's alias appears in the output.
func (b *aliasTable) markWritten(v *aliasEntry) {
	switch {
	case b.readOnly && v.alias == "":
		b.missed = true
	case v.written || b.learning:
	case b.readOnly:
		b.newlyWritten = append(b.newlyWritten, v)
	default:
		v.written = true
	}
}

func (b *aliasTable) insert(v aliasEntry) *aliasEntry {
	if b.readOnly {
		b.missed = true
		return &v
	}
	low := lowerASCII(v.text) // shares memory with v.text if that is lowercase
	if low != v.text {
		low = b.copyToArena(low)
	}
	b.positions[low] = int32(len(b.entries))
	b.entries = append(b.entries, v)
	return &b.entries[len(b.entries)-1]
}

// lowerASCII returns s with its ASCII letters in lowercase. Unlike strings.ToLower, it preserves byte offsets.
func lowerASCII(s string) string {
	for i := range len(s) {
		if lowerByte(s[i]) != s[i] {
			out := []byte(s)
			for j := i; j < len(out); j++ {
				out[j] = lowerByte(out[j])
			}
			return string(out)
		}
	}
	return s
}

// aliasForIP returns the alias for an IP address, such as net-1.ip-3. Addresses in the same subnet (/24, or /64 for
// IPv6) share the net number. An IPv4-mapped address has the alias of its IPv4 address.
func (b *aliasTable) aliasForIP(a netip.Addr) string {
	a = a.Unmap().WithZone("")
	var buf [48]byte
	text := a.AppendTo(buf[:0])
	if i, ok := b.positions[string(text)]; ok {
		b.markWritten(&b.entries[i])
		return b.entries[i].alias
	}
	switch {
	case b.readOnly:
		b.missed = true
		return ""
	case b.subnets == nil:
		return b.insert(aliasEntry{text: b.copyToArena(string(text)), class: IP, alias: "net-1.ip-1"}).alias
	}
	p := subnetOf(a)
	if b.subnets[p] == 0 {
		b.lastSubnet++
		b.subnets[p] = b.lastSubnet
	}
	b.lastNumber[IP]++
	return b.insert(aliasEntry{text: b.copyToArena(string(text)), class: IP, written: !b.learning, alias: b.copyToArena("net-" + strconv.Itoa(b.subnets[p]) + ".ip-" + strconv.Itoa(b.lastNumber[IP]))}).alias
}

func subnetOf(a netip.Addr) netip.Prefix {
	bits := 64
	if a.Is4() {
		bits = 24
	}
	p, _ := a.Prefix(bits)
	return p
}

// isAlias reports whether s has the form of an alias. Aliases are never replaced, which makes redaction idempotent.
func (r *Redactor) isAlias(s string) bool {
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
		return isIP && isDigits(n)
	}
	return r.classes[Class(word)]
}

// Map returns every value that was replaced, sorted by alias. The result is private and must not be shared.
func (r *Redactor) Map() []Entry {
	out := []Entry{}
	for _, v := range r.aliases.entries {
		if v.written {
			out = append(out, Entry{Token: v.alias, Class: v.class, Value: v.text})
		}
	}
	sort.SliceStable(out, func(i, j int) bool {
		if out[i].Class != out[j].Class {
			return out[i].Class < out[j].Class
		}
		return aliasNumber(out[i].Token) < aliasNumber(out[j].Token)
	})
	return out
}

func aliasNumber(token string) int {
	n, _ := strconv.Atoi(token[strings.LastIndexByte(token, '-')+1:])
	return n
}

// LoadMap loads the redaction map of an earlier run, so that its values keep their aliases.
func (r *Redactor) Continue(entries []Entry) error {
	for i, e := range entries {
		dash := strings.LastIndexByte(e.Token, '-')
		if dash < 0 || !isDigits(e.Token[dash+1:]) || e.Value == "" || !classNamePattern.get().MatchString(string(e.Class)) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, e.Token)
		}
		r.classes[e.Class] = true
		if !r.isAlias(e.Token) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, e.Token)
		}
		r.aliases.lastNumber[e.Class] = max(r.aliases.lastNumber[e.Class], aliasNumber(e.Token))
		if a, err := netip.ParseAddr(e.Value); err == nil && e.Class == IP {
			n, _, _ := strings.Cut(strings.TrimPrefix(e.Token, "net-"), ".")
			r.aliases.subnets[subnetOf(a)], _ = strconv.Atoi(n)
			r.aliases.lastSubnet = max(r.aliases.lastSubnet, r.aliases.subnets[subnetOf(a)])
		}
		if r.aliases.find(e.Value) == nil {
			r.aliases.insert(aliasEntry{text: e.Value, alias: e.Token, class: e.Class, written: true})
			r.addKnownValue(e.Class, e.Value)
		}
	}
	return nil
}
