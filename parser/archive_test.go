package parser

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

const oneRecord = `{"level":"info","msg":"m","time":"2026-11-22T19:19:36.376Z"}` + "\n"

type archiveMember struct {
	name, text string
	flag       byte
}

func tarOf(t testing.TB, members ...archiveMember) []byte {
	t.Helper()
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, m := range members {
		h := &tar.Header{Name: m.name, Size: int64(len(m.text)), Mode: 0o644, Typeflag: m.flag}
		if m.flag != 0 {
			h.Size, h.Linkname = 0, "x"
		}
		if err := w.WriteHeader(h); err != nil {
			t.Fatal(err)
		}
		if m.flag == 0 {
			_, _ = w.Write([]byte(m.text))
		}
	}
	w.Close()
	return b.Bytes()
}

func zipOf(t testing.TB, members ...archiveMember) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, m := range members {
		f, err := w.Create(m.name)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = f.Write([]byte(m.text))
	}
	w.Close()
	return b.Bytes()
}

func gzipBytes(b []byte) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = w.Write(b)
	w.Close()
	return out.Bytes()
}

func zstdBytes(b []byte) []byte {
	w, _ := zstd.NewWriter(nil)
	return w.EncodeAll(b, nil)
}

// readFile writes b to a temporary file with the given name and reads it as a source.
func readFile(t testing.TB, name string, b []byte, opt Options) ([]event.Event, []diagnosis.Source) {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := os.WriteFile(name, b, 0o600); err != nil {
		t.Fatal(err)
	}
	sources, errs := Expand([]string{name}, nil, opt.Limits)
	if len(errs) > 0 || len(sources) != 1 {
		t.Fatal(sources, errs)
	}
	var events []event.Event
	summary := sources[0].Read(context.Background(), opt, func(e *event.Event) { events = append(events, cloneEvent(e)) })
	for _, a := range summary {
		checkLineCounts(t, a)
	}
	return events, summary
}

