package cmd

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
	"zlog/parser"
)

// fixtureDirs returns the fixture directories, and those in the directory that ZLOG_CORPUS names.
func fixtureDirs(t *testing.T) []string {
	t.Helper()
	var out []string
	own, _ := filepath.Glob("../testdata/logs/*")
	var more []string
	if corpus := os.Getenv("ZLOG_CORPUS"); corpus != "" {
		more, _ = filepath.Glob(filepath.Join(corpus, "*"))
	}
	for _, d := range append(own, more...) {
		if info, err := os.Stat(d); err == nil && info.IsDir() {
			out = append(out, d)
		}
	}
	if len(out) == 0 {
		t.Skip("NOT RUN: no logs")
	}
	return out
}

// diagnosisOutline returns the verdict, then a line for each finding and an indented line for each piece of evidence.
func diagnosisOutline(r *diagnosis.Result) string {
	lines := []string{string(r.Verdict)}
	for _, d := range r.Diagnoses {
		lines = append(lines, fmt.Sprintf("%s %s %s %s %v", d.ID, d.Role, d.Severity, d.Confidence, d.Nodes))
		for _, e := range d.Evidence {
			lines = append(lines, fmt.Sprintf("  %s:%04d %s", filepath.Base(e.Source), e.Line, e.Signature))
		}
	}
	return strings.Join(lines, "\n")
}

// The verdict, findings, roles and cited lines must match, and so must node and file names once the map is applied.
// Running the commands instead would take twice as long, because each loads the rules.
func TestRedact_PreservesDiagnoses(t *testing.T) {
	t.Parallel()
	skipIfShort(t)

	raft, _ := filepath.Glob("../testdata/raft/*")
	for _, dir := range testscope.Sample(t, append(fixtureDirs(t), raft...), 2) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			normalize := func(outline string) string {
				if slices.Contains(raft, dir) {
					// A simulated leader logs about all its peers at one instant, and their addresses decide which line
					// is cited. Copies are not compressed.
					outline = citedLine.ReplaceAllString(outline, "")
				}
				return strings.Join(sortOutline(strings.Split(outline, "\n")), "\n")
			}

			sources, _ := parser.Expand([]string{dir}, nil, parser.DefaultLimits())
			in := bundle.Input{Limits: parser.DefaultLimits(), Sources: sources}
			original := analyzeFiles(t, []string{dir})
			want := normalize(diagnosis.Unmarked(diagnosisOutline(original.Result)))

			for _, level := range []redact.Mode{redact.Secrets, redact.Standard, redact.Strict} {
				r, err := bundle.NewRedactor(builtinPack, bundle.RedactOptions{Level: level})
				must(t, err)
				copies := t.TempDir()
				_, err = bundle.CopyLogs(t.Context(), in, original, r, bundle.CopyOptions{Dir: copies})
				must(t, err)

				outline := diagnosis.Unmarked(diagnosisOutline(analyzeFiles(t, []string{copies}).Result))
				if got := normalize(redact.Restore(outline, r.Map()).Text); got != want {
					t.Errorf("level %s: want\n%s\ngot\n%s", level, want, got)
				}
			}
		})
	}
}

// citedLine matches the line number in an outline, with any extension for compression.
var citedLine = regexp.MustCompile(`(\.gz)?:\d{4}`)

// sortOutline sorts the parts of an outline whose order depends on names: the nodes and the evidence of each finding.
func sortOutline(lines []string) []string {
	var out []string
	from := 0
	for _, l := range lines {
		if head, nodes, ok := strings.Cut(strings.TrimSuffix(l, "]"), "["); ok && !strings.HasPrefix(l, "  ") {
			names := strings.Fields(nodes)
			slices.Sort(names)
			l = head + strings.Join(names, " ")
		}
		if out = append(out, l); !strings.HasPrefix(l, "  ") {
			slices.Sort(out[from : len(out)-1])
			from = len(out)
		}
	}
	slices.Sort(out[from:])
	return out
}

