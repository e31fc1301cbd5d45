package parser

import (
	"bytes"
	"path"
	"strings"

	"zlog/internal/data/event"
	"zlog/parser/format"
)

// maxWriters limits the writers that are told apart in one source. The lines of further ones all count.
const maxWriters = 4096

// writerKind says what names a writer.
type writerKind uint8

const (
	fileWriter      writerKind = iota // the lines of a file that name no writer
	taggedWriter                      // a syslog tag
	containerWriter                   // a container
	unitWriter                        // the heading of systemctl status
	logcatWriter                      // a process in the log of an Android device
)

// A writerKey identifies a writer in all sources. place is a host, a pod or a directory.
type writerKey struct {
	kind        writerKind
	place, name string
}

// namesCommonProgram reports whether k has the name of a common program, or is a file in its directory.
func (k writerKey) namesCommonProgram() bool {
	isComposeService := k.kind == containerWriter && k.name == ""
	if k.kind == fileWriter || isComposeService {
		return isCommonProgramName(k.name) || isCommonProgramName(path.Base(k.place))
	}
	return isCommonProgramName(k.name)
}

// A writer is a program whose lines either count or are ignored.
type writer struct {
	writerKey
	owner        ownership
	isSupervisor bool // it runs or watches other programs; see writers.yaml
	isCommon     bool // it is a common program, such as nginx; see writers.yaml
	isChosen     bool // it is a file that the user named, or that counted when a bundle was made
	hasRecords   bool // one of its records counted

	// These count the lines before the writer was known to be OpenZiti's.
	ignored, assumed int
	records          int // among the assumed lines
	failures         failureCounts

	record *ignoredRecord // nil until it is needed
}

// writerSet holds the writers of one source.
type writerSet struct {
	writerFilter *WriterFilter // if nil, every record counts
	isLive       bool          // the source cannot be read again
	all          map[writerKey]*writer
	file         *writer
	hasZitiTag   bool // a writer of OpenZiti has a syslog tag or a unit

	readSign func(*event.Event) event.Sign // from WriterFilter.NewSignReader; nil until it is needed
	parsed   event.Event                   // see parseLine

	last      *writer // the writer of the last line that named one
	lastIdent []byte
	lastLine  int
}

func newWriterSet(source string, writerFilter *WriterFilter) writerSet {
	ws := writerSet{writerFilter: writerFilter, all: map[writerKey]*writer{}}
	dir, stem := logStem(source)
	ws.file = ws.open(writerKey{fileWriter, dir, stem}, "")
	if isZitiName(path.Base(source)) {
		ws.claim(ws.file)
	}
	return ws
}

// open returns a writer, which it judges by its name and unit if it is new.
func (ws *writerSet) open(key writerKey, unit string) *writer {
	if w := ws.all[key]; w != nil {
		return w
	}

	key.place = strings.Clone(key.place)
	key.name = strings.Clone(key.name)
	w := &writer{writerKey: key}
	isProcess := key.kind == taggedWriter || key.kind == logcatWriter
	if len(ws.all) == maxWriters || ws.writerFilter == nil && !isProcess {
		w.owner = ownedByZiti
		return w
	}

	ws.all[key] = w
	w.isSupervisor = key.kind == taggedWriter && isSupervisorName(key.name)
	w.isCommon = key.namesCommonProgram()
	if ws.writerFilter != nil {
		w.owner = ws.writerFilter.settled[key]
		w.isCommon = w.isCommon || ws.writerFilter.common[key]
	}

	isInZitiPod := key.kind == containerWriter && !w.isCommon && isZitiName(key.place)
	if w.owner == ownedByZiti || isZitiName(key.name) || isZitiName(unit) || isInZitiPod || ws.writerFilter.expects(w) {
		ws.claim(w)
	}
	return w
}

// claim notes that w is OpenZiti's.
func (ws *writerSet) claim(w *writer) {
	w.owner = ownedByZiti
	ws.hasZitiTag = ws.hasZitiTag || w.kind == taggedWriter || w.kind == unitWriter
}

// ofWrapped returns the writer of a line that had a wrapper of kind k.
func (ws *writerSet) ofWrapped(w *unwrappedLine, k wrapperKind, shape *lineShape, line int) *writer {
	if len(ws.lastIdent) == 0 || !bytes.Equal(w.ident, ws.lastIdent) || ws.last.place != string(w.stream) {
		kind, name := writerOf(w, k)
		if kind == fileWriter {
			return ws.ofBare(w.payload, shape, line)
		}
		ws.last = ws.open(writerKey{kind, unsafeString(w.stream), unsafeString(name)}, w.unit)
		ws.lastIdent = append(ws.lastIdent[:0], w.ident...)
	}
	ws.lastLine = line
	return ws.last
}

