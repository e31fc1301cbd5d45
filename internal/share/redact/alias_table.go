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
	number      int  // of the alias, which may not be assigned yet
	searchable  bool // the value is also replaced in free text
	matchCase   bool // match case, because the lowercase form is a common word
	isID        bool // the value is an ID that has the alias of its entity's name
	isKeptName  bool // the value is an ID whose "alias" is its router's real name, so no map needs it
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
func (t *aliasTable) find(text string) *aliasEntry {
	t.lowerBuf = t.lowerBuf[:0]
	for i := range len(text) {
		t.lowerBuf = append(t.lowerBuf, lowerByte(text[i]))
	}
	if i, ok := t.positions[string(t.lowerBuf)]; ok {
		return &t.entries[i]
	}
	return nil
}

// aliasFor returns the alias for text, assigning one of class c if it has none.
func (t *aliasTable) aliasFor(c Class, text string) string {
	return t.useAlias(t.findOrInsert(c, abbreviate(text)))
}

// findOrInsert returns the entry for text, creating one of class c if needed. The pointer is valid until the next
// insertion.
func (t *aliasTable) findOrInsert(c Class, text string) *aliasEntry {
	if v := t.find(text); v != nil {
		if t.refines(c, v) {
			return t.insert(aliasEntry{text: v.text, class: c})
		}
		return v
	}
	if !t.readOnly { // a read-only table does not retain text
		text = t.copyToArena(text)
	}
	return t.insert(aliasEntry{text: text, class: c})
}

// refines reports whether a later line that gives v class c shows what an unknown word is. A secret must be counted and
// never restored, and a name that looks random must not be kept as an ID.
func (t *aliasTable) refines(c Class, v *aliasEntry) bool {
	if !t.learning || v.class != Word || v.written {
		return false
	}
	return c == Secret || c != Word && isGeneratedID(v.text)
}

// copyToArena returns a copy of text that is stored in the table's arena.
func (t *aliasTable) copyToArena(text string) string {
	if t.arena.Cap()-t.arena.Len() < len(text) {
		t.arena = strings.Builder{}
		t.arena.Grow(max(64<<10, len(text)))
	}
	t.arena.WriteString(text)
	return t.arena.String()[t.arena.Len()-len(text):]
}

// useAlias returns v's alias, assigning one if needed, and records that it appears in the output.
func (t *aliasTable) useAlias(v *aliasEntry) string {
	if v.alias == "" && t.subnets == nil {
		v.alias = "name-1"
	} else if v.alias == "" && !t.readOnly {
		t.reserveNumber(v)
		v.alias = t.copyToArena(string(v.class.aliasPrefix()) + "-" + strconv.Itoa(v.number))
	}
	t.markWritten(v)
	return v.alias
}

// reserveNumber chooses the number of v's future alias, unless it has one.
func (t *aliasTable) reserveNumber(v *aliasEntry) {
	if v.alias == "" && v.number == 0 {
		t.lastNumber[v.class.aliasPrefix()]++
		v.number = t.lastNumber[v.class.aliasPrefix()]
	}
}

// markWritten records that v's alias appears in the output.
func (t *aliasTable) markWritten(v *aliasEntry) {
	switch {
	case t.readOnly && v.alias == "":
		t.missed = true
	case v.written || t.learning:
	case t.readOnly:
		t.newlyWritten = append(t.newlyWritten, v)
	default:
		v.written = true
	}
}

func (t *aliasTable) insert(v aliasEntry) *aliasEntry {
	if t.readOnly {
		t.missed = true
		return &v
	}
	low := lowerASCII(v.text) // shares memory with v.text if that is lowercase
	if low != v.text {
		low = t.copyToArena(low)
	}

	t.positions[low] = int32(len(t.entries))
	t.entries = append(t.entries, v)
	return &t.entries[len(t.entries)-1]
}

