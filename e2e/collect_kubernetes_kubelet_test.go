//go:build unix

package e2e

import (
	"crypto/sha1"
	"encoding/base64"
	"encoding/binary"
	"io"
	"net/http"
	"strings"
	"sync"
)

// mockKubelet answers the requests for logs and commands that the API server forwards to a node.
type mockKubelet struct {
	mu         sync.Mutex
	containers map[string]*mockContainer // by NAMESPACE/POD/CONTAINER
}

// mockContainer is what a container has logged and can run. Each line of a log starts with its timestamp.
type mockContainer struct {
	// log is that of the latest run. While a container waits to restart, the kubelet returns it as previousLog too.
	log, previousLog string
	files            map[string]string // by path, for cat and sed
	commands         map[string]string // the output of other commands, by their arguments
}

func (k *mockKubelet) add(namespace, pod, name string, c *mockContainer) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.containers[namespace+"/"+pod+"/"+name] = c
}

func (k *mockKubelet) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	verb, name, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	k.mu.Lock()
	c := k.containers[name]
	k.mu.Unlock()
	switch {
	case c == nil:
		http.Error(w, "container "+name+" is waiting to start", http.StatusBadRequest)
	case verb == "exec":
		c.exec(w, r)
	case r.URL.Query().Get("previous") == "true":
		_, _ = io.WriteString(w, c.previousLog)
	default:
		_, _ = io.WriteString(w, c.log)
	}
}

// exec speaks v5.channel.k8s.io, in which the first byte of each WebSocket message is its channel.
func (c *mockContainer) exec(w http.ResponseWriter, r *http.Request) {
	const stdout, stderr, status = 1, 2, 3
	args := r.URL.Query()["command"]
	output, ok := c.commands[strings.Join(args, " ")]
	failure := "no processes found matching filter\n"
	if file := args[len(args)-1]; args[0] == "cat" || args[0] == "sed" {
		output, ok = c.files[file]
		failure = args[0] + ": " + file + ": No such file or directory\n"
	}
	conn, stream, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer conn.Close()
	accept := sha1.Sum([]byte(r.Header.Get("Sec-WebSocket-Key") + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")) // RFC 6455
	_, _ = stream.WriteString("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
		"Sec-WebSocket-Protocol: v5.channel.k8s.io\r\n" +
		"Sec-WebSocket-Accept: " + base64.StdEncoding.EncodeToString(accept[:]) + "\r\n\r\n")
	send := func(channel byte, text string) {
		header := []byte{0x82, byte(len(text) + 1)}
		if len(text)+1 > 125 {
			header = binary.BigEndian.AppendUint16([]byte{0x82, 126}, uint16(len(text)+1))
		}
		_, _ = stream.Write(append(append(header, channel), text...))
	}
	if ok {
		send(stdout, output)
		send(status, `{"status":"Success"}`)
	} else {
		send(stderr, failure)
		send(status, `{"status":"Failure","reason":"NonZeroExitCode",`+
			`"details":{"causes":[{"reason":"ExitCode","message":"1"}]}}`)
	}
	_, _ = stream.Write([]byte{0x88, 2, 0x03, 0xe8}) // close normally
	_ = stream.Flush()
	_, _ = io.Copy(io.Discard, stream) // until kubectl has read everything and disconnects
}
