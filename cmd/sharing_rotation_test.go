package cmd

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// interruptingWriter calls act before its first write.
type interruptingWriter struct {
	text bytes.Buffer
	act  func()
}

func (w *interruptingWriter) Write(p []byte) (int, error) {
	if w.text.Len() == 0 {
		w.act()
	}
	return w.text.Write(p)
}

func TestSharing_LogChangesDuringTheRun(t *testing.T) {
	t.Parallel()
	const header = `{"file":"github.com/openziti/ziti/router/router.go:1","time":"2026-11-22T19:32:09.475Z",`
	old := strings.Repeat(header+`"level":"error","msg":"first message"}`+"\n", 3)
	later := strings.Repeat(header+`"level":"error","msg":"second message"}`+"\n", 5)
	write := func(log, text string) error { return os.WriteFile(log, []byte(text), 0o600) }

	changes := []struct {
		name   string
		apply  func(log string) error
		isLost bool
	}{
		{"appended", func(log string) error { return write(log, old+later) }, false},
		{"renamed", func(log string) error { return errors.Join(os.Rename(log, log+".1"), write(log, later)) }, false},
		{"removed", os.Remove, false},
		{"truncated", func(log string) error { return os.Truncate(log, 0) }, true},
		{"truncated and refilled", func(log string) error { return write(log, later) }, true},
	}
	for _, change := range changes {
		for command, output := range map[string]string{"redact": "out", "bundle": "b.tar.gz", "report": "r.html"} {
			t.Run(change.name+"/"+command, func(t *testing.T) {
				t.Parallel()
				dir, logs := t.TempDir(), t.TempDir()
				log, config := filepath.Join(logs, "router.log"), filepath.Join(dir, "config.yaml")
				output := filepath.Join(dir, output)
				must(t, write(log, old))
				must(t, write(config, "version: 1\nnames: [gateway]\n")) // its warning comes after the logs are opened

				stderr := &interruptingWriter{act: func() { must(t, change.apply(log)) }}
				args := []string{command, logs, "-o", output, "--redact-config", config}
				code := Main(args, strings.NewReader(""), io.Discard, stderr, builtinPack)

				if change.isLost {
					_, err := os.Stat(output)
					saysWhy := strings.Contains(stderr.text.String(), "log was truncated")
					if code != exitError || !errors.Is(err, fs.ErrNotExist) || !saysWhy {
						t.Fatalf("exit status %d, output: %v, want 2 and none:\n%s", code, err, &stderr.text)
					}
					return
				}

				data, _ := os.ReadFile(output)
				shared := string(data)
				if command != "report" {
					shared, _, _ = zlog(t, "", "search", "message", output)
				}
				isWhole := strings.Contains(shared, "first message") && !strings.Contains(shared, "second message")
				if code == exitError || !isWhole {
					t.Errorf("exit status %d, and not the lines that were analyzed:\n%s\n%s", code, &stderr.text, shared)
				}
			})
		}
	}
}
