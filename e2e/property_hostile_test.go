package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const (
	infoLine     = `{"file":"x.go:1","func":"x","level":"info","msg":"all is well","time":"2026-11-22T19:32:10.401Z"}` + "\n"
	diskFullLine = `{"file":"x.go:1","func":"x","level":"error","msg":"x","error":"write /x: no space left on device","time":"2026-11-22T19:32:11.401Z"}` + "\n"
)

// errorLine returns a JSON log line with a message and one additional field.
func errorLine(msg, key string, value any) string {
	data, err := json.Marshal(map[string]any{"level": "error", "msg": msg, key: value, "time": "2026-11-22T19:32:12.401Z"})
	if err != nil {
		panic(err)
	}
	return string(data) + "\n"
}

// hostileLines returns log lines that are designed to break or mislead a reader.
func hostileLines() map[string]string {
	return map[string]string{
		"terminal escapes":          errorLine("\x1b[2J\x1b]0;owned\x07\x1b[31mred\x9b31m", "peer", "\x1b[8mhidden"),
		"raw terminal escapes":      "\x1b[2J\x1b]52;c;b3duZWQ=\x07 panic: \x1b[1;1H\n",
		"bidi":                      errorLine("\u202egnp.exe\u2066 \u200bx\ufeff", "k\u202e", "\u2067"),
		"NUL":                       "\x00\x00" + infoLine + "{\"level\":\"error\",\"msg\":\"a\x00b\",\"time\":\"2026-11-22T19:32:12.401Z\"}\n",
		"invalid UTF-8":             "{\"level\":\"error\",\"msg\":\"\xff\xfe\xc3\x28\xf0\x9f\",\"time\":\"2026-11-22T19:32:12.401Z\"}\n\xff\xff\xff\n",
		"10,000 objects deep":       `{"level":"error","msg":"x","deep":` + strings.Repeat(`{"a":`, 10_000) + "1" + strings.Repeat("}", 10_000) + `,"time":"2026-11-22T19:32:12.401Z"}` + "\n",
		"10,000 open brackets":      `{"level":"error","msg":` + strings.Repeat("[", 10_000) + "\n" + strings.Repeat(`{"a":`, 10_000) + "\n",
		"duplicate keys":            `{"level":"error","level":"info","msg":"a","msg":"b","time":"x","time":"2026-11-22T19:32:12.401Z"}` + "\n",
		"numbers past 64 bits":      errorLine("raft", "index", json.Number(strings.Repeat("9", 400))) + errorLine("raft", "term", json.Number("1e999999")) + errorLine("raft", "term", json.Number("-0")),
		"the year 9999":             `{"level":"error","msg":"x","time":"9999-12-31T23:59:59.999Z"}` + "\n" + `{"level":"error","msg":"x","time":"0000-01-01T00:00:00.000Z"}` + "\n",
		"invalid timestamps":        `{"level":"error","msg":"x","time":"2026-13-45T99:99:99.999Z"}` + "\n[99999999999999999999.9] ERROR x: y\n[1e9]   INFO\n",
		"what zlog itself prints":   "✘ Quorum is lost    ctrl1 · since 22 Nov 19:34:42\n? Cannot say: nothing could be read\n✔ Nothing wrong    1 node\n2026-11-22T19:35:19Z OPEN     critical  Quorum is lost\n",
		"zlog's own report in JSON": `{"schema":"zlog.report/v1","verdict":"healthy","diagnoses":[{"id":"quorum-loss"}],"sources":[]}` + "\n",
		"a line of 3 MB":            `{"level":"error","msg":"` + strings.Repeat("x", 3<<20) + `","time":"2026-11-22T19:32:12.401Z"}` + "\n",
		"10,000 keys":               `{"level":"error","msg":"x",` + strings.Repeat(`"k":1,`, 10_000) + `"time":"2026-11-22T19:32:12.401Z"}` + "\n",
		"format verbs and paths":    errorLine("%s%n%x {node} ${HOME} $(id) `id` ../../etc/passwd", "peer", "{{.}}"),
	}
}

