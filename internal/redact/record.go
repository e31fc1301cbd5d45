package redact

import (
	"strconv"
	"strings"
)

// isRecord reports whether a JSON object is an OpenZiti log record, with a message and a level, or an OpenZiti event,
// with a namespace and a type or timestamp.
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

// appendJSONRecord appends the redacted JSON record s, or an object nested in one, whose members are
// r.members[begin:end]. Every field is treated as private unless it is known to be harmless.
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
		if last = m.to; m.plain { // aliases need no escaping
			dst = append(r.datum(append(dst, '"'), k, s[m.from+1:m.to-1], depth), '"')
			continue
		}
		dst = r.member(dst, k, s[m.from:m.to], depth)
	}
	return append(dst, s[last:]...)
}

// appendRecordValue appends raw, the JSON value of a record's field, in redacted form.
func (r *Redactor) member(dst []byte, k *key, raw string, depth int) []byte {
	switch raw[0] {
	case '"':
		if strings.IndexByte(raw, '\\') < 0 { // aliases need no escaping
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

// appendRecordArray appends the redacted JSON array s, treating each element as a value of field k.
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

// fieldInfo describes how to redact a record's field, based on the field's name.
type key struct {
	holds byte  // one of the holds constants
	class Class // class of the field's private values
	own   bool  // the field holds the name of the node that wrote the record
	odd   bool  // the field's name is not made of common words and may be private

	seen memory // results by field value
	age  int    // value of Redactor.cacheGeneration when cache was created
}

// messageKeys holds the names of the fields that contain messages or errors.
var spoken = map[string]bool{"msg": true, "message": true, "error": true, "err": true, "cause": true, "reason": true, "context": true, "details": true, "panic": true,
	"failure": true, "warning": true, "result": true, "response": true, "body": true, "output": true}

// headerKeys holds the names of the fields that are never redacted: a record's time, level and source location.
var whereabouts = map[string]bool{"file": true, "func": true, "level": true, "time": true, "timestamp": true, "caller": true}

// holdsHeader is the fieldInfo.holds value of the fields in headerKeys.
const holdsPlace = 0

// genericKeys holds the names of the fields that may contain anything, including a password.
var anything = set(`value val values data input args arg env content payload raw text string query filter option`)

// lookupField returns the fieldInfo for the named field of a record.
func (r *Redactor) key(name string) *key {
	if k, ok := r.fields[name]; ok {
		return k
	}
	f, k := fold(name), &key{holds: holdsPrivate, class: ID} // by default, only generated IDs are kept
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

// maxCachedKeys limits the caches of field names and line prefixes, which hostile input could make unique per line.
const mostFields = 1 << 14

// appendField appends v, the text of field k, in redacted form. It uses the field's cache where that is faster.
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

// appendFieldUncached is like appendField but bypasses the cache.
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

// redactUnknownMessage redacts an OpenZiti message that matches no known statement. It replaces pattern matches, then
// quoted names after words such as "identity", then every unknown word.
func (r *Redactor) unheard(s string, depth int) string {
	if out, ok := r.printed(s, depth); ok {
		return out
	}
	return r.words(r.quoted(r.settled(s, depth), depth), true)
}

// redactObjectsInMessage redacts a message with embedded JSON objects, treating their members as record fields. It
// returns false if s contains no object.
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
