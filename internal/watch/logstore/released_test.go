package logstore

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

// halfAvailable has two busy buckets, but serves only the lines of the second.
type halfAvailable struct {
	Store
	first, second time.Time
}

func (a halfAvailable) Histogram(context.Context, Selection, time.Duration) ([]Bucket, error) {
	return []Bucket{
		{Node: "ctrl1", Count: 9000, Bytes: 1, First: a.first, Last: a.first},
		{Node: "ctrl1", Count: 9000, Bytes: 1, First: a.second, Last: a.second},
	}, nil
}

func (a halfAvailable) Lines(_ context.Context, sel Selection) ([]Line, error) {
	if !sel.Span.From.After(a.first) {
		return nil, errors.New("this chunk must come from the cache")
	}
	return slices.Repeat([]Line{{"ctrl1", a.second.UnixNano(), "second"}}, 9000), nil
}

func TestChunkCache_ReadsCacheOfEarlierRelease(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../../testdata/released/a5a221d/store-cache")); err != nil {
		t.Fatal(err)
	}
	start := time.Date(2026, 11, 22, 19, 35, 0, 0, time.UTC)
	var lines []string
	fetch := &Fetch{
		Store: halfAvailable{first: start.Add(time.Second), second: start.Add(10401 * time.Millisecond)},
		Sel:   Selection{Label: DefaultLabel, Span: Span{start, start.Add(time.Minute)}},
		Cache: &ChunkCache{Dir: dir, StoreKey: "victorialogs+http://127.0.0.1:19428/flaky  "},
		Emit:  func(l Line) error { lines = append(lines, l.Text); return nil },
	}
	_, missing, err := fetch.Run(t.Context())
	if err != nil || len(missing) > 0 || len(lines) != 9001 || !strings.Contains(lines[0], "cust-123456") {
		t.Errorf("%d lines, missing %v, error %v", len(lines), missing, err)
	}
}
