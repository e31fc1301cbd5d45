package logstore

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// Cached chunks are not requested again, unless the query or the content of the store has changed.
func TestChunkCache_ResumesInterruptedFetch(t *testing.T) {
	m := &memoryStore{}
	for i := range 100 {
		m.lines = append(m.lines, lineAt("a", time.Duration(i)*time.Second, jsonRecord(fmt.Sprint(i))))
	}
	dir := filepath.Join(t.TempDir(), "kept")
	read := func(query string) ([]string, int, int) {
		before, keep := m.requests, &ChunkCache{Dir: dir, StoreKey: "here"}
		sel := firstHour()
		sel.Query = query
		got, _, missing := runFetch(t, &Fetch{Store: m, Sel: sel, ChunkLines: 10, Cache: keep})
		if keep.Err != nil {
			t.Error(keep.Err)
		}
		return got, len(missing), m.requests - before
	}
	left := func() int {
		names, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range names {
			if info, err := n.Info(); err != nil || os.PathSeparator == '/' && info.Mode().Perm() != 0o600 {
				t.Errorf("%s: %v, %v", n.Name(), info.Mode(), err)
			}
		}
		return len(names)
	}
	whole, _, all := read("")
	if len(whole) != 100 || left() != 0 {
		t.Fatalf("%d lines, %d chunks remain after a complete run", len(whole), left())
	}
	broken := func(sel Selection) error {
		if sel.Span.To.After(testStart.Add(55 * time.Second)) {
			return errors.New("no")
		}
		return nil
	}
	m.fail = broken
	if _, missing, _ := read(""); missing == 0 || left() == 0 {
		t.Fatalf("%d missing, %d left", missing, left())
	}
	kept := left()
	m.fail = nil
	if _, _, requests := read("another"); requests < all || left() != kept {
		t.Errorf("a different query used the cache: %d of %d requested, %d of %d left", requests, all, left(), kept)
	}
	if got, missing, requests := read(""); !slices.Equal(got, whole) || missing != 0 || requests != all-kept || left() != 0 {
		t.Errorf("%d lines, %d missing, %d requests, want %d; %d left", len(got), missing, requests, all-kept, left())
	}
	m.fail = broken
	read("")
	m.fail = nil
	m.lines = append(m.lines, lineAt("a", 99*time.Second, jsonRecord("more")))
	if got, _, requests := read(""); len(got) != 101 || requests < all {
		t.Errorf("after the store changed: %d lines, %d requests", len(got), requests)
	}
}

// Files older than a week are deleted, and so are the oldest beyond the size limit. Unrelated files are kept.
func TestChunkCache_PrunesOldFiles(t *testing.T) {
	dir := t.TempDir()
	put := func(name string, age time.Duration, size int) {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, make([]byte, size), 0o600); err != nil {
			t.Fatal(err)
		}
		at := time.Now().Add(-age)
		if err := os.Chtimes(path, at, at); err != nil {
			t.Fatal(err)
		}
	}
	const day = 24 * time.Hour
	hash := strings.Repeat("0f", 12)
	put(hash+"-1-2.chunk", 8*day, 10)
	put(hash+"-2-3.chunk", 6*day, 10)
	put(hash+"-3-4.chunk", 2*day, 10)
	put(hash+"-4-5.chunk", day, 10)
	put("new-123", 9*day, 10)
	put("new-456", time.Hour, 10)
	put("new-born.log", 100*day, 10)
	put("my.chunk", 100*day, 10)
	left := func() string {
		entries, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, e := range entries {
			names = append(names, strings.ReplaceAll(e.Name(), hash, "q"))
		}
		return strings.Join(names, " ")
	}
	k := &ChunkCache{Dir: dir}
	if err := k.begin(firstHour(), nil); err != nil {
		t.Fatal(err)
	}
	if got, want := left(), "q-2-3.chunk q-3-4.chunk q-4-5.chunk my.chunk new-456 new-born.log"; got != want {
		t.Errorf("left %s, want %s", got, want)
	}
	k.prune(time.Now().Add(-maxCacheAge), 25)
	if got, want := left(), "q-4-5.chunk my.chunk new-456 new-born.log"; got != want {
		t.Errorf("over the size limit: left %s, want %s", got, want)
	}
}
