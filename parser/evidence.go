package parser

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"sync"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
)

// EvidenceFile is an input that is not a log, such as a configuration or a certificate.
type EvidenceFile struct {
	Name  string
	Kind  evidence.Kind
	Data  []byte // UTF-8; nil if the kind is never parsed
	Err   error  // set if the file could not be read or is too large
	InLog bool   // Data is a log with output of the ziti CLI, and the rest of it is read as a log

	// These are from the other commands in a terminal session; see diagnosis.Source.
	Listings      []diagnosis.Listing
	Units         []diagnosis.ListedProgram
	UnreadOutputs []diagnosis.UnreadOutput
}

// errorWords matches the errors that commands print, which rules can recognize although they are not records.
var errorWords = textutil.LazyRegexp(`(?i)\b(?:error|fatal|panic|failed to)\b`)

// inspectEvidence returns the kind of evidence that a file holds, or "", and whether the file is a log nevertheless, as
// a terminal session with log lines or error messages is.
func inspectEvidence(name string, head []byte) (kind evidence.Kind, isLog bool) {
	isCut := len(head) == headBytes
	head = ToUTF8(head)
	if kind := supportKind(name, head); kind != "" {
		return kind, kind == evidence.KindTunnelStatus && evidence.WithoutStatuses(head) != nil
	}

	kind, other := evidence.Inspect(name, head)
	if kind == "" {
		return "", false
	}
	if kind == evidence.KindUnknownForm && evidence.KindByName(name) != "" {
		return kind, false
	}
	if kind == evidence.KindAdvice && isCut { // half a row reads as an error, so the whole file decides
		return kind, hasTimedRecord(other)
	}
	if hasRecordWithin(other, len(other)) || errorWords().Match(other) {
		return kind, true
	}

	// Log lines can pass for part of a YAML file, and are then missing from other.
	isYAMLConfig := kind == evidence.KindConfig && head[0] != '{'
	return kind, isYAMLConfig && hasRecord(head)
}

// supportKind returns the kind of a file from a support archive or a diagnostic command, or "".
func supportKind(name string, head []byte) evidence.Kind {
	return evidence.SupportKind(name, head, func() bool { return hasTimedRecord(head) })
}

// hasTimedRecord reports whether any line is a record with a timestamp of its own.
func hasTimedRecord(head []byte) bool {
	var c classifier
	var u unwrapper
	defer u.release()

	for line := range bytes.Lines(head) {
		var w unwrappedLine
		line = bytes.TrimSpace(line)
		if c.classify(line).at.clock != event.ClockNone {
			return true
		}
		if len(line) > 0 && u.unwrap(line, &c, &w) != wrapNone && c.classify(w.payload).at.clock != event.ClockNone {
			return true
		}
	}
	return false
}

// evidenceKind returns the kind of evidence that a file holds, or "" for a log.
func evidenceKind(name string, head []byte) evidence.Kind {
	if kind, isLog := inspectEvidence(name, head); !isLog {
		return kind
	}
	return ""
}

// extendHead returns the bytes by which to recognize evidence in a file that starts with head, and the reader to
// continue with. That is head and r, unless the evidence could start later.
func extendHead(name string, head []byte, r *bufio.Reader) ([]byte, *bufio.Reader) {
	if !needsWholeFile(name, head) {
		return head, r
	}

	r = bufio.NewReaderSize(r, int(evidence.KindConfig.MaxBytes()))
	head, _ = r.Peek(r.Size())
	return head, r
}

func needsWholeFile(name string, head []byte) bool {
	return len(head) >= headBytes && evidence.NeedsWholeFile(name, ToUTF8(head))
}

