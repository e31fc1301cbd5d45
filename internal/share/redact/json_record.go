package redact

import (
	"strconv"
	"strings"
)

// isRecord reports whether a JSON object is an OpenZiti log record, with a message and a level, or an OpenZiti event,
// with a namespace and a type or timestamp.
func isRecord(members []jsonMember) bool {
	var message, level, namespace, event bool
	for i := range members {
		switch members[i].key {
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

	isLogRecord := message && level
	isEvent := namespace && event
	return isLogRecord || isEvent
}

// appendJSONRecord appends the redacted JSON record s, or an object nested in one, whose members are
// r.members[begin:end]. Every field is treated as private unless it is known to be harmless.
func (r *Redactor) appendJSONRecord(dst []byte, s string, begin, end, depth int) []byte {
	last := 0
	for i := begin; i < end; i++ {
		m := r.members[i]
		field := r.lookupField(m.key)
		if field.unknownName && isGeneratedID(m.key) { // a map may be keyed by token
			dst = append(dst, s[last:m.keyFrom+1]...)
			dst = r.appendPrivate(dst, Word, m.key, depth)
			last = m.keyTo - 1
		} else if field.unknownName {
			dst = append(dst, s[last:m.keyFrom]...)
			dst = append(dst, r.redactMemberName(s[m.keyFrom:m.keyTo], m.key, depth)...)
			last = m.keyTo
		} else if field.compoundName {
			dst = append(dst, s[last:m.keyFrom]...)
			dst = append(dst, r.redactKnownValues(s[m.keyFrom:m.keyTo])...)
			last = m.keyTo
		}

		dst = append(dst, s[last:m.from]...)
		last = m.to
		if m.unescaped { // aliases need no escaping
			dst = append(dst, '"')
			dst = r.appendField(dst, field, s[m.from+1:m.to-1], depth)
			dst = append(dst, '"')
			continue
		}
		dst = r.appendRecordValue(dst, field, s[m.from:m.to], depth)
	}
	return append(dst, s[last:]...)
}

// appendRecordValue appends raw, the JSON value of a record's field, in redacted form.
func (r *Redactor) appendRecordValue(dst []byte, field *fieldInfo, raw string, depth int) []byte {
	switch raw[0] {
	case '"':
		if strings.IndexByte(raw, '\\') < 0 { // aliases need no escaping
			return append(r.appendField(append(dst, '"'), field, raw[1:len(raw)-1], depth), '"')
		}
		text := unquoteJSON(raw)
		from := len(dst)
		dst = r.appendField(dst, field, text, depth)
		if r.learning || string(dst[from:]) == text {
			return append(dst[:from], raw...)
		}
		out := quoteJSONLike(string(dst[from:]), raw)
		return append(dst[:from], out...)
	case '{':
		if field.holds == holdsSecret {
			return append(dst, r.redactSecretObject(raw)...)
		}
		if depth > maxDepth {
			return append(dst, r.redactTooDeep(raw, maxDepth+1)...)
		}
		return r.appendObject(dst, raw, objectContext{inRecord: true}, depth+1)
	case '[':
		return r.appendRecordArray(dst, field, raw, depth+1)
	}

	if isPrivateLiteral(field.class, raw) {
		if out := r.replaceValue(field.class, raw); out != raw {
			return strconv.AppendQuote(dst, out)
		}
	}
	return append(dst, raw...)
}

// isPrivateLiteral reports whether raw, an unquoted JSON value in a field of class c, must be replaced: a numeric
// password, for example, or the number of a user.
func isPrivateLiteral(c Class, raw string) bool {
	switch c {
	case Secret:
		return raw != "null" && raw != "true" && raw != "false"
	case User, Identity:
		return len(raw) > 2 && isDigits(raw)
	}
	return false
}

// appendRecordArray appends the redacted JSON array s, treating each element as a value of field.
func (r *Redactor) appendRecordArray(dst []byte, field *fieldInfo, s string, depth int) []byte {
	if depth > maxDepth {
		return append(dst, r.redactTooDeep(s, maxDepth+1)...)
	}
	last := 0
	for i := skipSpace(s, 1); i < len(s) && s[i] != ']'; {
		end := jsonEnd(s, i, 0)
		if end < 0 {
			break
		}

		dst = append(dst, s[last:i]...)
		if alias, ok := r.redactListedMAC(s[i:end]); ok {
			dst = append(dst, alias...)
		} else {
			dst = r.appendRecordValue(dst, field, s[i:end], depth)
		}
		last = end

		i = skipSpace(s, end)
		if i < len(s) && s[i] == ',' {
			i = skipSpace(s, i+1)
		}
	}
	return append(dst, s[last:]...)
}

// fieldInfo describes how to redact a record's field, based on the field's name.
type fieldInfo struct {
	name         string
	holds        byte  // one of the holds constants
	class        Class // class of the field's private values
	isNodeName   bool  // the field holds the name of the node that wrote the record
	unknownName  bool  // the field's name is not made of common words and may be private
	compoundName bool  // the field's name joins common words, as a private name such as edge-east may

	cache      resultCache // results by field value
	generation int         // value of Redactor.cacheGeneration when cache was created
}

// messageKeys holds the names of the fields that contain messages or errors.
var messageKeys = newStringSet(`msg message error err cause reason context details panic failure warning result
	response body output`)

// recordHeaderKeys holds the names of the fields for a record's time, level and source location.
var recordHeaderKeys = newStringSet(`file func level time timestamp caller`)

// holdsHeader is the fieldInfo.holds value that marks a record's time, level and source location.
const holdsHeader = 0

// idKeys holds the fields in which OpenZiti logs IDs and fingerprints, other than those with a name such as routerId.
// In any other field, a value that looks random may be a password or a key.
var idKeys = newStringSet(`id ids uid uuid ch channel circuit circuits link links nodes terminator terminators
	duplicateof dest destination linkdest peer preferredpeer targetpeer sourcerouter conflictingidentity
	existingidentity servicepolicies instance timeline kid kids fp fps givenfp givenfps`)

// lookupField returns the fieldInfo for the named field of a record.
func (r *Redactor) lookupField(name string) *fieldInfo {
	if field, ok := r.fieldCache[name]; ok {
		return field
	}

	field := &fieldInfo{name: strings.Clone(name), holds: holdsPrivate, class: Word}
	normalized := normalizeKey(name)
	class := r.classOf(name)
	switch {
	case class == Secret:
		field.holds = holdsSecret
		field.class = Secret
	case r.configuredKeys[normalized] != "":
		field.class = class
	case recordHeaderKeys[normalized]:
		field.holds = holdsHeader
	case harmlessKeys[normalized]:
		field.holds = holdsHarmless
	case messageKeys[normalized]:
		field.holds = holdsMessage
	case class != "":
		field.class = class
	case idKeys[normalized], hasAnySuffix(name, "Id", "ID", "Ids", "IDs", "_ids"),
		strings.Contains(normalized, "fingerprint"),
		strings.HasSuffix(normalized, "id") && strings.ContainsAny(name, "-_ "):
		field.class = ID
	case hasAnySuffix(normalized, "path", "file", "dir"):
		field.class = Path
	case isAddressKey(name):
		field.class = Host
	case strings.HasSuffix(normalized, "name"):
		field.class = Name
	}

	field.isNodeName = r.nodeNameKeys[normalized]
	// A map may be keyed by address, and tls:10.0.0.1:6262 consists of common words and numbers.
	field.unknownName = r.configuredKeys[normalized] == "" &&
		(!r.isCommonCompound(name) || strings.ContainsAny(name, "0123456789:"))
	field.compoundName = r.configuredKeys[normalized] == "" && strings.ContainsAny(name, ".-")

	if len(r.fieldCache) < maxCachedKeys {
		r.fieldCache[field.name] = field
	}
	return field
}

// maxCachedKeys limits the caches of field names, which hostile input could make unique per line.
const maxCachedKeys = 1 << 14

// appendField appends v, the text of field, in redacted form. It uses the field's cache where that is faster.
func (r *Redactor) appendField(dst []byte, field *fieldInfo, v string, depth int) []byte {
	if field.holds == holdsHeader && !field.isNodeName && isRecordHeader(v) {
		return append(dst, v...)
	}

	isFasterUncached := field.holds == holdsPrivate && len(v) < minCachedValueBytes
	if isFasterUncached || r.current == nil || depth > maxCachedDepth {
		return r.appendFieldUncached(dst, field, v, depth)
	}

	if field.generation != r.cacheGeneration || field.cache == nil {
		field.cache = resultCache{}
		field.generation = r.cacheGeneration
	}
	if out, ok := r.lookupCache(field.cache, v); ok {
		return append(dst, out...)
	}

	start := r.newCheckpoint()
	from := len(dst)
	dst = r.appendFieldUncached(dst, field, v, depth)
	if field.generation == r.cacheGeneration {
		r.storeCache(field.cache, v, string(dst[from:]), start)
	}
	return dst
}

// appendFieldUncached appends v, the text of field, to dst in redacted form, without using the field's cache.
func (r *Redactor) appendFieldUncached(dst []byte, field *fieldInfo, v string, depth int) []byte {
	switch {
	case field.isNodeName:
		r.KeepNodeNames(v)
	case field.holds == holdsHeader:
		return append(dst, r.redactUntilStable(v, depth+1)...)
	case field.holds == holdsHarmless && isVersionQuad(field.name, v):
		return append(dst, v...)
	case field.holds == holdsHarmless:
		return r.redactKnownInTail(r.appendPresumedHarmless(dst, v), len(dst))
	case field.holds == holdsMessage && depth == 0 && startsTextRecord(v): // a shipper's record holds OpenZiti's
		return r.appendFreeText(dst, r.redactEnclosedText(v, 0), depth)
	case field.holds == holdsMessage:
		return r.appendFreeText(dst, v, depth)
	}
	return r.redactKnownInTail(r.appendPrivate(dst, field.class, v, depth), len(dst))
}

// redactUnknownMessage redacts an OpenZiti message that matches no known statement. It replaces pattern matches, then
// quoted names after words such as "identity", then every unknown word.
func (r *Redactor) redactUnknownMessage(s string, depth int) string {
	if out, ok := r.redactObjectsInMessage(s, depth); ok {
		return out
	}
	return r.redactWordsOfRecord(r.redactQuotedNames(r.redactUntilStable(s, depth), depth))
}

// redactObjectsInMessage redacts a message with embedded JSON objects, treating their members as record fields. It
// returns false if s contains no object.
func (r *Redactor) redactObjectsInMessage(s string, depth int) (string, bool) {
	var dst []byte
	last := 0
	for from := 0; depth < maxDepth; {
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
			dst = r.appendFreeText(dst, s[last:at], depth+1)
		}
		dst = r.appendObject(dst, s[at:end], objectContext{inRecord: true}, depth+1)
		last = end
		from = end
	}

	if last == 0 {
		return "", false
	}
	if last < len(s) {
		dst = r.appendFreeText(dst, s[last:], depth+1)
	}
	return string(dst), true
}
