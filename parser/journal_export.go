package parser

import (
	"bytes"
	"encoding/binary"

	"zlog/internal/data/diagnosis"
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
	remaining  int64 // remaining bytes of the binary value; -1 while its length is being read
	message    []byte
	hasMessage bool
	host       []byte
	container  []byte
	tag        []byte
	pid        []byte
	unit       []byte
	at         timestamp
}

// startsExportEntry reports whether p is the first line of a journal export entry.
func startsExportEntry(p []byte) bool {
	return p[0] == '_' &&
		(bytes.HasPrefix(p, []byte("__CURSOR=")) || bytes.HasPrefix(p, []byte("__REALTIME_TIMESTAMP=")))
}

// add processes the next line of an entry, without its newline, and reports whether the entry is complete. At most
// limit bytes of the message are kept.
func (e *journalExport) add(raw []byte, cut, limit int) (over bool) {
	if e.binary {
		e.addBinary(raw, cut, limit)
		return false
	}

	p := bytes.TrimSuffix(raw, []byte("\r"))
	if len(p) == 0 {
		return true
	}

	key, value, ok := bytes.Cut(p, []byte("="))
	if !ok {
		e.binary = true
		e.remaining = -1
		e.header = e.header[:0]
		e.key = append(e.key[:0], key[:min(len(key), 64)]...)
		if string(key) == "MESSAGE" {
			e.message = e.message[:0]
			e.hasMessage = true
		}
		return false
	}

	e.setField(key, value)
	return false
}

func (e *journalExport) setField(key, value []byte) {
	short := value[:min(len(value), 256)]
	switch string(key) {
	case "MESSAGE":
		e.message = append(e.message[:0], value...)
		e.hasMessage = true
	case "_HOSTNAME":
		e.host = append(e.host[:0], short...)
	case "CONTAINER_NAME":
		e.container = append(e.container[:0], short...)
	case "SYSLOG_IDENTIFIER":
		e.tag = append(e.tag[:0], short...)
	case "_SYSTEMD_UNIT":
		e.unit = append(e.unit[:0], short...)
	case "_PID":
		e.pid = append(e.pid[:0], short...)
	case "__REALTIME_TIMESTAMP":
		e.at = parseUnixMicros(string(short))
	}
}

// addBinary processes the next line of a binary value. Its newline is part of the value unless the value is complete.
func (e *journalExport) addBinary(raw []byte, cut, limit int) {
	if e.remaining < 0 {
		n := min(8-len(e.header), len(raw))
		e.header = append(e.header, raw[:n]...)
		raw = raw[n:]
		if len(e.header) < 8 {
			e.header = append(e.header, '\n')
			if len(e.header) < 8 {
				return
			}
			e.remaining = e.valueLength()
			return
		}
		e.remaining = e.valueLength()
	}

	take := min(int64(len(raw)), e.remaining)
	if string(e.key) == "MESSAGE" && len(e.message) < limit {
		e.message = append(e.message, raw[:min(int(take), limit-len(e.message))]...)
	}

	e.remaining -= int64(len(raw)) + int64(cut)
	if e.remaining <= 0 {
		e.binary = false
		return
	}

	if string(e.key) == "MESSAGE" && len(e.message) < limit {
		e.message = append(e.message, '\n')
	}
	e.remaining--
}

// valueLength decodes the length of a binary value. More than journald's limit of 768 MB means corruption and yields 0.
func (e *journalExport) valueLength() int64 {
	n := binary.LittleEndian.Uint64(e.header)
	if n > 768<<20 {
		return 0
	}
	return int64(n)
}

// reset prepares e for the next entry, keeping its buffers.
func (e *journalExport) reset() {
	*e = journalExport{
		key:       e.key[:0],
		header:    e.header[:0],
		message:   e.message[:0],
		host:      e.host[:0],
		container: e.container[:0],
		tag:       e.tag[:0],
		pid:       e.pid[:0],
		unit:      e.unit[:0],
	}
}

// unwrap stores the entry's message, origin and time in w.
func (e *journalExport) unwrap(w *unwrappedLine) {
	*w = unwrappedLine{payload: stripColors(e.message), stream: e.host, unit: unsafeString(e.unit), at: e.at}
	if len(e.container) > 0 {
		w.stream = e.container
		w.inContainer = true
		w.origin = diagnosis.ContainerField
	}
	e.tag = append(append(e.tag, '['), e.pid...)
	w.ident = e.tag
}
