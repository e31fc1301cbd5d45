package parser

import (
	"sync"

	"zlog/internal/data/event"
)

// Owners decides which writers in an input are OpenZiti's. The line that shows it may be a writer's last, or be in
// another file, so the first reading is provisional; see Settle. Sources may be read concurrently.
type Owners struct {
	// Wants reports whether a line of another program counts nevertheless. It may be nil, and may be called
	// concurrently.
	Wants func(*event.Event) bool

	mu      sync.Mutex
	seen    []*writer
	settled map[writerKey]ownership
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
func (o *Owners) Settle() (changed bool) {
	o.settled = map[writerKey]ownership{}
	hasZitiLog := false
	for _, w := range o.seen {
		if w.owner == ownedByZiti {
			o.settled[w.writerKey] = ownedByZiti
			hasZitiLog = hasZitiLog || w.hasRecords
		}
	}
	for _, w := range o.seen {
		switch {
		case o.settled[w.writerKey] == ownedByZiti:
			changed = changed || w.ignored > 0
		case hasZitiLog && w.isOtherIfUnproven():
			o.settled[w.writerKey] = ownedByOther
			changed = changed || w.assumed > 0
		}
	}
	return changed
}

// LacksZiti reports whether all records up to Settle came from named programs that show no sign of OpenZiti.
func (o *Owners) LacksZiti() (lacks bool) {
	for _, w := range o.seen {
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
	// Many pods have a container named "controller", so a container counts by the name of its pod or service.
	name := w.name
	if w.kind == containerWriter {
		name = w.place
	}
	if isRoleName(name) {
		return false
	}
	if w.kind != fileWriter || w.isCommon {
		return true
	}
	return w.records > maxPastedRecords && w.records*2 > w.assumed
}

// add registers the writers of a source that has been read.
func (o *Owners) add(writers map[writerKey]*writer) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, w := range writers {
		if o.settled == nil {
			o.seen = append(o.seen, w)
		}
	}
}