func TestRead_ArchivesAndCompression(t *testing.T) {
	two := []archiveMember{{name: "b/ctrl2.log", text: oneRecord}, {name: "a/ctrl1.log", text: oneRecord + oneRecord}, {name: "a/case.md", text: "# no"}, {name: ".hidden.log", text: oneRecord}}
	bomb := strings.Repeat("\x00", 80<<20)
	cases := map[string]struct {
		file  string
		bytes []byte
		lim   Limits
		want  []string // "name events error"
	}{
		"gzip":              {"c.log", gzipBytes([]byte(oneRecord)), Limits{}, []string{"c.log 1 "}},
		"two gzips joined":  {"c.gz", append(gzipBytes([]byte(oneRecord)), gzipBytes([]byte(oneRecord))...), Limits{}, []string{"c.gz 2 "}},
		"zstd":              {"c", zstdBytes([]byte(oneRecord)), Limits{}, []string{"c 1 "}},
		"tar":               {"b.tar", tarOf(t, two...), Limits{}, []string{"b.tar/b/ctrl2.log 1 ", "b.tar/a/ctrl1.log 2 "}},
		"two tars joined":   {"b.tar", append(tarOf(t, two[0]), tarOf(t, two[1:]...)...), Limits{}, []string{"b.tar/b/ctrl2.log 1 ", "b.tar/a/ctrl1.log 2 "}},
		"cpio":              {"b", []byte("070701" + oneRecord), Limits{}, []string{"b 0 b: cpio archives are not supported; unpack it first"}},
		"binary journal":    {"b", []byte("LPKSHHRH\x00" + oneRecord), Limits{}, []string{"b 0 b: binary systemd journal; export it with: journalctl -o json --all --file FILE > journal.json"}},
		"a spreadsheet":     {"b.xlsx", zipOf(t, archiveMember{name: "xl/sharedStrings.xml", text: "x"}), Limits{}, []string{"b.xlsx 0 b.xlsx: spreadsheets are not supported; save it as CSV"}},
		"tgz":               {"b.tgz", gzipBytes(tarOf(t, two...)), Limits{Depth: 1}, []string{"b.tgz/b/ctrl2.log 1 ", "b.tgz/a/ctrl1.log 2 "}},
		"tar.zst":           {"b.tar.zst", zstdBytes(tarOf(t, two...)), Limits{}, []string{"b.tar.zst/b/ctrl2.log 1 ", "b.tar.zst/a/ctrl1.log 2 "}},
		"zip is sorted":     {"b.zip", zipOf(t, two...), Limits{}, []string{"b.zip/a/ctrl1.log 2 ", "b.zip/b/ctrl2.log 1 "}},
		"gzip inside a zip": {"b.zip", zipOf(t, archiveMember{name: "x.gz", text: string(gzipBytes([]byte(oneRecord)))}), Limits{}, []string{"b.zip/x.gz 1 "}},
		"zip in tgz in zip": {"b.zip", zipOf(t, archiveMember{name: "b.tgz", text: string(gzipBytes(tarOf(t, archiveMember{name: "c.zip", text: string(zipOf(t, two[0]))})))}), Limits{}, []string{"b.zip/b.tgz/c.zip/b/ctrl2.log 1 "}},
		"too deep": {"b.gz", gzipBytes(gzipBytes(gzipBytes(gzipBytes([]byte(oneRecord))))), Limits{},
			[]string{"b.gz 0 b.gz: more than 3 nested archives or compression layers; raise --max-depth"}},
		"too many files": {"b.zip", zipOf(t, two...), Limits{Entries: 3},
			[]string{"b.zip 0 b.zip: entry 4: more than 3 files; raise --max-entries"}},
		"too many bytes": {"b.gz", gzipBytes(bytes.Repeat([]byte(oneRecord), 1000)), Limits{Bytes: 1000},
			[]string{"b.gz ? read b.gz: b.gz: decompresses to more than 1000 bytes; raise --max-bytes"}},
		"compression bomb and a log": {"b.zip", zipOf(t, archiveMember{name: "a.log", text: bomb}, two[0]), Limits{},
			[]string{"b.zip/a.log ? read b.zip/a.log: b.zip/a.log: decompresses to more than 1000 times its size; raise --max-ratio", "b.zip/b/ctrl2.log 1 "}},
		"escaping paths, links and devices": {"b.tar", tarOf(t, archiveMember{name: "../x.log", text: oneRecord}, archiveMember{name: "/y.log", text: oneRecord}, archiveMember{name: "l.log", flag: tar.TypeSymlink}, archiveMember{name: "d", flag: tar.TypeChar}, two[0]), Limits{},
			[]string{`b.tar/../x.log 0 b.tar: entry 1: "../x.log" has a path outside the archive`, "b.tar/y.log 1 ", `b.tar/l.log 0 b.tar: entry 3: "l.log" is a link, not a file`, `b.tar/d 0 b.tar: entry 4: "d" is a device, not a file`, "b.tar/b/ctrl2.log 1 "}},
		"binary": {"x.log", bytes.Repeat([]byte{1, 2, 3, 0xff, 'a'}, 100), Limits{}, []string{"x.log 0 x.log: not a log: binary data; if it is UTF-16 text, convert it with: iconv -f UTF-16LE -t UTF-8"}},
		"xz":     {"x.xz", []byte("\xfd7zXZ\x00abc"), Limits{}, []string{"x.xz 0 x.xz: unsupported compression (gzip, zstd, tar and zip are supported); unpack it first"}},
	}

	for name, c := range testscope.SampleMap(t, cases, 4) {
		t.Run(name, func(t *testing.T) {
			_, summary := readFile(t, c.file, c.bytes, Options{Limits: c.lim})

			var got []string
			for i, a := range summary {
				n := string(rune('0' + a.Events))
				if i < len(c.want) && strings.Contains(c.want[i], " ? ") {
					n = "?"
				}
				got = append(got, a.Name+" "+n+" "+a.Error)
			}
			if strings.Join(got, "\n") != strings.Join(c.want, "\n") {
				t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(c.want, "\n"))
			}
		})
	}
}

func TestRead_TruncatedArchiveIsReported(t *testing.T) {
	text := generateLog(2000)
	for name, b := range map[string][]byte{"c.gz": gzipBytes(text), "c.zst": zstdBytes(text), "c.tgz": gzipBytes(tarOf(t, archiveMember{name: "c.log", text: string(text)}))} {
		t.Run(name, func(t *testing.T) {
			events, summary := readFile(t, name, b[:len(b)*3/4], Options{})
			if len(events) == 0 || !strings.Contains(summary[0].Error, "unexpected EOF") || len(summary[0].Gaps) != 1 || summary[0].Gaps[0].Reason != "unexpected EOF" {
				t.Errorf("%d events, %+v", len(events), summary)
			}
		})
	}
}