// secretLog writes a log with private values of every class in the places that reports show: evidence, unrecognized
// lines and their context. It returns the directory and the values.
func secretLog(t *testing.T) (dir string, secrets []string) {
	t.Helper()
	secrets = []string{"Tr0ub4dor-9x", "hunter2-hunter2", "5b0c8a4e-9f0d-4c2e-8f57-0a1b2c3d4e5f", "AKIAIOSFODNN7EXAMPLE", "s3ss10n-9921-xy", "10.42.7.19",
		"2001:db8:85a3::8a2e:370:7334", "ctrl7.prod.acme.internal", "carol.meyer@acme.example", "carolmeyer", "Payroll Laptop 7", "payroll-db-svc", "er-frankfurt-3"}
	data, err := os.ReadFile(filepath.Join("..", "testdata", "logs", "two-bootstrapped-join", "ctrl1.log"))
	if err != nil {
		t.Skipf("NOT RUN: %v", err)
	}
	dir = t.TempDir()
	var b strings.Builder
	for i, line := range strings.SplitAfter(string(data), "\n") {
		b.WriteString(line)
		if i%3 == 0 && strings.HasPrefix(line, "{") {
			s := secrets
			stamp := line[strings.LastIndex(line, `"time":"`)+8:][:24]
			fmt.Fprintf(&b, `{"level":"error","msg":"cannot reach %s from %s: password=%s","error":"user %s (%s) at tls:%s:6262","identityName":"%s","serviceName":"%s","routerName":"%s","username":"%s","time":"%s"}`+"\n",
				s[5], s[6], s[0], s[9], s[8], s[7], s[10], s[11], s[12], s[9], stamp)
			fmt.Fprintf(&b, `{"level":"error","msg":"Authorization: Bearer %s; body {\"password\":\"%s\"} key %s%s","data":"%s","time":"%s"}`+"\n",
				s[2], s[1], s[3], " sid="+url.QueryEscape(`{"cookie":"`+s[4]+`"}`), base64.StdEncoding.EncodeToString([]byte(`{"password":"`+s[1]+`"}`)), stamp)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "ctrl1.log"), []byte(b.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir, secrets
}

// This test writes every kind of output and searches it for the secrets: verbatim, JSON-escaped, URL-encoded and in
// base64.
func TestSharing_NoSecretInAnyOutput(t *testing.T) {
	dir, secrets := secretLog(t)
	out, temp := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temp)
	at := func(name string) string { return filepath.Join(out, name) }

	var said string
	run := func(args ...string) {
		o, e, code := zlog(t, "", args...)
		said += o + e
		if code != 0 {
			t.Errorf("%v: exit code %d\n%s", args, code, e)
		}
	}

	run("report", dir, "-o", at("r.html"), "-o", at("r.md"), "-o", at("r.json"), "-o", at("r.sarif"), "-o", at("r.xml"), "-o", at("r.txt"))
	run("redact", dir, "-o", at("logs"))
	run("bundle", dir, "-o", at("ticket.tar.gz"))
	run("bundle", dir, "-o", at("full.tar.gz"), "--full")

	// Error messages must not reveal names in file paths.
	broken := filepath.Join(dir, secrets[7]+".log.gz")
	if err := os.WriteFile(broken, []byte("\x1f\x8b\x08\x00cut"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"report", dir, "-o", at("b.html"), "-o", at("b.json")}, {"bundle", dir, "-o", at("b.tar.gz")}, {"redact", dir, "-o", at("b")}} {
		o, e, code := zlog(t, "", args...)
		said += o + e
		if code != exitError || !strings.Contains(e, "unexpected EOF") {
			t.Errorf("%v: exit code %d: %s", args, code, e)
		}
	}

	if left, err := os.ReadDir(temp); err != nil || len(left) > 0 {
		t.Errorf("%d temporary files are left, %v", len(left), err)
	}

	texts := map[string]string{"stdout and stderr": said}
	err := filepath.WalkDir(out, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		if info, _ := d.Info(); info.Mode().Perm() != 0o600 || strings.HasPrefix(d.Name(), ".") && d.Name() != bundle.CopyIndexFile {
			t.Errorf("%s has mode %v", d.Name(), info.Mode())
		}
		data, err := os.ReadFile(path)
		if strings.HasSuffix(path, ".gz") {
			for name, content := range untar(t, data) {
				texts[d.Name()+"/"+name] = content
			}
			return err
		}
		texts[d.Name()] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(texts) < 12 {
		t.Errorf("only %d outputs", len(texts))
	}

	for name, text := range texts {
		low := strings.ToLower(text)
		for _, s := range secrets {
			quoted, _ := json.Marshal(s)
			for how, form := range map[string]string{"as it is": s, "JSON-escaped": strings.Trim(string(quoted), `"`), "URL-encoded": url.QueryEscape(s),
				"path-encoded": url.PathEscape(s)} {
				if strings.Contains(low, strings.ToLower(form)) {
					i := strings.Index(low, strings.ToLower(form))
					t.Errorf("%s: %q is there %s: …%s…", name, s, how, text[max(0, i-60):min(len(text), i+40)])
					break
				}
			}
			for pad := range 3 {
				enc := strings.TrimRight(base64.StdEncoding.EncodeToString([]byte(strings.Repeat("x", pad)+s)), "=")
				if skip := []int{0, 2, 3}[pad]; len(enc)-skip-2 > 6 && strings.Contains(text, enc[skip:len(enc)-2]) {
					t.Errorf("%s: %q is there in base64", name, s)
				}
			}
		}
	}
}

// The map must contain the original values, have mode 0600, and be written only to the file that --map names.
func TestSharing_MapFileIsPrivate(t *testing.T) {
	t.Parallel()

	dir, secrets := secretLog(t)
	for _, command := range []string{"report", "bundle", "redact"} {
		out := t.TempDir()
		file, target := filepath.Join(out, "map.json"), filepath.Join(out, "r.html")
		if command != "report" {
			target = filepath.Join(out, "t.tar.gz")
		}

		if _, errOut, code := zlog(t, "", command, dir, "-o", target, "--map", file); code != 0 {
			t.Fatalf("%s: exit code %d: %s", command, code, errOut)
		}

		info, err := os.Stat(file)
		if err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v, %v", command, info, err)
		}

		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range []string{secrets[0], secrets[5], secrets[7], secrets[10]} {
			if !strings.Contains(string(data), s) {
				t.Errorf("%s: the map does not contain %q", command, s)
			}
		}

		if command == "bundle" {
			data, err := os.ReadFile(target)
			if err != nil {
				t.Fatal(err)
			}
			for name := range untar(t, data) {
				if strings.Contains(name, "map") {
					t.Errorf("%s is in the bundle", name)
				}
			}
		}
		if command == "redact" {
			if _, err := os.Stat(filepath.Join(target, "map.json")); err == nil {
				t.Error("the map is among the logs")
			}
		}
	}
}

func untar(t *testing.T, data []byte) map[string]string {
	t.Helper()
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]string{}
	for r := tar.NewReader(z); ; {
		h, err := r.Next()
		if err == io.EOF {
			return out
		}
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		out[h.Name] = string(text)
	}
}

