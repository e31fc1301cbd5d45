package redact

import (
	"strconv"
	"strings"
)

// isRecord says whether an object is a log record of a program of OpenZiti's, which has a message and a level, or one of its events,
// which has a namespace and a type or a time.
func isRecord(ms []member) bool {
	message, level, namespace, event := false, false, false, false
	for i := range ms {
		switch ms[i].key {
		case "msg":
			message = true
		case "level":
			level = true
		case "namespace":
			namespace = true
		case "event_type", "eventType", "event_src_id", "timestamp":
			event = true
		}
	}
	return message && level || namespace && event
}

// record adds a record, or an object in one, whose members r.members has from begin to end. All that its fields hold is private unless
// it is known not to be.
func (r *Redactor) record(dst []byte, s string, begin, end, depth int) []byte {
	last := 0
	for i := begin; i < end; i++ {
		m := r.members[i]
		k := r.key(m.key)
		if k.odd {
			dst = append(append(dst, s[last:m.keyFrom]...), r.memberName(s[m.keyFrom:m.keyTo], m.key, depth)...)
			last = m.keyTo
		}
		dst = append(dst, s[last:m.from]...)
		if last = m.to; m.plain { // what replaces a value needs no escape
			dst = append(r.datum(append(dst, '"'), k, s[m.from+1:m.to-1], depth), '"')
			continue
		}
		dst = r.member(dst, k, s[m.from:m.to], depth)
	}
	return append(dst, s[last:]...)
}

// member adds the JSON value of a record's member.
func (r *Redactor) member(dst []byte, k *key, raw string, depth int) []byte {
	switch raw[0] {
	case '"':
		if strings.IndexByte(raw, '\\') < 0 { // what replaces a value needs no escape
			return append(r.datum(append(dst, '"'), k, raw[1:len(raw)-1], depth), '"')
		}
		text, from := unquote(raw), len(dst)
		if dst = r.datum(dst, k, text, depth); r.learn || string(dst[from:]) == text {
			return append(dst[:from], raw...)
		}
		out := quote(string(dst[from:]), raw)
		return append(dst[:from], out...)
	case '{':
		if k.holds == holdsSecret {
			return append(dst, r.allSecret(raw)...)
		}
		if depth > deepest {
			return append(dst, r.asItStands(raw, deepest+1)...)
		}
		return r.object(dst, raw, scope{ours: true}, depth+1)
	case '[':
		return r.elements(dst, k, raw, depth+1)
	}
	if k.class == Secret && raw != "null" && raw != "true" && raw != "false" || (k.class == User || k.class == Identity) && len(raw) > 2 && digits(raw) {
		if out := r.put(k.class, raw); out != raw {
			return strconv.AppendQuote(dst, out)
		}
	}
	return append(dst, raw...)
}

// elements adds a JSON list, each element as a value of the list's member.
func (r *Redactor) elements(dst []byte, k *key, s string, depth int) []byte {
	if depth > deepest {
		return append(dst, r.asItStands(s, deepest+1)...)
	}
	last := 0
	for i := space(s, 1); i < len(s) && s[i] != ']'; {
		end := jsonEnd(s, i, 0)
		if end < 0 {
			break
		}
		dst = r.member(append(dst, s[last:i]...), k, s[i:end], depth)
		last = end
		if i = space(s, end); i < len(s) && s[i] == ',' {
			i = space(s, i+1)
		}
	}
	return append(dst, s[last:]...)
}

// key is what is known of a field by its name.
type key struct {
	holds byte  // as a gap of a statement does
	class Class // of what is private in it
	own   bool  // what the node that writes is called
	odd   bool  // the name is no word of OpenZiti's: it may be somebody's

	seen memory // what became of its values
	age  int    // of what is seen
}

// spoken are the fields that hold texts: what was said, and why.
var spoken = map[string]bool{"msg": true, "message": true, "error": true, "err": true, "cause": true, "reason": true, "context": true, "details": true, "panic": true,
	"failure": true, "warning": true, "result": true, "response": true, "body": true, "output": true}

// whereabouts are the fields that stay whatever is in them: when a record was written, where in the source, and how bad it is.
var whereabouts = map[string]bool{"file": true, "func": true, "level": true, "time": true, "timestamp": true, "caller": true}