// ofBare returns the writer of a line for which no wrapper names one. journalctl and systemctl indent the lines that
// continue another.
func (ws *writerSet) ofBare(p []byte, shape *lineShape, line int) *writer {
	if shape.textFormat == &format.Logcat {
		if h, _ := format.CutLogcatHeader(unsafeString(p)); h.Process != "" {
			return ws.open(writerKey{logcatWriter, ws.file.place + ws.file.name, h.Process}, "")
		}
	}
	if shape.kind != kindUnknown || len(p) == 0 {
		return ws.file
	}

	if unit := unitOfHeading(p); unit != nil {
		ws.last = ws.open(writerKey{kind: unitWriter, name: string(unit)}, "")
		ws.lastIdent = nil
	} else if !ws.continuesLast(p, line) {
		return ws.file
	}
	ws.lastLine = line
	return ws.last
}

// continuesLast reports whether p, the nonempty line with the given number, belongs to the writer of the line before.
func (ws *writerSet) continuesLast(p []byte, line int) bool {
	if ws.last == nil || ws.lastLine != line-1 {
		return false
	}
	if p[0] == ' ' {
		return true
	}
	return ws.last.kind == unitWriter && unitField().Match(p) // a field of systemctl status need not be indented
}

// relayedBy returns the writer of the OpenZiti records that a supervisor passes on under its own tag, as dockerd does.
func (ws *writerSet) relayedBy(supervisor *writer) *writer {
	w := ws.open(writerKey{containerWriter, supervisor.place, supervisor.name}, "")
	ws.claim(w)
	return w
}

// isProvenBy reports whether the format or the words of a line show that w is, wraps or embeds an OpenZiti program. If
// they show a common program instead, it notes that.
func (w *writer) isProvenBy(p []byte, shape *lineShape) bool {
	if w.isSupervisor {
		return false
	}
	if w.kind == logcatWriter { // Android's own processes name the application's package too
		return isSDKLogcatLine(unsafeString(p))
	}
	if w.isCommon && shape.kind == kindUnknown { // it may log a command or a URL
		return false
	}
	if hasZitiFormat(p, shape) {
		return true
	}

	signs := loadWriterSigns()
	text := strings.ToLower(unsafeString(p))
	switch {
	case containsAny(text, signs.Locations):
		return true
	case w.isCommon:
		return false
	case containsAny(text, signs.OtherLocations):
		w.isCommon = true
		return false
	case (w.kind == fileWriter || w.kind == unitWriter) && containsAny(text, zitiProgramNames()):
		return true
	}
	return containsAny(text, signs.Terms)
}

// hasRoleName reports whether w is named like ctrl2 or router-1.
func (w *writer) hasRoleName() bool {
	// Many pods have a container named "controller", so a container counts by the name of its pod or service.
	if w.kind == containerWriter {
		return isRoleName(w.place)
	}
	return isRoleName(w.name)
}

// assumesZiti reports whether a line counts although nothing has shown its writer to be OpenZiti's yet.
func (a *recordAssembler) assumesZiti(w *writer, line *unwrappedLine, shape *lineShape) bool {
	switch {
	case w.owner == ownedByOther, w.kind == unitWriter, w.kind == logcatWriter:
		return false
	case w.kind == fileWriter: // no second reading would take back the lines of a live vault.log
		return !w.isCommon || !a.writers.isLive || w.hasRoleName()
	case a.writers.writerFilter == nil:
		return shape.kind != kindUnknown || w.hasRecords || !bytes.HasSuffix(line.ident, []byte("]"))
	case w.isSupervisor, w.isCommon:
		return false
	case w.kind == containerWriter:
		return true
	case a.writers.isLive && a.writers.hasZitiTag && !w.hasRoleName():
		return false
	}
	return shape.kind > kindBlank || line.partial || w.hasRecords
}

