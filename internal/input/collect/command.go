package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/input/evidence"
)

// Exit statuses with a fixed meaning.
const (
	statusNotFound  = 127 // from a shell: no such command
	statusSSHFailed = 255
)

var (
	errTooLarge = errors.New("output exceeds the size limit")
	errTimeout  = errors.New("timed out")
)

// commandError is the failure of a command.
type commandError struct {
	command string
	status  int // -1 if the command did not exit by itself
	reason  string
	cause   error
}

func (e *commandError) Error() string { return e.reason }
func (e *commandError) Unwrap() error { return e.cause }

// command is a program to run on the local host.
type command struct {
	args []string
	// isRemote is set if the last of args is a command line that ssh runs on a host.
	isRemote bool
	// err is set if that command line cannot be written.
	err error
	// mergeStderr treats standard error as output. Docker replays a container's standard error on its own.
	mergeStderr bool
	// withoutSudo, if set, returns the arguments that replace args if sudo refuses to run the program.
	withoutSudo func() []string
}

// String returns the command as it would be typed into a shell. The path of an SSH control socket is a placeholder,
// because it exists only during the collection and reveals the user's temporary directory.
func (c *command) String() string {
	args := slices.Clone(c.args)
	for i, arg := range args {
		if strings.HasPrefix(arg, controlPathOption) {
			args[i] = controlPathOption + socketPlaceholder
		}
	}

	line, err := textutil.ShellJoin(args)
	if err != nil {
		return fmt.Sprintf("%q", args)
	}
	return line
}

// run executes a command and copies at most limit bytes of its output to w. It returns the end of standard error.
func (c *collector) run(ctx context.Context, cmd *command, w io.Writer, limit int64) (stderr string, err error) {
	stderr, err = c.runOnce(ctx, cmd, w, limit)
	// Merged output would already hold the refusal.
	if err != nil && cmd.withoutSudo != nil && !cmd.mergeStderr && sudoRefusal.MatchString(err.Error()+"\n"+stderr) {
		cmd.args = cmd.withoutSudo()
		cmd.withoutSudo = nil
		return c.runOnce(ctx, cmd, w, limit)
	}
	return stderr, err
}

// sudoRefusal matches the messages of sudo and sudo-rs for a command that they did not run, and those for a host
// without sudo.
var sudoRefusal = regexp.MustCompile(`a password is required|interactive authentication is required|` +
	`is not allowed to (?:execute|run)|is not in the sudoers file|may not run sudo|must have a tty|` +
	`I'm afraid I can't|sudo is not installed|sudo: (?:command )?not found|command not found: sudo`)

func (c *collector) runOnce(ctx context.Context, cmd *command, w io.Writer, limit int64) (stderr string, err error) {
	if cmd.err != nil {
		return "", cmd.err
	}
	if c.plan != nil {
		c.plan(cmd)
		return "", nil
	}

	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	ctx, cancel := c.withTimeout(ctx, cmd)
	defer cancel()

	var messages tailBuffer
	process := exec.CommandContext(ctx, cmd.args[0], cmd.args[1:]...) //nolint:gosec // The commands are fixed.
	process.Stdout = &limitWriter{w: w, left: limit, stop: stop}
	process.Stderr = &messages
	if cmd.mergeStderr {
		both := io.MultiWriter(&messages, process.Stdout)
		process.Stdout, process.Stderr = both, both
	}
	process.WaitDelay = 5 * time.Second // for a descendant that keeps the pipes open, such as an SSH control master
	killWithChildren(process)

	err = process.Run()
	if (err == nil || errors.Is(err, exec.ErrWaitDelay)) && ctx.Err() == nil {
		return string(messages), nil
	}

	failure := &commandError{command: cmd.String(), status: process.ProcessState.ExitCode(), cause: context.Cause(ctx)}
	switch {
	case errors.Is(failure.cause, errTimeout):
		failure.reason = "timed out after " + textutil.Duration(c.Timeout) + "; raise --timeout"
	case failure.cause != nil:
		failure.reason = failure.cause.Error()
	case errors.Is(err, exec.ErrNotFound):
		failure.status = statusNotFound
		failure.reason = cmd.args[0] + " is not installed"
	default:
		failure.reason = lastStderrLine(string(messages))
		if failure.reason == "" {
			failure.reason = err.Error()
		}
	}
	return string(messages), failure
}

// output executes a command and returns its output, which stays in memory.
func (c *collector) output(ctx context.Context, cmd *command, limit int64) ([]byte, error) {
	var out bytes.Buffer
	_, err := c.run(ctx, cmd, &out, limit)
	return out.Bytes(), err
}

// limitWriter stops the command that writes to it when the limit is reached or a write fails.
type limitWriter struct {
	w    io.Writer
	left int64
	stop context.CancelCauseFunc
}

func (l *limitWriter) Write(p []byte) (int, error) {
	n, err := l.w.Write(p[:min(int64(len(p)), l.left)])
	l.left -= int64(n)
	if err == nil && n < len(p) {
		err = errTooLarge
	}

	if err != nil {
		l.stop(err)
	}
	return n, err
}

// tailBuffer keeps the last few kilobytes written to it.
type tailBuffer []byte

func (t *tailBuffer) Write(p []byte) (int, error) {
	const size = 4 << 10
	*t = append(*t, p[max(0, len(p)-size):]...)
	*t = (*t)[max(0, len(*t)-size):]
	return len(p), nil
}

// kubectlExitLine matches what kubectl exec prints after the message of a program that failed.
var kubectlExitLine = regexp.MustCompile(`\ncommand terminated with exit code \d+$`)

// lastStderrLine returns the last line that a program wrote to standard error, safe to print and to store.
func lastStderrLine(stderr string) string {
	stderr = strings.TrimSpace(kubectlExitLine.ReplaceAllString(strings.TrimSpace(stderr), ""))
	return printable(strings.TrimSpace(stderr[strings.LastIndexByte(stderr, '\n')+1:]))
}

// printable makes text from a host or a cluster safe to print and to store.
func printable(text string) string {
	return textutil.Clip(textutil.Escape(evidence.TruncateAtSecret(text)), 200)
}

func exitStatus(err error) int {
	if failure, ok := errors.AsType[*commandError](err); ok {
		return failure.status
	}
	return 0
}

var (
	deniedMessage = regexp.MustCompile(
		`(?i)permission denied($|[^(]{2})|not permitted|insufficient permissions|not seeing messages`)
	missingCommand = regexp.MustCompile(`(?i)command not found|executable file not found`)
)

// isDenied reports whether a command lacked privileges. An SSH authentication failure does not count.
func isDenied(err error) bool {
	return exitStatus(err) != statusSSHFailed && deniedMessage.MatchString(err.Error())
}

func isNotInstalled(err error) bool {
	return err != nil && (exitStatus(err) == statusNotFound || missingCommand.MatchString(err.Error()))
}

func isMissingFile(err error) bool {
	return err != nil && strings.Contains(err.Error(), "No such file")
}

func inMemory(data []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
}

func formatSize(n int64) string {
	if n < 1e6 {
		return fmt.Sprintf("%d KB", (n+999)/1000)
	}
	return fmt.Sprintf("%.1f MB", float64(n)/1e6)
}
