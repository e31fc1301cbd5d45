package analysis

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/parser"
)

// addEvidence parses an evidence file (a configuration, certificate or entity list rather than a log) and records it as
// a source.
func (sess *Session) addEvidence(file parser.EvidenceFile) {
	if file.InLog {
		sess.evidence.AddFromLog(file.Name, file.Data)
		return
	}

	source := diagnosis.Source{Name: file.Name, Format: string(file.Kind), Evidence: true, Bytes: int64(len(file.Data))}
	source.Listings = file.Listings
	source.Units = file.Units
	source.UnreadOutputs = file.UnreadOutputs
	if file.Err == nil {
		file.Err = sess.evidence.Add(file.Name, file.Kind, file.Data)
	}

	switch {
	case errors.Is(file.Err, evidence.ErrFull):
		return
	case !file.Kind.IsParsed():
		source.Notice = file.Kind.Notice()
	case errors.Is(file.Err, evidence.ErrUnrelated):
		source.Notice = "skipped: " + evidence.ErrUnrelated.Error()
		file.Err = nil
		file.Data = nil
	case evidence.HasPrivateKey(file.Data):
		source.Notice = "the private key in this file was ignored"
	}

	if file.Err != nil {
		source.Error = file.Err.Error()
	} else if len(file.Data) > 0 {
		source.Lines = 1 + bytes.Count(bytes.TrimSuffix(file.Data, []byte("\n")), []byte("\n"))
		source.Continuation = source.Lines
		if file.Kind.CanShowHealth() {
			source.Events = 1
			source.Continuation = source.Lines - 1
		}
	}

	sess.evidenceSources = append(sess.evidenceSources, source)
}

// appendEvidenceSources adds the evidence files to a result's sources.
func (sess *Session) appendEvidenceSources(result *diagnosis.Result, report *evidence.Report) {
	nodes := map[string]string{} // by source
	for _, n := range report.Nodes {
		nodes[n.Source] = n.Name
	}

	for _, source := range sess.evidenceSources {
		if source.Format == string(evidence.KindCertificates) && report.TimeSource == "clock" {
			result.CheckedAt.Time = report.Time
		}
		source.Node = nodes[source.Name]
		result.Sources = append(result.Sources, source)
	}

	result.Certificates = sess.listCertificates(report)
}

// listCertificates returns the distinct expiry dates of each file, earliest first.
func (sess *Session) listCertificates(report *evidence.Report) (all []diagnosis.Certificate) {
	for _, e := range report.Expiries {
		_, renewal := sess.noteText(string(e.Due))
		all = append(all,
			diagnosis.Certificate{Source: e.Source, Expires: diagnosis.Time{Time: e.At}, Renewal: renewal})
	}

	slices.SortFunc(all, func(a, b diagnosis.Certificate) int {
		return cmp.Or(a.Expires.Compare(b.Expires.Time), cmp.Compare(a.Source, b.Source),
			cmp.Compare(a.Renewal, b.Renewal))
	})
	return slices.Compact(all)
}
