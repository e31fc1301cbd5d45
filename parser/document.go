package parser

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/event"
	"zlog/parser/format"

	"github.com/tidwall/gjson"
)

// The bounds of what is looked at of a document.
const (
	documentDepth  = 8
	documentFields = 1000
	longestName    = 128 // of a field with the names of those around it: of more, the end
)

// document is a line inside what a log store, a shipper, or a tool that writes JSON has put around it, as text or taken
// apart. What else such documents hold is not told from one another by name: the record is known by its own keys.
//
//	{"_time":"…","_msg":"{\"level\":…}","node":"ctrl1"}                            VictoriaLogs
//	{"labels":{"pod":"ctrl1"},"line":"{\"level\":…}","timestamp":"…"}              logcli -o jsonl
//	{"message":"{\"level\":…}","podName":"ctrl1","containerName":"controller"}     stern -o json
//	{"_source":{"message":"{\"level\":…}","host":{"name":"ctrl1"}}}                Elasticsearch
//	{"jsonPayload":{"level":…},"resource":{"labels":{"pod_name":"ctrl1"}}}         Google Cloud
type document struct {
	u         *unwrapper
	several   bool   // it holds a list of records
	record    string // the first
	recordKey string // where it is
	text      string // that is no record, and
	textRank  int    // how good a field it is in; their number if there is none
	name      string // of the node, and
	nameRank  int
	container string
	details   string // an object with a record's fields, whose message and level were moved or renamed
	level     string
	at        stamp
	fields    int
}

// document takes a document apart. It has a record, or text where records were seen before or that is known by itself.
func (u *unwrapper) document(line []byte, w *wrapped) bool {
	if len(line) < 2 || line[0] != '{' || line[len(line)-1] != '}' {
		return false
	}
	keys, ok := u.reader(0).keys(lent(line))
	if !ok {
		return false
	}
	if u.own = slices.ContainsFunc(keys, func(k keyValue) bool {
		return k.raw == "" && (k.key == "msg" || k.key == "@message" && has(keys, "@level"))
	}); u.own {
		return false
	}
	d := document{u: u, textRank: len(event.ShipperLine), nameRank: len(event.ShipperNode)}
	hasCaller := has(keys, "func")
	d.read(keys, "", 0)
	if d.record == "" && hasCaller && d.textRank < len(event.ShipperLine) { // a record whose keys were renamed
		u.own = true
		return false
	}
	payload := d.record
	if payload == "" && d.details != "" && d.textRank < len(event.ShipperLine) {
		payload = d.reassemble()
		d.record = payload
	} else if payload == "" {
		payload = strings.TrimRight(d.text, "\r\n")
	} else if d.recordKey != u.lineKey {
		u.lineKey = strings.Clone(d.recordKey)
	}
	u.scratch = append(u.scratch[:0], payload...)
	switch {
	case d.several:
		u.several = true
		return false
	case d.record == "" && u.sticky == wrapDocument: // any text, and an empty one
		if d.textRank == len(event.ShipperLine) {
			return false
		}
	case !u.stamps.recognises(u.scratch):
		return false
	}
	if d.nameRank >= event.ShipperPods {
		d.name = u.writer(d.name, d.container)
	}
	u.names = append(append(u.names[:0], d.name...), d.container...)
	w.payload, w.stream, w.ident, w.at = u.scratch, u.names[:len(d.name)], u.names[len(d.name):], d.at
	// A level beside the record hides the record's own from the filter, and some escape letters that others do not.
	w.always, w.decoded = alarming(u.scratch) || bytes.Contains(line, []byte(`\u00`)), true
	return true
}

// reassemble returns the record that a pipeline split into a message, a level and attributes.
func (d *document) reassemble() string {
	head, _ := json.Marshal(map[string]string{"level": strings.ToLower(d.level), "msg": d.text}) // strings cannot fail
	return string(head[:len(head)-1]) + "," + d.details[1:]
}

// reader gives what reads the objects that lie so deep in others.
func (u *unwrapper) reader(depth int) *objectReader {
	if u.objects == nil {
		u.objects = readers.Get().(*objectReaders)
	}
	u.objects[depth].lend = true
	return &u.objects[depth]
}

