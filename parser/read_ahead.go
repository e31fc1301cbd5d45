package parser

import (
	"context"

	"zlog/internal/base/panics"
)

// readAheadBlocks is the number of blocks in circulation when reading ahead: one being filled, one being parsed, and
// some queued, so that an expensive block does not stall the other goroutine.
const readAheadBlocks = 4

// readAll processes the input to its end. If ahead is set, a separate goroutine reads and decompresses it. Each block
// is filtered and split into lines by whichever goroutine is less busy, and an eventQueue emits the events.
//
//	goroutine   read ─┬─► filter ─► lines ─┬─► full ─┬────────────────────┬─► records ─► queue  caller
//	              ▲   └────────────────────┘         └─► filter ─► lines ─┘         │
//	              └────────────────────────── empty ◄───────────────────────────────┘
//
// Blocks are processed in the order in which they were read, so the result does not depend on ahead.
func (l *lineReader) readAll(ctx context.Context, ahead bool) error {
	l.current = getBlock()
	defer putBlock(&l.current)
	defer func() { putBuffer(l.buf) }()
	if !ahead || l.prefill(ctx) { // an input of one block needs no second goroutine
		l.onBlock = func() {
			l.current.filterAndIndex(l, &l.classifier)
			l.deliverBlock(&l.current)
		}
		return l.run(ctx)
	}
	full, empty := make(chan block, readAheadBlocks), make(chan block, readAheadBlocks)
	for range readAheadBlocks - 1 {
		empty <- getBlock()
	}
	l.onBlock = func() {
		if len(full) > 0 { // the caller is behind, so filter the block here
			l.current.filterAndIndex(l, &l.classifier)
		}
		b := <-empty
		if b.buf == nil {
			b.buf = getBuffer()
		}
		full <- l.current
		l.buf, l.current = b.buf, b
	}
	var err error
	var reader panics.Group
	reader.Go(func() {
		defer close(full)
		err = l.run(ctx)
	})
	queue := newEventQueue(l.assembler.emit, l.assembler.reuseBuffers)
	l.assembler.emit = queue.add
	defer func() { l.assembler.emit = queue.emit; queue.close() }()
	var stamps classifier
	for b := range full {
		if !b.scanned {
			b.filterAndIndex(l, &stamps)
		}
		l.deliverBlock(&b)
		queue.flush()
		empty <- b
	}
	reader.Wait()
	for len(empty) > 0 {
		b := <-empty
		putBuffer(b.buf)
		putBlock(&b)
	}
	return err
}