func TestExpand(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"a.log": oneRecord, "logs/b.log": oneRecord, "logs/sub/c.log.1": oneRecord, "logs/case.md": "#", "logs/expect.json": "{}",
		"logs/.hidden.log": oneRecord, "logs/ctrl.db": "x", "logs/noext": "text\n", "logs/data.bin": "\x01\x02\x03\x04", "logs/odd.foo": oneRecord,
		"logs/prose.foo": "text\n", "logs/z.gz": string(gzipBytes([]byte(oneRecord))), "empty/readme.md": "#", "we[i]rd.log": oneRecord,
	} {
		_ = os.MkdirAll(filepath.Dir(name), 0o700)
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	_ = os.Symlink("..", "logs/loop")

	inLogs := "logs/b.log logs/noext logs/odd.foo logs/sub/c.log.1 logs/z.gz"
	tests := []struct{ args, want, errs string }{
		{"a.log", "a.log", ""},
		{"a.log ./a.log logs/../a.log", "a.log", ""},
		{"logs", inLogs, ""},
		{"logs a.log", inLogs + " a.log", ""},
		{"*.log", "a.log we[i]rd.log", ""},
		{"we[i]rd.log", "we[i]rd.log", ""},
		{"**/*.log*", "a.log logs/b.log logs/sub/c.log.1 we[i]rd.log", ""},
		{"logs/case.md", "logs/case.md", ""},
		{"no.log a.log", "a.log", "open no.log: no such file or directory"},
		{"no*.log", "", "no*.log: no file matches"},
		{"empty", "", "empty: no logs in this directory"},
		{"- a.log -", "- a.log", ""},
	}

	for _, c := range tests {
		t.Run(c.args, func(t *testing.T) {
			sources, errs := Expand(strings.Fields(c.args), strings.NewReader(""), Limits{})

			var names, texts []string
			for _, s := range sources {
				names = append(names, s.Name)
			}
			for _, e := range errs {
				texts = append(texts, e.Error())
			}
			if got := strings.Join(names, " "); got != c.want || strings.Join(texts, "; ") != c.errs {
				t.Errorf("got %s, errors %v; want %s, %s", got, texts, c.want, c.errs)
			}
		})
	}
}

func TestRead_CancellationIsReported(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	s := &Source{Name: "-", stdin: bytes.NewReader(generateLog(10_000))}
	summary := s.Read(ctx, Options{Limits: DefaultLimits()}, func(*event.Event) { cancel() })
	checkLineCounts(t, summary[0])
	if summary[0].Error != "read -: context canceled" || summary[0].Events == 0 || summary[0].Events == 10_000 {
		t.Errorf("%+v", summary)
	}
}

func TestExpand_AcceptsPipesRejectsDevices(t *testing.T) {
	t.Chdir(t.TempDir())
	if out, err := exec.Command("mkfifo", "p").CombinedOutput(); err != nil {
		t.Skipf("NOT TESTED: mkfifo: %s", out)
	}
	sources, errs := Expand([]string{"p", os.DevNull}, nil, Limits{})
	if len(sources) != 1 || len(errs) != 1 || errs[0].Error() != "open /dev/null: is a device or socket, not a file" {
		t.Fatal(sources, errs)
	}
	go func() { _ = os.WriteFile("p", []byte(oneRecord), 0) }()
	if summary := sources[0].Read(context.Background(), Options{}, func(*event.Event) {}); summary[0].Events != 1 || summary[0].Error != "" {
		t.Errorf("%+v", summary)
	}
}

// Millions of tiny lines take seconds to parse, so a file that will be refused must be refused first.
func TestRead_RatioLimitIsCheckedBeforeParsing(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	blank := bytes.Repeat([]byte("\n"), 66<<20)
	for name, data := range map[string][]byte{
		"a.log.gz":  bytes.Repeat(gzipBytes(blank[:33<<20]), 2),
		"a.log.zst": zstdBytes(blank),
		"a.zip":     zipOf(t, archiveMember{name: "a.log", text: string(blank)}),
	} {
		sources, _ := Expand([]string{"-"}, bytes.NewReader(data), Limits{Ratio: 700})
		got := sources[0].ReadRaw(t.Context(), Limits{}, func(RawLine) {})[0]
		if !strings.Contains(got.Error, "raise --max-ratio") || got.Lines > 3<<20 {
			t.Errorf("%s: %d lines, error %q", name, got.Lines, got.Error)
		}
	}
}

func TestRead_RepetitiveOutputWithinLimitsIsComplete(t *testing.T) {
	text := append(make([]byte, 6<<20), strings.Repeat(oneRecord, 3)...) // a log that was truncated while open
	for name, data := range map[string][]byte{"a.log.gz": gzipBytes(text), "a.log.zst": zstdBytes(text)} {
		_, got := readFile(t, name, data, Options{})
		if got[0].Error != "" || got[0].Events != 3 || got[0].Bytes != int64(len(text)) {
			t.Errorf("%s: %+v", name, got[0])
		}
	}
}
