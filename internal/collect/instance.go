package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/evidence"
	"zlog/internal/fileio"
)

// Names of the programs, as used for their units, images and containers.
const (
	controller = "ziti-controller"
	router     = "ziti-router"
	tunneler   = "ziti-edge-tunnel"
	hostOnly   = "ziti-host" // the tunneler in hosting-only mode
)

// instance is one controller, router or tunneler, with the commands that reach it.
type instance struct {
	*collector
	dir     string // in the archive; also its name in messages
	program string
	config  string // path of its configuration, or "" for a tunneler

	logs []logSource
	// exec returns the local command that runs a program where the instance's files are. It is nil if nothing can be
	// run there, as in a stopped container.
	exec func(args ...string) []string
	// copyFile returns the local command that prints a file as a tar archive. It is used if exec is nil.
	copyFile func(name string) []string
	// asUser is like exec, but without sudo, so that the ziti CLI finds the user's login.
	asUser func(args ...string) []string
	// memberLists returns the commands that may print the member list, in the order to try them.
	memberLists func(context.Context) [][]string
}

// logSource is a log of an instance.
type logSource struct {
	name, what string
	// command returns the command that prints the time window or, if lines is positive, that many of the latest lines.
	command func(lines int) command
}

// collect gathers everything about an instance that is known to exist.
func (in *instance) collect(ctx context.Context) {
	for _, source := range in.logs {
		if _, err := in.collectLog(ctx, source); err != nil {
			in.recordFailedCommand(ctx, in.dir, source.what, err, source.name == in.logs[0].name)
		}
	}
	if in.config == "" {
		return
	}
	if err := in.collectEvidence(ctx); err != nil {
		in.recordFailedCommand(ctx, in.dir, "the configuration", err, false)
	}
}

// collectLog stores a log and reports whether it had any lines. If the command fails midway, the lines so far are kept.
func (in *instance) collectLog(ctx context.Context, source logSource) (found bool, err error) {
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
	// After a failure, one line of merged output is the error message.
	if data == nil || data.Size() == 0 || isEmptyJournal(data) || err != nil && cmd.mergeStderr && lines <= 1 {
		return false, err
	}
	in.store(file{path.Join(in.dir, source.name), cmd.String(), data})
	in.progress(in.dir, "collected %s (%s)", source.what, formatSize(data.Size()))
	return true, err
}

