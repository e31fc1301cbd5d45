package report

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"html"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	renderer "github.com/yuin/goldmark/v2/renderer/html"

	"zlog/internal/data/diagnosis"
	"zlog/internal/report/summary"
)

func parseMarkdown(src []byte) ast.Node {
	return parser.New(parser.WithExtensions(extension.NewGFMParser())).Parse(src)
}

// markdownAsHTML renders src as GitHub does.
func markdownAsHTML(t *testing.T, src []byte) string {
	t.Helper()
	var b bytes.Buffer
	r := renderer.New(renderer.WithExtensions(extension.NewGFMHTMLRenderer()))
	if err := r.Render(&b, src, parseMarkdown(src)); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// markdownStructure parses src and returns the number of nodes of each kind, and all raw HTML in it.
func markdownStructure(t *testing.T, src []byte) (map[string]int, []string) {
	t.Helper()
	doc := parseMarkdown(src)

	kinds := map[string]int{}
	var html []string
	_ = ast.Walk(doc, func(n ast.Node, in bool) (ast.WalkStatus, error) {
		if !in {
			return ast.WalkContinue, nil
		}
		kinds[n.Kind().String()]++
		switch h := n.(type) {
		case *ast.HTMLBlock:
			for line := range strings.Lines(h.Value.Str(src)) {
				html = append(html, strings.TrimSpace(line))
			}
		case *ast.RawHTML:
			html = append(html, h.Value.Str(src))
		}
		return ast.WalkContinue, nil
	})

	return kinds, html
}

// A report with hostile strings must have the same blocks as one with plain strings, and no HTML except zlog's own
// collapsed sections.
func TestMarkdown_HostileTextKeepsStructure(t *testing.T) {
	hostileOut := uncutMarkdown(hostileResult())
	plain := hostileResult()
	data, _ := json.Marshal(plain)
	for _, p := range hostileStrings {
		q, _ := json.Marshal(p)
		data = bytes.ReplaceAll(data, q, []byte(`"plain text"`))
	}
	plain = &diagnosis.Result{}
	if err := json.Unmarshal(data, plain); err != nil {
		t.Fatal(err)
	}

	want, _ := markdownStructure(t, uncutMarkdown(plain))
	got, html := markdownStructure(t, hostileOut)

	for k, n := range got {
		if k != "Text" && k != "String" && k != "TextBlock" && k != "CodeSpan" && n != want[k] {
			t.Errorf("%d × %s, a report of plain texts has %d", n, k, want[k])
		}
	}

	own := regexp.MustCompile(`^(<details><summary>[\w ()-]+</summary>|</details>)?$`)
	for _, h := range html {
		if !own.MatchString(h) {
			t.Errorf("markup from a log: %.200q", h)
		}
	}

	if got["Link"]+got["Image"] > 0 { // rule references are autolinks, which were counted above
		t.Errorf("links from a log: %v", got)
	}
	if open, shut := bytes.Count(hostileOut, []byte("\n<details>")), bytes.Count(hostileOut, []byte("\n</details>\n")); open > shut {
		t.Errorf("%d details elements are opened and %d closed", open, shut)
	}
}

func uncutMarkdown(r *diagnosis.Result) []byte {
	return []byte(buildMarkdown(sanitizeResult(r)).b.String())
}

func renderMarkdown(t *testing.T, r *diagnosis.Result) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := Markdown(&b, Page{Result: r}); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestMarkdown_NeverDropsThePlan(t *testing.T) {
	r := hostileResult()
	for i := range r.Diagnoses {
		r.Diagnoses[i].Remediation = []diagnosis.Step{{Do: strings.Repeat("Wait. ", mdMaxBytes/6)}, {Do: "Go on."}}
	}
	if out := renderMarkdown(t, r); !bytes.Contains(out, []byte("Go on.")) {
		t.Errorf("the last step is missing:\n%.2000s", out)
	}
}

func TestMarkdown_FitsInComment(t *testing.T) {
	r := hostileResult()
	for i := range r.Diagnoses {
		for range 10 {
			e := r.Diagnoses[i].Evidence[0]
			e.Text = strings.Repeat("`x` ", 2000)
			r.Diagnoses[i].Evidence = append(r.Diagnoses[i].Evidence, e)
		}
	}
	out := renderMarkdown(t, r)
	if len(out) > 65_536 || !bytes.Contains(out, []byte("shortened to fit into a comment")) {
		t.Errorf("%d bytes", len(out))
	}
	for _, l := range summary.ForResult(r).Evidence {
		if !bytes.Contains(out, []byte(escapeCell(fmt.Sprintf("%s:%d", l.Source, l.Line)))) {
			t.Errorf("the evidence at line %d was cut", l.Line)
		}
	}
	if open, shut := bytes.Count(out, []byte("<details>")), bytes.Count(out, []byte("</details>")); open != shut {
		t.Errorf("%d details elements are opened and %d closed", open, shut)
	}
}

func TestJUnit(t *testing.T) {
	var b bytes.Buffer
	if err := JUnit(&b, hostileResult()); err != nil {
		t.Fatal(err)
	}

	cases, failures := 0, 0
	d := xml.NewDecoder(&b)
	for {
		tok, err := d.Token()
		if err == io.EOF {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		if s, ok := tok.(xml.StartElement); ok {
			switch s.Name.Local {
			case "testcase":
				cases++
			case "failure":
				failures++
			case "testsuite", "error", "skipped", "system-out":
			default:
				t.Errorf("element %s", s.Name.Local)
			}
		}
	}

	if cases != 2*len(hostileStrings)+1 || failures != 15 { // undecided diagnoses with the same ID share one test case
		t.Errorf("%d cases, %d failures", cases, failures)
	}
}

// GitHub notifies the users that a comment mentions, and adds a backlink to the issues that it mentions.
func TestMarkdown_NoMentions(t *testing.T) {
	page := markdownAsHTML(t, renderMarkdown(t, hostileResult()))
	text := regexp.MustCompile(`(?s)<(code|pre)\b.*?</(code|pre)>`).ReplaceAllString(page, "")
	if !strings.Contains(text, "someone") {
		t.Fatal("the probe that mentions someone is not in the report")
	}
	if found := regexp.MustCompile(`@\w+|#\d+`).FindString(html.UnescapeString(text)); found != "" {
		t.Errorf("it mentions %s", found)
	}
}

func TestMarkdown_StepsStayInOneList(t *testing.T) {
	d := newFinding("x", diagnosis.Ongoing, 1)
	d.Remediation = nil
	for range 12 {
		d.Remediation = append(d.Remediation, diagnosis.Step{Do: "Check `a_b`.", Danger: "Data loss.", Command: "true"})
	}
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d}}
	page := markdownAsHTML(t, renderMarkdown(t, r))
	const item = "<li>\n<p>Check <code>a_b</code>.</p>\n<p><strong>Warning:</strong> Data loss.</p>\n" +
		"<pre><code class=\"language-sh\">true\n</code></pre>\n</li>\n"
	if !strings.Contains(page, "<ol>\n"+strings.Repeat(item, 12)+"</ol>") {
		t.Errorf("the steps are not one list of 12 complete items:\n%s", page)
	}
}

