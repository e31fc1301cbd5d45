package mcpserver

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	"github.com/modelcontextprotocol/go-sdk/mcp"
)

// maxMessageBytes limits one line of input. Arguments are far shorter; see maxArgument.
const maxMessageBytes = 1 << 20

// newTransport returns a transport that responds to a malformed line with an error. The SDK would end the session.
func newTransport(in io.Reader, out io.Writer) mcp.Transport {
	w := &lockedWriter{w: out}
	return &mcp.IOTransport{Reader: io.NopCloser(&messageReader{in: bufio.NewReaderSize(in, maxMessageBytes), out: w}),
		Writer: w}
}

// messageReader passes on the lines of in that are JSON-RPC messages, and writes an error to out for each other line.
type messageReader struct {
	in      *bufio.Reader
	out     io.Writer
	pending []byte
}

func (r *messageReader) Read(p []byte) (int, error) {
	for len(r.pending) == 0 {
		line, err := r.in.ReadSlice('\n')
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = r.in.ReadSlice('\n')
			line = []byte("?") // too long to parse
		}
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			if err != nil {
				return 0, err
			}
			continue
		}

		code, problem := checkMessage(line)
		if code == 0 {
			r.pending = append(bytes.Clone(line), '\n')
			continue
		}
		const response = `{"jsonrpc":"2.0","id":null,"error":{"code":%d,"message":%q}}` + "\n"
		if _, err := fmt.Fprintf(r.out, response, code, problem); err != nil {
			return 0, err
		}
	}

	n := copy(p, r.pending)
	r.pending = r.pending[n:]
	return n, nil
}

// checkMessage returns the JSON-RPC error for a line, or 0 if the line is a message or a batch of messages.
func checkMessage(line []byte) (code int, problem string) {
	if !json.Valid(line) {
		return jsonrpc.CodeParseError, "parse error: send one JSON message of at most 1 MiB per line"
	}
	var batch []json.RawMessage
	if json.Unmarshal(line, &batch) != nil || len(batch) == 0 {
		batch = []json.RawMessage{line}
	}
	for _, message := range batch {
		if _, err := jsonrpc.DecodeMessage(message); err != nil {
			return jsonrpc.CodeInvalidRequest, "invalid request: not a JSON-RPC 2.0 message"
		}
	}
	return 0, ""
}

// lockedWriter keeps concurrent messages apart. Closing it does nothing.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(p)
}

func (*lockedWriter) Close() error { return nil }