// readLogOrEvidence reads an uncompressed file.
func (sr *sourceReader) readLogOrEvidence(name string, r *bufio.Reader) {
	head, _ := r.Peek(headBytes)
	if !bytes.Equal(ToUTF8(head), head) { // the decoder reads 4 KB at a time, which slows a large log by 40%
		r = bufio.NewReaderSize(NewUTF8Reader(r), 2*headBytes)
		head, _ = r.Peek(headBytes)
	}

	head, r = extendHead(name, head, r)
	kind, isLog := inspectEvidence(name, head)

	isUnidentified := kind == "" && sr.tap == nil // ReadRaw passes such a file on as it is
	nameDecides := isLog || isUnidentified
	if byName := evidence.KindByName(name); nameDecides && byName != "" && !hasRecord(head) {
		// Parsing it as evidence explains what is wrong with it.
		kind = cmp.Or(kind, byName)
		isLog = false
	}

	if !isLog && isStackSample(kind, head) {
		head = bytes.Clone(head) // reading from r overwrites head
		isLog, r = sr.showsKnownBug(name, r)
	}

	if kind != "" && !isLog {
		whole := readEvidence(name, kind, r)
		if whole.Err == nil && len(whole.Data) > len(head) && whole.Data[0] != '{' && evidence.KindByName(name) == "" {
			_, isLog = inspectEvidence(name, whole.Data) // log lines may follow a long configuration
		}
		if !isLog {
			sr.addSession(&whole)
			sr.emitEvidence(whole)
			return
		}
		r = bufio.NewReaderSize(bytes.NewReader(whole.Data), 2*headBytes)
	}

	session := sessionReaders.Get().(*bufio.Reader)
	defer func() {
		session.Reset(nil)
		sessionReaders.Put(session)
	}()
	session.Reset(r)
	if rest, ok := sr.cutCLIOutput(name, session); ok {
		session.Reset(bytes.NewReader(rest))
		kind, isLog = inspectEvidence(name, rest[:min(len(rest), headBytes)])
	}

	sr.longHead, _ = session.Peek(2 * headBytes)
	sr.readLog(name, session, sr.longHead[:min(len(sr.longHead), headBytes)])
	if isLog && (kind.IsParsed() || kind == evidence.KindUnknownForm) {
		sr.sources[len(sr.sources)-1].Skipped = []diagnosis.SkipReason{evidence.InsideLog}
	}
}

// maxSessionBytes is the size of the longest log that is searched for the output of the ziti CLI.
const maxSessionBytes = 256 << 10

var sessionReaders = sync.Pool{New: func() any { return bufio.NewReaderSize(nil, maxSessionBytes) }}

// cutCLIOutput hands over the output of the ziti CLI in a short log, and returns the log without it. It reports whether
// there is any, and does not advance r.
func (sr *sourceReader) cutCLIOutput(name string, r *bufio.Reader) ([]byte, bool) {
	var log []byte
	var err error
	for err == nil && len(log) < maxSessionBytes { // one read at a time, because a pipe may stay open
		log, err = r.Peek(min(r.Buffered()+1, maxSessionBytes))
		if sr.opt.Progress != nil {
			sr.opt.Progress(sr.raw.n)
		}
	}
	if !errors.Is(err, io.EOF) {
		return nil, false
	}

	rest, kind := evidence.CutFromLog(name, log)
	if kind != "" && sr.opt.Evidence != nil {
		sr.opt.Evidence(EvidenceFile{Name: name, Kind: kind, Data: bytes.Clone(log), InLog: true})
	}
	return rest, kind != ""
}

// readEvidence reads an evidence file, unless its kind is never parsed.
func readEvidence(name string, kind evidence.Kind, r io.Reader) EvidenceFile {
	file := EvidenceFile{Name: name, Kind: kind}
	if kind.IsParsed() {
		data, err := io.ReadAll(io.LimitReader(r, kind.MaxBytes()+1))
		switch {
		case err != nil:
			file.Err = fmt.Errorf("read %s: %w", name, err)
		case int64(len(data)) > kind.MaxBytes():
			file.Err = fmt.Errorf(
				"%s: larger than %d MiB, the limit for this type of file (%s); provide a smaller file",
				name, kind.MaxBytes()>>20, kind)
		default:
			file.Data = data
		}
	}
	return file
}

// emitEvidence hands over an evidence file. Read passes it to Options.Evidence; ReadRaw returns its lines without
// secrets.
func (sr *sourceReader) emitEvidence(file EvidenceFile) {
	if sr.opt.Evidence != nil {
		sr.opt.Evidence(file)
	}
	if sr.tap != nil {
		sr.emitScrubbedEvidence(file)
	}
}

// emitScrubbedEvidence passes the lines of a configuration or a list to ReadRaw's caller, without their secrets.
func (sr *sourceReader) emitScrubbedEvidence(file EvidenceFile) {
	skip := func(notice string) {
		sr.sources = append(sr.sources,
			diagnosis.Source{Name: file.Name, Gaps: []diagnosis.Gap{}, Evidence: true, Notice: notice})
	}

	switch canCopy, notice := file.Kind.CanCopy(); {
	case file.Kind == evidence.KindCollection || file.Kind == evidence.KindSummary:
	case !canCopy:
		skip(notice)
	case file.Err != nil:
		sr.fail(file.Name, file.Err)
	default:
		scrubbed, err := evidence.Scrub(file.Kind, file.Data)
		if err != nil {
			sr.fail(file.Name, fmt.Errorf("%s: %w", file.Name, err))
			return
		}
		sr.inEvidence = true
		sr.readLog(file.Name, bytes.NewReader(scrubbed), nil)
		sr.inEvidence = false
	}
}
