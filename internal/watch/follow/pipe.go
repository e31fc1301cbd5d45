package follow

import (
	"context"
	"errors"
	"io"
	"os"
)

// pipeChunk is the result of one read from a pipe.
type pipeChunk struct {
	file *File
	data []byte
	err  error
}

// startPipes starts one goroutine per pipe, because reads block and cannot be multiplexed. A goroutine that is blocked
// in a read is abandoned when ctx is done.
func (f *Follower) startPipes(ctx context.Context) {
	f.openPipes = len(f.opt.Pipes)
	for _, p := range f.opt.Pipes {
		go f.readPipe(ctx, p)
	}
}

func (f *Follower) readPipe(ctx context.Context, p Pipe) {
	source := &File{Name: p.Name, Pipe: true}
	send := func(b []byte, err error) bool {
		select {
		case f.pipes <- pipeChunk{source, b, err}:
			return true
		case <-ctx.Done():
			return false
		}
	}

	in := p.Reader
	if in == nil {
		file, err := os.Open(p.Name)
		if err != nil {
			send(nil, err)
			return
		}
		defer file.Close()
		in = file
	}

	// One buffer fills while the other is in use.
	for buf, next := make([]byte, readSize), make([]byte, readSize); ; buf, next = next, buf {
		n, err := in.Read(buf)
		if !send(buf[:n], err) || err != nil {
			return
		}
	}
}

// deliverChunk passes data, an error or the end of a pipe to the sink.
func (f *Follower) deliverChunk(p pipeChunk) {
	if !p.file.announced {
		p.file.announced = true
		f.sink.Open(p.file)
	}

	if len(p.data) > 0 && !p.file.rejected {
		p.file.Offset += int64(len(p.data))
		if err := f.sink.Data(p.file, p.data); err != nil {
			p.file.rejected = true
			f.reportError(p.file.Name, err)
		}
	}

	if p.err == nil {
		return
	}
	if !errors.Is(p.err, io.EOF) && !p.file.rejected {
		f.reportError(p.file.Name, p.err)
	}

	f.openPipes--
	f.sink.Ended(p.file)
}
