package report

import (
	"bytes"
	"encoding/xml"
	"io"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func renderJUnit(t *testing.T, r *diagnosis.Result) junitSuite {
	t.Helper()
	var b bytes.Buffer
	if err := JUnit(&b, r); err != nil {
		t.Fatal(err)
	}
	var s junitSuite
	if err := xml.Unmarshal(b.Bytes(), &s); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestJUnit_InconclusiveDoesNotPass(t *testing.T) {
	nothing := &diagnosis.Result{Verdict: diagnosis.NotAssessable, Reason: diagnosis.NoRecords, Sources: []diagnosis.Source{{Name: "a.txt", Lines: 1, Unparsed: 1}}}
	if s := renderJUnit(t, nothing); s.Errors != 1 || !strings.Contains(s.Cases[1].Error.Text, "No log records recognized") {
		t.Errorf("%+v", s)
	}
	unknown := &diagnosis.Result{Verdict: diagnosis.NotAssessable, Reason: diagnosis.UnknownErrors, Sources: []diagnosis.Source{{Name: "a.log", Lines: 9, Events: 9, Format: "pfxlog-json"}},
		Unrecognized: []diagnosis.Unknown{{Level: "error", Count: 3, Source: "a.log", Line: 7, Text: "flux table closed"}}}
	if s := renderJUnit(t, unknown); s.Skipped != 1 || s.Errors != 0 || !strings.Contains(s.Cases[1].Skipped.Text, "flux table closed") {
		t.Errorf("want a skipped test for unrecognized errors: %+v", s)
	}
}

// GitLab shows only an element's text, not its message attribute.
func TestJUnit_MessageRepeatedInText(t *testing.T) {
	n := 0
	for _, name := range []string{"quorum-loss", "unreadable", "multi-root", "healthy"} {
		for _, c := range renderJUnit(t, loadResult(t, name)).Cases {
			for _, note := range []*junitNote{c.Failure, c.Error, c.Skipped} {
				if note != nil {
					n++
					if note.Message == "" || !strings.HasPrefix(note.Text, note.Message) {
						t.Errorf("%s: %q does not begin with %q", c.Name, note.Text, note.Message)
					}
				}
			}
		}
	}
	if n < 5 {
		t.Errorf("only %d notes were checked", n)
	}
}

// The Jenkins xUnit plugin rejects a whole report if it has an attribute that is not in the plugin's schema.
func TestJUnit_OnlyJenkinsAttributes(t *testing.T) {
	known := map[string]string{
		"testsuite": " name tests failures errors skipped timestamp ", "testcase": " classname name time group ",
		"failure": " message type ", "error": " message type ", "skipped": " message type ", "system-out": "",
	}
	for _, name := range []string{"quorum-loss", "unreadable", "multi-root", "healthy"} {
		var b bytes.Buffer
		if err := JUnit(&b, loadResult(t, name)); err != nil {
			t.Fatal(err)
		}
		elements := 0
		for dec := xml.NewDecoder(&b); ; {
			token, err := dec.Token()
			if err == io.EOF {
				break
			}
			if err != nil {
				t.Fatal(err)
			}
			if start, is := token.(xml.StartElement); is {
				elements++
				attributes, is := known[start.Name.Local]
				if !is {
					t.Errorf("%s: element %s", name, start.Name.Local)
				}
				for _, a := range start.Attr {
					if !strings.Contains(attributes, " "+a.Name.Local+" ") {
						t.Errorf("%s: attribute %s of %s", name, a.Name.Local, start.Name.Local)
					}
				}
			}
		}
		if elements < 2 {
			t.Errorf("%s: %d elements", name, elements)
		}
	}
}
