package loader

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
	"zlog/rules"
)

// paddedRecords returns records of about 1 KB.
func paddedRecords(n int) []byte {
	var b bytes.Buffer
	for i := range n {
		fmt.Fprintf(&b, `{"level":"info","msg":"step %d","pad":%q,"time":"2026-03-04T09:00:00.000Z"}`+"\n", i, strings.Repeat("x", 1000))
	}
	return b.Bytes()
}

// followBatch loads and indexes a path, and follows it until the test ends.
func followBatch(t *testing.T, path string, stdin io.Reader) *Batch {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	open := func() (*analysis.Analyzer, []*parser.Source, []diagnosis.Source, error) {
		set, err := rules.Load(nil, nil)
		sources, _ := parser.Expand([]string{path}, stdin, parser.Limits{})
		return &analysis.Analyzer{Rules: set}, sources, nil, err
	}
	b, err := Load(ctx, Options{Paths: []string{path}, Stdin: stdin, Follow: true, Open: open})
	t.Cleanup(func() {
		cancel()
		b.Close()
	})
	if err = errors.Join(err, b.Analyze(ctx), b.Build(ctx, nil)); err != nil {
		t.Fatal(err)
	}
	return b
}

func TestBatch_FollowsPipeInBoundedSpace(t *testing.T) {
	const records, limit = 40_000, 3*maxUnsearchedBytes + trimAfterBytes + 2*tailBytes
	b := followBatch(t, "-", bytes.NewReader(paddedRecords(records)))
	s := b.allInputs()[0].spooler
	for more := true; more; {
		_, err := b.Trim(t.Context(), 0)
		if err == nil {
			more, err = b.Grow(t.Context())
		}
		s.mu.Lock()
		kept := len(s.window.recent)
		s.mu.Unlock()
		if err != nil || kept > limit || b.Index().Added() > limit/1000 {
			t.Fatalf("%d bytes and %d records are kept; error: %v", kept, b.Index().Added(), err)
		}
	}

	id, ok := b.Index().Find("-", records)
	if want := fmt.Sprint("step ", records-1); !ok || b.Index().Events([]uint32{id})[0].Msg != want {
		t.Errorf("the last line is not %q", want)
	}
	if got := b.Latest().Result.Sources[0].Lines; got != records {
		t.Errorf("the analysis has seen %d lines", got)
	}
}

func TestBatch_ReadsLargeBacklogInPlace(t *testing.T) {
	for _, isTruncated := range []bool{false, true} {
		name := filepath.Join(t.TempDir(), "a.log")
		if err := os.WriteFile(name, paddedRecords(maxCopiedBacklog/1000), 0o600); err != nil {
			t.Fatal(err)
		}
		b := followBatch(t, name, nil)
		if kept := len(b.allInputs()[0].spooler.window.recent); kept > 0 || b.Index().Added() != maxCopiedBacklog/1000 {
			t.Errorf("%d bytes were copied for %d records", kept, b.Index().Added())
		}

		if isTruncated {
			os.Truncate(name, 0)
		}
		if _, err := b.Trim(t.Context(), 0); errors.Is(err, errTruncated) != isTruncated {
			t.Errorf("truncated: %v; error: %v", isTruncated, err)
		}
	}
}
