package redact

import (
	"fmt"
	"net/netip"
	"sort"
	"strconv"
	"strings"
)

// book knows which token stands for which value. One value has one token, whatever it is seen as.
type book struct {
	places map[string]int32 // value, folded to lower case → where it stands in values
	values []value          // in the order of appearance
	next   map[Class]int
	nets   map[netip.Prefix]int // nil in the book of a lane that learns: what a value's token is, others will say
	net    int                  // the greatest number of one
	low    []byte               // a value in lower case, for the time of a search
	texts  strings.Builder      // of many values: the collector looks at few large texts sooner than at many small ones
	drafts bool                 // tokens are only made, and nobody sees them yet
	frozen bool                 // others look into it, too: nothing may change
	late   bool                 // something had to
	wrote  []*value             // whose token was written for the first time, of a frozen book
}

// value is one that has a token, or will have one as soon as it is met.
type value struct {
	text, token string
	class       Class
	sought      bool // it is looked for in texts that do not say where a name stands
	exactly     bool // only as it is written: in small letters it is a word
	written     bool // the token stands in something that was written, now or in an earlier run
}

// Entry is one line of the map that gives the owner of the logs the values back.
type Entry struct {
	Token string `json:"token"`
	Class Class  `json:"class"`
	Value string `json:"value"`
}

func newBook() *book {
	return &book{places: map[string]int32{}, next: map[Class]int{}, nets: map[netip.Prefix]int{}}
}

// find gives a value's entry, nil if it has none. It is good until the next value is entered.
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

// token gives a value's token, a new one if it has none.
func (b *book) token(c Class, text string) string { return b.given(b.entry(c, shortened(text))) }

// entry gives a value's entry, a new one if it has none. It is good until the next value is entered.
func (b *book) entry(c Class, text string) *value {
	if v := b.find(text); v != nil {
		return v
	}
	if !b.frozen { // else it is not kept
		text = b.clone(text)
	}
	return b.enter(value{text: text, class: c})
}

// clone keeps a text.
func (b *book) clone(text string) string {
	if b.texts.Cap()-b.texts.Len() < len(text) {
		b.texts = strings.Builder{}
		b.texts.Grow(max(64<<10, len(text)))
	}
	b.texts.WriteString(text)
	return b.texts.String()[b.texts.Len()-len(text):]
}

// given gives the token of an entry that is written now.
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

// write notes that a value's token is written.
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
	low := folded(v.text) // one text, if it has no capitals
	if low != v.text {
		low = b.clone(low)
	}
	b.places[low] = int32(len(b.values))
	b.values = append(b.values, v)
	return &b.values[len(b.values)-1]
}

// folded writes a text in lower case, byte by byte, so that it keeps its length.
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

// address gives an IP address its token, in which the subnet (/24, or /64 of IPv6) can be told: net-1.ip-3. A mapped
// address (::ffff:10.0.0.1) is the one it maps.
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

// isToken says whether a value looks like a token of ours. It is left alone then, so that redacting twice changes nothing.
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

// Map gives every value that was replaced, by token. It is for the owner of the logs alone.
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

// Continue takes over the map of an earlier run, so that a value keeps the token that it had there.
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