// aliasForIP returns the alias for an IP address, such as net-1.ip-3. Addresses in the same subnet (/24, or /64 for
// IPv6) share the net number. An IPv4-mapped address has the alias of its IPv4 address.
func (t *aliasTable) aliasForIP(addr netip.Addr) string {
	addr = addr.Unmap().WithZone("")

	var buf [48]byte
	text := addr.AppendTo(buf[:0])
	if i, ok := t.positions[string(text)]; ok {
		t.markWritten(&t.entries[i])
		return t.entries[i].alias
	}

	switch {
	case t.readOnly:
		t.missed = true
		return ""
	case t.subnets == nil:
		return t.insert(aliasEntry{text: t.copyToArena(string(text)), class: IP, alias: "net-1.ip-1"}).alias
	}

	subnet := subnetOf(addr)
	if t.subnets[subnet] == 0 {
		t.lastSubnet++
		t.subnets[subnet] = t.lastSubnet
	}

	t.lastNumber[IP]++
	alias := t.copyToArena("net-" + strconv.Itoa(t.subnets[subnet]) + ".ip-" + strconv.Itoa(t.lastNumber[IP]))
	t.insert(aliasEntry{text: t.copyToArena(string(text)), class: IP, written: !t.learning, alias: alias})
	return alias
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
	if r.keepsPlatformNames && strings.HasPrefix(s, string(Host)+"-") {
		s = s[:len(s)-len(genericSuffix(s))]
	}

	dash := len(s)
	for dash > 0 && isDigit(s[dash-1]) {
		dash--
	}
	if dash == len(s) || dash < 3 || dash > 32 || s[dash-1] != '-' {
		return false
	}
	if s[dash] == '0' && dash < len(s)-1 { // aliases are not padded, so user-017 is a real name
		return false
	}

	word := s[:dash-1]
	if net, ok := strings.CutPrefix(word, "net-"); ok {
		if address, zone, ok := strings.Cut(s, "%"); ok {
			return r.isAlias(address) && r.isAlias(zone)
		}
		n, isIP := strings.CutSuffix(net, ".ip")
		return isIP && isDigits(n)
	}
	return r.classes[Class(word)]
}

// avoidAlias ensures that no value gets name as its alias. A real name that looks like an alias is kept.
func (r *Redactor) avoidAlias(name string) {
	if r.isAlias(name) {
		c := Class(name[:strings.LastIndexByte(name, '-')])
		r.aliases.lastNumber[c] = max(r.aliases.lastNumber[c], aliasNumber(name))
	}
}

// Map returns every value that was replaced, sorted by alias. The result is private and must not be shared.
func (r *Redactor) Map() []Entry {
	writtenForID := map[string]bool{}
	for _, v := range r.aliases.entries {
		if v.written && v.isID {
			writtenForID[v.alias] = true
		}
	}

	out := []Entry{}
	for _, ids := range []bool{true, false} { // a reader that keeps one value per alias ends up with the name
		for _, v := range r.aliases.entries {
			isUsed := v.written || writtenForID[v.alias]
			if isUsed && v.isID == ids && !v.isKeptName {
				out = append(out, Entry{Token: v.alias, Class: v.class, Value: v.text})
			}
		}
	}

	sort.SliceStable(out, func(i, j int) bool {
		if a, b := out[i].Class.aliasPrefix(), out[j].Class.aliasPrefix(); a != b {
			return a < b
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
func (r *Redactor) LoadMap(entries []Entry) error {
	for i, entry := range entries {
		_, number, hasNumber := strings.CutLast(entry.Token, "-")
		if !hasNumber || !isDigits(number) || entry.Value == "" ||
			!classNamePattern.get().MatchString(string(entry.Class)) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, entry.Token)
		}
		r.classes[entry.Class] = true
		if !r.isAlias(entry.Token) {
			return fmt.Errorf("entry %d (%q) is not a valid alias", i+1, entry.Token)
		}

		prefix := entry.Class.aliasPrefix()
		r.aliases.lastNumber[prefix] = max(r.aliases.lastNumber[prefix], aliasNumber(entry.Token))
		if a, err := netip.ParseAddr(entry.Value); err == nil && entry.Class == IP {
			n, _, _ := strings.Cut(strings.TrimPrefix(entry.Token, "net-"), ".")
			r.aliases.subnets[subnetOf(a)], _ = strconv.Atoi(n)
			r.aliases.lastSubnet = max(r.aliases.lastSubnet, r.aliases.subnets[subnetOf(a)])
		}

		if r.aliases.find(entry.Value) == nil {
			r.aliases.insert(aliasEntry{text: entry.Value, alias: entry.Token, class: entry.Class, written: true})
			r.addKnownValue(entry.Class, entry.Value)
		}
	}
	return nil
}