// ignores reports whether a line of w is another program's and, if so, counts it.
func (a *recordAssembler) ignores(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) bool {
	if w.isSupervisor && isZitiRecord(line.payload, shape) {
		w = a.writers.relayedBy(w)
	}

	sign := event.NoSign
	if w.owner != ownedByZiti {
		sign = a.signOf(w, line, shape, info)
	}
	if sign == event.ProofOfZiti && w.owner == undecided {
		a.writers.claim(w)
	}
	info.workload = a.platformStream(w, line, shape, info)
	isInWantedRecord := w.record != nil && a.continuesWantedRecord(w, line, shape, info)

	switch {
	case info.isOtherUnit && !a.isWantedAnyway(line, shape, info):
		a.ignore(w, line, shape, info)
		return true
	case w.owner == ownedByZiti:
		if w.kind == unitWriter && bytes.Contains(line.payload, []byte("Active: active (running)")) {
			a.source.UnitRunning = true
		}
	case isInWantedRecord, info.described, info.workload != nil, a.isAboutZiti(w, line.payload, shape):
		return false
	case a.assumesZiti(w, line, shape):
		w.assumed++
		if shape.kind == kindJSON || shape.kind == kindText || a.wrapper == wrapCRI || a.wrapper == wrapDocker {
			w.records++
		}
		w.failures.add(sign)
	case a.isWantedAnyway(line, shape, info):
		w.keepWanted(line, shape, info)
	default:
		a.ignore(w, line, shape, info)
		a.noteIgnoredFailure(w, sign, line, shape)
		return true
	}
	w.hasRecords = w.hasRecords || shape.kind > kindBlank
	return false
}

// ignore counts a line as another program's.
func (a *recordAssembler) ignore(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) {
	w.ignored++
	a.source.Ignored++
	if !a.writers.isLive {
		a.source.IgnoredLines.Add(info.line, info.lines)
	}
	a.properties.lines = 0 // claimPropertyLines would recount them as if they were unparsed
	a.keepIgnored(w, line, shape, info)
	if a.emitUnrelated {
		a.addUnrelated(a.streamFor(line.stream), line.payload, line.ident, line.at, info)
	}
}

// signOf returns what a line shows about its writer, who is not known to be OpenZiti's.
func (a *recordAssembler) signOf(w *writer, line *unwrappedLine, shape *lineShape, info *lineInfo) event.Sign {
	if w.owner == undecided && w.isProvenBy(line.payload, shape) {
		return event.ProofOfZiti
	}

	ws := &a.writers
	if ws.writerFilter == nil || ws.writerFilter.NewSignReader == nil || !w.isUnfamiliar() ||
		!mayMatchRule(line, shape, info) {
		return event.NoSign
	}

	if ws.readSign == nil {
		ws.readSign = ws.writerFilter.NewSignReader()
	}
	return ws.readSign(a.parseLine(line, shape))
}

// isAboutZiti reports whether a line is what a supervisor or a script says about an OpenZiti program.
func (a *recordAssembler) isAboutZiti(w *writer, p []byte, shape *lineShape) bool {
	if w.kind == logcatWriter {
		return isZitiName(unsafeString(p))
	}
	if w.isCommon || w.kind == fileWriter || shape.kind == kindJSON || shape.kind == kindText {
		return false
	}
	if isZitiName(unsafeString(p)) {
		return true
	}
	return w.isSupervisor && a.mentionsKnownProgram(p)
}

// isWantedAnyway asks WriterFilter.Wants about a line of another program.
func (a *recordAssembler) isWantedAnyway(line *unwrappedLine, shape *lineShape, info *lineInfo) bool {
	writerFilter := a.writers.writerFilter
	if writerFilter == nil || writerFilter.Wants == nil || !mayMatchRule(line, shape, info) {
		return false
	}
	return writerFilter.Wants(a.parseLine(line, shape))
}

// mayMatchRule reports whether a line passes or bypasses the filter.
func mayMatchRule(line *unwrappedLine, shape *lineShape, info *lineInfo) bool {
	if shape.kind == kindBlank || len(line.payload) == 0 {
		return false
	}
	return info.wanted || line.bypassFilter || shape.unfiltered || shape.kind == kindUnknown || shape.kind == kindDump
}

// parseLine returns one line as an event without a position or a time. The event is valid until the next call.
func (a *recordAssembler) parseLine(line *unwrappedLine, shape *lineShape) *event.Event {
	text := unsafeString(line.payload)
	ev := &a.writers.parsed
	*ev = event.Event{Text: text, Fields: ev.Fields[:0]}

	switch shape.kind {
	case kindJSON:
		a.json.text = a.json.text[:0]
		a.json.parseRecord(ev)
	case kindText:
		shape.textFormat.Parse(ev, text)
	case kindDump:
		parseDump(ev)
	default:
		ev.Msg = text
		ev.Loose = true
	}
	return ev
}

// ignoresBare is ignores for a line without a wrapper.
func (a *recordAssembler) ignoresBare(p []byte, shape *lineShape, info *lineInfo) bool {
	isRecordOfFile := shape.kind != kindUnknown && shape.textFormat != &format.Logcat
	if file := a.writers.file; isRecordOfFile && file.owner == ownedByZiti && file.hasRecords {
		return false
	}
	return a.ignores(a.writers.ofBare(p, shape, info.line), &unwrappedLine{payload: p}, shape, info)
}
