package loader

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/fileio"
)

const maxIgnoreFileBytes = 8 << 20

// ignoreList holds the patterns accepted during this session. They are written to the ignore file for later runs,
// and given to the analyses that are still to come.
type ignoreList struct {
	file     string
	mu       sync.Mutex
	patterns []string
}

// Accept adds pattern to the ignore file, with reason as a comment, and returns a function that removes it again. Both
// take effect with the next analysis.
func (l *Loader) Accept(pattern, reason string) (undo func() error, err error) {
	return l.ignored.accept(pattern, reason)
}

func (l *ignoreList) accept(pattern, reason string) (undo func() error, err error) {
	if err := (&diagnosis.Accepted{}).AddIgnoreFile(l.file, pattern, nil); err != nil {
		return nil, err
	}

	entry := pattern + "\n"
	reason = strings.Join(strings.Fields(reason), " ")
	if reason != "" {
		entry = "# " + reason + "\n" + entry
	}

	text, err := fileio.ReadText(l.file, maxIgnoreFileBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if len(text) > 0 && text[len(text)-1] != '\n' {
		entry = "\n" + entry
	}

	f, err := os.OpenFile(l.file, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644) //nolint:gosec // meant to be shared
	if err != nil {
		return nil, err
	}
	_, err = f.WriteString(entry)
	if e := f.Close(); err == nil {
		err = e
	}
	if err != nil {
		return nil, fmt.Errorf("write %s: %w", l.file, err)
	}

	l.mu.Lock()
	l.patterns = append(l.patterns, pattern)
	l.mu.Unlock()
	return func() error { return l.remove(pattern, entry) }, nil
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

// addedTo returns a copy of atStartup, which may be nil, that also accepts the patterns in l.
func (l *ignoreList) addedTo(atStartup *diagnosis.Accepted) (*diagnosis.Accepted, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.patterns) == 0 {
		return atStartup, nil
	}
	all := *cmp.Or(atStartup, &diagnosis.Accepted{})
	return &all, all.AddIgnoreFile(l.file, strings.Join(l.patterns, "\n"), nil)
}
