package follow

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"

	"zlog/internal/base/textutil"
)

// maxHookStderr limits how much of a failed command's standard error is quoted.
const maxHookStderr = 2 << 10

// Hook is a command that receives an Event as JSON on standard input. It runs without a shell.
type Hook struct {
	argv    []string
	timeout time.Duration
}

// NewHook parses a command line and looks up its executable.
func NewHook(command string, timeout time.Duration) (*Hook, error) {
	argv, err := textutil.SplitCommand(command)
	if err != nil {
		return nil, fmt.Errorf("%q: %w", command, err)
	}
	if argv[0], err = exec.LookPath(argv[0]); err != nil {
		return nil, err
	}
	return &Hook{argv: argv, timeout: timeout}, nil
}

// Run runs the command once. It returns nil only if the command exits with status 0.
func (h *Hook) Run(ctx context.Context, ev Event) error {
	data, err := json.Marshal(ev)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, h.timeout)
	defer cancel()
	var stderr headBuffer
	//nolint:gosec // the operator's command; logs cannot alter it
	cmd := exec.CommandContext(ctx, h.argv[0], h.argv[1:]...)
	cmd.Stdin = bytes.NewReader(append(data, '\n'))
	cmd.Stderr = &stderr
	cmd.WaitDelay = time.Second
	useProcessGroup(cmd)

	switch err := cmd.Run(); {
	case err == nil, errors.Is(err, exec.ErrWaitDelay): // it succeeded, but left a child that holds its stderr
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return fmt.Errorf("timed out after %s", h.timeout)
	case ctx.Err() != nil:
		return errors.New("still running when zlog exited")
	case len(stderr.head) > 0:
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(string(stderr.head)))
	default:
		return err
	}
}

// headBuffer keeps the first maxHookStderr bytes written to it and discards the rest.
type headBuffer struct{ head []byte }

func (b *headBuffer) Write(p []byte) (int, error) {
	b.head = append(b.head, p[:min(maxHookStderr-len(b.head), len(p))]...)
	return len(p), nil
}