// read looks at the fields of an object; path names it, with a dot behind.
func (d *document) read(keys []keyValue, path string, depth int) {
	if len(keys) == 2 && keys[0].key == "key" && keys[0].raw == "" && keys[1].key == "value" { // Open Telemetry's attributes
		d.value(path+d.u.reader(depth).string(&keys[0].value), &keys[1].value, depth)
		return
	}
	for i := range keys {
		k := &keys[i]
		if d.value(path+k.key, &k.value, depth); d.fields >= documentFields {
			return
		}
	}
}

// value looks at one field, whatever it holds.
func (d *document) value(key string, v *value, depth int) {
	d.fields++
	switch {
	case v.raw == "":
		d.string(key, d.u.reader(depth).string(v), depth)
	case depth >= documentDepth:
	case v.object:
		keys, ok := d.u.reader(depth + 1).keys(v.raw)
		if ok && d.record == "" && isRecord(keys, v.raw) {
			d.record, d.recordKey = v.raw, key
		} else if ok && len(keys) == 1 && strings.HasSuffix(keys[0].key, "Value") { // {"stringValue":"…"}
			d.value(key, &keys[0].value, depth+1)
		} else if ok {
			if has(keys, "func") {
				d.details = v.raw
			}
			d.read(keys, key[max(0, len(key)-longestName):]+".", depth+1)
		}
	case v.array():
		d.list(key, v.raw, depth+1)
	case d.at.clock == event.ClockNone && isDigit(v.raw[0]) && d.u.meaning(key).stamp:
		d.at = d.u.stamps.readWhole([]byte(v.raw))
	}
}

// list looks at a list: Kibana gives each field as one. Of several records in it none is the line.
func (d *document) list(key, raw string, depth int) {
	before, records := d.record, 0
	gjson.Parse(raw).ForEach(func(_, r gjson.Result) bool {
		d.record = ""
		v := valueOf(r)
		d.value(key, &v, depth)
		if d.record != "" {
			before = cmp.Or(before, d.record)
			records++
		}
		return records < 2 && d.fields < documentFields
	})
	d.record = before
	d.several = d.several || records > 1
}

// string looks at one field.
func (d *document) string(key, s string, depth int) {
	if strings.IndexByte(s, 0x1b) >= 0 {
		s = string(withoutColours([]byte(s)))
	}
	if line := strings.TrimSpace(s); d.record == "" && strings.HasPrefix(line, "{") {
		if keys, ok := d.u.reader(depth + 1).keys(line); ok && isRecord(keys, line) {
			d.record, d.recordKey = line, key
			return
		} else if ok && depth < documentDepth { // Grafana's labels, in a table
			d.read(keys, "", depth+1)
		}
	} else if d.record == "" && len(line) > shortestRecord && d.u.stamps.look([]byte(line)).sure {
		d.record, d.recordKey = strings.TrimRight(s, "\r\n"), key
		return
	}
	k := d.u.meaning(key)
	if key == d.u.lineKey { // which held the records of other lines
		k.line = -1
	}
	if k.line < d.textRank || k.line < 0 { // in Loki's [time, line] pairs, the line comes last
		d.text, d.textRank = s, k.line
	}
	if k.node < d.nameRank && isName([]byte(s)) {
		d.name, d.nameRank = s, k.node
	}
	if k.level {
		d.level = cmp.Or(d.level, s)
	}
	if k.container && isName([]byte(s)) {
		d.container = cmp.Or(d.container, s)
	}
	if k.stamp && d.at.clock == event.ClockNone {
		d.at = d.u.stamps.readWhole([]byte(s))
	}
}

// shortestRecord is less than any record in a text format has.
const shortestRecord = 20

// readWhole reads a text that is a time, or seconds, or parts of them, since 1970.
func (c *secondCache) readWhole(p []byte) stamp {
	if at, n, _, _ := c.readStamp(p); n > 0 && n == len(p) {
		return at
	}
	if at := c.readDate(string(p)); at.clock != event.ClockNone {
		return at
	}
	whole, fraction, _ := strings.Cut(string(p), ".")
	if len(whole) < 10 || len(whole) > 19 || !isDigits([]byte(whole)) || fraction != "" && !isDigits([]byte(fraction)) {
		return stamp{}
	}
	digits := whole[10:] + fraction
	sec, _ := strconv.ParseInt(whole[:10], 10, 64)
	nsec, _ := strconv.ParseInt((digits + "000000000")[:9], 10, 32)
	return stamp{sec: sec, nsec: int32(nsec), clock: event.ClockZoned}
}

