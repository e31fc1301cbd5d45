package parser

import (
	"bytes"

	"zlog/parser/format"
)

// wrapper is what a collector put around a line.
type wrapper uint8

const (
	wrapNone wrapper = iota
	wrapDocker
	wrapJournalJSON
	wrapSyslog3164
	wrapSyslog5424
	wrapCRI
	wrapKubectl
	wrapJournalShort
	wrapJournalISO
	wrapDocument
	wrapCompose
	wrapStamp
	wrapDockerSays // see around.go
	wrapKubernetesSays
	wrapPrefix // any other: see prefix.go
	wrapQuoted // see envelope.go
	wrapStern  // what some prefixes are called
	wrapNamed
	wrapExport // blocks of lines: see export.go
	wrapCount
)

// collector is what puts a wrapper around lines: its name, as diagnosis.Source.Wrapper gives it, and what takes the wrapper off.
type collector struct {
	name string
	take func(*unwrapper, []byte, *wrapped) bool
}

// wrappers are all of them. A bare stamp is what kubectl logs --timestamps adds (docker logs --timestamps adds the same).
var wrappers [wrapCount]collector

// The table is filled here because nested wrappers refer back to it.
func init() {
	wrappers = [wrapCount]collector{
		wrapDocker:         {"docker-json", (*unwrapper).docker},
		wrapJournalJSON:    {"journald-json", (*unwrapper).journalJSON},
		wrapSyslog3164:     {"syslog-3164", (*unwrapper).syslog3164},
		wrapSyslog5424:     {"syslog-5424", (*unwrapper).syslog5424},
		wrapCRI:            {"cri", (*unwrapper).cri},
		wrapKubectl:        {"kubectl", (*unwrapper).kubectl},
		wrapJournalShort:   {"journald-short", (*unwrapper).journalShort},
		wrapJournalISO:     {"journald-iso", (*unwrapper).journalISO},
		wrapDocument:       {"document", (*unwrapper).document},
		wrapCompose:        {"compose", (*unwrapper).compose},
		wrapStamp:          {"kubectl", (*unwrapper).bareStamp},
		wrapDockerSays:     {"docker-events", (*unwrapper).ofDocker},
		wrapKubernetesSays: {"kubernetes-events", (*unwrapper).ofKubernetes},
		wrapPrefix:         {"prefix", (*unwrapper).prefix},
		wrapQuoted:         {"quoted", (*unwrapper).quoted},
		wrapStern:          {name: "stern"},
		wrapNamed:          {name: "named"},
		wrapExport:         {name: "journald-export"},
	}
}

// wrapped is a line taken apart. Its slices point into the line or into the unwrapper's scratch memory.
type wrapped struct {
	payload []byte
	stream  []byte // host, container, pod or service
	ident   []byte // what in the stream writes: process, stdout or stderr. Records do not go on across it
	at      stamp
	partial bool // the record goes on in the next line
	omitted bool // the collector has left the payload out, for it is long
	always  bool // the filter cannot see the payload in the raw line
	decoded bool // the payload is not in the raw line byte by byte
	peeled  bool // more than one wrapper was removed
}

// unwrapper takes wrappers off. The one that fitted last is tried first.
type unwrapper struct {
	stamps   secondCache
	objects  *objectReaders // see reader
	keys     map[string]keyMeaning
	scratch  []byte
	names    []byte
	pod      []byte // that kubectl describes
	sticky   wrapper
	several  bool              // a document held a list of records
	own      bool              // the last that was looked at is a record itself
	lineKey  string            // the field of the last document's record
	hosts    map[string]string // of containers, by name
	prefixes prefixes
	envelope envelope
	relaying bool // a supervisor's record has held another record

	depth int        // number of layers around the one that this unwrapper removes
	ident []byte     // writer of the last record that had this layer
	inner *unwrapper // removes the next layer
	probe *unwrapper // tries the next layer without remembering it
}

// done gives the memory back that others can use.
func (u *unwrapper) done() {
	if u.objects != nil {
		readers.Put(u.objects)
		u.objects = nil
	}
	if u.inner != nil {
		u.inner.done()
	}
	if u.probe != nil {
		u.probe.done()
	}
}

// unwrap takes line apart. Wrappers that plain text may look like must have a payload that is recognised, unless
// they were seen in this source before.
func (u *unwrapper) unwrap(line []byte, c *secondCache, w *wrapped) wrapper {
	if u.sticky != wrapNone {
		if *w = (wrapped{}); wrappers[u.sticky].take(u, line, w) {
			return u.sticky
		}
	}
	for k := wrapDocker; k <= wrapQuoted; k++ {
		if k == u.sticky {
			continue
		}
		if *w = (wrapped{}); !wrappers[k].take(u, line, w) {
			continue
		}
		if k == wrapCompose || k == wrapStamp || k == wrapKubectl {
			if !c.recognises(w.payload) {
				continue
			}
		}
		u.sticky = k
		return k
	}
	return wrapNone
}

// recognises says whether a payload is a line of some format, or one of docker's.
func (c *secondCache) recognises(payload []byte) bool {
	s := c.look(payload)
	return s.kind != kindUnknown && s.kind != kindBlank || bytes.HasPrefix(payload, dockerHead)
}

// bareStamp takes "2026-11-22T19:22:42.208486814Z " off.
func (u *unwrapper) bareStamp(line []byte, w *wrapped) bool {
	if len(line) < 21 || line[10] != 'T' {
		return false
	}
	at, n, _, z := u.stamps.readStamp(line)
	if n == 0 || z == zoneNone || n < len(line) && line[n] != ' ' {
		return false
	}
	if f, _ := format.Of(lent(line)); f != nil { // it is the record's own
		return false
	}
	w.at, w.ident, w.payload = at, behindPrefix, line[min(n+1, len(line)):]
	return true
}

// cutStamp takes a bare stamp off the payload if there is one.
func (u *unwrapper) cutStamp(w *wrapped) {
	stream, ident := w.stream, w.ident
	u.bareStamp(w.payload, w)
	w.stream, w.ident = stream, ident
}

// field cuts the text up to the next blank off p.
func field(p []byte) (word, rest []byte, ok bool) {
	i := bytes.IndexByte(p, ' ')
	if i <= 0 {
		return nil, p, false
	}
	return p[:i], p[i+1:], true
}

// isName: the text of a host, container or service name.
func isName(p []byte) bool {
	for _, c := range p {
		if !isDigit(c) && (c|0x20 < 'a' || c|0x20 > 'z') && c != '-' && c != '_' && c != '.' && c != '@' && c != ':' && c != '/' {
			return false
		}
	}
	return len(p) > 0 && len(p) <= 253
}
