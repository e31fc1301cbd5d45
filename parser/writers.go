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

// A writer is a program whose lines either count or are ignored.
type writer struct {
	writerKey
	owner        ownership
	isSupervisor bool // see writers.yaml
	isCommon     bool // likewise
	hasRecords   bool // one of its records counted

	// These count the lines before it was known to be OpenZiti's.
	ignored, assumed int
	records          int // among the assumed lines
}

// writerSet holds the writers of one source.
type writerSet struct {
	owners *Owners // if nil, every record counts
	isLive bool    // the source cannot be read again
	all    map[writerKey]*writer
	file   *writer
	units  []string // the systemd units that the writers of OpenZiti may run as, whatever they are named

	last      *writer // of the last line that named one
	lastIdent []byte
	lastLine  int
}

func newWriterSet(source string, owners *Owners) writerSet {
	ws := writerSet{owners: owners, all: map[writerKey]*writer{}}
	dir, stem := logStem(source)
	ws.file = ws.open(writerKey{fileWriter, dir, stem}, "")
	if isZitiName(path.Base(source)) {
		ws.claim(ws.file, "")
	}
	return ws
}

// open returns a writer, which it judges by its name and unit if it is new.
func (ws *writerSet) open(key writerKey, unit string) *writer {
	if w := ws.all[key]; w != nil {
		return w
	}
	key.place, key.name = strings.Clone(key.place), strings.Clone(key.name)
	w := &writer{writerKey: key}
	isProcess := key.kind == taggedWriter || key.kind == logcatWriter
	if len(ws.all) == maxWriters || ws.owners == nil && !isProcess {
		w.owner = ownedByZiti
		return w
	}
	ws.all[key] = w
	w.isSupervisor = key.kind == taggedWriter && isSupervisorName(key.name)
	w.isCommon = isCommonProgramName(key.name) || key.kind == fileWriter && isCommonProgramName(path.Base(key.place))
	if ws.owners != nil {
		w.owner = ws.owners.settled[key]
	}
	isInZitiPod := key.kind == containerWriter && !w.isCommon && isZitiName(key.place)
	if w.owner == ownedByZiti || isZitiName(key.name) || isZitiName(unit) || isInZitiPod {
		ws.claim(w, unit)
	}
	return w
}

// claim notes that w is OpenZiti's. unit may be empty.
func (ws *writerSet) claim(w *writer, unit string) {
	const maxUnits = 16
	w.owner = ownedByZiti
	if w.kind != taggedWriter && w.kind != unitWriter || len(ws.units) == maxUnits {
		return
	}
	if unit == "" {
		unit = w.name + ".service"
	}
	ws.units = append(ws.units, strings.Clone(unit))
}

// ofWrapped returns the writer of a line that had a wrapper of kind k.
func (ws *writerSet) ofWrapped(w *unwrappedLine, k wrapperKind, s *lineShape, line int) *writer {
	if len(ws.lastIdent) == 0 || !bytes.Equal(w.ident, ws.lastIdent) || ws.last.place != string(w.stream) {
		kind, name := writerOf(w, k)
		if kind == fileWriter {
			return ws.ofBare(w.payload, s, line)
		}
		ws.last = ws.open(writerKey{kind, unsafeString(w.stream), unsafeString(name)}, w.unit)
		ws.lastIdent = append(ws.lastIdent[:0], w.ident...)
	}
	ws.lastLine = line
	return ws.last
}

