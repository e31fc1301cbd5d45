//go:build unix

package cmd

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"

	"zlog/internal/pipeline/builtin"
)

// TestMCP_RemovesSnapshot needs real signals and a real standard output, so it runs itself again as the server.
func TestMCP_RemovesSnapshot(t *testing.T) {
	const serve = "ZLOG_TEST_SERVE"
	if logs := os.Getenv(serve); logs != "" {
		pack := builtin.Cached(os.DirFS(".."), os.Getenv("XDG_CACHE_HOME"))
		os.Exit(Main([]string{"mcp", logs}, os.Stdin, os.Stdout, os.Stderr, pack))
	}

	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // the servers share one compiled pack
	endings := map[string]os.Signal{"closed output": nil}
	for _, sig := range []os.Signal{syscall.SIGHUP, syscall.SIGINT, syscall.SIGTERM} {
		endings[sig.String()] = sig
	}

	for name, sig := range endings {
		t.Run(name, func(t *testing.T) {
			if sig == syscall.SIGHUP && signal.Ignored(sig) {
				t.Skip("the test runs under nohup")
			}

			temp := t.TempDir()
			c := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestMCP_RemovesSnapshot$")
			c.Env = append(os.Environ(), serve+"=../testdata/dial/billing", "TMPDIR="+temp, "XDG_CONFIG_HOME="+t.TempDir())
			in, err := c.StdinPipe()
			must(t, err)
			out, err := c.StdoutPipe()
			must(t, err)
			must(t, c.Start())

			replies := bufio.NewReader(out)
			send := func(message string) { fmt.Fprintf(in, `{"jsonrpc":"2.0",%s}`+"\n", message) }
			call := func(message string) {
				send(message)
				_, err := replies.ReadString('\n')
				must(t, err)
			}

			call(`"id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}`)
			send(`"method":"notifications/initialized"`)
			call(`"id":2,"method":"tools/call","params":{"name":"diagnose","arguments":{}}`)
			if found, _ := os.ReadDir(temp); len(found) != 1 {
				t.Errorf("want one snapshot, found %v", found)
			}

			if sig != nil {
				must(t, c.Process.Signal(sig))
			} else {
				out.Close()
				send(`"id":3,"method":"tools/list"`)
			}
			c.Wait()

			if left, _ := os.ReadDir(temp); len(left) > 0 {
				t.Errorf("left %v", left)
			}
		})
	}
}
