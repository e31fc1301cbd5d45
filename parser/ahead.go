package parser

import "context"

// readAheadBlocks is the number of blocks in circulation when reading ahead: one being filled, one being parsed, and
// some queued, so that an expensive block does not stall the other goroutine.
const blocksAhead = 4

// readAll processes the input to its end. If ahead is set, a separate goroutine reads and decompresses it. Each block
// is filtered and split into lines by whichever goroutine is less busy.
//
//	goroutine   read ─┬─► filter ─► lines ─┬─► full ─┬────────────────────┬─► records ─► emit   caller
//	              ▲   └────────────────────┘         └─► filter ─► lines ─┘         │
//	              └────────────────────────── empty ◄───────────────────────────────┘
//
// Blocks are processed in the order in which they were read, so the result does not depend on ahead.
func (l *lineReader) all(ctx context.Context, ahead bool) error {
	defer func() { giveBack(l.buf) }()
	if !ahead || l.fill(ctx) { // an input of one block needs no second goroutine
		l.give = func() {
			l.now.take(l, &l.stamps)
			l.hand(&l.now)
		}
		return l.run(ctx)
	}
	full, empty := make(chan block, blocksAhead), make(chan block, blocksAhead)
	for range blocksAhead - 1 {
		empty <- block{}
	}
	l.give = func() {
		if len(full) > 0 { // the caller is behind, so filter the block here
			l.now.take(l, &l.stamps)
		}
		b := <-empty
		if b.buf == nil {
			b.buf = roomFor(blockSize)
		}
		full <- l.now
		l.buf, l.now = b.buf, b
	}
	var err error
	go func() {
		defer close(full)
		err = l.run(ctx)
	}()
	var stamps secondCache
	for b := range full {
		if !b.taken {
			b.take(l, &stamps)
		}
		l.hand(&b)
		empty <- b
	}
	for len(empty) > 0 {
		giveBack((<-empty).buf)
	}
	return err
}
