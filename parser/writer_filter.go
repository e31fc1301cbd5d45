package parser

import (
	"slices"
	"sync"

	"zlog/internal/data/event"
)

// WriterFilter decides which writers in an input are OpenZiti's. The line that shows it may be a writer's last, or be
// in another file, so the first reading is provisional; see Settle. Sources may be read concurrently.
type WriterFilter struct {
	// Wants reports whether a record of another program counts nevertheless. It may be nil, and may be called
	// concurrently.
	Wants func(*event.Event) bool
	// NewSignReader returns a function that tells what the rules make of a record in one source. It may be nil.
	NewSignReader func() func(*event.Event) event.Sign
	// Expected lists the files, containers and pods that count unless they are a common program's.
	Expected []string

	mu      sync.Mutex
	seen    []*writer
	settled map[writerKey]ownership
	common  map[writerKey]bool // the writers whose names or lines show a common program
}

// AllWriters returns a filter that ignores no line, for a reader that applies only the user's signatures.
func AllWriters() *WriterFilter {
	return &WriterFilter{Wants: func(*event.Event) bool { return true }}
}

// ownership says whose a writer is.
type ownership uint8

const (
	undecided ownership = iota
	ownedByZiti
	ownedByOther
)

// maxPastedRecords is how many records a file may have and still be taken for a paste, which need not name OpenZiti.
const maxPastedRecords = 20

// Settle decides about every writer that has been read, and reports whether any of their lines were treated otherwise.
// If so, the input should be read again. No source may be read during the call.
func (f *WriterFilter) Settle() (changed bool) {
	f.common = map[writerKey]bool{}
	for _, w := range f.seen {
		f.common[w.writerKey] = f.common[w.writerKey] || w.isCommon
	}

	f.settled = map[writerKey]ownership{}
	hasZitiLog := false
	for _, w := range f.seen {
		w.isCommon = f.common[w.writerKey]
		if w.owner == ownedByZiti || w.isChosenSDKLog() {
			f.settled[w.writerKey] = ownedByZiti
		}
		hasZitiLog = hasZitiLog || w.owner == ownedByZiti && w.hasRecords
	}

	for _, w := range f.seen {
		switch {
		case f.settled[w.writerKey] == ownedByZiti:
			changed = changed || w.ignored > 0
		case hasZitiLog && w.isOtherIfUnproven():
			f.settled[w.writerKey] = ownedByOther
			changed = changed || w.assumed > 0
		}
	}
	return changed
}

// LacksZiti reports whether all records up to Settle came from named programs that show no sign of OpenZiti.
func (f *WriterFilter) LacksZiti() (lacks bool) {
	for _, w := range f.seen {
		if !w.hasRecords {
			continue
		}
		if w.owner == ownedByZiti || w.kind == fileWriter && !w.isCommon {
			return false
		}
		lacks = true
	}
	return lacks
}

// isOtherIfUnproven reports whether w is another program, given that none of its lines shows OpenZiti. A file that was
// not understood may be OpenZiti's, and so may a paste.
func (w *writer) isOtherIfUnproven() bool {
	if w.hasRoleName() {
		return false
	}
	if w.kind != fileWriter || w.isCommon {
		return true
	}
	return w.records > maxPastedRecords && w.records*2 > w.assumed
}

// isChosenSDKLog reports whether the user named the file of w, and it has an error that the Go SDK logs. The name alone
// is not enough, because a shell's glob names the logs of all programs.
func (w *writer) isChosenSDKLog() bool { return w.isChosen && !w.isCommon && w.failures.ofSDK > 0 }

// expects reports whether Expected names w. o may be nil.
func (f *WriterFilter) expects(w *writer) bool {
	if f == nil || w.isCommon {
		return false
	}
	return slices.ContainsFunc(f.Expected, func(name string) bool {
		_, stem := logStem(name)
		isItsFile := w.kind == fileWriter && w.name == stem
		isItsContainer := w.kind == containerWriter && w.place == name
		return isItsFile || isItsContainer
	})
}

// add registers the writers of a source that has been read.
func (f *WriterFilter) add(writers map[writerKey]*writer) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, w := range writers {
		if f.settled == nil {
			f.seen = append(f.seen, w)
		}
	}
}
