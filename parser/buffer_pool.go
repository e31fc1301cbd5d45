package parser

import (
	"bufio"
	"io"
	"sync"
)

// Buffers are pooled to avoid allocating for every file.
var (
	peekReaderPool = sync.Pool{New: func() any { return bufio.NewReaderSize(nil, 2*headBytes) }}
	bufferPool     = sync.Pool{New: func() any { return new([]byte) }}
	blockPool      = sync.Pool{New: func() any { return new(block) }}
	scannerPool    = sync.Pool{New: func() any { return new(scannerSet) }}
)

// scannerSet holds a JSON scanner for each nesting level of a document, and one for records.
type scannerSet [maxDocumentDepth + 3]jsonScanner

// getPeekReader returns a pooled reader that can peek at the first 2*headBytes of r. Release it with putPeekReader.
func getPeekReader(r io.Reader) *bufio.Reader {
	b := peekReaderPool.Get().(*bufio.Reader)
	b.Reset(r)
	return b
}

func putPeekReader(b *bufio.Reader) {
	b.Reset(nil)
	peekReaderPool.Put(b)
}

// getBuffer returns a pooled buffer of at least blockSize bytes. Release it with putBuffer.
func getBuffer() []byte {
	if b := *bufferPool.Get().(*[]byte); len(b) >= blockSize {
		return b
	}
	return make([]byte, blockSize)
}

func putBuffer(b []byte) {
	if b != nil && len(b) <= 2*blockSize {
		bufferPool.Put(&b)
	}
}

// getBlock returns an empty block with pooled room for its marks and lines. Release it with putBlock.
func getBlock() block { return *blockPool.Get().(*block) }

func putBlock(b *block) { blockPool.Put(&block{marks: b.marks[:0], lines: b.lines[:0]}) }
