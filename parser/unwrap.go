package parser

import (
	"bytes"
	"cmp"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/parser/format"
)

// wrapperKind identifies the framing that a log collector adds to each line.
type wrapperKind uint8

const (
	wrapNone wrapperKind = iota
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
	wrapTimestamp
	wrapDockerEvent // see container_events.go
	wrapKubernetesEvent
	wrapTAI64N // see shipper_output.go
	wrapFluentBit
	wrapPrefix // any other prefix; see prefix.go
	wrapQuoted // see envelope.go
	wrapStern  // wrapStern and wrapNamed are names for particular forms of wrapPrefix
	wrapNamed
	wrapExport // multi-line entries; see journal_export.go
	wrapCount
)

// WrapperKubernetesEvents is the wrapper that is reported for kubectl get events and kubectl describe.
const WrapperKubernetesEvents = "kubernetes-events"

// wrapperSpec holds a wrapper's name, as reported in diagnosis.Source.Wrapper, and the function that removes it.
type wrapperSpec struct {
	name   string
	unwrap func(*unwrapper, []byte, *unwrappedLine) bool
}

// wrappers describes each wrapperKind. wrapTimestamp is what kubectl logs and docker logs add with --timestamps.
var wrappers [wrapCount]wrapperSpec

// init fills in the wrappers table. An initializer would form a cycle, because the functions that remove nested
// wrappers refer back to the table.
func init() {
	wrappers = [wrapCount]wrapperSpec{
		wrapDocker:          {"docker-json", (*unwrapper).unwrapDocker},
		wrapJournalJSON:     {"journald-json", (*unwrapper).unwrapJournalJSON},
		wrapSyslog3164:      {"syslog-3164", (*unwrapper).unwrapSyslog3164},
		wrapSyslog5424:      {"syslog-5424", (*unwrapper).unwrapSyslog5424},
		wrapCRI:             {"cri", (*unwrapper).unwrapCRI},
		wrapKubectl:         {"kubectl", (*unwrapper).unwrapKubectl},
		wrapJournalShort:    {"journald-short", (*unwrapper).unwrapJournalShort},
		wrapJournalISO:      {"journald-iso", (*unwrapper).unwrapJournalISO},
		wrapDocument:        {"document", (*unwrapper).unwrapDocument},
		wrapCompose:         {"compose", (*unwrapper).unwrapCompose},
		wrapTimestamp:       {"kubectl", (*unwrapper).unwrapTimestamp},
		wrapDockerEvent:     {"docker-events", (*unwrapper).unwrapDockerEvent},
		wrapKubernetesEvent: {WrapperKubernetesEvents, (*unwrapper).unwrapKubernetesEvent},
		wrapTAI64N:          {"tai64n", (*unwrapper).unwrapTAI64N},
		wrapFluentBit:       {"fluent-bit", (*unwrapper).unwrapFluentBit},
		wrapPrefix:          {"prefix", (*unwrapper).unwrapPrefix},
		wrapQuoted:          {"quoted", (*unwrapper).unwrapQuoted},
		wrapStern:           {name: "stern"},
		wrapNamed:           {name: "named"},
		wrapExport:          {name: "journald-export"},
	}
}

// unwrappedLine is a line's payload and the metadata from its wrapper. Its slices point into the line or into the
// unwrapper's buffers.
type unwrappedLine struct {
	payload      []byte
	stream       []byte // host, container, pod or service
	ident        []byte // the writer within the stream: a process, stdout or stderr; a record never spans two
	unit         string // the writer's systemd unit
	at           timestamp
	partial      bool   // the payload is a fragment that continues in the next line
	omitted      bool   // the collector omitted the payload because of its length
	bypassFilter bool   // bypass the filter, which cannot see the payload in the raw line
	decoded      bool   // the payload does not appear verbatim in the raw line
	clusterEvent bool   // the payload is the message of a Kubernetes event
	eventAge     string // how long ago that event was last seen, as kubectl prints it
	eventReason  string // such as FailedMount
	pod          podRef // the pod that a line of kubectl is about
	inContainer  bool   // a journal names the container that wrote the line
	machine      []byte // the host in a journal's prefix, which stream may not be; nil without one
	nested       bool   // more than one wrapper was removed

	origin diagnosis.Envelope // what shows that a container wrote the line, if anything
}

// host returns the name of the stream or, for a container in a journal, that of its host.
func (w *unwrappedLine) host() []byte {
	if w.machine != nil {
		return w.machine
	}
	return w.stream
}