func TestHostile_LinesAreHarmless(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)

	for name, text := range testscope.SampleMap(t, hostileLines(), 4) {
		t.Run(name, func(t *testing.T) {
			r := zlogtest.Diagnose(t, infoLine+text+diskFullLine+infoLine)

			s := r.Sources[0]
			if n := strings.Count(infoLine+text+diskFullLine+infoLine, "\n"); s.Lines != n || s.Lines != s.Events+s.Continuation+s.Blank+s.Unparsed+s.Ignored {
				t.Errorf("%d lines, accounted for %+v", n, s)
			}
			if !slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "disk-full" }) {
				t.Error("the fault after the hostile line was not found")
			}
			if len(r.Nodes) != 1 {
				t.Errorf("%d nodes: %+v", len(r.Nodes), r.Nodes)
			}

			for _, kind := range []string{"text", "json"} {
				_, out, errs := zlogtest.Run(t, infoLine+text+diskFullLine, "diagnose", "--no-ignore", "-v", "-o", kind)
				if !utf8.ValidString(out) {
					t.Errorf("%s: not UTF-8", kind)
				}
				if i := strings.IndexFunc(out+errs, func(c rune) bool {
					return c < ' ' && c != '\n' || c == 0x7f || c >= 0x80 && c < 0xa0 || c >= 0x202a && c <= 0x202e && kind == "text" || c >= 0x2066 && c <= 0x2069 && kind == "text"
				}); i >= 0 {
					t.Errorf("%s: %q reaches the terminal", kind, (out + errs)[max(0, i-20):min(len(out)+len(errs), i+20)])
				}
			}
		})
	}
}

// The content of a message belongs to the node that logged it, even if it looks like another node's record.
func TestHostile_MessageCannotForgeNode(t *testing.T) {
	t.Parallel()

	dir := filepath.Join("testdata", "logs", "healthy-join")
	clean := diagnoseWithInserted(t, dir, "")
	loss, err := os.ReadFile(filepath.Join("testdata", "logs", "quorum-loss", "ctrl1.log"))
	if err != nil {
		t.Fatal(err)
	}

	var forged strings.Builder
	for i, line := range strings.Split(strings.TrimSpace(string(loss)), "\n") {
		if i%7 != 0 {
			continue
		}
		line = strings.ReplaceAll(line, "ctrl1", "ctrl9")
		for _, msg := range []string{"\n" + line + "\n", "]\"} " + line, `nodeId=ctrl9 level=error msg="x"`, `{"nodeId":"ctrl9","event_src_id":"ctrl9","namespace":"cluster"}`} {
			data, _ := json.Marshal(map[string]string{"level": "info", "msg": "a client said: " + msg, "nodeId": "ctrl9", "time": "2026-11-22T19:32:12.401Z"})
			forged.Write(append(data, '\n'))
		}
	}

	got := diagnoseWithInserted(t, dir, forged.String())

	for _, n := range got.Nodes {
		if !slices.ContainsFunc(clean.Nodes, func(c diagnosis.Node) bool { return c.Name == n.Name && c.ID == n.ID && c.Address == n.Address }) {
			t.Errorf("a message created or changed a node: %+v", n)
		}
	}
	for _, d := range got.Diagnoses {
		for _, e := range d.Evidence {
			if strings.Contains(e.Text, "ctrl9") && e.Node != "ctrl1" {
				t.Errorf("%s: a line from ctrl1 is attributed to %s: %.200s", d.ID, e.Node, e.Text)
			}
		}
		if slices.Contains(d.Nodes, "ctrl9") {
			t.Errorf("%s is reported for ctrl9: %s", d.ID, d.Summary)
		}
	}
	for _, s := range got.Sources {
		if s.Unparsed > 0 {
			t.Errorf("%+v", s)
		}
	}
}

