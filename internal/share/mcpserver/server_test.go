package mcpserver

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/parser"
)

// serve starts a server and connects a client to it. Both are stopped when the test ends.
func serve(t *testing.T, opts Options) *mcp.ClientSession {
	t.Helper()
	serverIn, clientOut := io.Pipe()
	clientIn, serverOut := io.Pipe()
	done := make(chan error)
	go func() { done <- Serve(context.Background(), serverIn, serverOut, opts) }()
	client := mcp.NewClient(&mcp.Implementation{Name: "test", Version: "1"}, nil)
	session, err := client.Connect(t.Context(), &mcp.IOTransport{Reader: clientIn, Writer: clientOut}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = session.Close()
		<-done
	})
	return session
}

func TestServe_CancellationReachesRunningWork(t *testing.T) {
	started, stopped := make(chan struct{}), make(chan struct{})
	session := serve(t, Options{
		Snapshot: func(ctx context.Context, _ string) (*diagnosis.Result, error) {
			<-ctx.Done() // loading lasts until the client disconnects
			return nil, ctx.Err()
		},
		Query: func(ctx context.Context, _ ...string) ([]byte, error) {
			close(started)
			<-ctx.Done()
			close(stopped)
			return nil, ctx.Err()
		},
	})
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-started
		cancel()
	}()
	_, err := session.CallTool(ctx, &mcp.CallToolParams{Name: "show_rule", Arguments: ruleArgs{ID: "x"}})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want context.Canceled", err)
	}
	<-stopped
}

func TestDiagnose_LogThatDisappearedIsNotHealthy(t *testing.T) {
	set, err := builtin.Load(os.DirFS("../../.."), nil)
	if err != nil {
		t.Fatal(err)
	}
	const problem = "ctrl4.log: no such file or directory"
	session := serve(t, Options{
		Analyzer: &analysis.Analyzer{Rules: set, Limits: parser.DefaultLimits()},
		Snapshot: func(_ context.Context, dir string) (*diagnosis.Result, error) {
			if err := os.CopyFS(dir, os.DirFS("../../../testdata/logs/healthy-join")); err != nil {
				return nil, err
			}
			original := &diagnosis.Result{
				Verdict: diagnosis.NotAssessable,
				Sources: []diagnosis.Source{{Name: "ctrl4.log", Error: "open " + problem}},
			}
			return original, os.Remove(filepath.Join(dir, "expect.json"))
		},
	})
	res, err := session.CallTool(t.Context(), &mcp.CallToolParams{Name: "diagnose"})
	if err != nil {
		t.Fatal(err)
	}
	text := res.Content[0].(*mcp.TextContent).Text
	if !strings.Contains(text, `"verdict":"not-assessable"`) || !strings.Contains(text, problem) {
		t.Errorf("result: %s", text)
	}
}

func TestMessageReader_AnswersMalformedLines(t *testing.T) {
	const ping = `{"jsonrpc":"2.0","id":1,"method":"ping"}` + "\n"
	var responses strings.Builder
	input := "{oops\n\n" + ping + "[]\n" + strings.Repeat("x", 2*maxMessageBytes) + "\n" + ping
	passed, err := io.ReadAll(newTransport(strings.NewReader(input), &responses).(*mcp.IOTransport).Reader)
	if err != nil || string(passed) != ping+ping {
		t.Errorf("passed on %q, %v", passed, err)
	}
	if got := responses.String(); strings.Count(got, "-32700") != 2 || strings.Count(got, "-32600") != 1 {
		t.Errorf("responses: %s", got)
	}
}
