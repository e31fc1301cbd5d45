package parser

import (
	"bufio"
	"io"
	"sync"
)

// Buffers are pooled to avoid allocating for every file.
var (
	peekers = sync.Pool{New: func() any { return bufio.NewReaderSize(nil, 2*headBytes) }}
	rooms   = sync.Pool{New: func() any { return new([]byte) }}
	readers = sync.Pool{New: func() any { return new(objectReaders) }}
)

// scannerSet holds a JSON scanner for each nesting level of a document, and one for records.
type objectReaders [documentDepth + 3]objectReader

// getPeekReader returns a pooled reader that can peek at the first 2*headBytes of r. Release it with putPeekReader.
func peeker(r io.Reader) *bufio.Reader {
	b := peekers.Get().(*bufio.Reader)
	b.Reset(r)
	return b
}

func done(b *bufio.Reader) {
	b.Reset(nil)
	peekers.Put(b)
}

// getBuffer returns a pooled buffer of at least n bytes. Release it with putBuffer.
func roomFor(n int) []byte {
	if b := *rooms.Get().(*[]byte); len(b) >= n {
		return b
	}
	return make([]byte, n)
}

func giveBack(b []byte) {
	if b != nil && len(b) <= 2*blockSize {
		rooms.Put(&b)
	}
}