// spool writes a command's output to a temporary file. It returns the complete lines and their number.
func (in *instance) spool(ctx context.Context, cmd command) (*io.SectionReader, int, error) {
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
	// Without privileges, journalctl succeeds and prints only the user's own messages.
	if err == nil && !cmd.mergeStderr && deniedMessage.MatchString(stderr) {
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
		c.lines, c.complete = c.lines+bytes.Count(p, []byte("\n")), c.total+int64(i)+1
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

// collectEvidence stores the configuration and whatever depends on it. It returns an error only if the configuration
// could not be read.
func (in *instance) collectEvidence(ctx context.Context) error {
	if in.plan != nil {
		_, _, _ = in.readFile(ctx, in.config, "cat", "--")
		in.collectCertificate(ctx, "CERTIFICATE")
		in.collectStatus(ctx, in.program != router, true)
		return nil
	}
	data, cmd, err := in.readFile(ctx, in.config, "cat", "--")
	if err != nil {
		return err
	}
	// Parse the original, since the scrubbed copy may have lost the paths of the keys.
	config, err := evidence.ParseConfig(in.config, data)
	if err == nil {
		err = in.storeScrubbed(archivePath(path.Base(in.config)), cmd, evidence.KindConfig, data)
	}
	if err != nil {
		return fmt.Errorf("%s was left out, because secrets cannot be removed from it: %w", in.config, err)
	}
	in.progress(in.dir, "collected the configuration")
	certificates, keys := config.CertificatePaths()
	for _, name := range keys {
		in.recordMissed(ctx, evidence.CollectionFailure{Target: in.dir, What: name,
			Reason: "it is a private key file, which is never read"})
	}
	for _, name := range certificates {
		in.collectCertificate(ctx, name)
	}
	in.collectStatus(ctx, config.Kind == diagnosis.Controller, config.Clustered())
	return nil
}

// certOnlySedScript is a sed script that prints only certificate blocks, so that a key in the same file stays on its
// host.
const certOnlySedScript = "/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p"

func (in *instance) collectCertificate(ctx context.Context, name string) {
	if strings.Contains(name, "$") {
		in.recordMissed(ctx, evidence.CollectionFailure{Target: in.dir, What: name,
			Reason: "its path depends on an environment variable"})
		return
	}
	full := path.Clean(name)
	if !path.IsAbs(full) {
		full = path.Join(path.Dir(in.config), name)
	}
	data, cmd, err := in.readFile(ctx, full, "sed", "-n", certOnlySedScript)
	if err == nil && in.plan == nil {
		err = in.storeScrubbed(path.Join("certs", archivePath(full)), cmd, evidence.KindCertificates, data)
	}
	if err != nil {
		in.recordFailedCommand(ctx, in.dir, name, err, false)
	}
}

// readFile returns a file's content and the command that produced it. name must be absolute, so that it cannot be
// mistaken for an option.
func (in *instance) readFile(ctx context.Context, name string, reader ...string) ([]byte, string, error) {
	limit := evidence.KindConfig.MaxBytes()
	switch {
	case in.exec != nil:
		args := in.exec(append(reader, name)...)
		data, err := in.output(ctx, args, limit)
		return data, quote(args), err
	case in.copyFile != nil:
		args := in.copyFile(name)
		data, err := in.output(ctx, args, limit)
		if err == nil && in.plan == nil {
			data, err = untarFile(data)
		}
		return data, quote(args), err
	}
	return nil, "", errors.New("the container is not running")
}

var versionPattern = regexp.MustCompile(`v\d+\.\d+\.\d+[\w.+-]{0,40}`)

// collectStatus stores the version and, for a controller, the member and entity lists.
func (in *instance) collectStatus(ctx context.Context, isController, clustered bool) {
	if in.exec == nil {
		return
	}
	out, err := in.output(ctx, in.asUser("ziti", "--version"), 1<<10)
	if err != nil {
		in.recordFailedCommand(ctx, in.dir, "the version", err, false)
	} else if version := versionPattern.Find(out); version != nil {
		in.mu.Lock()
		in.result.Manifest.Versions[in.dir] = string(version)
		in.mu.Unlock()
	}
	if !isController || isNotInstalled(err) {
		return
	}
	// A standalone controller would log an error for this request.
	if clustered {
		in.collectList(ctx, "members.txt", "the member list", evidence.KindMembers, in.memberLists(ctx)...)
	}
	list := func(entity string) []string { return in.asUser("ziti", "edge", "list", entity, "-j", "limit none") }
	// Both lists need an existing login, so if the first fails, so would the second.
	if in.collectList(ctx, "terminators.json", "the terminator list", evidence.KindTerminators, list("terminators")) {
		in.collectList(ctx, "edge-routers.json", "the edge router list", evidence.KindRouters, list("edge-routers"))
	}
}

// collectList stores the output of the first command that prints the expected list, and reports whether one did.
func (in *instance) collectList(ctx context.Context, name, what string, kind evidence.Kind, commands ...[]string) bool {
	var err error
	for _, args := range commands {
		var data []byte
		if data, err = in.output(ctx, args, kind.MaxBytes()); err != nil || in.plan != nil {
			continue
		}
		if got := evidence.Detect(name, data[:min(len(data), 8<<10)]); got != kind && got != evidence.KindEmptyList {
			err = &commandError{command: quote(args), reason: "the command did not print a list"}
		} else if err = in.storeScrubbed(name, quote(args), kind, data); err == nil {
			in.progress(in.dir, "collected %s", what)
			break
		}
	}
	if err != nil {
		in.recordFailedCommand(ctx, in.dir, what, err, false)
	}
	return err == nil
}

func (in *instance) storeScrubbed(name, command string, kind evidence.Kind, data []byte) error {
	data, err := evidence.Scrub(kind, data)
	if err == nil {
		in.store(file{path.Join(in.dir, name), command, inMemory(data)})
	}
	return err
}

var unsafeInPath = regexp.MustCompile(`[^A-Za-z0-9_.@/ -]|(?:^|/)\.+`)

// archivePath turns a path into one that stays inside the archive and is not hidden.
func archivePath(name string) string {
	return unsafeInPath.ReplaceAllStringFunc(strings.TrimPrefix(name, "/"), func(match string) string {
		if match[0] == '/' {
			return "/_"
		}
		return "_"
	})
}
