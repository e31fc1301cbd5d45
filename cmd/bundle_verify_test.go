package cmd

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// newBundleFiles makes a bundle and gives its files.
func newBundleFiles(t *testing.T) map[string]string {
	t.Helper()
	dir, _ := secretLog(t)
	file := filepath.Join(t.TempDir(), "t.tar.gz")
	if _, errOut, code := zlog(t, "", "bundle", dir, "-o", file); code != 0 {
		t.Fatalf("exit code %d: %s", code, errOut)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return untar(t, data)
}

// packBundle writes files into an archive, in order of name.
func packBundle(t *testing.T, files map[string]string) string {
	t.Helper()
	var data bytes.Buffer
	z := gzip.NewWriter(&data)
	w := tar.NewWriter(z)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(t, w.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(files[name]))}))
		_, err := io.WriteString(w, files[name])
		must(t, err)
	}
	must(t, errors.Join(w.Close(), z.Close()))
	file := filepath.Join(t.TempDir(), "t.tar.gz")
	if err := os.WriteFile(file, data.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// updateChecksum makes the manifest's hash of a file right again, as a forger would.
func updateChecksum(t *testing.T, files map[string]string, name string) {
	t.Helper()
	var m diagnosis.Manifest
	if err := json.Unmarshal([]byte(files["ticket/manifest.json"]), &m); err != nil {
		t.Fatal(err)
	}
	for i := range m.Files {
		if f := &m.Files[i]; "ticket/"+f.Name == name {
			f.Size, f.SHA256 = int64(len(files[name])), fmt.Sprintf("%x", sha256.Sum256([]byte(files[name])))
		}
	}
	data, err := json.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	files["ticket/manifest.json"] = string(data)
}

func TestBundleVerify_DetectsTampering(t *testing.T) {
	t.Parallel()

	const log, report = "ticket/logs/ctrl1.log", "ticket/report.json"
	edit := func(t *testing.T, files map[string]string, name, from, to string) {
		t.Helper()
		if !strings.Contains(files[name], from) {
			t.Fatalf("%s holds no %q", name, from)
		}
		files[name] = strings.Replace(files[name], from, to, 1)
	}

	whole := newBundleFiles(t)
	if out, errOut, code := zlog(t, "", "bundle", "verify", packBundle(t, whole)); code != 0 || !strings.Contains(out, "verified") {
		t.Fatalf("an untouched bundle: exit code %d: %s", code, errOut)
	}

	var r diagnosis.Result
	if err := json.Unmarshal([]byte(whole[report]), &r); err != nil {
		t.Fatal(err)
	}
	e := r.Diagnoses[0].Evidence[0]

	tests := []struct {
		name   string
		change func(t *testing.T, files map[string]string)
		want   string
	}{
		{"one byte of a log", func(t *testing.T, f map[string]string) { edit(t, f, log, `"level":"info"`, `"level":"infO"`) }, "logs/ctrl1.log was changed"},
		{"one byte of the HTML report", func(t *testing.T, f map[string]string) { edit(t, f, "ticket/report.html", "<h1>", "<h1> ") }, "report.html was changed"},
		{"a log is missing", func(_ *testing.T, f map[string]string) { delete(f, log) }, "logs/ctrl1.log is missing"},
		{"an extra file", func(_ *testing.T, f map[string]string) { f["ticket/map.json"] = "{}" }, "map.json is not in the manifest"},
		{"a log whose lines moved, with a matching checksum", func(t *testing.T, f map[string]string) {
			f[log] = "\n" + f[log]
			updateChecksum(t, f, log)
		}, "does not match the report"},
		{"a claim that points elsewhere, with a matching checksum", func(t *testing.T, f map[string]string) {
			var r diagnosis.Result
			if err := json.Unmarshal([]byte(f[report]), &r); err != nil {
				t.Fatal(err)
			}
			r.Diagnoses[0].Evidence[0].Line++
			data, err := json.Marshal(r)
			if err != nil {
				t.Fatal(err)
			}
			f[report] = string(data)
			updateChecksum(t, f, report)
		}, "does not match the report"},
		{"a claim about a log that is not there", func(t *testing.T, f map[string]string) {
			edit(t, f, report, `"source": "`+e.Source+`",
          "line": `, `"source": "other.log",
          "line": `)
			updateChecksum(t, f, report)
		}, "cites other.log, which is not in the bundle"},
		{"another verdict", func(t *testing.T, f map[string]string) {
			edit(t, f, report, `"verdict": "problem"`, `"verdict": "healthy"`)
			updateChecksum(t, f, report)
		}, "differ from those in the manifest"},
		{"an invalid report", func(t *testing.T, f map[string]string) {
			f[report] = "[]"
			updateChecksum(t, f, report)
		}, "report.json is invalid"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			files := map[string]string{}
			maps.Copy(files, whole)
			c.change(t, files)

			out, errOut, code := zlog(t, "", "bundle", "verify", packBundle(t, files))
			if code != exitFound || !strings.Contains(errOut, c.want) || out != "" {
				t.Errorf("exit code %d, want %d and %q: %s%s", code, exitFound, c.want, errOut, out)
			}
		})
	}
}

