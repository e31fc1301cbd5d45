package loader

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/decide/assess"
	"zlog/internal/pipeline/decide/rank"
)

const maxIgnoreFileBytes = 8 << 20

// ignoreList holds the patterns accepted during this session. They are written to the ignore file for later runs,
// and applied to the results that are still to come.
type ignoreList struct {
	file     string
	mu       sync.Mutex
	patterns []string
}

// Accept adds pattern to the ignore file, with reason as a comment. It returns r without the matching findings, and a
// function that removes the entry again.
func (l *Loader) Accept(r *diagnosis.Result, pattern, reason string) (*diagnosis.Result, func() error, error) {
	return l.ignored.accept(r, pattern, reason)
}

// accept appends pattern and reason to the ignore file. It returns r without the matches, and an undo function.
func (l *ignoreList) accept(r *diagnosis.Result, pattern, reason string) (*diagnosis.Result, func() error, error) {
	if err := (&diagnosis.Accepted{}).AddIgnoreFile(l.file, pattern); err != nil {
		return nil, nil, err
	}
	entry := pattern + "\n"
	if reason = strings.Join(strings.Fields(reason), " "); reason != "" {
		entry = "# " + reason + "\n" + entry
	}
	text, err := fileio.ReadText(l.file, maxIgnoreFileBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, nil, err
	}
	if len(text) > 0 && text[len(text)-1] != '\n' {
		entry = "\n" + entry
	}
	f, err := os.OpenFile(l.file, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644) //nolint:gosec // meant to be shared
	if err != nil {
		return nil, nil, err
	}
	_, err = f.WriteString(entry)
	if e := f.Close(); err == nil {
		err = e
	}
	if err != nil {
		return nil, nil, fmt.Errorf("write %s: %w", l.file, err)
	}
	l.mu.Lock()
	l.patterns = append(l.patterns, pattern)
	l.mu.Unlock()
	return l.apply(r), func() error { return l.remove(pattern, entry) }, nil
}

// remove deletes the entry that accept wrote, and the file if nothing else is in it.
func (l *ignoreList) remove(pattern, entry string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.Index(l.patterns, pattern); i >= 0 {
		l.patterns = slices.Delete(l.patterns, i, i+1)
	}
	text, err := fileio.ReadText(l.file, maxIgnoreFileBytes)
	if err != nil {
		return err
	}
	i := strings.LastIndex(string(text), entry)
	if i < 0 {
		return fmt.Errorf("%s has changed; remove %s from it manually", l.file, pattern)
	}
	left := string(text[:i]) + string(text[i+len(entry):])
	if left == "" {
		return os.Remove(l.file)
	}
	return os.WriteFile(l.file, []byte(left), 0o644)
}

// apply returns r without the ignored findings and with its verdict recomputed. It does not modify r.
func (l *ignoreList) apply(r *diagnosis.Result) *diagnosis.Result {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.patterns) == 0 {
		return r
	}
	a := &diagnosis.Accepted{}
	if a.AddIgnoreFile(l.file, strings.Join(l.patterns, "\n")) != nil {
		return r // unreachable: accept validated each pattern
	}
	left, before := *r, r.Hidden
	a.Hide(&left)
	h := &left.Hidden
	h.Diagnoses += before.Diagnoses
	h.Signatures += before.Signatures
	h.Unrecognized += before.Unrecognized
	h.Findings = append(h.Findings, before.Findings...)
	for _, f := range before.Files {
		if !slices.Contains(h.Files, f) {
			h.Files = append(h.Files, f)
		}
	}
	rank.Findings(left.Diagnoses)
	left.Reason = assess.Reason(&left)
	left.Verdict = left.Reason.Verdict()
	return &left
}
