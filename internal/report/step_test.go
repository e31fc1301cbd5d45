package report

import (
	"bytes"
	"html"
	"io"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// Every format must show each step's host, versions and warning.
func TestReports_ShowCompleteSteps(t *testing.T) {
	steps := []diagnosis.Step{
		{Do: "Stop the second one.", Command: "systemctl stop ziti-controller", Machine: "the host of ctrl2", Danger: "what is connected through it breaks off", Versions: ">=1.2 <2.1"},
		{Do: "Take it out.", Command: "ziti agent cluster remove ctrl2", Machine: "where you are logged in", Danger: "on the wrong node this takes out the wrong member", Versions: "<1.2"},
	}
	r := loadResult(t, "two-bootstrapped-join")
	r.Diagnoses = r.Diagnoses[:1]
	r.Diagnoses[0].Remediation = steps
	also := *r // the same steps on a secondary finding
	also.Diagnoses = append([]diagnosis.Diagnosis{r.Diagnoses[0]}, r.Diagnoses[0])
	also.Diagnoses[0].ID, also.Diagnoses[0].Remediation = "other", nil
	also.Diagnoses[1].Role = diagnosis.Contributing
	for _, c := range []struct {
		name  string
		write func(io.Writer, *diagnosis.Result) error
	}{
		{"text", func(w io.Writer, r *diagnosis.Result) error {
			return Text(w, r, TextOptions{Verbose: true, Complete: true})
		}},
		{"text at 40 columns", func(w io.Writer, r *diagnosis.Result) error {
			return Text(w, r, TextOptions{Width: 40, Verbose: true, Complete: true})
		}},
		{"html", func(w io.Writer, r *diagnosis.Result) error { return HTML(w, Page{Result: r}) }},
		{"markdown", func(w io.Writer, r *diagnosis.Result) error { return Markdown(w, Page{Result: r}) }},
		{"sarif", func(w io.Writer, r *diagnosis.Result) error { return SARIF(w, Page{Result: r}) }},
		{"json", JSON}, {"junit", JUnit},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, r := range []*diagnosis.Result{r, &also} {
				var b bytes.Buffer
				if err := c.write(&b, r); err != nil {
					t.Fatal(err)
				}
				got := normalizeText(b.String())
				for _, s := range steps {
					versions := s.Releases()
					if c.name == "json" {
						versions = s.Versions
					}
					for _, want := range []string{strings.TrimSuffix(s.Do, "."), s.Command, s.Machine, s.Danger, versions} {
						if !strings.Contains(got, normalizeText(want)) {
							t.Errorf("%q is missing", want)
						}
					}
				}
			}
		})
	}
}

// normalizeText removes the differences between formats: escapes, line breaks and letter case.
func normalizeText(s string) string {
	s = strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&", `\n`, " ").Replace(s)
	s = strings.ReplaceAll(html.UnescapeString(s), `\`, "")
	return strings.ToLower(strings.Join(strings.Fields(s), " "))
}