func TestSharing_OutputIsDeterministic(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustiveOrRace(t)
	dir, _ := secretLog(t)
	a, b := t.TempDir(), t.TempDir()
	for _, d := range []string{a, b} {
		zlog(t, "", "report", dir, "-o", filepath.Join(d, "r.html"), "-o", filepath.Join(d, "r.json"), "-o", filepath.Join(d, "r.md"))
		zlog(t, "", "bundle", dir, "-o", filepath.Join(d, "t.tar.gz"), "--map", filepath.Join(d, "map.json"))
	}
	for _, name := range []string{"r.html", "r.json", "r.md", "t.tar.gz", "map.json"} {
		x, err := os.ReadFile(filepath.Join(a, name))
		if err != nil {
			t.Fatal(err)
		}
		y, _ := os.ReadFile(filepath.Join(b, name))
		if !bytes.Equal(x, y) {
			t.Errorf("%s differs", name)
		}
	}
}

// The names of the built-in rule files are not private, so they are not redacted.
func TestReport_KeepsBuiltinRuleFileNames(t *testing.T) {
	t.Parallel()
	for _, level := range []string{"standard", "strict"} {
		file := filepath.Join(t.TempDir(), "r.json")
		zlog(t, "", "report", "../testdata/logs/quorum-loss/ctrl1.log", "-o", file, "--level", level)
		if data, err := os.ReadFile(file); err != nil || !bytes.Contains(data, []byte(`"controller/quorum.yaml"`)) {
			t.Errorf("%s: the names of the rule files are gone: %v", level, err)
		}
	}
}
