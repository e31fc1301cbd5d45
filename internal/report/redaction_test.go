package report

import (
	"bytes"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

func TestReports_ListRedactionCounts(t *testing.T) {
	r := hostileResult()
	count := func(class string, n int) []diagnosis.ClassCount {
		return []diagnosis.ClassCount{{Class: class, Count: n}}
	}
	r.Redaction = &diagnosis.Redaction{Mode: "standard", Classes: []diagnosis.ClassCount{{Class: "secret", Count: 41}, {Class: "ip", Count: 7}},
		Sources: []diagnosis.RedactedSource{{Name: "one.log", Classes: count("secret", 41)}, {Name: "two.log", Classes: count("ip", 7)}, {Name: "three.log"}}}
	var text bytes.Buffer
	if err := Text(&text, r, TextOptions{Width: 100, Verbose: true, Complete: true}); err != nil {
		t.Fatal(err)
	}
	for kind, out := range map[string]string{"text": text.String(), "markdown": string(uncutMarkdown(r))} {
		for _, want := range []string{"standard", "41 secret, 7 ip", "one.log: 41 secret", "two.log: 7 ip", "three.log: nothing"} {
			if !strings.Contains(strings.ReplaceAll(out, "\\", ""), want) {
				t.Errorf("the %s does not say %q", kind, want)
			}
		}
	}
	page := renderHTML(t, Page{Result: r})
	for _, want := range []string{`<li>one.log: 41 secret</li>`, `<li>two.log: 7 ip</li>`, `<li>three.log: nothing</li>`} {
		if !strings.Contains(page, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
	r.Redaction.Mode = "off"
	if got := summary.Redaction(r, 1); got != nil {
		t.Errorf("got %v for an unredacted report, want nothing", got)
	}
}

func TestReports_WarnWhenNotRedacted(t *testing.T) {
	for redaction, want := range map[*diagnosis.Redaction]bool{nil: true, {Mode: "off"}: true, {Mode: "standard"}: false} {
		r := loadResult(t, "quorum-loss")
		r.Redaction = redaction
		_, page, _ := strings.Cut(renderHTML(t, Page{Result: r}), "</h1>")
		for format, out := range map[string]string{"HTML": page, "Markdown": string(renderMarkdown(t, r))} {
			if got := strings.Contains(out[:400], "Not redacted."); got != want {
				t.Errorf("%s with redaction %v: warning at the top = %t, want %t", format, redaction, got, want)
			}
		}
	}
}