// unwrapper removes wrappers from the lines of one source. It tries the most recently matched wrapper first.
type unwrapper struct {
	classifier    classifier
	scanners      *scannerSet // see scannerAt
	roles         map[string]fieldRole
	scratch       []byte
	names         []byte
	described     podRef // the pod in the current kubectl describe output
	lastKind      wrapperKind
	sawRecordList bool                     // a document held a list of records
	sawRecord     bool                     // the last object inspected was a record rather than a document
	lineKey       string                   // the field that held the record in the last document
	hosts         map[string]string        // host by container name
	kinds         textutil.Cache[lineKind] // see recentKind
	kindCalls     int
	prefixes      prefixLearner
	envelope      envelope
	relaying      bool // a supervisor's record has held another record

	depth int        // number of layers around the one that this unwrapper removes
	ident []byte     // writer of the last record that had this layer
	inner *unwrapper // removes the next layer
	probe *unwrapper // tries the next layer without remembering it
}

// release returns the unwrapper's scanners to the pool.
func (u *unwrapper) release() {
	if u.scanners != nil {
		scannerPool.Put(u.scanners)
		u.scanners = nil
	}
	if u.inner != nil {
		u.inner.release()
	}
	if u.probe != nil {
		u.probe.release()
	}
}

// unwrap removes the outermost wrapper from line and returns its kind, or wrapNone. A wrapper that resembles plain text
// is accepted only around a recognizable payload, unless it was the last one to match.
func (u *unwrapper) unwrap(line []byte, c *classifier, w *unwrappedLine) wrapperKind {
	if u.lastKind != wrapNone {
		*w = (unwrappedLine{})
		if wrappers[u.lastKind].unwrap(u, line, w) {
			return u.lastKind
		}
	}

	for k := wrapDocker; k <= wrapQuoted; k++ {
		if k == u.lastKind {
			continue
		}
		*w = (unwrappedLine{})
		if !wrappers[k].unwrap(u, line, w) {
			continue
		}
		if k == wrapCompose || k == wrapTimestamp {
			isReplica := k == wrapCompose && replicaName().Match(w.stream) // an entrypoint prints first
			if !isReplica && !c.isRecognized(w.payload) && !isLastWords(w.payload) {
				continue
			}
		}

		u.lastKind = k
		return k
	}
	return wrapNone
}

// replicaName matches the label that Compose gives an OpenZiti container: its service and a number.
var replicaName = textutil.LazyRegexp(`^[\w.-]*(?:ziti|controller|router|quickstart)[\w.-]*[-_]\d{1,2}$`)

// isRecognized reports whether a payload is a record, part of a crash dump or a Docker wrapper.
func (c *classifier) isRecognized(payload []byte) bool {
	s := c.classify(payload)
	return s.kind != kindUnknown && s.kind != kindBlank || bytes.HasPrefix(payload, dockerPrefix)
}

// unwrapTimestamp removes a leading timestamp such as "2026-11-22T19:22:42.208486814Z ".
func (u *unwrapper) unwrapTimestamp(line []byte, w *unwrappedLine) bool {
	if len(line) < 21 || line[10] != 'T' {
		return false
	}
	at, n, _, z := u.classifier.parseTimestamp(line)
	if n == 0 || z == zoneNone || !isWordEnd(line, n) {
		return false
	}
	if f, _ := format.Detect(unsafeString(line)); f != nil { // the timestamp is part of the record
		return false
	}
	w.at = at
	w.ident = anonymousIdent
	w.payload = line[min(n+1, len(line)):]
	if hasNanoseconds(line[:n]) {
		w.origin = cmp.Or(w.origin, diagnosis.RuntimeTimestamp)
	}
	return true
}

// hasNanoseconds reports whether an RFC 3339 time has nine decimals, as Docker and the kubelet write it. The tools
// that add a time to any program's output, such as ts and rsyslog, write at most six.
func hasNanoseconds(stamp []byte) bool {
	const point, decimals = len("2006-01-02T15:04:05"), 9
	return len(stamp) > point+decimals && stamp[point] == '.' && isDigits(stamp[point+1:point+1+decimals])
}

// cutTimestamp removes a leading timestamp from the payload of w, if there is one.
func (u *unwrapper) cutTimestamp(w *unwrappedLine) {
	stream, ident := w.stream, w.ident
	u.unwrapTimestamp(w.payload, w)
	w.stream, w.ident = stream, ident
}

// cutWord splits p at its first space. It fails if there is none or the word is empty.
func cutWord(p []byte) (word, rest []byte, ok bool) {
	i := bytes.IndexByte(p, ' ')
	if i <= 0 {
		return nil, p, false
	}
	return p[:i], p[i+1:], true
}

// isValidHostOrServiceName reports whether p is a valid host, container or service name.
func isValidHostOrServiceName(p []byte) bool {
	for _, c := range p {
		switch c {
		case '-', '_', '.', '@', ':', '/':
			continue
		}
		if !isLetter(c) && !isDigit(c) {
			return false
		}
	}
	return len(p) > 0 && len(p) <= 253
}
