package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/share/redact"
)

// writeOverlongLine writes logs in which one line of evidence exceeds the redaction limit and contains a secret that
// can be recognized only from the whole line. It returns the directory and the line's length.
func writeOverlongLine(t *testing.T) (dir string, size int) {
	t.Helper()
	dir = t.TempDir()
	for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
		data, err := os.ReadFile(filepath.Join("../testdata/logs/two-bootstrapped-join", name))
		if err != nil {
			t.Fatal(err)
		}
		text := string(data)
		if name == "ctrl1.log" {
			at := strings.Index(text, `"msg":"raft cluster bootstrap complete"`)
			begin, end := strings.LastIndexByte(text[:at], '\n')+1, at+strings.IndexByte(text[at:], '\n')
			line := text[begin:end-1] + `,"password":["hunter2canary","` + strings.Repeat("x", 1<<20) + `"]}`
			text, size = text[:begin]+line+text[end:], len(line)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir, size
}

func TestSharing_OverlongLineIsOmitted(t *testing.T) {
	t.Parallel()

	dir, size := writeOverlongLine(t)
	note := redact.LongLineNotice(size)

	t.Run("redact", func(t *testing.T) {
		to := t.TempDir()
		_, errOut, code := zlog(t, "", "redact", dir, "-o", to)
		if code != 0 || !strings.Contains(errOut, "ctrl1.log: omitted 1 line longer than 1048576 bytes") {
			t.Fatalf("exit code %d: %s", code, errOut)
		}

		for _, name := range []string{"ctrl1.log", "ctrl2.log"} {
			before, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			after, err := os.ReadFile(filepath.Join(to, name))
			if err != nil {
				t.Fatal(err)
			}

			if a, b := strings.Count(string(before), "\n"), strings.Count(string(after), "\n"); a != b {
				t.Errorf("%s has %d lines, its copy %d", name, a, b)
			}
			if strings.Contains(string(after), "hunter2") || strings.Contains(string(after), "\n"+note+"\n") != (name == "ctrl1.log") {
				t.Errorf("%s: %.300s", name, after)
			}
		}
	})

	t.Run("report", func(t *testing.T) {
		for _, kind := range []string{"json", "html", "markdown"} {
			out, errOut, code := zlog(t, "", "report", dir, "-o", kind+"=-")
			if code != 0 || strings.Contains(out, "hunter2") || !strings.Contains(out, fmt.Sprint(size)) {
				t.Errorf("%s: exit code %d, %d bytes: %s", kind, code, len(out), errOut)
			}
		}
	})

	t.Run("bundle", func(t *testing.T) {
		for _, full := range []string{"--full=false", "--full"} {
			file := filepath.Join(t.TempDir(), "t.tar.gz")
			if _, errOut, code := zlog(t, "", "bundle", dir, "-o", file, full); code != 0 {
				t.Fatalf("exit code %d: %s", code, errOut)
			}

			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for name, text := range untar(t, data) {
				if strings.Contains(text, "hunter2") {
					t.Errorf("%s %s holds the secret", full, name)
				}
			}

			if out, errOut, code := zlog(t, "", "bundle", "verify", file); code != 0 {
				t.Errorf("%s: exit code %d: %s%s", full, code, out, errOut)
			}
		}
	})
}
