package logstore

import (
	"cmp"
	"crypto/sha256"
	"encoding/gob"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"
)

// ChunkCache stores the chunks of a Fetch in a directory until the Fetch completes, so that an interrupted run can
// resume. A chunk is reused only for the same query, and only if the store's histogram for the span is unchanged.
//
// The files contain log lines and are readable only by their owner. Leftover files are deleted after a week, or sooner
// if they take too much space.
type ChunkCache struct {
	Dir      string
	StoreKey string // identifies the server and tenant

	mu        sync.Mutex
	queryHash string   // hash of the query and its histogram
	files     []string // written or reused by this run

	Err error // the first error from saving a chunk; valid after Run
}

// begin prepares the cache for a run with the given selection and histogram.
func (c *ChunkCache) begin(sel Selection, all []Bucket) error {
	if c == nil {
		return nil
	}
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return fmt.Errorf("create download cache: %w", err)
	}
	c.prune(time.Now().Add(-maxCacheAge), maxCacheBytes)

	h := sha256.New()
	fmt.Fprintf(h, "%q %q %q %q %d %d\n",
		c.StoreKey, sel.Query, sel.Label, sel.Node, sel.Span.From.UnixNano(), sel.Span.To.UnixNano())
	for _, b := range all {
		fmt.Fprintf(h, "%q %d %d %d %d\n", b.Node, b.Count, b.Bytes, b.First.UnixNano(), b.Last.UnixNano())
	}
	c.queryHash = hex.EncodeToString(h.Sum(nil)[:12])
	c.files = nil
	return nil
}

const (
	maxCacheAge   = 7 * 24 * time.Hour
	maxCacheBytes = 4 << 30 // enforced at the start of a run
)

// cacheFileName matches the files that a ChunkCache creates: chunks, and temporary files left by a killed run.
var cacheFileName = regexp.MustCompile(`^(?:[0-9a-f]{24}-\d+-\d+\.chunk|new-\d+)$`)

// prune deletes the cache files that are older than before, and then the oldest ones until at most maxBytes remain. It
// leaves other files alone. A concurrent run fetches a deleted chunk again.
func (c *ChunkCache) prune(before time.Time, maxBytes int64) {
	entries, err := os.ReadDir(c.Dir)
	if err != nil {
		return
	}

	var files []fs.FileInfo
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() && cacheFileName.MatchString(e.Name()) {
			files = append(files, info)
		}
	}
	slices.SortFunc(files, func(a, b fs.FileInfo) int {
		return cmp.Or(b.ModTime().Compare(a.ModTime()), cmp.Compare(a.Name(), b.Name()))
	})

	var sum int64
	for _, f := range files {
		sum += f.Size()
		if sum > maxBytes || f.ModTime().Before(before) {
			_ = os.Remove(filepath.Join(c.Dir, f.Name()))
		}
	}
}

func (c *ChunkCache) chunkPath(s Span) string {
	return filepath.Join(c.Dir, fmt.Sprintf("%s-%d-%d.chunk", c.queryHash, s.From.UnixNano(), s.To.UnixNano()))
}

// load returns the cached lines for s, and reports whether they were found intact.
func (c *ChunkCache) load(s Span) ([]Line, bool) {
	if c == nil {
		return nil, false
	}
	f, err := os.Open(c.chunkPath(s))
	if err != nil {
		return nil, false
	}
	defer f.Close()

	var lines []Line
	if gob.NewDecoder(f).Decode(&lines) != nil {
		return nil, false
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.files = append(c.files, f.Name())
	return lines, true
}

// save atomically writes the lines for s to the cache.
func (c *ChunkCache) save(s Span, lines []Line) {
	if c == nil {
		return
	}

	f, err := os.CreateTemp(c.Dir, "new-*") // mode 0600
	if err == nil {
		if err = errors.Join(gob.NewEncoder(f).Encode(lines), f.Close()); err == nil {
			err = os.Rename(f.Name(), c.chunkPath(s))
		}
		if err != nil {
			_ = os.Remove(f.Name())
		}
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.Err = cmp.Or(c.Err, err)
	c.files = append(c.files, c.chunkPath(s))
}

// removeAll deletes the files of the current run, once it has completed.
func (c *ChunkCache) removeAll() {
	if c == nil {
		return
	}
	for _, name := range c.files {
		_ = os.Remove(name)
	}
}
