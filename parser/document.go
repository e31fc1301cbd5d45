package parser

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// Limits on how much of a JSON document is inspected.
const (
	maxDocumentDepth  = 8
	maxDocumentFields = 1000
	maxFieldPathBytes = 128 // of a dotted field path; longer paths keep their end
)

// shipperDocument extracts a log line from the JSON object that a log store or shipper put around it. The line may be a
// string or a nested object. It is recognized by its own keys, so the name of the field that holds it does not matter.
//
//	{"_time":"…","_msg":"{\"level\":…}","node":"ctrl1"}                            VictoriaLogs
//	{"labels":{"pod":"ctrl1"},"line":"{\"level\":…}","timestamp":"…"}              logcli -o jsonl
//	{"message":"{\"level\":…}","podName":"ctrl1","containerName":"controller"}     stern -o json
//	{"_source":{"message":"{\"level\":…}","host":{"name":"ctrl1"}}}                Elasticsearch
//	{"jsonPayload":{"level":…},"resource":{"labels":{"pod_name":"ctrl1"}}}         Google Cloud
type shipperDocument struct {
	u             *unwrapper
	hasRecordList bool   // the document holds a list of records
	record        string // the first record found
	recordKey     string // path of the field that holds record
	text          string // the best candidate for the log line, if there is no record
	textRank      int    // fieldNameRank of the field that holds text
	name          string // the node's name
	nameRank      int
	container     string
	inContainer   bool   // a field other than a tag names a container
	details       string // an object with a record's fields, whose message and level were moved or renamed
	level         string
	at            timestamp
	fieldCount    int
}

// unwrapDocument unwraps a shipper's JSON document. It succeeds if the document holds a record or other recognizable
// text, or any text once earlier lines have been documents.
func (u *unwrapper) unwrapDocument(line []byte, w *unwrappedLine) bool {
	if len(line) < 2 || line[0] != '{' || line[len(line)-1] != '}' {
		return false
	}

	keys, ok := u.scannerAt(0).fields(unsafeString(line))
	if !ok {
		return false
	}
	u.sawRecord = hasOwnMessage(keys)
	if u.sawRecord {
		return false
	}

	doc := shipperDocument{u: u, textRank: len(event.ShipperLineFields), nameRank: len(event.ShipperNodeFields)}
	hasCaller := hasKey(keys, "func")
	doc.visitObject(keys, "", 0)
	if doc.record == "" && hasCaller && doc.hasText() { // a record whose keys were renamed
		u.sawRecord = true
		return false
	}

	payload := doc.record
	if payload == "" && doc.details != "" && doc.hasText() {
		payload = doc.rebuildSplitRecord()
		doc.record = payload
	} else if payload == "" {
		payload = strings.TrimRight(doc.text, "\r\n")
	} else if doc.recordKey != u.lineKey {
		u.lineKey = strings.Clone(doc.recordKey)
	}
	u.scratch = append(u.scratch[:0], payload...)

	switch {
	case doc.hasRecordList:
		u.sawRecordList = true
		return false
	case doc.record == "" && u.lastKind == wrapDocument: // accept any text, even an empty one
		if !doc.hasText() {
			return false
		}
	case !u.classifier.isRecognized(u.scratch):
		return false
	}

	if doc.nameRank >= event.ShipperPodFields {
		doc.name = u.streamName(doc.name, doc.container)
	}
	u.names = append(append(u.names[:0], doc.name...), doc.container...)

	w.payload = u.scratch
	w.stream = u.names[:len(doc.name)]
	w.ident = u.names[len(doc.name):]
	w.at = doc.at
	w.origin = doc.envelope()
	w.decoded = true
	// The document's own level hides the record's from the filter, and some encoders escape ordinary letters.
	w.bypassFilter = mayBeWarning(u.scratch) || bytes.Contains(line, []byte(`\u00`))
	return true
}

// hasText reports whether the document has a field whose name suggests a log line.
func (d *shipperDocument) hasText() bool { return d.textRank < len(event.ShipperLineFields) }

