package bundle

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser"
)

// Verification is the result of Verify.
type Verification struct {
	Files     int      // listed in the manifest
	Citations int      // log lines cited by the report
	Problems  []string // empty if the bundle is intact
}

// citation is a log line that a report cites.
type citation struct {
	diagnosis.Evidence
	citedBy   string
	file      string // within the bundle; "" if the log is missing
	confirmed bool
	record    string // the text of the record that starts at the cited line, once the log has been parsed
}

func citationOf(o *diagnosis.Observation) *citation {
	line := diagnosis.Evidence{Source: o.Source, Line: o.Line, Text: o.Text}
	return &citation{Evidence: line, citedBy: "the summary"}
}

// Verify checks a bundle's files against its manifest, and its report's evidence against its logs. It returns an error
// only if b cannot be read as a bundle.
func Verify(ctx context.Context, b Reader) (*Verification, error) {
	content, err := b.scan()
	if err != nil {
		return nil, err
	}

	var manifest diagnosis.Manifest
	if err := json.Unmarshal(content.manifest, &manifest); err != nil || manifest.Schema != diagnosis.BundleSchema {
		return nil, errors.New("not a zlog bundle: manifest.json is missing or invalid")
	}
	v := &Verification{Files: len(manifest.Files)}
	v.checkFiles(&manifest, content.files)

	var result diagnosis.Result
	if err := json.Unmarshal(content.report, &result); err != nil {
		v.problem("report.json is invalid: %v", err)
		return v, nil
	}
	if result.Verdict != manifest.Verdict || !slices.Equal(diagnosisIDs(&result), manifest.Diagnoses) {
		v.problem("the verdict or findings in report.json differ from those in the manifest")
	}
	return v, v.checkCitations(ctx, b, &manifest, &result)
}

func (v *Verification) problem(format string, args ...any) {
	v.Problems = append(v.Problems, fmt.Sprintf(format, args...))
}

func (v *Verification) checkFiles(m *diagnosis.Manifest, actual map[string]diagnosis.BundleFile) {
	listed := map[string]bool{manifestFile: true}
	for _, want := range m.Files {
		listed[want.Name] = true
		if got, ok := actual[want.Name]; !ok {
			v.problem("%s is missing", want.Name)
		} else if got.Size != want.Size || got.SHA256 != want.SHA256 {
			v.problem("%s was changed: its checksum does not match the manifest", want.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(actual)) {
		if !listed[name] {
			v.problem("%s is not in the manifest", name)
		}
	}
}

func (v *Verification) checkCitations(ctx context.Context, b Reader, m *diagnosis.Manifest, r *diagnosis.Result) error {
	fileOf := map[string]string{}
	for _, f := range m.Files {
		if f.Source != "" {
			fileOf[f.Source] = f.Name
		}
	}

	var all []*citation
	for _, d := range slices.Concat(r.Diagnoses, r.Inconclusive) {
		for _, e := range d.Evidence {
			if strings.HasPrefix(e.Signature, "evidence:") { // the file is summarized, not copied
				continue
			}
			all = append(all, &citation{Evidence: e, citedBy: d.ID})
		}
	}
	for _, o := range quotedObservations(r) {
		all = append(all, citationOf(o))
	}

	byFile := map[string]map[int][]*citation{}
	for _, c := range all {
		c.file = fileOf[c.Source]
		if byFile[c.file] == nil {
			byFile[c.file] = map[int][]*citation{}
		}
		byFile[c.file][c.Line] = append(byFile[c.file][c.Line], c)
	}

	// First compare raw lines, which is cheap, then parse the logs that still have unconfirmed citations.
	for _, confirm := range confirmPasses {
		err := b.walk(func(name string, log io.Reader) error {
			if !slices.ContainsFunc(all, func(c *citation) bool { return c.file == name && !c.confirmed }) {
				return nil
			}
			return confirm(ctx, log, byFile[name])
		})
		if err != nil {
			return err
		}
	}

	v.Citations = len(all)
	for _, c := range all {
		if c.file == "" {
			v.problem("%s cites %s, which is not in the bundle", c.citedBy, c.Source)
		} else if !c.confirmed {
			v.problem("%s cites %s:%d, but that line does not match the report", c.citedBy, c.file, c.Line)
		}
	}
	return nil
}

// confirmPasses lists the ways to confirm citations in a log, cheapest first.
var confirmPasses = []func(context.Context, io.Reader, map[int][]*citation) error{confirmLines, confirmRecords}

// confirmLines marks a citation as confirmed if the first line of its quoted text appears verbatim at the cited line of
// log. This does not depend on the parser, which may split an excerpt into records differently from the whole log.
func confirmLines(ctx context.Context, log io.Reader, cited map[int][]*citation) error {
	lines := bufio.NewReaderSize(log, 64<<10)
	for number := 1; ctx.Err() == nil; number++ {
		line, more, err := lines.ReadLine()
		for _, c := range cited[number] {
			quoted, _, _ := strings.Cut(trimClipMark(c.Text), "\n")
			c.confirmed = quoted != "" && bytes.Contains(line, []byte(quoted))
		}
		for more && err == nil { // only the beginning of a long line is compared
			_, more, err = lines.ReadLine()
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// confirmRecords confirms the citations that match the record at the cited line, after unwrapping and decoding.
func confirmRecords(ctx context.Context, log io.Reader, cited map[int][]*citation) error {
	sources, _ := parser.Expand([]string{"-"}, log, parser.DefaultLimits())
	for _, s := range sources {
		s.Read(ctx, parser.Options{IncludeUnstructured: true}, func(e *event.Event) {
			for _, c := range cited[e.Line] {
				c.confirmed = c.confirmed || c.matches(e.Text)
				c.record = e.Text
			}
		})
	}
	return ctx.Err()
}

// trimClipMark returns evidence text without the mark that says it was clipped.
func trimClipMark(s string) string { return strings.TrimRight(strings.TrimSuffix(s, "…"), " \r\n") }

// matches reports whether record is the one that c quotes.
func (c *citation) matches(record string) bool {
	if c.Signature == "applied-entry" { // a summary, such as "UpdateEntityCommand[…Controller] (index=11)"
		separator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' }
		for word := range strings.FieldsFuncSeq(c.Text, separator) {
			if !strings.Contains(record, word) {
				return false
			}
		}
		return true
	}
	if c.Text == "" {
		return true
	}

	// Either text may have been clipped.
	short, long := c.Text, record
	if len(short) > len(long) {
		short, long = long, short
	}
	short = trimClipMark(short)
	isDistinctive := len(short) >= 32 || len(short)*2 >= len(long)
	return isDistinctive && strings.HasPrefix(long, short)
}