// ofBare returns the writer of a line for which no wrapper names one. journalctl and systemctl indent the lines that
// continue another.
func (ws *writerSet) ofBare(p []byte, s *lineShape, line int) *writer {
	if s.textFormat == &format.Logcat {
		if h, _ := format.CutLogcatHeader(unsafeString(p)); h.Process != "" {
			return ws.open(writerKey{logcatWriter, ws.file.place + ws.file.name, h.Process}, "")
		}
	}
	if s.kind != kindUnknown || len(p) == 0 {
		return ws.file
	}
	if unit := unitOfHeading(p); unit != nil {
		ws.last, ws.lastIdent = ws.open(writerKey{kind: unitWriter, name: string(unit)}, ""), nil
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

// isProvenBy reports whether a line shows that w is, wraps or embeds an OpenZiti program.
func (w *writer) isProvenBy(p []byte, s *lineShape) bool {
	if w.isSupervisor {
		return false
	}
	if w.kind == logcatWriter { // Android's own processes name the application's package too
		return isSDKLogcatLine(unsafeString(p))
	}
	if w.isCommon && s.kind == kindUnknown { // it may log a command or a URL
		return false
	}
	if hasZitiFormat(p, s) {
		return true
	}
	signs, text := loadWriterSigns(), strings.ToLower(unsafeString(p))
	switch {
	case containsAny(text, signs.Locations):
		return true
	case w.isCommon:
		return false
	case (w.kind == fileWriter || w.kind == unitWriter) && containsAny(text, zitiProgramNames()):
		return true
	}
	return containsAny(text, signs.Terms)
}

// assumesZiti reports whether a line counts although nothing has shown its writer to be OpenZiti's yet.
func (a *recordAssembler) assumesZiti(w *writer, line *unwrappedLine, s *lineShape) bool {
	switch {
	case w.owner == ownedByOther, w.kind == unitWriter, w.kind == logcatWriter:
		return false
	case w.kind == fileWriter:
		return true
	case a.writers.owners == nil:
		return s.kind != kindUnknown || w.hasRecords || !bytes.HasSuffix(line.ident, []byte("]"))
	case w.isSupervisor, w.isCommon:
		return false
	case w.kind == containerWriter:
		return true
	case a.writers.isLive && len(a.writers.units) > 0:
		return false
	}
	return s.kind > kindBlank || line.partial || w.hasRecords
}

// ignores reports whether a line of w is another program's and, if so, counts it.
func (a *recordAssembler) ignores(w *writer, line *unwrappedLine, s *lineShape, m *lineInfo) bool {
	if w.owner == undecided && w.isProvenBy(line.payload, s) {
		a.writers.claim(w, line.unit)
	}
	switch {
	case w.owner == ownedByZiti:
		if w.kind == unitWriter && bytes.Contains(line.payload, []byte("Active: active (running)")) {
			a.source.UnitRunning = true
		}
	case m.described, a.isAboutZiti(w, line.payload, s):
		return false
	case a.assumesZiti(w, line, s):
		if w.assumed++; s.kind == kindJSON || s.kind == kindText || a.wrapper == wrapCRI || a.wrapper == wrapDocker {
			w.records++
		}
	case a.isWantedAnyway(line, s, m):
	default:
		w.ignored++
		a.properties.lines = 0 // those are recounted as if they were unparsed
		if a.source.Ignored++; !a.writers.isLive {
			a.source.IgnoredLines.Add(m.line, m.lines)
		}
		return true
	}
	w.hasRecords = w.hasRecords || s.kind > kindBlank
	return false
}

// isAboutZiti reports whether a line is what a supervisor or a script says about an OpenZiti program.
func (a *recordAssembler) isAboutZiti(w *writer, p []byte, s *lineShape) bool {
	if w.kind == logcatWriter {
		return isZitiName(unsafeString(p))
	}
	if w.isCommon || w.kind == fileWriter || s.kind == kindJSON || s.kind == kindText {
		return false
	}
	if isZitiName(unsafeString(p)) {
		return true
	}
	return w.isSupervisor && (containsAny(unsafeString(p), a.writers.units) || a.mentionsKnownProgram(p))
}

// isWantedAnyway asks Owners.Wants about a line of another program.
func (a *recordAssembler) isWantedAnyway(line *unwrappedLine, s *lineShape, m *lineInfo) bool {
	owners := a.writers.owners
	passesFilter := m.wanted || line.bypassFilter || s.unfiltered || s.kind == kindUnknown
	if owners == nil || owners.Wants == nil || !passesFilter {
		return false
	}
	text := unsafeString(line.payload)
	ev := &event.Event{Text: text}
	switch s.kind {
	case kindJSON:
		a.json.text = a.json.text[:0]
		a.json.parseRecord(ev)
	case kindText:
		s.textFormat.Parse(ev, text)
	default:
		ev.Msg, ev.Loose = text, true
	}
	return owners.Wants(ev)
}

// ignoresBare is ignores for a line without a wrapper.
func (a *recordAssembler) ignoresBare(p []byte, s *lineShape, m *lineInfo) bool {
	isRecordOfFile := s.kind != kindUnknown && s.textFormat != &format.Logcat
	if file := a.writers.file; isRecordOfFile && file.owner == ownedByZiti && file.hasRecords {
		return false
	}
	return a.ignores(a.writers.ofBare(p, s, m.line), &unwrappedLine{payload: p}, s, m)
}
