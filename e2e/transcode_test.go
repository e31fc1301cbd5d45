package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// transcodedFixtures are the fixtures that are converted to other formats. To limit the test's run time, only the first
// fullProductFixtures of them combine every format with every wrapper. The others use the wrappers with JSON and logrus
// text.
var transcodedFixtures = []string{"two-bootstrapped-join", "quorum-loss", "healthy-join", "cluster-id-mismatch", "certificate-expired",
	"config-malformed"}

const fullProductFixtures = 1

// variant is a fixture converted to another format, wrapper or container.
type variant struct {
	name           string
	files          []inputFile
	unnamed        bool // file names do not identify the nodes
	checkPrefilter bool // also compare with a run without the prefilter
}

// Logs have the same diagnoses regardless of their formatter, their collector's wrapper and their archive format.
func TestInput_SameDiagnosesInEveryFormat(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for i, name := range transcodedFixtures {
		dir := filepath.Join("testdata", "logs", name)
		logs := loadFixture(t, dir)
		want := diagnoseVariant(t, variant{files: renderFiles(logs, logFormats[0], nil)})
		t.Run(name, func(t *testing.T) {
			for _, s := range variantsOf(t, logs, i < fullProductFixtures) {
				t.Run(s.name, func(t *testing.T) {
					t.Parallel()
					got := diagnoseVariant(t, s)
					checkLineCounts(t, got, want)
					want := want
					if s.unnamed {
						want = withoutFileNodeNames(want)
					}
					if g, w := summarizeFindings(got), summarizeFindings(want); g != w {
						t.Errorf("got\n%swant\n%s", g, w)
					}
				})
			}
		})
	}
}

// variantsOf returns a fixture in every format, wrapper and container. If product is set, it also combines every format
// with every wrapper.
func variantsOf(t *testing.T, logs []nodeLog, product bool) []variant {
	json, text := logFormats[0], formatNamed("logrus text")
	var all []variant
	for _, f := range logFormats[1:] {
		all = append(all, variant{name: f.name, files: renderFiles(logs, f, nil), checkPrefilter: true})
	}
	all = append(all, variant{name: "separate Raft log", files: withRaftFile(logs, json)},
		variant{name: "separate Raft log, logrus text", files: withRaftFile(logs, text)})
	for _, w := range logWrappers {
		for _, f := range logFormats {
			if !f.wrapped || !product && f.name != json.name && f.name != text.name {
				continue
			}
			s := variant{name: w.name + ", " + f.name, files: renderFiles(logs, f, &w), checkPrefilter: strings.HasSuffix(f.name, " in color")}
			if w.namesNode {
				s.name, s.files = w.name+" of all nodes, "+f.name, []inputFile{{"-", mergeLogs(logs, f, w)}}
			}
			all = append(all, s)
		}
	}
	plain := renderFiles(logs, json, nil)
	change := func(name string, f func(inputFile) inputFile) {
		s := variant{name: name}
		for _, x := range plain {
			s.files = append(s.files, f(x))
		}
		all = append(all, s)
	}
	change("CRLF", func(f inputFile) inputFile { return inputFile{f.name, strings.ReplaceAll(f.text, "\n", "\r\n")} })
	change("BOM", func(f inputFile) inputFile { return inputFile{f.name, "\xef\xbb\xbf" + f.text} })
	change("BOM and CRLF", func(f inputFile) inputFile {
		return inputFile{f.name, "\xef\xbb\xbf" + strings.ReplaceAll(f.text, "\n", "\r\n")}
	})
	change("no final line feed", func(f inputFile) inputFile { return inputFile{f.name, strings.TrimSuffix(f.text, "\n")} })
	change("gz", func(f inputFile) inputFile { return inputFile{f.name + ".gz", gzipString(t, f.text)} })
	change("zst", func(f inputFile) inputFile { return inputFile{f.name + ".zst", zstdString(t, f.text)} })
	var crlf []inputFile
	for _, f := range renderFiles(logs, text, nil) {
		crlf = append(crlf, inputFile{f.name, strings.ReplaceAll(f.text, "\n", "\r\n")})
	}
	var cat strings.Builder
	for _, f := range plain {
		cat.WriteString(f.text)
	}
	return append(all,
		variant{name: "CRLF, logrus text", files: crlf},
		variant{name: "cat of all nodes in a pipe", files: []inputFile{{"-", cat.String()}}, unnamed: true},
		variant{name: "cat of all nodes in a pipe, gz", files: []inputFile{{"-", gzipString(t, cat.String())}}, unnamed: true},
		variant{name: "tar.gz", files: []inputFile{{"bundle.tar.gz", gzipString(t, tarFiles(t, plain))}}},
		variant{name: "tar.gz in a pipe", files: []inputFile{{"-", gzipString(t, tarFiles(t, plain))}}},
		variant{name: "tar.zst", files: []inputFile{{"bundle.tar.zst", zstdString(t, tarFiles(t, plain))}}},
		variant{name: "zip", files: []inputFile{{"bundle.zip", zipFiles(t, plain)}}},
		variant{name: "rotated", files: rotateFiles(t, plain)},
		variant{name: "tar.gz of rotated", files: []inputFile{{"bundle.tgz", gzipString(t, tarFiles(t, rotateFiles(t, plain)))}}})
}

