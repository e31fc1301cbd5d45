package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

// junitNote is the message of a failure, an error or a skipped test. Jenkins shows only the attribute and GitLab only
// the element text, so both contain it.
type junitNote struct {
	Message string `xml:"message,attr"`
	Type    string `xml:"type,attr,omitempty"`
	Text    string `xml:",chardata"`
}

// junitCase has no file attribute: GitLab would link it to the repository, and the schema of Jenkins' xUnit plugin
// rejects it. The failure details name the log and the line instead.
type junitCase struct {
	Class   string     `xml:"classname,attr"`
	Name    string     `xml:"name,attr"`
	Failure *junitNote `xml:"failure"`
	Error   *junitNote `xml:"error"`
	Skipped *junitNote `xml:"skipped"`
	Out     string     `xml:"system-out,omitempty"`
}

type junitSuite struct {
	XMLName  xml.Name    `xml:"testsuite"`
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Skipped  int         `xml:"skipped,attr"`
	Time     string      `xml:"timestamp,attr,omitempty"`
	Cases    []junitCase `xml:"testcase"`
}

// JUnit writes each diagnosis as a test case, which fails at severity warning or above. Unreadable or insufficient
// input is an error. Unrecognized errors, undecided diagnoses and ignored findings are skipped tests.
func JUnit(w io.Writer, r *diagnosis.Result) error {
	r = r.WithDisplayText()
	suite := &junitSuite{Name: "zlog", Cases: []junitCase{}}
	if end := (diagnosis.Time{Time: summary.LogEnd(r)}); summary.HasDate(end) {
		suite.Time = formatTime(end, "2006-01-02T15:04:05")
	}

	for i := range r.Sources {
		src := &r.Sources[i]
		c := junitCase{Class: "zlog.sources", Name: textutil.Escape(src.Name)}
		if src.Name == "-" {
			c.Name = summary.StdinLabel
		}
		if src.Error != "" {
			c.Error = newJUnitNote(src.Error, "unreadable", "")
		}
		suite.Cases = append(suite.Cases, c)
	}

	if r.Verdict == diagnosis.NotAssessable {
		suite.Cases = append(suite.Cases, junitInconclusive(summary.ForResult(r)))
	}
	aliasNote := summary.AliasNote(r)
	for i := range r.Diagnoses {
		suite.Cases = append(suite.Cases, junitDiagnosis(&r.Diagnoses[i], aliasNote))
	}
	suite.Cases = append(suite.Cases, junitLimitations(r.Limitations)...)
	for _, h := range r.Hidden.Findings {
		suite.Cases = append(suite.Cases, junitHidden(&h))
	}
	suite.tallyResults()

	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	enc := xml.NewEncoder(w)
	enc.Indent("", "  ")
	if err := enc.Encode(suite); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func (s *junitSuite) tallyResults() {
	s.Tests = len(s.Cases)
	for _, c := range s.Cases {
		switch {
		case c.Failure != nil:
			s.Failures++
		case c.Error != nil:
			s.Errors++
		case c.Skipped != nil:
			s.Skipped++
		}
	}
}

// newJUnitNote returns a note with message in both its attribute and its body. more is appended to the body.
func newJUnitNote(message, kind, more string) *junitNote {
	message = firstNonEmpty(message)
	return &junitNote{Message: message, Type: kind, Text: strings.TrimSpace(message + "\n" + more)}
}

// junitInconclusive returns the test case for a result without a verdict. Its name must not change, because CI systems
// track tests by name.
func junitInconclusive(a *summary.Answer) junitCase {
	c := junitCase{Class: "zlog.verdict", Name: "the logs can be judged"}
	var more strings.Builder
	more.WriteString(sanitize(a.Explanation))
	for _, u := range a.Unrecognized {
		fmt.Fprintf(&more, "\n%d × %s:%d %s", u.Count, textutil.Escape(u.Source), u.Line,
			textutil.Escape(clipText(u.Text)))
	}

	if len(a.Unrecognized) > 0 {
		c.Skipped = newJUnitNote(a.Headline, "", more.String())
	} else {
		c.Error = newJUnitNote(a.Headline, "not-assessable", more.String())
	}
	return c
}

// junitLimitations returns one test case per ID, because GitLab shows only the first of several with the same name.
func junitLimitations(all []diagnosis.Limitation) []junitCase {
	var ids []string
	reasons := map[string][]string{}
	for _, n := range all {
		if reasons[n.ID] == nil {
			ids = append(ids, n.ID)
		}
		reasons[n.ID] = append(reasons[n.ID], sanitize(n.Reason))
	}

	cases := make([]junitCase, len(ids))
	for i, id := range ids {
		cases[i] = junitCase{
			Class: "zlog." + id, Name: id, Skipped: newJUnitNote(strings.Join(reasons[id], "; "), "", ""),
		}
	}
	return cases
}

// junitHidden returns a skipped test for a finding that was ignored or downgraded, so that it does not count as passed.
func junitHidden(h *diagnosis.HiddenFinding) junitCase {
	message := "hidden by " + h.File
	if h.ShownAs != "" {
		message = fmt.Sprintf("%s changes the severity from %s to %s", h.File, h.Severity, h.ShownAs)
	}
	c := junitCase{Class: "zlog.hidden." + h.ID, Name: textutil.Escape(h.Title)}
	c.Skipped = newJUnitNote(message, "", "Run with --no-ignore to show it.")
	if len(h.Nodes) > 0 {
		c.Name += " (" + textutil.Escape(strings.Join(h.Nodes, ", ")) + ")"
	}
	return c
}

func junitDiagnosis(d *diagnosis.Diagnosis, aliasNote string) junitCase {
	c := junitCase{Class: "zlog." + d.ID, Name: textutil.Escape(summary.Title(d))}
	if len(d.Nodes) > 0 {
		c.Name += " (" + textutil.Escape(strings.Join(d.Nodes, ", ")) + ")"
	}
	if d.Severity.Rank() >= diagnosis.Warning.Rank() {
		c.Failure = newJUnitNote(firstNonEmpty(d.Summary, d.Title), string(d.Severity), junitDetails(d, aliasNote))
	} else {
		c.Out = newJUnitNote(firstNonEmpty(d.Summary, d.Title), "", junitDetails(d, aliasNote)).Text
	}
	return c
}

// junitDetails returns the cause, steps and evidence of d as plain text.
func junitDetails(d *diagnosis.Diagnosis, aliasNote string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", sanitize(d.Cause))
	if steps := formatSteps(*d, aliasNote); steps != "" {
		fmt.Fprintf(&b, "Next steps:\n%s\n\n", steps)
	}
	for _, e := range d.Evidence[:min(len(d.Evidence), maxPageEvidence)] {
		fmt.Fprintf(&b, "%s:%d %s\n", textutil.Escape(e.Source), e.Line, textutil.Escape(clipText(e.Text)))
	}
	fmt.Fprintf(&b, "\n%s, %s, %s", d.Severity, summary.Words(d.Role), d.Confidence)
	return b.String()
}
