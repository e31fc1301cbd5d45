package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// junitNote is what a failure, an error or a skipped test says. Jenkins shows the attribute and GitLab the text of the element
// alone, so both have it.
type junitNote struct {
	Message string `xml:"message,attr"`
	Type    string `xml:"type,attr,omitempty"`
	Text    string `xml:",chardata"`
}

// junitCase has no attribute `file`: GitLab would link it to a file of the repository, which a log is not, and the schema by which
// Jenkins' xUnit plugin refuses reports does not know it. The text names the log and the line.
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

// JUnit writes the diagnoses as JUnit test cases: one from warning up fails, one below passes with what it says as
// output. What could not be read or judged is an error, errors that nobody explained are a skipped test, and so are a
// diagnosis that could be neither made nor ruled out, and one that a file hides.
func JUnit(w io.Writer, r *diagnosis.Result) error {
	s := &junitSuite{Name: "zlog", Cases: []junitCase{}}
	if end := (diagnosis.Time{Time: logEnd(r)}); summary.Dated(end) {
		s.Time = timeText(end, "2006-01-02T15:04:05")
	}
	for i := range r.Sources {
		src := &r.Sources[i]
		c := junitCase{Class: "zlog.sources", Name: Safe(src.Name)}
		if src.Name == "-" {
			c.Name = stdin
		}
		if src.Error != "" {
			c.Error = junitSays(src.Error, "unreadable", "")
		}
		s.Cases = append(s.Cases, c)
	}
	if r.Verdict == diagnosis.NotAssessable {
		s.Cases = append(s.Cases, junitUnclear(summary.Of(r)))
	}
	for i := range r.Diagnoses {
		s.Cases = append(s.Cases, junitDiagnosis(&r.Diagnoses[i]))
	}
	s.Cases = append(s.Cases, junitUnassessed(r.NotAssessable)...)
	for _, h := range r.Hidden.Findings {
		s.Cases = append(s.Cases, junitHidden(&h))
	}
	s.count()
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	enc := xml.NewEncoder(w)
	enc.Indent("", "  ")
	if err := enc.Encode(s); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func (s *junitSuite) count() {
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

// junitSays puts a message where both readers look, and more below it.
func junitSays(message, kind, more string) *junitNote {
	message = firstText(message)
	return &junitNote{Message: message, Type: kind, Text: strings.TrimSpace(message + "\n" + more)}
}

// junitUnclear is the test whether zlog can say anything at all.
func junitUnclear(a *summary.Answer) junitCase {
	c := junitCase{Class: "zlog.verdict", Name: "the logs can be judged"}
	var more strings.Builder
	more.WriteString(show(a.Why))
	for _, u := range a.Unknown {
		fmt.Fprintf(&more, "\n%d × %s:%d %s", u.Count, Safe(u.Source), u.Line, Safe(clipText(u.Text)))
	}
	if len(a.Unknown) > 0 {
		c.Skipped = junitSays(a.Head, "", more.String())
	} else {
		c.Error = junitSays(a.Head, "not-assessable", more.String())
	}
	return c
}

// junitUnassessed makes one test of what cannot be judged for one reason, of however many logs: of tests of one name GitLab shows the first.
func junitUnassessed(all []diagnosis.Unassessed) []junitCase {
	var ids []string
	reasons := map[string][]string{}
	for _, n := range all {
		if reasons[n.ID] == nil {
			ids = append(ids, n.ID)
		}
		reasons[n.ID] = append(reasons[n.ID], show(n.Reason))
	}
	cases := make([]junitCase, len(ids))
	for i, id := range ids {
		cases[i] = junitCase{Class: "zlog." + id, Name: id, Skipped: junitSays(strings.Join(reasons[id], "; "), "", "")}
	}
	return cases
}

// junitHidden is a finding that a file keeps out of the report, or makes less of: nobody may take it for passed.
func junitHidden(h *diagnosis.HiddenFinding) junitCase {
	says := "hidden by " + h.File
	if h.ShownAs != "" {
		says = fmt.Sprintf("%s makes %s of %s", h.File, h.ShownAs, h.Severity)
	}
	c := junitCase{Class: "zlog.hidden." + h.ID, Name: Safe(h.Title), Skipped: junitSays(says, "", "--no-ignore shows it")}
	if len(h.Nodes) > 0 {
		c.Name += " (" + Safe(strings.Join(h.Nodes, ", ")) + ")"
	}
	return c
}

func junitDiagnosis(d *diagnosis.Diagnosis) junitCase {
	c := junitCase{Class: "zlog." + d.ID, Name: Safe(summary.Title(d))}
	if len(d.Nodes) > 0 {
		c.Name += " (" + Safe(strings.Join(d.Nodes, ", ")) + ")"
	}
	if d.Severity.Rank() >= diagnosis.Warning.Rank() {
		c.Failure = junitSays(firstText(d.Summary, d.Title), string(d.Severity), tell(d))
	} else {
		c.Out = junitSays(firstText(d.Summary, d.Title), "", tell(d)).Text
	}
	return c
}

// tell is a diagnosis in a few plain lines.
func tell(d *diagnosis.Diagnosis) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", show(d.Cause))
	if steps := remedy(*d); steps != "" {
		fmt.Fprintf(&b, "What to do:\n%s\n\n", steps)
	}
	for _, e := range d.Evidence[:min(len(d.Evidence), mostEvidence)] {
		fmt.Fprintf(&b, "%s:%d %s\n", Safe(e.Source), e.Line, Safe(clipText(e.Text)))
	}
	fmt.Fprintf(&b, "\n%s, %s, %s", d.Severity, roleSays(d.Role), d.Confidence)
	return b.String()
}