// holdsPlace is what such a field holds.
const holdsPlace = 0

// anything are fields that may hold anything, a password too.
var anything = set(`value val values data input args arg env content payload raw text string query filter option`)

// key gives what a field of a record holds.
func (r *Redactor) key(name string) *key {
	if k, ok := r.fields[name]; ok {
		return k
	}
	f, k := fold(name), &key{holds: holdsPrivate, class: ID} // an id that was drawn may stay, all else is somebody's
	c := r.classOf(name)
	switch {
	case c == Secret:
		k.holds, k.class = holdsSecret, Secret
	case r.keys[f] != "":
		k.class = c
	case whereabouts[f]:
		k.holds = holdsPlace
	case untouched[f]:
		k.holds = holdsHarmless
	case spoken[f]:
		k.holds = holdsReason
	case c != "":
		k.class = c
	case strings.HasSuffix(f, "ids") || strings.HasSuffix(name, "Id") || strings.HasSuffix(name, "ID") || strings.HasSuffix(f, "id") && strings.ContainsAny(name, "-_ ") || f == "id" || strings.Contains(f, "fingerprint"):
		k.class = ID
	case strings.HasSuffix(f, "path") || strings.HasSuffix(f, "file") || strings.HasSuffix(f, "dir"):
		k.class = Path
	case addressKey(name):
		k.class = Host
	case anything[f]:
		k.class = Word
	case strings.HasSuffix(f, "name"):
		k.class = Name
	}
	k.own = r.own[f]
	k.odd = r.keys[f] == "" && !r.knows(name)
	if len(r.fields) < mostFields {
		r.fields[strings.Clone(name)] = k
	}
	return k
}

// mostFields bounds the names that are remembered: hostile logs have one of their own in each line.
const mostFields = 1 << 14

// datum adds the text of a field.
func (r *Redactor) datum(dst []byte, k *key, v string, depth int) []byte {
	if k.holds == holdsPlace && !k.own {
		return append(dst, v...)
	}
	if k.holds == holdsPrivate && len(v) < quicklyMade || r.now == nil || depth > deepRemembered {
		return r.newDatum(dst, k, v, depth)
	}
	if k.age != r.age || k.seen == nil {
		k.seen, k.age = memory{}, r.age
	}
	if out, ok := r.recall(k.seen, v); ok {
		return append(dst, out...)
	}
	begun, from := r.begin(), len(dst)
	dst = r.newDatum(dst, k, v, depth)
	if k.age == r.age {
		r.remember(k.seen, v, string(dst[from:]), begun)
	}
	return dst
}

// newDatum is datum for a text that was not seen before.
func (r *Redactor) newDatum(dst []byte, k *key, v string, depth int) []byte {
	switch {
	case k.own:
		r.Keep(v)
	case k.holds == holdsHarmless:
		return r.replaceKnownFrom(r.harmless(dst, v), len(dst))
	case k.holds == holdsReason:
		return r.reason(dst, v, depth)
	}
	return r.replaceKnownFrom(r.private(dst, k.class, v, depth), len(dst))
}

// unheard redacts what a program of OpenZiti's said in words that no statement covers: by patterns, then what stands in brackets or quotes
// behind a word that tells whose it is, then every word that zlog does not know.
func (r *Redactor) unheard(s string, depth int) string {
	if out, ok := r.printed(s, depth); ok {
		return out
	}
	return r.words(r.quoted(r.settled(s, depth), depth), true)
}

// printed redacts the objects that are printed into a message, which are as private as what is around them, and says whether there are any.
func (r *Redactor) printed(s string, depth int) (string, bool) {
	var dst []byte
	last := 0
	for from := 0; depth < deepest; {
		at := strings.Index(s[from:], `{"`)
		if at < 0 {
			break
		}
		at += from
		end := jsonEnd(s, at, depth)
		if end < 0 {
			break
		}
		if at > last {
			dst = r.reason(dst, s[last:at], depth+1)
		}
		dst = r.object(dst, s[at:end], scope{ours: true}, depth+1)
		last, from = end, end
	}
	if last == 0 {
		return "", false
	}
	if last < len(s) {
		dst = r.reason(dst, s[last:], depth+1)
	}
	return string(dst), true
}
