package report

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"path"
	"strings"
	"unicode/utf16"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

type object = map[string]any

// SARIF writes the diagnoses as SARIF 2.1.0, for code scanning pages and pipelines: a rule and a result for each
// diagnosis, its evidence as locations. A rule says the same whatever the logs; what these logs call for stands in the
// result. It has what GitHub's pages on SARIF support ask for.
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
	run := object{
		"tool":        object{"driver": object{"name": "zlog", "version": firstText(r.Zlog.Version, "devel"), "rules": rules}},
		"invocations": []object{{"executionSuccessful": ok, "toolExecutionNotifications": notes}},
		"columnKind":  "utf16CodeUnits", "results": results,
		"properties": object{"verdict": r.Verdict},
	}
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(object{"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": []object{run}})
}

func sarifRule(d *diagnosis.Diagnosis) object {
	help := []string{firstText(d.Cause, d.Title)}
	for _, v := range d.Rivals {
		help = append(help, "It could also be: "+show(v.Cause)+". "+show(sentence(v.Tell)))
	}
	if d.Prevention != "" {
		help = append(help, "To prevent it: "+show(d.Prevention))
	}
	rule := object{"id": d.ID, "shortDescription": object{"text": firstText(d.Title)}, "fullDescription": object{"text": firstText(d.Cause, d.Title)},
		"help": object{"text": strings.Join(help, "\n\n")}, "defaultConfiguration": object{"level": sarifLevel(d.Severity)},
		"properties": object{"tags": []string{string(d.Severity), "openziti"}}}
	if len(d.References) > 0 && strings.HasPrefix(d.References[0], "http") {
		rule["helpUri"] = d.References[0]
	}
	return rule
}

// sarifNotes says what keeps the run from being a success, what could not be read or that nothing can be said, what files hide, and that logs are
// from a release that zlog does not know.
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

// sarif knows the files that locations lie in.
type sarif struct {
	folder  string
	sources map[string]*diagnosis.Source
}

func (s *sarif) result(d *diagnosis.Diagnosis) object {
	locations, related := []object{}, []object{}
	for i := range d.Evidence[:min(len(d.Evidence), mostEvidence)] {
		e := &d.Evidence[i]
		l := object{"physicalLocation": object{"artifactLocation": object{"uri": uri(s.folder, e.Source)}, "region": s.region(e)}, "message": plainText(saying(*e))}
		if e.Node != "" {
			l["logicalLocations"] = []object{{"name": Safe(e.Node), "kind": "resource"}}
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
		text = sentence(text) + "\n\nWhat to do:\n" + steps
	}
	return object{"ruleId": d.ID, "level": sarifLevel(d.Severity), "kind": "fail", "message": plainText(text),
		"locations": locations, "relatedLocations": related, "occurrenceCount": max(d.Count, 1),
		"properties": object{"role": d.Role, "confidence": d.Confidence, "nodes": d.Nodes, "severity": d.Severity}}
}

// plainText makes a text a message without links: in one of SARIF's, what a log says in the form [click](http://…) would be a link.
func plainText(text string) object { return object{"text": strings.ReplaceAll(text, "](", "] (")} }

// region is the whole of a line: to its end where the record is the line, else to the start of the next.
func (s *sarif) region(e *diagnosis.Evidence) object {
	line := max(e.Line, 1)
	src := s.sources[e.Source]
	raw := src != nil && src.Wrapper == "" && !strings.Contains(e.Text, "\n") && strings.HasPrefix(e.Text, "{") == strings.Contains(src.Format, "json")
	if !raw || e.Text == "" || len(e.Text) > mostText {
		return object{"startLine": line, "startColumn": 1, "endLine": line + 1, "endColumn": 1}
	}
	return object{"startLine": line, "startColumn": 1, "endLine": line, "endColumn": len(utf16.Encode([]rune(e.Text))) + 1, "snippet": object{"text": e.Text}}
}

// fingerprint tells one finding from another over several runs: by what it is and the first line that shows it.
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

// firstText gives the first that is not empty, fit to be shown.
func firstText(all ...string) string {
	for _, s := range all {
		if s != "" {
			return show(s)
		}
	}
	return "-"
}

// remedy lists the steps in plain lines, each with its machine, releases and danger.
func remedy(d diagnosis.Diagnosis) string {
	var b strings.Builder
	for i, s := range d.Remediation {
		fmt.Fprintf(&b, "%d. %s\n", i+1, show(s.Says()))
		if s.Danger != "" {
			fmt.Fprintf(&b, "   DANGER: %s\n", show(sentence(s.Danger)))
		}
		if s.Command != "" {
			fmt.Fprintf(&b, "   %s\n", strings.ReplaceAll(show(s.Command), "\n", "\n   "))
		}
	}
	return strings.TrimSpace(b.String())
}

// uri names a source as GitHub finds it: below the root of the repository, or where it lies on this machine.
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
