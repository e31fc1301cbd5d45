package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"

	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/input/fileio"
	"zlog/parser"
)

// logSource is a log of an instance.
type logSource struct {
	name, what string
	required   bool // the instance cannot be assessed without it
	isFile     bool // the user named it, so it may be anything
	// command returns the command that prints the time window or, if lines is positive, that many of the latest lines.
	command func(lines int) *command
	// convertText, if set, rewrites a log that has no OpenZiti records.
	convertText func([]byte) []byte
}

// logContent describes a log that was collected.
type logContent struct {
	lines   bool
	records bool   // it has lines of an OpenZiti program, not only those of systemd or a script
	program string // controller, router or tunneler, if the records show it
}

// inspectedBytes is how much of a log decides its logContent.
const inspectedBytes = 4 << 20

// collectLog stores a log, unless it is empty. If the command fails midway, the lines so far are kept.
func (in *instance) collectLog(ctx context.Context, source logSource) (logContent, error) {
	cmd := source.command(0)
	data, lines, err := in.spool(ctx, cmd)
	if errors.Is(err, errTooLarge) {
		// The latest lines matter most, so fetch as many of those as are likely to fit.
		cmd = source.command(max(lines*9/10, 1))
		if data, _, err = in.spool(ctx, cmd); err == nil || errors.Is(err, errTooLarge) {
			in.recordMissed(ctx, evidence.CollectionFailure{
				Target: in.dir, What: "all of " + source.what, Command: cmd.String(), Required: true,
				Reason: "it exceeds " + formatSize(in.MaxLogBytes) +
					", so only the latest lines were kept; raise --max-log",
			})
			err = nil
		}
	}

	isEmpty := data == nil || data.Size() == 0 || isEmptyJournal(data)
	// After a failure, one line of merged output is the error message.
	isOnlyError := err != nil && cmd.mergeStderr && lines <= 1
	if isEmpty || isOnlyError {
		return logContent{}, err
	}

	head, _ := io.ReadAll(io.NewSectionReader(data, 0, inspectedBytes))
	if reason := logUnavailable.FindSubmatch(head); reason != nil {
		return logContent{}, &commandError{command: cmd.String(), reason: printable(string(reason[1]))}
	}

	content := inspectLog(ctx, head)
	switch {
	case content.records:
	case source.isFile && (evidence.Detect(source.name, head) != "" || evidence.HasPrivateKey(head)):
		return logContent{}, errors.New("it is not a log, and may hold secrets")
	case source.convertText != nil && int64(len(head)) == data.Size():
		data = inMemory(source.convertText(head))
	}

	in.store(file{path.Join(in.dir, source.name), cmd.String(), data})
	in.progress(in.dir, "collected %s (%s)", source.what, formatSize(data.Size()))
	return content, err
}

// logUnavailable matches the answer of a kubelet that has lost a container's log. kubectl prints it, and succeeds.
//
//	[pod/ctrl1-0/ziti-controller] unable to retrieve container logs for containerd://af61b0a166cd
var logUnavailable = regexp.MustCompile(`^(?:\[pod/\S+\] )?(unable to retrieve container logs) for \S+\s*$`)

// inspectLog parses the start of a log.
func inspectLog(ctx context.Context, head []byte) logContent {
	content := logContent{lines: true}
	programs := map[string]bool{}
	sources, _ := parser.Expand([]string{"-"}, bytes.NewReader(head), parser.DefaultLimits())
	for _, source := range sources {
		for _, stats := range source.Read(ctx, parser.Options{}, func(*event.Event) {}) {
			content.records = content.records || stats.UsableEvents() > 0
			for _, stream := range stats.Streams {
				programs[string(stream.Kind)] = true
			}
		}
	}

	switch {
	case programs["controller"]:
		content.program = controller
	case programs["router"]:
		content.program = router
	case programs["tunneler"]:
		content.program = tunneler
	}
	return content
}

// journalDenied matches the notices with which journalctl succeeds although it shows only the user's own messages
// (journal_access_check_and_warn in systemd).
var journalDenied = regexp.MustCompile(
	`You are currently not seeing messages from|journal files were (?:not )?opened due to insufficient permissions`)

// spool writes a command's output to a temporary file. It returns the complete lines and their number.
func (in *instance) spool(ctx context.Context, cmd *command) (*io.SectionReader, int, error) {
	if in.plan != nil {
		_, err := in.run(ctx, cmd, nil, 0)
		return nil, 0, err
	}

	spool, err := in.newSpool()
	if err != nil {
		in.cancel(err)
		return nil, 0, err
	}

	counter := &lineCounter{}
	stderr, err := in.run(ctx, cmd, io.MultiWriter(spool, counter), in.MaxLogBytes)
	if writeErr := spool.Flush(); writeErr != nil {
		in.cancel(fmt.Errorf("write a temporary file: %w; free some space or set TMPDIR",
			fileio.StripPathError(writeErr)))
		return nil, 0, writeErr
	}

	if err == nil && !cmd.mergeStderr && journalDenied.MatchString(stderr) {
		err = &commandError{command: cmd.String(), reason: "insufficient permissions to read the system journal"}
	}
	size := spool.Size()
	if err != nil {
		size = counter.complete
	}
	return io.NewSectionReader(spool.File, 0, size), counter.lines, err
}

// lineCounter counts the complete lines written to it.
type lineCounter struct {
	lines           int
	total, complete int64 // bytes in all, and up to the last newline
}

func (c *lineCounter) Write(p []byte) (int, error) {
	if i := bytes.LastIndexByte(p, '\n'); i >= 0 {
		c.lines += bytes.Count(p, []byte("\n"))
		c.complete = c.total + int64(i) + 1
	}
	c.total += int64(len(p))
	return len(p), nil
}

// emptyJournal matches the output of journalctl for a unit without messages.
var emptyJournal = regexp.MustCompile(`^(?:-- [^\n]* --\n)+$`)

func isEmptyJournal(data *io.SectionReader) bool {
	if data.Size() > 1<<10 {
		return false
	}
	text, _ := io.ReadAll(fileio.NewReaderFromStart(data))
	return emptyJournal.Match(text)
}
