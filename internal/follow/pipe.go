package follow

import (
	"context"
	"errors"
	"io"
	"os"
)

// pipeChunk is the result of one read from a pipe.
type piece struct {
	f   *File
	p   []byte
	err error
}

// startPipes starts one goroutine per pipe, because reads block and cannot be multiplexed. A goroutine that is blocked
// in a read is abandoned when ctx is done.
func (f *Follower) startPipes(ctx context.Context) {
	f.open = len(f.opt.Pipes)
	for _, p := range f.opt.Pipes {
		go f.pump(ctx, p)
	}
}

func (f *Follower) pump(ctx context.Context, p Pipe) {
	x := &File{Name: p.Name, Pipe: true}
	send := func(b []byte, err error) bool {
		select {
		case f.pipes <- piece{x, b, err}:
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
	// one buffer fills while the other is in use
	for buf, next := make([]byte, readSize), make([]byte, readSize); ; buf, next = next, buf {
		n, err := in.Read(buf)
		if !send(buf[:n], err) || err != nil {
			return
		}
	}
}

// deliverChunk passes data, an error or the end of a pipe to the sink.
func (f *Follower) take(p piece) {
	if !p.f.told {
		p.f.told = true
		f.sink.Open(p.f)
	}
	if len(p.p) > 0 && !p.f.dead {
		p.f.At += int64(len(p.p))
		if err := f.sink.Data(p.f, p.p); err != nil {
			p.f.dead = true
			f.say(p.f.Name, err)
		}
	}
	if p.err == nil {
		return
	}
	if !errors.Is(p.err, io.EOF) && !p.f.dead {
		f.say(p.f.Name, p.err)
	}
	f.open--
	f.sink.Ended(p.f)
}
