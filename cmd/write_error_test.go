package cmd

import (
	"bytes"
	"strings"
	"syscall"
	"testing"

	"zlog/internal/base/testscope"
)

// Every command must report a full disk in one line. A broken pipe is not an error.
func TestOutput_WriteErrorSetsExitCode(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	const logs = "../testdata/logs/failover"
	commands := []string{"", "--help", "help diagnose", "--version", "version", "completion bash", "__complete d", "rules", "rules list", "rules show failover",
		"rules show raft-peer-added", "rules search raft", "rules coverage", "rules export --to logql raft-append-rejected", "rules trace failover " + logs,
		"diagnose " + logs, "diagnose -o json " + logs, "timeline " + logs, "state --at 1h " + logs, "redact -o - " + logs, "report -o json=- " + logs}

	for _, args := range commands {
		t.Run(args, func(t *testing.T) {
			var errOut bytes.Buffer
			var whole bytes.Buffer
			code := Main(strings.Fields(args), strings.NewReader(""), &whole, &errOut, builtinPack)
			if whole.Len() == 0 {
				t.Fatalf("prints nothing: exit code %d: %s", code, errOut.String())
			}

			before := errOut.String()
			errOut.Reset()
			if got := Main(strings.Fields(args), strings.NewReader(""), failingWriter{syscall.ENOSPC}, &errOut, builtinPack); got != exitError {
				t.Errorf("exit code %d", got)
			}
			if more := strings.TrimPrefix(errOut.String(), before); strings.Count(more, "\n") != 1 || !strings.Contains(more, syscall.ENOSPC.Error()) {
				t.Errorf("stderr = %q; without the write error it is %q", errOut.String(), before)
			}
		})
	}

	var errOut bytes.Buffer
	if code := Main([]string{"--help"}, strings.NewReader(""), failingWriter{syscall.EPIPE}, &errOut, builtinPack); code != exitOK || errOut.Len() > 0 {
		t.Errorf("broken pipe: exit code %d: %s", code, errOut.String())
	}
}
