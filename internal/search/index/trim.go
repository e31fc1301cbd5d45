package index

import (
	"maps"
	"slices"
)

// A Tail says how much of the end of each file Trim keeps.
type Tail struct {
	Bytes    int64 // at least this much text
	Records  int   // and this many records,
	MaxBytes int64 // unless they begin further from the end
}

// Trim drops all but the tail of each file, so that logs can be followed forever. Line numbers stay, but IDs change:
// newIDs has that of each remaining record, by its former ID. Nothing else may use the index during the call, and Types
// must not be set.
func (idx *Index) Trim(keep Tail) (newIDs map[uint32]uint32) {
	newIDs = map[uint32]uint32{}
	old := idx.chunks
	idx.chunks = nil
	idx.count = 0
	idx.cache = newEventCache(idx.cache.size)

	for _, f := range idx.files {
		before := *f
		recordAt := func(ordinal int) record {
			return old[before.chunks[ordinal>>chunkBits]].records[ordinal%chunkSize]
		}
		neededLine := f.lines
		for i := max(0, f.count-keep.Records); i < f.count; i++ {
			neededLine = min(neededLine, int(recordAt(i).line))
		}
		f.dropCheckpoints(keep, neededLine)

		f.chunks = nil
		f.count = 0
		f.runStarts = nil
		f.inLineOrder = true
		for i := range before.count {
			if r := recordAt(i); int(r.line) >= f.firstLine {
				f.appendRecord(r)
				newIDs[before.id(i)] = f.id(f.count - 1)
			}
		}

		if f.sourceLines != nil { // such records are in line order
			f.sourceLines = slices.Clone(f.sourceLines[before.count-f.count:])
		}
		maps.DeleteFunc(f.untimed, func(line uint32, _ bool) bool { return int(line) < f.firstLine })
		maps.DeleteFunc(f.long, func(line uint32, _ int) bool { return int(line) < f.firstLine })
	}

	idx.Merge()
	return newIDs
}

// dropCheckpoints moves the start of f to the last checkpoint that leaves the tail, whose records begin at neededLine.
func (f *File) dropCheckpoints(keep Tail, neededLine int) {
	for len(f.checkpoints) > 1 {
		remaining := f.end - f.checkpoints[1]
		isNeeded := remaining < keep.Bytes || f.firstLine+checkpointInterval > neededLine
		if isNeeded && remaining < keep.MaxBytes {
			break
		}
		f.checkpoints = f.checkpoints[1:]
		f.firstLine += checkpointInterval
	}
	f.checkpoints = slices.Clone(f.checkpoints)
}

// Start returns the offset of the first byte that the index may read again.
func (f *File) Start() int64 {
	f.index.mu.RLock()
	defer f.index.mu.RUnlock()
	return f.checkpoints[0]
}

// SkipToEnd marks every record as scanned in the files that b knows. A Bookmark needs that after Trim.
func (b Bookmark) SkipToEnd() {
	for f := range b {
		b[f] = f.count
	}
}
