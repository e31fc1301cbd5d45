package cmd

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

const (
	// With the default of 100, loading the rules alone would trigger two collections.
	maxGCPercent = 800
	minGCPercent = 100
	// heapTarget is the size to which the heap may grow between collections, within those percentages.
	heapTarget = 160 << 20
	// minHeap is the size at which the runtime first collects, at a percentage of 100.
	minHeap = 4 << 20
)

// gcPace guards the GC percentage.
var gcPace struct {
	sync.Mutex
	awaitsFirstCycle bool // zlog sets the pace, and nothing has been collected yet
}

// tuneGC makes the garbage collector favor speed while the heap is small, and keep its default pace once it is large.
// It sets the GC percentage for the size of the live heap, and runs again after the next collection.
func tuneGC() {
	gcPace.Lock()
	defer gcPace.Unlock()

	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	gcPace.awaitsFirstCycle = live[0].Value.Uint64() == 0

	percent := int(100*heapTarget/max(1<<20, live[0].Value.Uint64())) - 100
	debug.SetGCPercent(min(max(percent, minGCPercent), maxGCPercent))
	runtime.AddCleanup(new([64]byte), func(struct{}) { tuneGC() }, struct{}{})
}

// postponeFirstGC lets the heap reach heapTarget before its first collection. An earlier one frees little during an
// analysis, because the rules and most of the matches are kept.
func postponeFirstGC() {
	gcPace.Lock()
	defer gcPace.Unlock()
	if gcPace.awaitsFirstCycle {
		debug.SetGCPercent(100 * heapTarget / minHeap)
	}
}
