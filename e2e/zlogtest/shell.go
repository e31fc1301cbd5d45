package zlogtest

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/interp"
	"mvdan.cc/sh/v3/syntax"
)

// ShellCalls returns the sorted argument lists of the programs that a POSIX shell would run for a command. It runs
// nothing and opens no files. variable looks up shell variables, and args are $0, $1 and so on.
func ShellCalls(t *testing.T, command string, variable func(string) string, args ...string) [][]string {
	t.Helper()
	script, err := syntax.NewParser(syntax.Variant(syntax.LangPOSIX)).Parse(strings.NewReader(command), "")
	if err != nil {
		t.Errorf("%s: %v", command, err)
		return nil
	}
	var lock sync.Mutex
	var out [][]string
	runner, err := interp.New(
		interp.Env(expand.FuncEnviron(variable)),
		interp.StdIO(nil, io.Discard, io.Discard),
		interp.Params(append([]string{"--"}, args[min(1, len(args)):]...)...),
		interp.CallHandler(func(_ context.Context, call []string) ([]string, error) {
			lock.Lock()
			defer lock.Unlock()
			out = append(out, call)
			if i := slices.Index(call, "sh"); i >= 0 && len(call) > i+2 && call[i+1] == "-c" {
				out = append(out, ShellCalls(t, call[i+2], variable, call[i+3:]...)...)
			}
			return []string{"true"}, nil
		}),
		interp.OpenHandler(func(context.Context, string, int, os.FileMode) (io.ReadWriteCloser, error) {
			return NullFile{}, nil
		}),
	)
	if err != nil {
		t.Fatal(err)
	}
	if err := runner.Run(context.Background(), script); err != nil && !errors.As(err, new(interp.ExitStatus)) {
		t.Errorf("%s: %v", command, err)
	}
	slices.SortStableFunc(out, slices.Compare) // the stages of a pipeline run concurrently
	return out
}

// AllSet is a lookup function in which every variable has a value.
func AllSet(string) string { return "set" }

// NullFile behaves like /dev/null.
type NullFile struct{}

// Read returns io.EOF.
func (NullFile) Read([]byte) (int, error) { return 0, io.EOF }

// Write discards b.
func (NullFile) Write(b []byte) (int, error) { return len(b), nil }

// Close does nothing.
func (NullFile) Close() error { return nil }
