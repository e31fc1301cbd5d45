package parser

import (
	"bytes"
	"fmt"
	"io"

	"zlog/internal/diagnosis"
	"zlog/internal/evidence"
)

// EvidenceFile is an input that is not a log, such as a configuration or a certificate.
type EvidenceFile struct {
	Name string
	Kind evidence.Kind
	Data []byte // UTF-8; nil for a secret, which is not read
	Err  error  // set if the file could not be read or is too large
}

// evidenceKind returns the kind of evidence that a file holds, or "" for a log.
func evidenceKind(name string, head []byte) evidence.Kind {
	head = ToUTF8(head)
	kind := evidence.Detect(name, head)
	if (kind == evidence.KindMembers || kind == evidence.KindConfig) && head[0] != '{' && hasRecord(head) {
		return "" // a terminal session that also has log lines
	}
	return kind
}

// evidenceKindOfSelected returns the kind of evidence in a file that has been selected for reading, or "" for a log.
// Except in ReadRaw, a file that is named like evidence and is not a log counts as evidence whatever it holds, because
// parsing it as evidence explains what is wrong with it.
func (w *sourceReader) evidenceKindOfSelected(name string, head []byte) evidence.Kind {
	kind := evidenceKind(name, head)
	if byName := evidence.KindByName(name); kind == "" && byName != "" && w.tap == nil && !hasRecord(ToUTF8(head)) {
		return byName
	}
	return kind
}

// readEvidence reads an evidence file. Read passes it to Options.Evidence; ReadRaw returns its lines without secrets.
func (w *sourceReader) readEvidence(name string, kind evidence.Kind, r io.Reader) {
	if w.opt.Evidence == nil && w.tap == nil {
		return
	}
	file := EvidenceFile{Name: name, Kind: kind}
	if kind != evidence.KindSecret {
		data, err := io.ReadAll(io.LimitReader(r, kind.MaxBytes()+1))
		switch {
		case err != nil:
			file.Err = fmt.Errorf("read %s: %w", name, err)
		case int64(len(data)) > kind.MaxBytes():
			file.Err = fmt.Errorf(
				"%s: larger than %d MiB, the limit for this type of file (%s); provide a smaller file",
				name, kind.MaxBytes()>>20, kind)
		default:
			file.Data = ToUTF8(data)
		}
	}
	if w.opt.Evidence != nil {
		w.opt.Evidence(file)
	}
	if w.tap != nil {
		w.emitScrubbedEvidence(file)
	}
}

// emitScrubbedEvidence passes the lines of a configuration or a list to ReadRaw's caller, without their secrets.
func (w *sourceReader) emitScrubbedEvidence(file EvidenceFile) {
	skip := func(notice string) {
		w.sources = append(w.sources,
			diagnosis.Source{Name: file.Name, Gaps: []diagnosis.Gap{}, Evidence: true, Notice: notice})
	}
	switch {
	case file.Kind == evidence.KindCollection || file.Kind == evidence.KindSummary:
	case file.Kind == evidence.KindSecret:
		skip(evidence.SecretNotice)
	case file.Kind == evidence.KindCertificates:
		skip("skipped: a certificate cannot be redacted; zlog bundle includes a summary of it")
	case file.Err != nil:
		w.fail(file.Name, file.Err)
	default:
		scrubbed, err := evidence.Scrub(file.Kind, file.Data)
		if err != nil {
			w.fail(file.Name, fmt.Errorf("%s: %w", file.Name, err))
			return
		}
		w.inEvidence = true
		w.readLog(file.Name, bytes.NewReader(scrubbed), nil)
		w.inEvidence = false
	}
}
