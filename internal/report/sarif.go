package report

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/url"
	"path"
	"strings"
	"unicode/utf16"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

type object = map[string]any

// SARIF writes the diagnoses as SARIF 2.1.0, with the properties that GitHub code scanning requires. Each diagnosis
// becomes a rule and a result, and its evidence becomes the result's locations.
func SARIF(w io.Writer, p Page) error {
	r := p.Result.WithDisplayText()
	builder := sarifBuilder{
		folder: p.SourceDir, sources: map[string]*diagnosis.Source{}, aliasNote: summary.AliasNote(p.Result),
	}
	for i := range r.Sources {
		builder.sources[r.Sources[i].Name] = &r.Sources[i]
	}

	rules, results := []object{}, []object{}
	index := map[string]int{}
	hashCounts := map[string]int{}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if _, ok := index[d.ID]; !ok {
			index[d.ID] = len(rules)
			rules = append(rules, sarifRule(d))
		}

		result := builder.result(d)
		hash := fingerprint(d)
		hashCounts[hash]++
		result["ruleIndex"] = index[d.ID]
		result["partialFingerprints"] = object{"primaryLocationLineHash": fmt.Sprintf("%s:%d", hash, hashCounts[hash])}
		results = append(results, result)
	}

	notes, ok := sarifNotes(r)
	driver := object{"name": "zlog", "version": firstNonEmpty(r.Zlog.Version, "devel"), "rules": rules}
	run := object{
		"tool":        object{"driver": driver},
		"invocations": []object{{"executionSuccessful": ok, "toolExecutionNotifications": notes}},
		"columnKind":  "utf16CodeUnits", "results": results,
		"properties": object{"verdict": r.Verdict},
	}
	const schema = "https://json.schemastore.org/sarif-2.1.0.json"
	return EncodeJSON(w, object{"$schema": schema, "version": "2.1.0", "runs": []object{run}}, "  ")
}

func sarifRule(d *diagnosis.Diagnosis) object {
	help := []string{firstNonEmpty(d.Cause, d.Title)}
	for _, v := range d.Alternatives {
		cause, check := sanitize(summary.EnsurePeriod(v.Cause)), sanitize(summary.EnsurePeriod(v.Check))
		help = append(help, "Another possible cause: "+cause+" Check: "+check)
	}

	rule := object{"id": d.ID, "shortDescription": object{"text": firstNonEmpty(d.Title)},
		"fullDescription":      object{"text": firstNonEmpty(d.Cause, d.Title)},
		"help":                 object{"text": strings.Join(help, "\n\n")},
		"defaultConfiguration": object{"level": sarifLevel(d.Severity)},
		"properties":           object{"tags": []string{string(d.Severity), "openziti"}}}
	if len(d.References) > 0 && isWebURL(d.References[0]) {
		rule["helpUri"] = d.References[0]
	}
	return rule
}

// isWebURL reports whether s can be a helpUri. A validating reader rejects the whole report for a malformed one.
func isWebURL(s string) bool {
	u, err := url.Parse(s)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https")
}

// sarifNotes returns the run's notifications, and whether it succeeded. A run fails if input is unreadable or
// insufficient.
func sarifNotes(r *diagnosis.Result) (notes []object, ok bool) {
	notes = []object{}
	ok = true
	note := func(level, text string) {
		notes = append(notes, object{"level": level, "message": sarifMessage(sanitize(text))})
	}

	for i := range r.Sources {
		if s := &r.Sources[i]; s.Error != "" {
			ok = false
			note("error", s.Error)
		}
	}

	a := summary.ForResult(r)
	for _, hidden := range a.Suppressed {
		note("note", hidden)
	}
	if r.Verdict == diagnosis.NotAssessable {
		if len(a.Unrecognized) == 0 {
			ok = false
		}
		note("warning", strings.TrimSpace(a.Headline+". "+a.Explanation))
	}
	for _, u := range r.Limitations {
		if u.ID == diagnosis.NewerRelease && r.Verdict != diagnosis.NotAssessable {
			note("warning", u.Reason)
		}
	}
	return notes, ok
}

// sarifBuilder holds the sources that locations refer to.
type sarifBuilder struct {
	aliasNote string
	folder    string
	sources   map[string]*diagnosis.Source
}

