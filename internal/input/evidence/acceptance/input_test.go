package acceptance

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/share/bundle"
	"zlog/internal/share/redact"
	"zlog/parser"
)

func failedIDs(r *diagnosis.Result) (ids []string) {
	for _, d := range failures(r) {
		ids = append(ids, d.ID)
	}
	return ids
}

// faulty has one file of each kind, and fails three checks.
func faulty() files {
	return controller("east").with(server("east", sans("old.example")), files{
		"members.txt":      "$ ziti agent cluster list\n" + members("east leader v1.6.9", "west v1.6.12"),
		"terminators.json": entityList(1, terminator("payroll", "pier")),
		"routers.json":     entityList(1, edgeRouter("pier", false)),
	})
}

func TestInput_EncodingDoesNotMatter(t *testing.T) {
	want := failedIDs(analyze(t, faulty().write(t)).Result)
	if len(want) != 3 {
		t.Fatalf("got %v, want three failures", want)
	}
	for name, encode := range map[string]func(string) string{
		"BOM":  func(s string) string { return "\ufeff" + s },
		"CRLF": func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
		"UTF-16": func(s string) string {
			data, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+s)))
			return string(data)
		},
	} {
		input := faulty()
		for file, content := range input {
			input[file] = encode(content)
		}
		if got := failedIDs(analyze(t, input.write(t)).Result); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestInput_BadFileIsNamedAndTheRestIsDiagnosed(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	config, chain := controllerConfig("west")["west.yml"], server("west")["west-server.pem"]
	list, table := entityList(1, edgeRouter("pier", true)), members("west leader")
	cases := []struct{ name, content, want string }{
		{"colon.yml", config + "x:1\n\ny: 2\n", "colon.yml:23: invalid YAML"},
		{"bad.yml", config + "x: [\n", "bad.yml:23: invalid YAML"},
		{"quote.yml", config + "x: 'a\ny: 2\nz: 'b'\n", "quote.yml:23: invalid YAML"},
		{"bad.yml", strings.Replace(config, "v: 3", "v: 2", 1), "bad.yml:1: unsupported configuration version"},
		{"bad.yml", config + strings.Repeat("# padding\n", 1<<17), "bad.yml: larger than 1 MiB"},
		{"bad.pem", chain[:200], "bad.pem:1: truncated certificate"},
		{"bad.pem", strings.Replace(chain, "MII", "!!!", 1), "bad.pem:1: malformed certificate"},
		{"bad.pem", strings.Replace(chain, "MII", "AAA", 1), "bad.pem:1: x509: malformed certificate"},
		{"bad.pem", strings.Repeat(chain, 1<<20/len(chain)+1), "bad.pem: larger than 1 MiB"},
		{"bad.json", list[:len(list)-10], "bad.json:5: invalid JSON: the file is truncated"},
		{"bad.json", strings.Replace(list, `"name":`, `name:`, 1), "bad.json:3: invalid JSON"},
		{"bad.json", strings.Replace(list, `"id"`, `"key"`, 1), `bad.json:3: a row has no "id" field`},
		{"bad.json", `{"schema": "zlog.evidence/v1", "configurations": [{}]}`, "bad.json: invalid evidence summary"},
		{"bad.txt", table[:strings.Index(table, "v1.6.9")], "bad.txt:4: truncated member list"},
		{"bad.txt", strings.TrimSuffix(table, "╰──╯\n"), "bad.txt:4: truncated member list"},
	}
	for _, test := range cases {
		outcome := analyze(t, faulty().with(files{test.name: test.content}).write(t))
		i := slices.IndexFunc(outcome.Result.Sources, func(s diagnosis.Source) bool { return s.Error != "" })
		if i < 0 || !outcome.ReadFailed {
			t.Errorf("no error, want %q", test.want)
		} else if got := outcome.Result.Sources[i].Error; !strings.Contains(got, test.want) {
			t.Errorf("error = %q, want %q", got, test.want)
		}
		if got := failedIDs(outcome.Result); len(got) != 3 {
			t.Errorf("%s: the other files yield %v", test.want, got)
		}
	}
}

func TestInput_NamedFileThatIsNotEvidence(t *testing.T) {
	for name, test := range map[string]struct{ content, err, notice string }{
		"broken.yml":  {"a: [\n", "broken.yml:1: invalid YAML", ""},
		"binary.crt":  {"0\x82\x01\x00", "binary.crt: no PEM certificate", ""},
		"cut.json":    {`{"data": [{"id":`, "cut.json:1: invalid JSON", ""},
		"compose.yml": {"services: {}\n", "", "skipped"},
		"public.pem":  {"-----BEGIN PUBLIC KEY-----\n", "", "skipped"},
	} {
		source := analyze(t, filepath.Join(files{name: test.content}.write(t), name)).Result.Sources[0]
		if !strings.Contains(source.Error, test.err) || (source.Error == "") != (test.err == "") ||
			!strings.Contains(source.Notice, test.notice) {
			t.Errorf("%s: error = %q, notice = %q", name, source.Error, source.Notice)
		}
	}
}

func TestDetect_LeavesOtherFilesAlone(t *testing.T) {
	for name, content := range (files{
		"compose.yml": "services:\n  ctrl:\n    image: openziti/ziti-controller\n",
		"ctrl.log":    logLine("info", "voter", `"data":[],`),
		"trace.log":   "[2026-05-04T12:00:00.000Z] TRACE certificate:\n" + root.pem(),
		"export.json": `{"data": [{"id": "1", "attributes": {"message": "x"}}], "meta": {"page": {}}}`,
		"loki.json":   `{"status":"success","data":{"result":[]}}`,
	}) {
		if kind := evidence.Detect(name, []byte(content)); kind != "" {
			t.Errorf("%s detected as %s", name, kind)
		}
	}
}

// secrets is a configuration, a list and other files in which every secret contains "hush" or is a private key.
func secrets() files {
	key := routerClient.keyPEM()
	return faulty().
		edit("east.yml", "key: pki/east.key",
			"key: |\n    pem:"+strings.ReplaceAll(strings.TrimSpace(key), "\n", "\n    ")).
		edit("east.yml", "edge:", `# password: hush1
shared: &shared hush2
events:
  queue:
    handler: {type: amqp, url: "amqp://user:hush3/x@broker:5672/hush4?hush5", password: *shared}
    headers: [hush6]
  bus: {connectionString: "Endpoint=sb://x/;SharedAccessKey=hush7", apiKey: hush8}
edge:`).
		edit("routers.json", `"isOnline"`, `"enrollmentJwt": "hush9", "enrollmentToken": "hush10", "tags": {
"name": "hush11"}, "isOnline"`).
		with(files{
			"bootstrap.env": "ZITI_PWD=hush12\n",
			"east.key":      key,
			"mistake.pem":   key,
			"combined.pem":  key + leaf(root, "north").pem(),
			"laptop.json":   `{"ztAPI": "https://east:1280", "id": {"key": "pem:hush13"}}`,
		})
}

func containsSecret(text string) bool {
	return strings.Contains(text, "hush") || strings.Contains(text, strings.Split(routerClient.keyPEM(), "\n")[1])
}

func TestScrub_RemovesSecretsAndKeepsLineNumbers(t *testing.T) {
	input := secrets()
	scrubbed := files{}
	for name, content := range input {
		data, err := evidence.Scrub(evidence.Detect(name, []byte(content)), []byte(content))
		if err != nil || containsSecret(string(data)) {
			t.Errorf("%s: %v\n%s", name, err, data)
		}
		scrubbed[name] = string(data)
	}
	citations := func(f files) (lines []int) {
		for _, d := range analyze(t, f.write(t)).Result.Diagnoses {
			for _, e := range d.Evidence {
				lines = append(lines, e.Line)
			}
		}
		return lines
	}
	if got, want := citations(scrubbed), citations(input); !slices.Equal(got, want) || len(want) == 0 {
		t.Errorf("cited lines = %v, want %v", got, want)
	}
}

// share writes a bundle and returns its path and the text of all its files.
func share(t *testing.T, outcome *analysis.Outcome, level redact.Mode, paths ...string) (path, text string) {
	t.Helper()
	sources, _ := parser.Expand(paths, nil, parser.DefaultLimits())
	in := bundle.Input{Limits: parser.DefaultLimits(), Sources: sources}
	redactor, err := bundle.NewRedactor(builtinPack, bundle.RedactOptions{Level: level})
	if err != nil {
		t.Fatal(err)
	}
	report, err := bundle.Redact(t.Context(), in, outcome, redactor, bundle.WholeLogs)
	if err != nil {
		t.Fatal(err)
	}
	var temp fileio.TempFiles
	defer temp.RemoveAll()
	archive, err := bundle.Build(t.Context(), report, bundle.Options{Zip: true, Temp: &temp, Analyzer: newRun(t)})
	if err != nil {
		t.Fatal(err)
	}
	data, _ := io.ReadAll(archive.Data)
	members, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	for _, member := range members.File {
		r, _ := member.Open()
		content, _ := io.ReadAll(r)
		text += member.Name + "\n" + string(content)
	}
	return filepath.Join(files{"bundle.zip": string(data)}.write(t), "bundle.zip"), text
}

func TestSecrets_ReachNoReportOrBundle(t *testing.T) {
	paths, _ := filepath.Glob(filepath.Join(secrets().write(t), "*"))
	outcome := analyze(t, paths...)
	report, _ := json.Marshal(outcome.Result)
	_, shared := share(t, outcome, redact.Off, paths...)
	if containsSecret(string(report)) || containsSecret(shared) {
		t.Errorf("a secret is in the report or the bundle:\n%s", shared)
	}
	var noticed []string
	for _, source := range outcome.Result.Sources {
		if source.Notice != "" {
			noticed = append(noticed, filepath.Base(source.Name))
		}
	}
	want := []string{"bootstrap.env", "combined.pem", "east.key", "east.yml", "laptop.json", "mistake.pem"}
	if !slices.Equal(noticed, want) {
		t.Errorf("notices for %v, want %v", noticed, want)
	}
}

func TestSummary_BundleYieldsTheSameFailuresWithoutNames(t *testing.T) {
	for i, test := range testscope.Sample(t, allCases(), 3) {
		t.Run(test.name, func(t *testing.T) {
			dir := test.files.write(t)
			outcome := analyze(t, dir)
			path, text := share(t, outcome, []redact.Mode{redact.Standard, redact.Strict}[i%2], dir)
			if got, want := failedIDs(analyze(t, path).Result), failedIDs(outcome.Result); !slices.Equal(got, want) {
				t.Errorf("the bundle yields %v, want %v", got, want)
			}
			for _, private := range []string{"quarry", "payroll", "2001:db8", "begin certificate"} {
				if at := strings.Index(strings.ToLower(text), private); at >= 0 {
					t.Errorf("the bundle contains %q", text[max(0, at-60):min(len(text), at+60)])
				}
			}
		})
	}
}

func FuzzAdd(f *testing.F) {
	for name, content := range secrets() {
		f.Add(name, []byte(content))
	}
	for _, form := range savedForms() {
		saved, changed := form.apply(faulty())
		for name := range changed {
			f.Add(name, []byte(saved[name]))
		}
	}
	f.Add("loop.yml", []byte("v: 3\nctrl: &a\n  <<: *a\nidentity: *a\nweb: &w [*w]\n"))
	f.Fuzz(func(t *testing.T, name string, data []byte) {
		kind := evidence.Detect(name, data)
		var set evidence.Set
		if err := set.Add(name, kind, data); err != nil && !strings.HasPrefix(err.Error(), name) {
			t.Errorf("the error does not name the file: %v", err)
		}
		report := set.Check(evidence.Logs{}, func() time.Time { return logTime })
		for _, n := range report.Controllers() {
			report.CheckJoin(n)
		}
		_, _ = evidence.Scrub(kind, data)
	})
}

func TestScrub_KindWithoutScrubberIsAnError(t *testing.T) {
	for _, kind := range []evidence.Kind{"circuit-list", evidence.KindLinkTable, evidence.KindTunnelStatus, evidence.KindIdentityDump} {
		if data, err := evidence.Scrub(kind, []byte("owner: anna\n")); err == nil || len(data) > 0 {
			t.Errorf("%s: %q, %v", kind, data, err)
		}
	}
}
