package cmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// unreadInput fails the test if it is read.
type unreadInput struct{ t *testing.T }

func (u unreadInput) Read([]byte) (int, error) {
	u.t.Error("completion read standard input")
	return 0, errors.New("unexpected read")
}

// completionsAt returns what zlog offers at the | in a command line.
func completionsAt(t *testing.T, line string) []string {
	t.Helper()
	before, after, _ := strings.Cut(line, "|")
	t.Setenv("ZLOG_COMPLETE_REST", after)
	var out bytes.Buffer
	Main(append([]string{"__complete"}, strings.Split(before, " ")...), unreadInput{t}, &out, io.Discard, builtinPack)
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	return lines[:len(lines)-1] // without the directive
}

func TestCompletion_NamesFromLogs(t *testing.T) {
	defer func(usual time.Duration) { maxCompletionTime = usual }(maxCompletionTime)
	maxCompletionTime = math.MaxInt64

	const line = `{"level":"warning","func":"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect",` +
		`"msg":"failed to dial fabric","_context":"ch{edge}->u{classic}->i{ziti-sdk-c[0]@ANNA/Xk2p}",` +
		`"error":"service %s has no terminators","time":"2026-03-02T10:00:00.000Z"}` + "\n"
	var log strings.Builder
	for _, service := range []string{"wiki", "payroll", "a$(id)", "a`id`", "a;id", `a\u001b[2J`, "a*", "-rf"} {
		fmt.Fprintf(&log, line, service)
	}
	dir := t.TempDir()
	small, large := filepath.Join(dir, "er1.log"), filepath.Join(dir, "large.log")
	for _, err := range []error{
		os.WriteFile(small, []byte(log.String()), 0o600), os.WriteFile(large, []byte(log.String()), 0o600),
		os.Truncate(large, maxCompletionBytes+1),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}

	tests := map[string]string{
		"dial | SMALL":                       "payroll wiki",
		"dial w| --since 1h 'SMALL' | less":  "wiki",
		"dial SMALL --service p|":            "payroll",
		"dial wiki | SMALL":                  "",
		"dial wiki SMALL --node |":           "ANNA er1",
		"--node e| SMALL":                    "er1",
		"dial | LARGE":                       "",
		"dial | -":                           "",
		"dial | <(cat SMALL) $(echo SMALL) ": "",
		"timeline --node |":                  "",
	}

	for line, want := range tests {
		t.Run(line, func(t *testing.T) {
			got := completionsAt(t, strings.NewReplacer("SMALL", small, "LARGE", large).Replace(line))
			if !slices.Equal(got, strings.Fields(want)) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

// A new version of cobra may reword the line that zlog changes.
func TestCompletion_ScriptsPassTheRestOfTheLine(t *testing.T) {
	t.Parallel()
	for shell, s := range completionScripts {
		var out bytes.Buffer
		Main([]string{"completion", shell}, nil, &out, io.Discard, builtinPack)
		for pair := range slices.Chunk(s.replacements, 2) {
			if !strings.Contains(out.String(), pair[1]) {
				t.Errorf("the script for %s has no %q to replace", shell, pair[0])
			}
		}
	}
}
