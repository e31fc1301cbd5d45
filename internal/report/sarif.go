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

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
	"zlog/internal/textutil"
)

type object = map[string]any

// SARIF writes the diagnoses as SARIF 2.1.0, with the properties that GitHub code scanning requires. Each diagnosis
// becomes a rule and a result, and its evidence becomes the result's locations.
func SARIF(w io.Writer, p Page) error {
	r := p.Result
	rules, results := []object{}, []object{}
	index, prints := map[string]int{}, map[string]int{}
	s := sarif{folder: p.Folder, sources: map[string]*diagnosis.Source{}}
	for i := range r.Sources {
		s.sources[r.Sources[i].Name] = &r.Sources[i]
	}
	for i := range r.Diagnoses {
		d := &r.Diagnoses[i]
		if _, ok := index[d.ID]; !ok {
			index[d.ID] = len(rules)
			rules = append(rules, sarifRule(d))
		}
		result := s.result(d)
		print := fingerprint(d)
		prints[print]++
		result["ruleIndex"] = index[d.ID]
		result["partialFingerprints"] = object{"primaryLocationLineHash": fmt.Sprintf("%s:%d", print, prints[print])}
		results = append(results, result)
	}
	notes, ok := sarifNotes(r)
	driver := object{"name": "zlog", "version": firstText(r.Zlog.Version, "devel"), "rules": rules}
	run := object{
		"tool":        object{"driver": driver},
		"invocations": []object{{"executionSuccessful": ok, "toolExecutionNotifications": notes}},
		"columnKind":  "utf16CodeUnits", "results": results,
		"properties": object{"verdict": r.Verdict},
	}
	const schema = "https://json.schemastore.org/sarif-2.1.0.json"
	return Encode(w, object{"$schema": schema, "version": "2.1.0", "runs": []object{run}}, "  ")
}

func sarifRule(d *diagnosis.Diagnosis) object {
	help := []string{firstText(d.Cause, d.Title)}
	for _, v := range d.Rivals {
		help = append(help, "Another possible cause: "+show(sentence(v.Cause))+" Check: "+show(sentence(v.Tell)))
	}
	if d.Prevention != "" {
		help = append(help, "Prevention: "+show(d.Prevention))
	}
	rule := object{"id": d.ID, "shortDescription": object{"text": firstText(d.Title)},
		"fullDescription":      object{"text": firstText(d.Cause, d.Title)},
		"help":                 object{"text": strings.Join(help, "\n\n")},
		"defaultConfiguration": object{"level": sarifLevel(d.Severity)},
		"properties":           object{"tags": []string{string(d.Severity), "openziti"}}}
	if len(d.References) > 0 && strings.HasPrefix(d.References[0], "http") {
		rule["helpUri"] = d.References[0]
	}
	return rule
}

// sarifNotes returns the run's notifications, and whether it succeeded. A run fails if input is unreadable or
// insufficient.
func sarifNotes(r *diagnosis.Result) (notes []object, ok bool) {
	notes, ok = []object{}, true
	note := func(level, text string) {
		notes = append(notes, object{"level": level, "message": plainText(show(text))})
	}
	for i := range r.Sources {
		if s := &r.Sources[i]; s.Error != "" {
			ok = false
			note("error", s.Error)
		}
	}
	a := summary.Of(r)
	for _, hidden := range a.Hidden {
		note("note", hidden)
	}
	if r.Verdict == diagnosis.NotAssessable {
		if len(a.Unknown) == 0 {
			ok = false
		}
		note("warning", strings.TrimSpace(a.Head+". "+a.Why))
	}
	for _, u := range r.NotAssessable {
		if u.ID == diagnosis.NewerRelease && r.Verdict != diagnosis.NotAssessable {
			note("warning", u.Reason)
		}
	}
	return notes, ok
}

// sarif holds the sources that locations refer to.
type sarif struct {
	folder  string
	sources map[string]*diagnosis.Source
}

func (s *sarif) result(d *diagnosis.Diagnosis) object {
	locations, related := []object{}, []object{}
	for i := range d.Evidence[:min(len(d.Evidence), mostEvidence)] {
		e := &d.Evidence[i]
		physical := object{"artifactLocation": object{"uri": uri(s.folder, e.Source)}, "region": s.region(e)}
		l := object{"physicalLocation": physical, "message": plainText(saying(*e))}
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
	text := firstText(d.Summary, d.Title)
	if steps := remedy(*d); steps != "" {
		text = sentence(text) + "\n\nNext steps:\n" + steps
	}
	return object{"ruleId": d.ID, "level": sarifLevel(d.Severity), "kind": "fail", "message": plainText(text),
		"locations": locations, "relatedLocations": related, "occurrenceCount": max(d.Count, 1),
		"properties": object{"role": d.Role, "confidence": d.Confidence, "nodes": d.Nodes, "severity": d.Severity}}
}

// plainText returns a SARIF message in which log text such as [click](http://…) does not become a link.
func plainText(text string) object { return object{"text": strings.ReplaceAll(text, "](", "] (")} }

// region returns the region of e's whole line. If the line's length is unknown, it ends at the start of the next line.
func (s *sarif) region(e *diagnosis.Evidence) object {
	line := max(e.Line, 1)
	src := s.sources[e.Source]
	raw := src != nil && src.Wrapper == "" && !strings.Contains(e.Text, "\n") &&
		strings.HasPrefix(e.Text, "{") == strings.Contains(src.Format, "json")
	if !raw || e.Text == "" || len(e.Text) > mostText {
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
func firstText(all ...string) string {
	for _, s := range all {
		if s != "" {
			return show(s)
		}
	}
	return "-"
}

// remedy formats the steps of d as plain text.
func remedy(d diagnosis.Diagnosis) string {
	var b strings.Builder
	for i, s := range d.Remediation {
		fmt.Fprintf(&b, "%d. %s\n", i+1, show(s.Says()))
		if s.Danger != "" {
			fmt.Fprintf(&b, "   Warning: %s\n", show(sentence(s.Danger)))
		}
		if s.Command != "" {
			fmt.Fprintf(&b, "   %s\n", strings.ReplaceAll(show(s.Command), "\n", "\n   "))
		}
	}
	return strings.TrimSpace(b.String())
}

// uri returns the URI of a source: relative to the repository root if its path is relative, and a file URI otherwise.
func uri(folder, name string) string {
	if name == "-" {
		return stdin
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
