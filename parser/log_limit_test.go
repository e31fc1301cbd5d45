package parser

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// endlessReader returns the same byte indefinitely, as a device does.
type endlessReader byte

func (e endlessReader) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(e)
	}
	return len(p), nil
}

// In every container format, the part before the limit is read and the truncation is reported.
func TestRead_StopsAtLogLimit(t *testing.T) {
	log := strings.Repeat(tickRecord, 100)
	var packed, archive bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = io.WriteString(z, log)
	z.Close()
	w := tar.NewWriter(&archive)
	for _, name := range []string{"a.log", "b.log"} {
		_ = w.WriteHeader(&tar.Header{Name: name, Size: int64(len(log)), Typeflag: tar.TypeReg})
		_, _ = io.WriteString(w, log)
	}
	w.Close()

	size := int64(len(log))
	tests := map[string]struct {
		in    io.Reader
		most  int64
		logs  int
		bytes int64 // per log
		more  bool
	}{
		"a log to its end":             {strings.NewReader(log), size, 1, size, false},
		"one byte less":                {strings.NewReader(log), size - 1, 1, size - 1, true},
		"no limit":                     {strings.NewReader(log), 0, 1, size, false},
		"a compressed log":             {&packed, 1000, 1, 1000, true},
		"each log of an archive":       {&archive, 1000, 2, 1000, true},
		"endless NULs":                 {endlessReader(0), 3 << 20, 1, 3 << 20, true},
		"endless line":                 {endlessReader('x'), 3 << 20, 1, 3 << 20, true},
		"endless newlines":             {endlessReader('\n'), 1 << 20, 1, 1 << 20, true},
		"log followed by endless data": {io.MultiReader(strings.NewReader(log), endlessReader('y')), size + 5, 1, size + 5, true},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			sources, _ := Expand([]string{"-"}, c.in, DefaultLimits())
			lim := DefaultLimits()
			lim.Log = c.most

			got := sources[0].Read(context.Background(), Options{Limits: lim}, func(*event.Event) {})

			if len(got) != c.logs {
				t.Fatalf("%d logs", len(got))
			}
			for _, s := range got {
				if s.Bytes != c.bytes || strings.Contains(s.Error, "the rest was not read; raise --max-log") != c.more || len(s.Gaps) > 0 != c.more {
					t.Errorf("%d bytes, error %q, gaps %v", s.Bytes, s.Error, s.Gaps)
				}
			}
		})
	}
}