func TestMarkdown_LargeNetworkFitsWithoutCuts(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Problem}
	var names []string
	for i := range 200 {
		name := fmt.Sprintf("warehouse-tunneler-%d", i)
		names = append(names, name)
		r.Nodes = append(r.Nodes, diagnosis.Node{Name: name, Kind: diagnosis.Tunneler, Version: fmt.Sprint("1.7.", i)})
		r.Sources = append(r.Sources, diagnosis.Source{Name: name + ".log", Node: name})
	}
	for i := range 10 {
		r.Diagnoses = append(r.Diagnoses, diagnosis.Diagnosis{ID: fmt.Sprint("d", i), Title: "Dials fail", Nodes: names})
	}
	if out := renderMarkdown(t, r); len(out) > 30_000 || !bytes.Contains(out, []byte("20 of 200 sources")) {
		t.Errorf("the report has %d bytes:\n%s", len(out), out)
	}
	var post bytes.Buffer
	if err := Issue(&post, Page{Result: r}, "t.zip", 1, &diagnosis.Manifest{}); err != nil || post.Len() > 4_000 {
		t.Errorf("the post has %d bytes: %v", post.Len(), err)
	}
}

func TestIssue_HostileTextIsNotMarkup(t *testing.T) {
	r := hostileResult()
	var post bytes.Buffer
	if err := Issue(&post, Page{Result: r}, "t.zip", 1, &diagnosis.Manifest{Checklist: Checklist(r)}); err != nil {
		t.Fatal(err)
	}
	if kinds, html := markdownStructure(t, post.Bytes()); len(html)+kinds["Link"]+kinds["Image"] > 0 {
		t.Errorf("markup from a log: %v, %q", kinds, html)
	}
}