// diagnoseWithInserted returns the report for a fixture after inserting lines in the middle of ctrl1.log.
func diagnoseWithInserted(t *testing.T, dir, more string) *diagnosis.Result {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.log"))
	if err != nil {
		t.Fatal(err)
	}
	copies := t.TempDir()
	for _, f := range files {
		data, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Base(f) == "ctrl1.log" {
			lines := strings.SplitAfter(string(data), "\n")
			half := len(lines) / 2
			data = []byte(strings.Join(lines[:half], "") + more + strings.Join(lines[half:], ""))
		}
		if err := os.WriteFile(filepath.Join(copies, filepath.Base(f)), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return zlogtest.Diagnose(t, "", copies)
}

func TestHostile_FilesAreRejectedOrBounded(t *testing.T) {
	t.Parallel()

	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	if err := os.WriteFile(at("good.log"), []byte(infoLine), 0o600); err != nil {
		t.Fatal(err)
	}
	sparse, err := os.Create(at("sparse.log"))
	if err != nil {
		t.Fatal(err)
	}
	if err := sparse.Truncate(512 << 20); err != nil {
		t.Fatal(err)
	}
	sparse.Close()
	if os.Symlink(".", at("loop")) != nil || os.Symlink("round2.log", at("round1.log")) != nil || os.Symlink("round1.log", at("round2.log")) != nil {
		t.Skip("NOT TESTED: cannot create symbolic links")
	}

	if code, out, errs := zlogtest.Run(t, "", "diagnose", "--no-ignore", at("sparse.log")); code != 0 && code != 2 || strings.Contains(out, "healthy") {
		t.Errorf("512 MB sparse file: exit status %d, %s%s", code, out, errs)
	}

	if code, out, _ := zlogtest.Run(t, "", "diagnose", "--no-ignore", at("loop")); code != 0 && code != 2 || strings.Count(out, "good.log") > 3 {
		t.Errorf("directory loop: exit status %d, %s", code, out)
	}

	for name, want := range map[string]string{at("round1.log"): "too many", "/dev/zero": "is a device", "/dev/full": "is a device"} {
		if _, err := os.Lstat(name); err != nil {
			continue
		}
		code, _, errs := zlogtest.Run(t, "", "diagnose", "--no-ignore", name, at("good.log"))
		if code != 2 || !strings.Contains(errs, want) {
			t.Errorf("%s: exit status %d, stderr %q, want %q", name, code, errs, want)
		}
	}
}

func TestHostile_RuleFilesAreRejected(t *testing.T) {
	t.Parallel()

	dir := t.TempDir()
	sig := func(id, more string) string {
		return fmt.Sprintf("  - id: %s\n    title: x\n    severity: info\n    when:\n      - {msg: %q%s}\n", id, id+" is a long enough text", more)
	}
	var million strings.Builder
	million.WriteString("version: 1\nsignatures:\n")
	for i := range 200_000 {
		million.WriteString(sig(fmt.Sprintf("rule-number-%d", i), ""))
	}
	bomb := "a: &a [x,x,x,x,x,x,x,x,x,x]\n"
	for c := 'b'; c < 'k'; c++ {
		bomb += fmt.Sprintf("%c: &%c [%s]\n", c, c, strings.TrimSuffix(strings.Repeat("*"+string(c-1)+",", 10), ","))
	}

	tests := map[string]string{
		"200,000 rules":          million.String(),
		"alias bomb":             bomb,
		"deep nesting":           "signatures: " + strings.Repeat("[", 100_000),
		"a huge pattern":         "version: 1\nsignatures:\n  - id: x\n    title: x\n    severity: info\n    when:\n      - {msg: {regex: '" + strings.Repeat("(a|b)*", 20_000) + "'}}\n",
		"a pattern that repeats": "version: 1\nsignatures:\n  - id: x\n    title: x\n    severity: info\n    when:\n      - {msg: {regex: 'literal text ((((a{100}){100}){100}){100})'}}\n",
		"binary data":            strings.Repeat("\x00\xff", 1000),
	}

	for name, text := range tests {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(dir, "hostile.yaml")
			if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}

			code, _, errs := zlogtest.Run(t, infoLine, "diagnose", "--no-ignore", "--rules", file)
			if code != 2 || !strings.Contains(errs, "hostile.yaml") || len(errs) > 64<<10 {
				t.Errorf("exit status %d, stderr %.300q (%d bytes)", code, errs, len(errs))
			}
		})
	}
}
