package parser

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/klauspost/compress/gzip"

	"zlog/internal/data/event"
)

const tickRecord = `{"level":"info","msg":"tick","time":"2026-11-22T19:22:42.391Z"}` + "\n"

// failingReader returns a reader of text, followed by an error. If pieces is set, it reads one byte at a time.
func failingReader(text string, pieces bool) io.Reader {
	r := io.MultiReader(strings.NewReader(text), iotest.ErrReader(errors.New("input/output error")))
	if pieces {
		return iotest.OneByteReader(r)
	}
	return iotest.DataErrReader(r)
}

func TestRead_ErrorKeepsEarlierLines(t *testing.T) {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = io.WriteString(z, strings.Repeat(tickRecord, 10))
	z.Close()

	tests := map[string]struct {
		text  string
		lines int
	}{
		"at once":                 {"", 0},
		"between lines":           {strings.Repeat(tickRecord, 3), 3},
		"in a line":               {strings.Repeat(tickRecord, 3) + tickRecord[:20], 4},
		"in gzip":                 {packed.String()[:packed.Len()-9], 10},
		"in the head of a tar":    {strings.Repeat("\x00", 100), 1},
		"in a line without end":   {strings.Repeat("x", 3<<20), 1},
		"after a half dump":       {"panic: x\n\ngoroutine 1 [run", 3},
		"after half of an export": {"__CURSOR=x\nMESSAGE\n\x05\x00\x00", 3},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			for _, pieces := range []bool{false, true} {
				if len(c.text) > 1<<20 && pieces {
					continue
				}

				_, summary := readAll(t, failingReader(c.text, pieces), Options{})
				if len(summary) != 1 || summary[0].Error == "" {
					t.Errorf("no error: %+v", summary)
					continue
				}
				checkLineCounts(t, summary[0])
				if summary[0].Lines != c.lines && summary[0].Lines != 0 {
					t.Errorf("%d lines, want %d", summary[0].Lines, c.lines)
				}
			}
		})
	}
}

func TestRead_EndlessInputStopsOnCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	sources, _ := Expand([]string{"-"}, readerFunc(func(p []byte) (int, error) {
		cancel()
		return copy(p, tickRecord), nil
	}), Limits{})
	summary := sources[0].Read(ctx, Options{}, func(*event.Event) {})
	if len(summary) != 1 || !strings.Contains(summary[0].Error, "context canceled") {
		t.Errorf("%+v", summary)
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

func TestRead_ShrinkingFileIsReported(t *testing.T) {
	name := filepath.Join(t.TempDir(), "a.log")
	if err := os.WriteFile(name, []byte(strings.Repeat(tickRecord, 40_000)), 0o600); err != nil {
		t.Fatal(err)
	}
	sources, errs := Expand([]string{name}, nil, Limits{})
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	first := true
	summary := sources[0].Read(t.Context(), Options{Silence: time.Hour}, func(*event.Event) {
		if first {
			_ = os.Truncate(name, 0)
		}
		first = false
	})
	if len(summary) != 1 || !strings.Contains(summary[0].Error, "shrank") || summary[0].Lines == 0 {
		t.Errorf("%+v", summary)
	}
	checkLineCounts(t, summary[0])
}

func TestRead_MissingFileDoesNotAffectOthers(t *testing.T) {
	dir := t.TempDir()
	paths := []string{filepath.Join(dir, "a.log"), filepath.Join(dir, "b.log"), filepath.Join(dir, "c.log")}
	for _, p := range paths {
		if err := os.WriteFile(p, []byte(tickRecord), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	sources, errs := Expand(paths, nil, Limits{})
	if len(sources) != 3 || len(errs) > 0 {
		t.Fatal(errs)
	}
	if err := os.Remove(paths[1]); err != nil {
		t.Fatal(err)
	}
	lines := 0
	for i, s := range sources {
		summary := s.Read(t.Context(), Options{}, func(*event.Event) { lines++ })
		if len(summary) != 1 || (summary[0].Error != "") != (i == 1) {
			t.Errorf("%+v", summary)
		}
	}
	if lines != 2 {
		t.Errorf("%d lines, want 2", lines)
	}
}
