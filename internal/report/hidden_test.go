package report

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// A rule file can arrive with someone else's logs, so every format must name the findings that it hides.
func TestReports_NameHiddenFindings(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Healthy, Sources: []diagnosis.Source{{Name: "a.log", Lines: 9, Events: 9, Format: "pfxlog-json"}}, Hidden: diagnosis.Hidden{
		Diagnoses: 1, Files: []string{"zlog.rules.yaml"}, Findings: []diagnosis.HiddenFinding{{ID: "quorum-loss", Title: "Quorum is lost", Severity: diagnosis.Critical, Nodes: []string{"ctrl1"}, File: "zlog.rules.yaml"}}}}
	for name, write := range map[string]func(io.Writer) error{
		"html":     func(w io.Writer) error { return HTML(w, Page{Result: r}) },
		"markdown": func(w io.Writer) error { return Markdown(w, Page{Result: r}) },
		"sarif":    func(w io.Writer) error { return SARIF(w, Page{Result: r}) },
		"junit":    func(w io.Writer) error { return JUnit(w, r) },
		"text":     func(w io.Writer) error { return Text(w, r, TextOptions{}) },
	} {
		var b bytes.Buffer
		if err := write(&b); err != nil {
			t.Fatal(err)
		}
		if got := b.String(); !strings.Contains(got, "Quorum is lost") || !strings.Contains(got, "zlog.rules.yaml") {
			t.Errorf("%s does not name it:\n%s", name, got)
		}
	}
}
