package bundle

import (
	ev "zlog/internal/evidence"
	"zlog/internal/redact"
)

// evidenceFile is the name of the bundle file that summarizes the configurations, certificates and entity lists,
// keeping only what the evidence checks need. The original files are never part of a bundle.
const evidenceFile = "evidence.json"

// evidenceSummary returns the redacted content of evidenceFile, or nil if there is no evidence. As a side effect, the
// redactor learns every private value in it.
func (rep *Report) evidenceSummary() []byte {
	if rep.outcome.Evidence == nil {
		return nil
	}
	as := func(c redact.Class) func(string) string {
		return func(value string) string { return rep.Redactor.Alias(c, value) }
	}
	return rep.outcome.Evidence.RedactedJSON(ev.AliasFuncs{
		File: rep.logName, Text: rep.Redactor.RedactText,
		Node: as(redact.Node), Host: as(redact.Host), Service: as(redact.Service), Router: as(redact.Router),
		Name: as(redact.Name), ID: as(redact.ID), Fingerprint: as(redact.Fingerprint),
	})
}