// has says whether one of some keys has a name.
func has(keys []keyValue, name string) bool {
	return slices.ContainsFunc(keys, func(k keyValue) bool { return k.key == name })
}

// writer gives what a line's writer is called that a machine's name and a container's are known of: as the container, for a machine may have
// several, unless another machine has one of that name.
func (u *unwrapper) writer(host, container string) string {
	if host == "" || container == "" {
		return cmp.Or(container, host)
	}
	known, ok := u.hosts[container]
	switch {
	case !ok && len(u.hosts) < streamCount:
		if u.hosts == nil {
			u.hosts = map[string]string{}
		}
		u.hosts[strings.Clone(container)] = strings.Clone(host)
	case known != host:
		return host
	}
	return container
}

// keyMeaning is what a field's name says of it: which of event.ShipperLine and of event.ShipperNode it is, their number if none.
type keyMeaning struct {
	line, node              int
	container, stamp, level bool
}

// meaning gives what a name says, and keeps it.
func (u *unwrapper) meaning(key string) keyMeaning {
	if k, ok := u.keys[key]; ok {
		return k
	}
	k := keyMeaning{line: shipperRank(event.ShipperLine, key), node: shipperRank(event.ShipperNode, key)}
	switch strings.ToLower(strings.TrimLeft(key[strings.LastIndexByte(key, '.')+1:], "_@")) {
	case "container_name", "containername", "container", "tag":
		k.container = true
	case "timestamp", "time", "ts", "timeunixnano", "timegenerated", "date":
		k.stamp = true
	case "level", "severity", "severity_text", "severitytext", "status":
		k.level = true
	}
	if u.keys == nil || len(u.keys) >= documentFields {
		u.keys = map[string]keyMeaning{}
	}
	if len(key) <= longestName {
		u.keys[strings.Clone(key)] = k
	}
	return k
}

// shipperRank gives which of the names a field has, their number if none.
func shipperRank(names []string, key string) int {
	i := slices.IndexFunc(names, func(n string) bool {
		return len(key) >= len(n) && strings.EqualFold(key[len(key)-len(n):], n) && (len(key) == len(n) || key[len(key)-len(n)-1] == '.')
	})
	if i < 0 {
		return len(names)
	}
	return i
}

// isRecord knows a record by its own keys, the first of each name.
func isRecord(keys []keyValue, raw string) bool {
	var seen, text uint
	for i := range keys {
		bit := recordKey(keys[i].key)
		if seen&bit == 0 && keys[i].raw == "" {
			text |= bit
		}
		seen |= bit
	}
	for _, sign := range recordSigns {
		if text&sign == sign {
			return true
		}
	}
	f, h := format.Of(raw)
	return f.Sure(&h)
}

// The keys by which a record is known, a bit each.
const (
	keyMsg = 1 << iota
	keyLevel
	keyTime
	keyAtMessage
	keyAtLevel
	keyNamespace
	keySource
)

// recordSigns are those that a record has together, as texts.
var recordSigns = []uint{keyMsg | keyLevel, keyMsg | keyTime, keyAtMessage | keyAtLevel, keyNamespace | keySource}

func recordKey(key string) uint {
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

// doubtful says whether an object that looks like a record by its time may be something else. Looking takes as long as
// parsing it, so it is done for the first lines, for one of many later ones, for those without a message, and for some more
// after each that was none.
func (a *account) doubtful(p []byte, s shape, line int) bool {
	return s.kind == kindText && p[0] == '{' || s.kind == kindJSON && s.format == formatPfxlogJSON && (a.closely(line) || !bytes.Contains(p, []byte(`"msg":`)))
}

// closely says whether a line is one of those that are looked at more closely.
func (a *account) closely(line int) bool { return line <= a.close || line%closeEvery == 0 }

const (
	closeFirst = 256
	closeEvery = 1024
)