// envelope returns what the document says about the container that wrote its line, or "".
func (d *shipperDocument) envelope() diagnosis.Envelope {
	switch {
	case d.nameRank < event.ShipperPodFields:
		return diagnosis.PodField
	case d.inContainer:
		return diagnosis.ContainerField
	}
	return ""
}

// hasOwnMessage reports whether an object with these fields is itself a record of logrus, slog or hclog.
func hasOwnMessage(fields []jsonField) bool {
	return slices.ContainsFunc(fields, func(f jsonField) bool {
		if f.raw != "" {
			return false // not a string
		}
		if f.key == "@message" { // shippers use this key too
			return hasKey(fields, "@level")
		}
		return f.key == "msg"
	})
}

// rebuildSplitRecord returns the record that a pipeline split into a message, a level and attributes.
func (d *shipperDocument) rebuildSplitRecord() string {
	head, _ := json.Marshal(map[string]string{"level": strings.ToLower(d.level), "msg": d.text}) // strings cannot fail
	return string(head[:len(head)-1]) + "," + d.details[1:]
}

// scannerAt returns the JSON scanner for objects at the given nesting depth.
func (u *unwrapper) scannerAt(depth int) *jsonScanner {
	if u.scanners == nil {
		u.scanners = scannerPool.Get().(*scannerSet)
	}
	u.scanners[depth].reuseBuffers = true
	return &u.scanners[depth]
}

// visitObject inspects the fields of an object. path is the object's dotted path, including the final dot.
func (d *shipperDocument) visitObject(keys []jsonField, path string, depth int) {
	// An OpenTelemetry attribute is an object with a key and a value.
	if len(keys) == 2 && keys[0].key == "key" && keys[0].raw == "" && keys[1].key == "value" {
		d.visitValue(path+d.u.scannerAt(depth).stringValue(&keys[0].jsonValue), &keys[1].jsonValue, depth)
		return
	}

	for i := range keys {
		k := &keys[i]
		d.visitValue(path+k.key, &k.jsonValue, depth)
		if d.fieldCount >= maxDocumentFields {
			return
		}
	}
}

// visitValue inspects a field of any JSON type.
func (d *shipperDocument) visitValue(key string, v *jsonValue, depth int) {
	d.fieldCount++
	switch {
	case v.raw == "":
		d.visitString(key, d.u.scannerAt(depth).stringValue(v), depth)
	case depth >= maxDocumentDepth:
	case v.object:
		keys, ok := d.u.scannerAt(depth + 1).fields(v.raw)
		if ok && d.record == "" && isRecord(keys, v.raw) {
			d.record, d.recordKey = v.raw, key
		} else if ok && len(keys) == 1 && strings.HasSuffix(keys[0].key, "Value") { // {"stringValue":"…"}
			d.visitValue(key, &keys[0].jsonValue, depth+1)
		} else if ok {
			if hasKey(keys, "func") {
				d.details = v.raw
			}
			d.visitObject(keys, key[max(0, len(key)-maxFieldPathBytes):]+".", depth+1)
		}
	case v.isArray():
		d.visitArray(key, v.raw, depth+1)
	case d.at.clock == event.ClockNone && isDigit(v.raw[0]) && d.u.roleOf(key).time:
		d.at = d.u.classifier.parseTimeField([]byte(v.raw))
	}
}

// visitArray inspects the elements of an array; Kibana wraps every field in one. An array of several records sets
// hasRecordList.
func (d *shipperDocument) visitArray(key, raw string, depth int) {
	firstRecord := d.record
	records := 0
	gjson.Parse(raw).ForEach(func(_, element gjson.Result) bool {
		d.record = ""
		v := fromGJSON(element)
		d.visitValue(key, &v, depth)
		if d.record != "" {
			firstRecord = cmp.Or(firstRecord, d.record)
			records++
		}
		return records < 2 && d.fieldCount < maxDocumentFields
	})

	d.record = firstRecord
	d.hasRecordList = d.hasRecordList || records > 1
}

