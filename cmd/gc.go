package cmd

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

const (
	// With the default of 100, loading the rules alone would trigger two collections.
	smallHeapGCPercent = 200
	// Above largeHeap of live data, tripling the heap costs more in memory than it saves in time.
	largeHeapGCPercent = 40
	largeHeap          = 48 << 20
)

// tuneGC makes the garbage collector favor speed while the heap is small, and memory once it is large.
var tuneGC = sync.OnceFunc(adjustGC)

// adjustGC sets the GC percentage for the size of the live heap, and runs again after the next collection.
func adjustGC() {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := smallHeapGCPercent
	if live[0].Value.Uint64() > largeHeap {
		percent = largeHeapGCPercent
	}
	debug.SetGCPercent(percent)
	runtime.AddCleanup(new([64]byte), func(struct{}) { adjustGC() }, struct{}{})
}