func (s *sarifBuilder) result(d *diagnosis.Diagnosis) object {
	locations, related := []object{}, []object{}
	for i := range d.Evidence[:min(len(d.Evidence), maxPageEvidence)] {
		e := &d.Evidence[i]
		physical := object{"artifactLocation": object{"uri": sourceURI(s.folder, e.Source)}, "region": s.region(e)}
		l := object{"physicalLocation": physical, "message": sarifMessage(evidenceLabel(*e))}
		if e.Node != "" {
			l["logicalLocations"] = []object{{"name": textutil.Escape(e.Node), "kind": "resource"}}
		}

		if i == 0 {
			locations = append(locations, l)
		} else {
			l["id"] = i
			related = append(related, l)
		}
	}

	text := firstNonEmpty(d.Summary, d.Title)
	if steps := formatSteps(*d, s.aliasNote); steps != "" {
		text = summary.EnsurePeriod(text) + "\n\nNext steps:\n" + steps
	}
	return object{"ruleId": d.ID, "level": sarifLevel(d.Severity), "kind": "fail", "message": sarifMessage(text),
		"locations": locations, "relatedLocations": related, "occurrenceCount": max(d.Count, 1),
		"properties": object{"role": d.Role, "confidence": d.Confidence, "nodes": d.Nodes, "severity": d.Severity}}
}

// sarifMessage returns a SARIF message in which log text such as [click](http://…) does not become a link.
func sarifMessage(text string) object { return object{"text": strings.ReplaceAll(text, "](", "] (")} }

// region returns the region of e's whole line. If the line's length is unknown, it ends at the start of the next line.
func (s *sarifBuilder) region(e *diagnosis.Evidence) object {
	line := max(e.Line, 1)
	src := s.sources[e.Source]
	raw := src != nil && src.Wrapper == "" && !strings.Contains(e.Text, "\n") &&
		strings.HasPrefix(e.Text, "{") == strings.Contains(src.Format, "json")
	if !raw || e.Text == "" || len(e.Text) > maxTextBytes {
		return object{"startLine": line, "startColumn": 1, "endLine": line + 1, "endColumn": 1}
	}

	end := len(utf16.Encode([]rune(e.Text))) + 1
	return object{"startLine": line, "startColumn": 1, "endLine": line, "endColumn": end,
		"snippet": object{"text": e.Text}}
}

// fingerprint identifies a finding across runs by its ID and its first line of evidence.
func fingerprint(d *diagnosis.Diagnosis) string {
	text := d.ID
	if len(d.Evidence) > 0 {
		text += "\x00" + d.Evidence[0].Text
	}
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:8])
}

func sarifLevel(s diagnosis.Severity) string {
	switch s {
	case diagnosis.Critical, diagnosis.Error:
		return "error"
	case diagnosis.Warning:
		return "warning"
	}
	return "note"
}

// firstNonEmpty returns the first non-empty text, sanitized, or "-" if there is none.
func firstNonEmpty(all ...string) string {
	for _, s := range all {
		if s != "" {
			return sanitize(s)
		}
	}
	return "-"
}

// formatSteps formats the steps of d as plain text, below a note that may be empty.
func formatSteps(d diagnosis.Diagnosis, note string) string {
	if len(d.Remediation) == 0 {
		return ""
	}

	var b strings.Builder
	b.WriteString(strings.TrimSpace(note+"\n"+summary.Assumption(d.Remediation)) + "\n")
	for _, s := range summary.StepItems(d.Remediation) {
		if s.Warning != "" {
			s.Warning = "Warning: " + s.Warning
		}

		margin := s.Margin(1)
		for _, text := range []string{s.Text, s.Warning, s.Command, s.Write, s.Check} {
			for line := range strings.Lines(sanitize(text)) {
				b.WriteString(margin + strings.TrimSuffix(line, "\n") + "\n")
				margin = strings.Repeat(" ", len(margin))
			}
		}
	}
	return strings.TrimSpace(b.String() + summary.CommandNote(d.Remediation))
}

// sourceURI returns the URI of a source: relative to the repository root if its path is relative, and a file URI
// otherwise.
func sourceURI(folder, name string) string {
	if name == "-" {
		return summary.StdinLabel
	}

	name = strings.ReplaceAll(folder+name, `\`, "/")
	if len(name) > 2 && name[1] == ':' && name[2] == '/' { // C:/logs
		name = "/" + name
	}
	if path.IsAbs(name) {
		return (&url.URL{Scheme: "file", Path: name}).String()
	}
	return (&url.URL{Path: path.Clean(name)}).String()
}
