package cmd

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"zlog/internal/pipeline/builtin"
)

// builtinPack holds the files that package main embeds. Its path is absolute, because some tests change directory.
var builtinPack = func() fs.FS {
	root, err := filepath.Abs("..")
	if err != nil {
		panic(err)
	}
	return builtin.Shared(os.DirFS(root))
}()

// TestMain sets up the process once, so that tests can run in parallel. A test calls t.Parallel unless it changes the
// environment, the working directory or GOMAXPROCS, counts goroutines, sends a signal or depends on a timeout.
func TestMain(m *testing.M) {
	// The null device is not a directory, so none of the user's rules are found below it.
	// Without GOGC, a child process tunes its garbage collector as it does for a user.
	if err := errors.Join(os.Setenv("XDG_CONFIG_HOME", os.DevNull), os.Unsetenv("GOGC")); err != nil {
		panic(err)
	}
	debug.SetGCPercent(400) // fewer collections save CPU time
	m.Run()
}

// zlog runs a command line in process and returns its output and exit code.
func zlog(t testing.TB, stdin string, args ...string) (out, errOut string, code int) {
	t.Helper()
	var o, e bytes.Buffer
	var in io.Reader = strings.NewReader(stdin)
	code = Main(args, in, &o, &e, builtinPack)
	return o.String(), e.String(), code
}

// must ends the test if err is not nil.
func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("skipping slow test in short mode")
	}
}