// TestBundleVerify_AcceptsRepackedBundles: as a folder, a .zip, and packed again by others, who add folders and litter.
func TestBundleVerify_AcceptsRepackedBundles(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	files := newBundleFiles(t)
	root := filepath.Join(t.TempDir(), "a ticket", "ticket")
	for name, text := range files {
		path := filepath.Join(filepath.Dir(root), name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(root, ".DS_Store"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	var again bytes.Buffer
	w := tar.NewWriter(&again)
	if err := errors.Join(w.AddFS(os.DirFS(filepath.Dir(filepath.Dir(root)))), w.Close()); err != nil {
		t.Fatal(err)
	}
	packed := filepath.Join(t.TempDir(), "again.tar")
	if err := os.WriteFile(packed, again.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}

	dir, _ := secretLog(t)
	zipped := filepath.Join(t.TempDir(), "t.zip")
	if _, errOut, code := zlog(t, "", "bundle", dir, "-o", zipped); code != 0 {
		t.Fatalf("exit code %d: %s", code, errOut)
	}

	for _, path := range []string{root, filepath.Dir(root), packed, zipped} {
		if out, errOut, code := zlog(t, "", "bundle", "verify", path); code != 0 || !strings.Contains(out, "verified") {
			t.Errorf("%s: exit code %d: %s", path, code, errOut)
		}
	}
}

// TestBundleVerify_RejectsMalformedArchives: none is taken for a bundle, nothing is written, and memory stays bounded.
func TestBundleVerify_RejectsMalformedArchives(t *testing.T) {
	t.Parallel()

	archive := func(heads ...tar.Header) []byte {
		var b bytes.Buffer
		z, _ := gzip.NewWriterLevel(&b, gzip.BestCompression)
		w := tar.NewWriter(z)
		for _, h := range heads {
			if err := w.WriteHeader(&h); err != nil {
				t.Fatal(err)
			}
			if _, err := w.Write(make([]byte, h.Size)); err != nil {
				t.Fatal(err)
			}
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	file := func(name string, size int64) tar.Header {
		return tar.Header{Typeflag: tar.TypeReg, Name: name, Size: size, Mode: 0o600}
	}

	good := archive(file("ticket/manifest.json", 2))
	tests := []struct {
		name string
		data []byte
		want string
	}{
		{"nothing", nil, "EOF"},
		{"no archive", []byte("hello, this is a log\n"), "gzip"},
		{"cut", good[:len(good)-12], "unexpected EOF"},
		{"path traversal", archive(file("ticket/../../x", 1)), "is outside the bundle"},
		{"an absolute name", archive(file("/etc/passwd", 1)), "is outside the bundle"},
		{"Windows path traversal", archive(file(`ticket/..\x`, 1)), "is outside the bundle"},
		{"a link", archive(tar.Header{Typeflag: tar.TypeSymlink, Name: "ticket/report.json", Linkname: "/etc/passwd"}), "is not a regular file"},
		{"a device", archive(tar.Header{Typeflag: tar.TypeChar, Name: "ticket/report.json"}), "is not a regular file"},
		{"the same name twice", archive(file("ticket/report.json", 1), file("ticket/report.json", 1)), "appears twice"},
		{"an empty name twice", archive(file("ticket/a", 0), file("ticket/a", 0)), "appears twice"},
		{"a bomb", archive(file("ticket/report.json", 64<<20)), "decompresses to more than"},
		{"no manifest", archive(file("ticket/report.json", 1)), "manifest.json is missing"},
		{"an invalid manifest", good, "manifest.json is missing or invalid"},
	}

	for _, c := range tests {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			path := filepath.Join(dir, "t.tar.gz")
			if err := os.WriteFile(path, c.data, 0o600); err != nil {
				t.Fatal(err)
			}

			out, errOut, code := zlog(t, "", "bundle", "verify", path)
			if code != exitError || !strings.Contains(errOut, c.want) || out != "" {
				t.Errorf("exit code %d, want %d and %q: %s", code, exitError, c.want, errOut)
			}
			if left, err := os.ReadDir(dir); err != nil || len(left) != 1 {
				t.Errorf("%d files are there: %v", len(left), err)
			}
		})
	}
}
