package cmd

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// With the default of 100, loading the rules alone would trigger two collections.
	maxGCPercent = 800
	minGCPercent = 100
	// heapTarget is the size to which the heap may grow between collections, within those percentages.
	heapTarget = 160 << 20
)

// tuneGC makes the garbage collector favor speed while the heap is small, and keep its default pace once it is large.
// It sets the GC percentage for the size of the live heap, and runs again after the next collection.
func tuneGC() {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := int(100*heapTarget/max(1<<20, live[0].Value.Uint64())) - 100
	debug.SetGCPercent(min(max(percent, minGCPercent), maxGCPercent))
	runtime.AddCleanup(new([64]byte), func(struct{}) { tuneGC() }, struct{}{})
}
