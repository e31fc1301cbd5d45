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

	full := make(chan block, readAheadBlocks)
	empty := make(chan block, readAheadBlocks)
	for range readAheadBlocks - 1 {
		empty <- getBlock()
	}
	l.onBlock = func() {
		if len(full) > 0 { // the caller is behind, so filter the block here
			l.current.filterAndIndex(l, &l.classifier)
		}
		blk := <-empty
		if blk.buf == nil {
			blk.buf = getBuffer()
		}
		full <- l.current
		l.buf = blk.buf
		l.current = blk
	}

	var err error
	var reader panics.Group
	reader.Go(func() {
		defer close(full)
		err = l.run(ctx)
	})

	queue := newEventQueue(l.assembler.emit, l.assembler.reuseBuffers)
	l.assembler.emit = queue.add
	defer func() {
		l.assembler.emit = queue.emit
		queue.close()
	}()

	var stamps classifier
	for blk := range full {
		if !blk.scanned {
			blk.filterAndIndex(l, &stamps)
		}
		l.deliverBlock(&blk)
		queue.flush()
		empty <- blk
	}

	reader.Wait()
	for len(empty) > 0 {
		blk := <-empty
		putBuffer(blk.buf)
		putBlock(&blk)
	}
	return err
}