// visitString checks whether a string field holds the record, the node name, the level or the time.
func (d *shipperDocument) visitString(key, value string, depth int) {
	if strings.IndexByte(value, 0x1b) >= 0 {
		value = string(stripColors([]byte(value)))
	}

	if line := strings.TrimSpace(value); d.record == "" && strings.HasPrefix(line, "{") {
		if keys, ok := d.u.scannerAt(depth + 1).fields(line); ok && isRecord(keys, line) {
			d.record, d.recordKey = line, key
			return
		} else if ok && depth < maxDocumentDepth { // Grafana's labels in a CSV export
			d.visitObject(keys, "", depth+1)
		}
	} else if d.record == "" && len(line) > minRecordBytes && d.u.classifier.classify([]byte(line)).unambiguous {
		d.record, d.recordKey = strings.TrimRight(value, "\r\n"), key
		return
	}

	role := d.u.roleOf(key)
	if key == d.u.lineKey { // this field held the record in earlier lines
		role.line = -1
	}
	if role.line < d.textRank || role.line < 0 { // in Loki's [time, line] pairs, the line comes last
		d.text, d.textRank = value, role.line
	}
	if role.node < d.nameRank && isValidHostOrServiceName([]byte(value)) {
		d.name, d.nameRank = value, role.node
	}
	if role.level {
		d.level = cmp.Or(d.level, value)
	}
	if role.container && isValidHostOrServiceName([]byte(value)) {
		d.container = cmp.Or(d.container, value)
		d.inContainer = d.inContainer || !role.tag
	}
	if role.time && d.at.clock == event.ClockNone {
		d.at = d.u.classifier.parseTimeField([]byte(value))
	}
}

// minRecordBytes is shorter than any record in a text format.
const minRecordBytes = 20

// parseTimeField parses a value that is entirely a date and time, or a Unix time in seconds or any finer unit.
func (c *classifier) parseTimeField(p []byte) timestamp {
	if at, n, _, _ := c.parseTimestamp(p); n > 0 && n == len(p) {
		return at
	}
	if at := c.parseLocalizedDate(string(p)); at.clock != event.ClockNone {
		return at
	}
	return parseUnixTime(string(p))
}

// parseUnixTime parses a Unix time in any unit from seconds (10 digits) to nanoseconds (19), with an optional fraction.
func parseUnixTime(text string) timestamp {
	whole, fraction, _ := strings.Cut(text, ".")
	if len(whole) < 10 || len(whole) > 19 || !isDigits([]byte(whole)) {
		return timestamp{}
	}
	if fraction != "" && !isDigits([]byte(fraction)) {
		return timestamp{}
	}

	digits := whole[10:] + fraction
	sec, _ := strconv.ParseInt(whole[:10], 10, 64)
	nsec, _ := strconv.ParseInt((digits + "000000000")[:9], 10, 32)
	return timestamp{sec: sec, nsec: int32(nsec), clock: event.ClockZoned}
}

// hasKey reports whether keys contains the given name.
func hasKey(keys []jsonField, name string) bool {
	return slices.ContainsFunc(keys, func(k jsonField) bool { return k.key == name })
}

// streamName chooses a stream's name from its host and container. It prefers the container, since a host may run
// several, unless another host has a container of the same name.
func (u *unwrapper) streamName(host, container string) string {
	if host == "" || container == "" {
		return cmp.Or(container, host)
	}

	known, ok := u.hosts[container]
	switch {
	case !ok && len(u.hosts) < maxStreams:
		if u.hosts == nil {
			u.hosts = map[string]string{}
		}
		u.hosts[strings.Clone(container)] = strings.Clone(host)
	case known != host:
		return host
	}
	return container
}

// fieldRole is what a field's name implies about its value. line and node rank how likely the field is to hold the log
// line or the node name. They are indexes into event.ShipperLineFields and event.ShipperNodeFields, and lower is
// better.
type fieldRole struct {
	line, node             int
	container, time, level bool
	tag                    bool // it holds the name of a container only if the line is from one
}

