package cmd

import (
	"bytes"
	"io"
	"os"
	"strings"
	"testing"
)

// zlog runs a command line in process and returns its output and exit code.
func zlog(t testing.TB, stdin string, args ...string) (out, errOut string, code int) {
	t.Helper()
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	var o, e bytes.Buffer
	var in io.Reader = strings.NewReader(stdin)
	code = Main(args, in, &o, &e, os.DirFS(".."))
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
