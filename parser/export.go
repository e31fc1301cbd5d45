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
type export struct {
	active  bool
	meta    meta   // of the entry's first line
	key     []byte // key of the binary value being read
	binary  bool
	header  []byte
	left    int64 // remaining bytes of that value; -1 while its length is being read
	message []byte
	has     bool
	host    []byte
	box     []byte
	tag     []byte
	pid     []byte
	at      stamp
}

// startsExportEntry reports whether p is the first line of a journal export entry.
func exportHead(p []byte) bool {
	return p[0] == '_' && (bytes.HasPrefix(p, []byte("__CURSOR=")) || bytes.HasPrefix(p, []byte("__REALTIME_TIMESTAMP=")))
}

// add processes the next line of an entry, without its newline, and reports whether the entry is complete. At most
// limit bytes of the message are kept.
func (x *export) add(raw []byte, cut, limit int) (over bool) {
	if x.binary {
		x.value(raw, cut, limit)
		return false
	}
	p := bytes.TrimSuffix(raw, []byte("\r"))
	if len(p) == 0 {
		return true
	}
	key, value, ok := bytes.Cut(p, []byte("="))
	if !ok {
		x.binary, x.left, x.header = true, -1, x.header[:0]
		x.key = append(x.key[:0], key[:min(len(key), 64)]...)
		if string(key) == "MESSAGE" {
			x.message, x.has = x.message[:0], true
		}
		return false
	}
	x.set(key, value)
	return false
}

func (x *export) set(key, value []byte) {
	short := value[:min(len(value), 256)]
	switch string(key) {
	case "MESSAGE":
		x.message, x.has = append(x.message[:0], value...), true
	case "_HOSTNAME":
		x.host = append(x.host[:0], short...)
	case "CONTAINER_NAME":
		x.box = append(x.box[:0], short...)
	case "SYSLOG_IDENTIFIER":
		x.tag = append(x.tag[:0], short...)
	case "_PID":
		x.pid = append(x.pid[:0], short...)
	case "__REALTIME_TIMESTAMP":
		x.at = microseconds(string(short))
	}
}

// addBinary processes the next line of a binary value. Its newline is part of the value unless the value is complete.
func (x *export) value(raw []byte, cut, limit int) {
	if x.left < 0 {
		n := min(8-len(x.header), len(raw))
		x.header = append(x.header, raw[:n]...)
		raw = raw[n:]
		if len(x.header) < 8 {
			if x.header = append(x.header, '\n'); len(x.header) < 8 {
				return
			}
			x.left = x.length()
			return
		}
		x.left = x.length()
	}
	take := min(int64(len(raw)), x.left)
	if string(x.key) == "MESSAGE" && len(x.message) < limit {
		x.message = append(x.message, raw[:min(int(take), limit-len(x.message))]...)
	}
	if x.left -= int64(len(raw)) + int64(cut); x.left <= 0 {
		x.binary = false
		return
	}
	if string(x.key) == "MESSAGE" && len(x.message) < limit {
		x.message = append(x.message, '\n')
	}
	x.left--
}

// valueLength decodes the length of a binary value. More than journald's limit of 768 MB means corruption and yields 0.
func (x *export) length() int64 {
	n := binary.LittleEndian.Uint64(x.header)
	if n > 768<<20 {
		return 0
	}
	return int64(n)
}

// reset prepares x for the next entry, keeping its buffers.
func (x *export) reset() {
	*x = export{key: x.key[:0], header: x.header[:0], message: x.message[:0], host: x.host[:0], box: x.box[:0], tag: x.tag[:0], pid: x.pid[:0]}
}

// unwrap stores the entry's message, origin and time in w.
func (x *export) take(w *wrapped) {
	*w = wrapped{payload: withoutColours(x.message), stream: x.host, at: x.at}
	if len(x.box) > 0 {
		w.stream = x.box
	}
	x.tag = append(append(x.tag, '['), x.pid...)
	w.ident = x.tag
}