// roleOf returns the role of the field with the given path, caching the result.
func (u *unwrapper) roleOf(key string) fieldRole {
	if role, ok := u.roles[key]; ok {
		return role
	}

	role := fieldRole{
		line: fieldNameRank(event.ShipperLineFields, key),
		node: fieldNameRank(event.ShipperNodeFields, key),
	}
	switch strings.ToLower(strings.TrimLeft(key[strings.LastIndexByte(key, '.')+1:], "_@")) {
	case "container_name", "containername", "container":
		role.container = true
	case "tag":
		role.container = true
		role.tag = true
	case "timestamp", "time", "ts", "timeunixnano", "timegenerated", "date":
		role.time = true
	case "level", "severity", "severity_text", "severitytext", "status":
		role.level = true
	}

	if u.roles == nil || len(u.roles) >= maxDocumentFields {
		u.roles = map[string]fieldRole{}
	}
	if len(key) <= maxFieldPathBytes {
		u.roles[strings.Clone(key)] = role
	}
	return role
}

// fieldNameRank returns the index of the first of names that the dotted path key ends in, or len(names) if there is
// none. Lower is better.
func fieldNameRank(names []string, key string) int {
	for rank, name := range names {
		start := len(key) - len(name)
		if start < 0 || !strings.EqualFold(key[start:], name) {
			continue
		}
		if start == 0 || key[start-1] == '.' { // "log" matches kubernetes.log, but not syslog
			return rank
		}
	}
	return len(names)
}

// isRecord reports whether an object's keys identify it as a log record. Of duplicate keys, the first counts.
func isRecord(keys []jsonField, raw string) bool {
	var seen, stringKeys uint
	for i := range keys {
		bit := recordKeyBit(keys[i].key)
		if seen&bit == 0 && keys[i].raw == "" {
			stringKeys |= bit
		}
		seen |= bit
	}

	for _, keySet := range recordKeySets {
		if stringKeys&keySet == keySet {
			return true
		}
	}

	f, h := format.Detect(raw)
	return f.IsUnambiguous(h)
}

// Bit flags for the keys that identify a record.
const (
	keyMsg = 1 << iota
	keyLevel
	keyTime
	keyAtMessage
	keyAtLevel
	keyNamespace
	keySource
)

// recordKeySets lists the combinations of string-valued keys that identify a record.
var recordKeySets = []uint{keyMsg | keyLevel, keyMsg | keyTime, keyAtMessage | keyAtLevel, keyNamespace | keySource}

func recordKeyBit(key string) uint {
	switch key {
	case "msg":
		return keyMsg
	case "level":
		return keyLevel
	case "time":
		return keyTime
	case "@message":
		return keyAtMessage
	case "@level":
		return keyAtLevel
	case "namespace":
		return keyNamespace
	case "event_src_id":
		return keySource
	}
	return 0
}

// mayBeShipperDocument reports whether a JSON line that looks like a record should be checked for being a shipper's
// document. The check costs as much as parsing, so it is limited to lines without a message and those chosen by
// shouldCheckForEnvelope.
func (a *recordAssembler) mayBeShipperDocument(p []byte, shape *lineShape, line int) bool {
	if shape.kind == kindText {
		return p[0] == '{' // some text formats, such as winston's, are JSON
	}
	if shape.kind != kindJSON || shape.format != formatPfxlogJSON {
		return false
	}
	return a.shouldCheckForEnvelope(line) || !bytes.Contains(p, []byte(`"msg":`))
}

// shouldCheckForEnvelope reports whether the line with the given number is checked in full for being a shipper's
// wrapper that resembles a record. That applies to the first lines of a source, those after a line that only looked
// like a record, and a sample of the rest.
func (a *recordAssembler) shouldCheckForEnvelope(line int) bool {
	return line <= a.inspectUntil || line%inspectInterval == 0
}

const (
	inspectFirstLines = 256
	inspectInterval   = 1024
)
