package parser

import (
	"bufio"
	"bytes"
	"io"

	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
)

// maxStackSampleBytes is how much of a stack sample is searched for a known bug. That is some 50,000 goroutines.
const maxStackSampleBytes = 64 << 20

// isStackSample reports whether a file of a kind that is otherwise unused holds the goroutines of a running process, as
// "ziti agent stack" prints them.
func isStackSample(kind evidence.Kind, head []byte) bool {
	first, _, _ := bytes.Cut(bytes.TrimSpace(ToUTF8(head)), []byte("\n"))
	return kind == evidence.KindStackSample || kind.IsUnused() && isGoroutineHeader(first)
}

// showsKnownBug reports whether a stack sample has a known bug, a leak or a hang and so must be read as a log, and
// returns the reader to continue with. Any other sample is no sign of a problem, although it looks like a crash.
// ReadRaw cannot tell, so it returns them all.
func (sr *sourceReader) showsKnownBug(name string, r *bufio.Reader) (bool, *bufio.Reader) {
	if sr.tap != nil || sr.opt.IsKnownBug == nil {
		return sr.tap != nil, r
	}
	var seen bytes.Buffer
	known := false
	trial := sourceReader{
		ctx: sr.ctx, root: name, opt: Options{Limits: sr.opt.Limits, Silence: sr.opt.Silence},
		emit: func(e *event.Event) { known = known || showsLeakOrHang(e) || sr.opt.IsKnownBug(e) },
	}
	head, _ := r.Peek(headBytes)
	trial.raw.r = io.TeeReader(io.LimitReader(r, maxStackSampleBytes), &seen)
	trial.longHead = bytes.Clone(head)
	trial.readLog(name, &trial.raw, trial.longHead)
	return known, bufio.NewReaderSize(io.MultiReader(&seen, r), 2*headBytes)
}