// renderFiles renders each node's log in a format. If w is not nil, it wraps each physical line.
func renderFiles(logs []nodeLog, f logFormat, w *logWrapper) []inputFile {
	var out []inputFile
	for _, n := range logs {
		var b strings.Builder
		for i := range n.entries {
			for _, line := range physicalLines(f, &n.entries[i]) {
				if w == nil {
					b.WriteString(line + "\n")
				} else {
					b.WriteString(w.wrap(n.name, n.entries[i].at, line))
				}
			}
		}
		out = append(out, inputFile{n.name + ".log", b.String()})
	}
	return out
}

func physicalLines(f logFormat, e *logEntry) []string { return strings.Split(f.render(e), "\n") }

// mergeLogs renders the lines of all nodes as one stream in time order, as a collector would.
func mergeLogs(logs []nodeLog, f logFormat, w logWrapper) string {
	type line struct {
		at   time.Time
		text string
	}
	var lines []line
	for _, n := range logs {
		var latest time.Time
		for i := range n.entries {
			if at := n.entries[i].at; at.After(latest) { // a collector keeps the order of each process's lines
				latest = at
			}
			for _, p := range physicalLines(f, &n.entries[i]) {
				lines = append(lines, line{latest, w.wrap(n.name, n.entries[i].at, p)})
			}
		}
	}
	slices.SortStableFunc(lines, func(a, b line) int { return a.at.Compare(b.at) })
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(l.text)
	}
	return b.String()
}

// withRaftFile moves Raft's lines to a separate file, as the raft.logFile setting does.
func withRaftFile(logs []nodeLog, f logFormat) []inputFile {
	var out []inputFile
	for _, n := range logs {
		var log, raft strings.Builder
		for i := range n.entries {
			if e := &n.entries[i]; e.raft {
				raft.WriteString(raftFileLine(e) + "\n")
			} else {
				log.WriteString(f.render(e) + "\n")
			}
		}
		out = append(out, inputFile{n.name + ".log", log.String()})
		if raft.Len() > 0 {
			out = append(out, inputFile{n.name + ".raft.log", raft.String()})
		}
	}
	return out
}

// rotateFiles splits each log at record boundaries into ctrl1.log.2.gz, ctrl1.log.1 and ctrl1.log.
func rotateFiles(t *testing.T, files []inputFile) []inputFile {
	t.Helper()
	var out []inputFile
	for _, f := range files {
		young, old := splitLog(f.text, 2, 3)
		old, oldest := splitLog(old, 1, 2)
		out = append(out, inputFile{f.name, young})
		if old != "" {
			out = append(out, inputFile{f.name + ".1", old})
		}
		if oldest != "" {
			out = append(out, inputFile{f.name + ".2.gz", gzipString(t, oldest)})
		}
	}
	return out
}

// splitLog splits a log before the first JSON object that starts after the given fraction of its length.
func splitLog(text string, num, of int) (young, old string) {
	at := len(text) * num / of
	i := strings.Index(text[at:], "\n{")
	if i < 0 {
		return text, ""
	}
	return text[at+i+1:], text[:at+i+1]
}

