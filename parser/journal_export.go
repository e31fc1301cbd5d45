package parser

import (
	"bytes"
	"encoding/binary"
)

// journalExport assembles the entries of journalctl -o export. An entry ends with an empty line. A binary value follows
// the line with its key as a 64-bit little-endian length and that many bytes, which may include newlines.
//
//	__CURSOR=s=…
//	__REALTIME_TIMESTAMP=1795375362208486
//	_HOSTNAME=ctrl1
//	MESSAGE
//	<8 bytes><bytes>
type journalExport struct {
	active     bool
	info       lineInfo // of the entry's first line
	key        []byte   // key of the binary value being read
	binary     bool
	header     []byte
	remaining  int64 // remaining bytes of that value; -1 while its length is being read
	message    []byte
	hasMessage bool
	host       []byte
	container  []byte
	tag        []byte
	pid        []byte
	at         timestamp
}

// startsExportEntry reports whether p is the first line of a journal export entry.
func startsExportEntry(p []byte) bool {
	return p[0] == '_' &&
		(bytes.HasPrefix(p, []byte("__CURSOR=")) || bytes.HasPrefix(p, []byte("__REALTIME_TIMESTAMP=")))
}

// add processes the next line of an entry, without its newline, and reports whether the entry is complete. At most
// limit bytes of the message are kept.
func (x *journalExport) add(raw []byte, cut, limit int) (over bool) {
	if x.binary {
		x.addBinary(raw, cut, limit)
		return false
	}
	p := bytes.TrimSuffix(raw, []byte("\r"))
	if len(p) == 0 {
		return true
	}
	key, value, ok := bytes.Cut(p, []byte("="))
	if !ok {
		x.binary, x.remaining, x.header = true, -1, x.header[:0]
		x.key = append(x.key[:0], key[:min(len(key), 64)]...)
		if string(key) == "MESSAGE" {
			x.message, x.hasMessage = x.message[:0], true
		}
		return false
	}
	x.setField(key, value)
	return false
}

func (x *journalExport) setField(key, value []byte) {
	short := value[:min(len(value), 256)]
	switch string(key) {
	case "MESSAGE":
		x.message, x.hasMessage = append(x.message[:0], value...), true
	case "_HOSTNAME":
		x.host = append(x.host[:0], short...)
	case "CONTAINER_NAME":
		x.container = append(x.container[:0], short...)
	case "SYSLOG_IDENTIFIER":
		x.tag = append(x.tag[:0], short...)
	case "_PID":
		x.pid = append(x.pid[:0], short...)
	case "__REALTIME_TIMESTAMP":
		x.at = parseUnixMicros(string(short))
	}
}

// addBinary processes the next line of a binary value. Its newline is part of the value unless the value is complete.
func (x *journalExport) addBinary(raw []byte, cut, limit int) {
	if x.remaining < 0 {
		n := min(8-len(x.header), len(raw))
		x.header = append(x.header, raw[:n]...)
		raw = raw[n:]
		if len(x.header) < 8 {
			if x.header = append(x.header, '\n'); len(x.header) < 8 {
				return
			}
			x.remaining = x.valueLength()
			return
		}
		x.remaining = x.valueLength()
	}
	take := min(int64(len(raw)), x.remaining)
	if string(x.key) == "MESSAGE" && len(x.message) < limit {
		x.message = append(x.message, raw[:min(int(take), limit-len(x.message))]...)
	}
	if x.remaining -= int64(len(raw)) + int64(cut); x.remaining <= 0 {
		x.binary = false
		return
	}
	if string(x.key) == "MESSAGE" && len(x.message) < limit {
		x.message = append(x.message, '\n')
	}
	x.remaining--
}

// valueLength decodes the length of a binary value. More than journald's limit of 768 MB means corruption and yields 0.
func (x *journalExport) valueLength() int64 {
	n := binary.LittleEndian.Uint64(x.header)
	if n > 768<<20 {
		return 0
	}
	return int64(n)
}

// reset prepares x for the next entry, keeping its buffers.
func (x *journalExport) reset() {
	*x = journalExport{
		key:       x.key[:0],
		header:    x.header[:0],
		message:   x.message[:0],
		host:      x.host[:0],
		container: x.container[:0],
		tag:       x.tag[:0],
		pid:       x.pid[:0],
	}
}

// unwrap stores the entry's message, origin and time in w.
func (x *journalExport) unwrap(w *unwrappedLine) {
	*w = unwrappedLine{payload: stripColors(x.message), stream: x.host, at: x.at}
	if len(x.container) > 0 {
		w.stream = x.container
	}
	x.tag = append(append(x.tag, '['), x.pid...)
	w.ident = x.tag
}
