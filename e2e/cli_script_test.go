// Package e2e tests zlog from the command line. It also checks the documentation and the source tree.
//
// A test calls t.Parallel unless it does one of the following:
//   - It changes the environment or the working directory.
//   - It sends a signal or uses a terminal, and so depends on timing.
//   - It writes a program and runs it, or closes a pipe and expects the other end to notice. A process that another test
//     is starting would briefly hold the file open (golang/go#22315).
//   - It picks a free port for a server.
package e2e

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

var updateScripts = flag.Bool("update", false, "rewrite the golden files")

func TestMain(m *testing.M) { zlogtest.Main(m, "..") }

// needsProcess matches a script that gives zlog its own standard input, environment or user configuration.
var needsProcess = regexp.MustCompile(`(?m)^env |stdin .*\n(! )?zlog |\.config|XDG_`)

// TestScript runs the scripts in e2e/testdata/script, in which $LOGS is testdata/logs. A new process costs more than
// most commands, so an ordinary run starts one only for "exec zlog" and in the scripts that need it.
func TestScript(t *testing.T) {
	logs := filepath.Join(os.Getenv(zlogtest.RootEnv), "testdata", "logs")
	scripts := filepath.Join(os.Getenv(zlogtest.RootEnv), "e2e", "testdata", "script")
	zlog := func(ts *testscript.TestScript, wantFailure bool, args []string) {
		var err error
		if testscope.Exhaustive() || needsProcess.MatchString(ts.ReadFile(filepath.Join(scripts, ts.Name()+".txtar"))) {
			err = ts.Exec("zlog", args...)
		} else {
			err = runInScriptDir(ts, args)
		}
		if wantFailure && err == nil {
			ts.Fatalf("unexpected command success")
		} else if !wantFailure {
			ts.Check(err)
		}
	}
	testscript.Run(t, testscript.Params{
		Dir:             scripts,
		Cmds:            map[string]func(*testscript.TestScript, bool, []string){"zlog": zlog},
		UpdateScripts:   *updateScripts,
		ContinueOnError: true,
		Condition: func(name string) (bool, error) {
			if name != "exhaustive" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			return testscope.Exhaustive(), nil
		},
		Setup: func(e *testscript.Env) error {
			e.Setenv("LOGS", logs)
			e.Setenv(zlogtest.CacheEnv, os.Getenv(zlogtest.CacheEnv))
			e.Setenv(zlogtest.RootEnv, os.Getenv(zlogtest.RootEnv))
			e.Setenv("XDG_CONFIG_HOME", filepath.Join(e.WorkDir, ".config")) // ignore the user's own rules
			for _, name := range []string{"NO_COLOR", "CLICOLOR_FORCE", "CLICOLOR"} {
				e.Setenv(name, "")
			}
			return os.MkdirAll(filepath.Join(e.WorkDir, "out"), 0o755)
		},
	})
}

// workingDir guards the working directory, because scripts run in parallel with each other.
var workingDir sync.Mutex

// runInScriptDir runs zlog in the test's process, from a script's directory.
func runInScriptDir(ts *testscript.TestScript, args []string) error {
	workingDir.Lock()
	defer workingDir.Unlock()
	ts.Check(os.Chdir(ts.MkAbs(".")))
	code := cmd.Main(args, strings.NewReader(""), ts.Stdout(), ts.Stderr(), zlogtest.Pack)
	ts.Check(os.Chdir(os.Getenv(zlogtest.RootEnv)))
	if code != 0 {
		return fmt.Errorf("exit status %d", code)
	}
	return nil
}

// putFile writes a file and returns its name.
func putFile(t *testing.T, name, text string) string {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}
