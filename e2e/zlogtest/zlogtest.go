// Package zlogtest runs zlog for the end-to-end tests, and has the helpers that their packages share.
package zlogtest

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"

	"zlog/cmd"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
)

// RootEnv is the environment variable that tells a child zlog process where the project's root is.
const RootEnv = "ZLOG_TEST_ROOT"

// CacheEnv names the temporary directory in which the tests and their child processes share the compiled pack.
const CacheEnv = "ZLOG_TEST_CACHE"

// Pack holds the files that package main embeds.
var Pack fs.FS

// Main runs a package's tests, or acts as zlog if the test binary was started under that name. root is the path from
// the package to the project's root.
func Main(m *testing.M, root string) {
	if strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe") == "zlog" {
		cmd.Exec(projectPack())
	}
	runTests(m, root)
}

// runTests runs the tests from the project's root directory, with the test binary in PATH as zlog.
func runTests(m *testing.M, root string) {
	root, err := filepath.Abs(root)
	if err != nil {
		panic(err)
	}
	cache, err := os.MkdirTemp("", "zlog-test-cache")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(cache)
	self, err := os.Executable()
	if err != nil {
		panic(err)
	}
	compiled, err := builtin.Compile(os.DirFS(root))
	if err := errors.Join(
		err,
		os.WriteFile(filepath.Join(cache, "compiled"), compiled, 0o600),
		os.Symlink(self, filepath.Join(cache, zlogName())),
		os.Setenv("PATH", cache+string(filepath.ListSeparator)+os.Getenv("PATH")),
		os.Setenv(CacheEnv, cache),
		os.Chdir(root),
		os.Setenv(RootEnv, root),
		os.Setenv("XDG_CONFIG_HOME", os.DevNull), // not a directory, so none of the user's rules are found below it
		os.Unsetenv("GOGC"),                      // a child process tunes its garbage collector as it does for a user
	); err != nil {
		panic(err)
	}
	debug.SetGCPercent(400) // fewer collections save CPU time
	Pack = builtin.Shared(projectPack())
	m.Run()
}

func zlogName() string {
	if runtime.GOOS == "windows" {
		return "zlog.exe"
	}
	return "zlog"
}

// projectPack returns the project's rule pack with its compiled form, as a release has it. With builtin.Cached, each of
// hundreds of child processes would read the whole test binary for its checksum.
func projectPack() fs.FS { return generatedPack{os.DirFS(os.Getenv(RootEnv))} }

// generatedPack is a pack whose builtin.CompiledFile was written by this run of the tests.
type generatedPack struct{ fs.FS }

func (p generatedPack) Open(name string) (fs.File, error) {
	if name == builtin.CompiledFile {
		return os.Open(filepath.Join(os.Getenv(CacheEnv), "compiled"))
	}
	return p.FS.Open(name)
}

// Rules returns the built-in rules. Callers must not modify them.
func Rules(t *testing.T) *rules.Set {
	t.Helper()
	set, err := builtin.Load(Pack, nil)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// Run runs zlog in the test's process.
func Run(t *testing.T, stdin string, args ...string) (code int, out, errOut string) {
	t.Helper()
	var o, e bytes.Buffer
	code = cmd.Main(args, strings.NewReader(stdin), &o, &e, Pack)
	return code, o.String(), e.String()
}

// SkipIfShort skips a test that takes more than about a second.
func SkipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow test")
	}
}