// diagnoseVariant returns zlog's report for a variant.
func diagnoseVariant(t *testing.T, s variant) *diagnosis.Result {
	t.Helper()
	var in bytes.Buffer
	dir := t.TempDir()
	args := []string{"diagnose", "-o", "json"}
	for _, f := range s.files {
		if f.name == "-" {
			in.WriteString(f.text)
			args = append(args, "-")
			continue
		}
		path := filepath.Join(dir, f.name)
		if err := os.WriteFile(path, []byte(f.text), 0o600); err != nil {
			t.Fatal(err)
		}
		args = append(args, path)
	}
	text := mustRun(t, in.Bytes(), args)
	if s.checkPrefilter {
		if slow := mustRun(t, in.Bytes(), append(args, "--no-prefilter")); !bytes.Equal(text, slow) {
			t.Errorf("with the prefilter\n%s\nwithout\n%s", text, slow)
		}
	}
	var r diagnosis.Result
	if err := json.Unmarshal(text, &r); err != nil {
		t.Fatal(err)
	}
	return &r
}

// mustRun runs zlog and returns its output. It fails the test if zlog reports an error.
func mustRun(t *testing.T, in []byte, args []string) []byte {
	t.Helper()
	var out, errs bytes.Buffer
	if code := cmd.Main(args, bytes.NewReader(in), &out, &errs, zlogtest.Pack); code > 1 || errs.Len() > 0 {
		t.Fatalf("zlog %s: exit %d: %s", strings.Join(args, " "), code, &errs)
	}
	return out.Bytes()
}

// summarizeFindings returns the parts of a report that must be the same for every variant, with one finding per line.
func summarizeFindings(r *diagnosis.Result) string {
	lines := []string{}
	for _, d := range r.Diagnoses {
		nodes := slices.Clone(d.Nodes)
		slices.Sort(nodes)
		lines = append(lines, fmt.Sprintf("  %s %s %s %v\n", d.ID, d.Role, d.Severity, nodes))
	}
	slices.Sort(lines)
	return fmt.Sprintf("  %s\n%s", r.Verdict, strings.Join(lines, ""))
}

// withoutFileNodeNames returns the report that is expected when file names do not identify the nodes.
func withoutFileNodeNames(r *diagnosis.Result) *diagnosis.Result {
	out := *r
	out.Diagnoses = slices.Clone(r.Diagnoses)
	for _, n := range r.Nodes {
		if n.ID != "" {
			continue
		}
		for i, d := range out.Diagnoses {
			if at := slices.Index(d.Nodes, n.Name); at >= 0 {
				out.Diagnoses[i].Nodes = slices.Replace(slices.Clone(d.Nodes), at, at+1, "this node")
			}
		}
	}
	return &out
}

// checkLineCounts checks that every line is counted once, and that got has no more unparsed lines than want.
func checkLineCounts(t *testing.T, got, want *diagnosis.Result) {
	t.Helper()
	before := 0
	for _, s := range want.Sources {
		before += s.Unparsed
	}
	unparsed := 0
	for _, s := range got.Sources {
		unparsed += s.Unparsed
		if s.Lines != s.Events+s.Continuation+s.Blank+s.Unparsed+s.Ignored {
			t.Errorf("%s: %d lines, but %d events, %d continuations, %d blank, %d unparsed", filepath.Base(s.Name), s.Lines, s.Events, s.Continuation, s.Blank, s.Unparsed)
		}
	}
	if unparsed > before {
		t.Errorf("%d lines unparsed, want %d", unparsed, before)
	}
}

func TestPrefilter_DoesNotChangeReport(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	cases, err := filepath.Glob(filepath.Join("testdata", "logs", "*"))
	if err != nil || len(cases) == 0 {
		t.Fatalf("no cases (%v)", err)
	}
	for _, dir := range cases {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			args := []string{"diagnose", "-o", "json", dir}
			fast := mustRun(t, nil, args)
			slow := mustRun(t, nil, append(args, "--no-prefilter"))
			if !bytes.Equal(fast, slow) {
				t.Errorf("with the prefilter\n%s\nwithout\n%s", fast, slow)
			}
		})
	}
}
