package bundle

import (
	"slices"

	"zlog/internal/data/diagnosis"
	ev "zlog/internal/input/evidence"
	"zlog/internal/share/redact"
)

// evidenceFile is the name of the bundle file that summarizes the configurations, certificates and entity lists,
// keeping only what the evidence checks need. The original files are never part of a bundle.
const evidenceFile = "evidence.json"

// evidenceSummary returns the redacted content of evidenceFile, or nil if there is no evidence. As a side effect, the
// redactor learns every private value in it.
func (r *Report) evidenceSummary() []byte {
	as := func(c redact.Class) func(string) string {
		return func(value string) string { return r.Redactor.Alias(c, value) }
	}
	leftOut := slices.ContainsFunc(r.original.Sources, func(s diagnosis.Source) bool {
		return slices.Contains(s.Skipped, ev.NotRecognized) || slices.Contains(s.Skipped, ev.LeftOut)
	})
	return r.outcome.Evidence.RedactedJSON(leftOut, ev.AliasFuncs{
		File: r.logName, Text: r.Redactor.RedactText,
		Node: func(name string) string { return r.Redactor.Alias(redact.Node, diagnosis.Unmarked(name)) },
		Host: as(redact.Host), Service: as(redact.Service), Router: as(redact.Router),
		Identity: as(redact.Identity), Name: as(redact.Name), ID: as(redact.ID), Fingerprint: as(redact.Fingerprint),
	})
}

// declareEntityNames tells r the names of the services, routers and identities in the lists, and those of clients.
func declareEntityNames(evidence *ev.Report, r *redact.Redactor) {
	services, routers := evidence.EntityNames()
	for _, name := range evidence.ClientNames() {
		r.Declare(redact.Name, name)
	}
	for _, name := range routers {
		r.Declare(redact.Router, name)
	}
	for _, name := range services {
		r.Declare(redact.Service, name)
	}
	for _, name := range evidence.IdentityNames() {
		r.Declare(redact.Identity, name)
	}
}
