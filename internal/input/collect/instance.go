package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"regexp"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// instance is one controller, router or tunneler, with the commands that reach it.
type instance struct {
	*collector
	dir     string // in the archive; also its name in messages
	program string
	process process  // zero unless it runs in a container
	configs []string // the paths at which its configuration may be; none for a tunneler

	logs []logSource
	// status returns what the container runtime reports about the instance, if anything. It may be nil.
	status func(context.Context) (file, bool)
	// exec returns the local command that runs a program where the instance's files are. It is nil if nothing can be
	// run there, as in a stopped container.
	exec func(args ...string) *command
	// copyFile reads a file without running a program in the container. It is used if exec is nil or fails. It returns
	// errNoCopy for a file that is out of its reach, and may be nil.
	copyFile func(ctx context.Context, name string) ([]byte, *command, error)
	execErr  error // why exec was given up
	// asUser is like exec, but without sudo, so that the ziti CLI finds the user's login. asSudoUser does the same if
	// zlog itself runs under sudo, and is otherwise nil.
	asUser, asSudoUser func(args ...string) *command
	// memberLists returns the commands that may print the member list, in the order to try them.
	memberLists func(context.Context) []*command
}

var errNoCopy = errors.New("the container is not running")

// collect gathers everything about an instance that is known to exist.
func (in *instance) collect(ctx context.Context) {
	for _, source := range in.logs {
		if log, err := in.collectLog(ctx, source); err != nil {
			in.recordFailedCommand(ctx, in.dir, source.what, err, source.required)
		} else if !log.lines && source.required {
			in.recordMissed(ctx, evidence.CollectionFailure{
				Target: in.dir, What: source.what, Required: true,
				Reason: "it has no lines " + in.window() + "; raise --since",
			})
		}
	}

	if in.status != nil {
		if status, ok := in.status(ctx); ok {
			in.store(status)
			in.progress(in.dir, "collected the status")
		}
	}

	if len(in.configs) == 0 {
		return
	}
	if err := in.collectEvidence(ctx); err != nil {
		in.recordFailedCommand(ctx, in.dir, "the configuration", err, false)
	}
}

// collectEvidence stores the configuration and whatever depends on it. It returns an error only if the configuration
// could not be read.
func (in *instance) collectEvidence(ctx context.Context) error {
	name, data, cmd, err := in.readConfig(ctx)
	if in.plan != nil {
		in.collectCertificate(ctx, path.Dir(name), "CERTIFICATE")
		in.collectVersionAndLists(ctx, in.program != router, true)
		return nil
	}
	if err != nil {
		return err
	}

	// Parse the original, since the scrubbed copy may have lost the paths of the keys.
	config, err := evidence.ParseConfig(name, data)
	if err == nil {
		err = in.storeScrubbed(archivePath(path.Base(name)), cmd, evidence.KindConfig, data)
	}
	if err != nil {
		return fmt.Errorf("%s was left out, because secrets cannot be removed from it: %w", name, err)
	}

	in.program = programOfConfig(config)
	in.progress(in.dir, "collected the configuration")

	certificates, keys := config.CertificatePaths()
	for _, key := range keys {
		in.recordMissed(ctx, evidence.CollectionFailure{Target: in.dir, What: key,
			Reason: "it is a private key file, which is never read"})
	}
	for _, certificate := range certificates {
		in.collectCertificate(ctx, path.Dir(name), certificate)
	}

	in.collectVersionAndLists(ctx, config.Kind == diagnosis.Controller, config.Clustered())
	return nil
}

// readConfig returns the first of the instance's possible configurations that can be read.
func (in *instance) readConfig(ctx context.Context) (name string, data []byte, cmd *command, err error) {
	for _, name = range in.configs {
		if data, cmd, err = in.readFile(ctx, name, "cat", "--"); err == nil {
			break
		}
	}
	return name, data, cmd, err
}

// certOnlySedScript is a sed script that prints only certificate blocks, so that a key in the same file stays on its
// host.
const certOnlySedScript = "/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p"

// collectCertificate stores a certificate file that the configuration in dir names.
func (in *instance) collectCertificate(ctx context.Context, dir, name string) {
	// A variable may hold a secret, so only a value that is a path is used.
	full := os.Expand(name, func(variable string) string {
		if value := in.process.env[variable]; plainPath.MatchString(value) {
			return value
		}
		return "$"
	})
	if strings.Contains(full, "$") {
		in.recordMissed(ctx, evidence.CollectionFailure{Target: in.dir, What: name,
			Reason: "its path depends on an environment variable"})
		return
	}

	full = path.Clean(full)
	if !path.IsAbs(full) {
		full = path.Join(dir, full)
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
func (in *instance) readFile(ctx context.Context, name string, reader ...string) ([]byte, *command, error) {
	execErr := in.execErr
	if in.exec != nil {
		cmd := in.exec(append(reader, name)...)
		data, err := in.output(ctx, cmd, evidence.KindConfig.MaxBytes())
		// A plan runs nothing, and must list the command that copies the file too.
		wasRead := err == nil && in.plan == nil
		// "No such file" may be about the reader instead, in an image without cat.
		isAbsent := isMissingFile(err) && !isNotInstalled(err)
		if wasRead || isAbsent || in.copyFile == nil {
			return data, cmd, err
		}
		execErr = err
	}

	data, cmd, err := in.copyFile(ctx, name)
	switch {
	case errors.Is(err, errNoCopy):
		err = cmp.Or(execErr, err)
	case err == nil && execErr != nil && reader[0] == "cat": // the file exists, so it is exec that does not work
		in.exec = nil
		in.execErr = execErr
	}
	return data, cmd, err
}

var versionPattern = regexp.MustCompile(`v\d+\.\d+\.\d+[\w.+-]{0,40}`)

// collectVersionAndLists stores the version and, for a controller, the member and entity lists.
func (in *instance) collectVersionAndLists(ctx context.Context, isController, clustered bool) {
	if in.exec == nil {
		if clustered {
			in.recordFailedCommand(ctx, in.dir, "the member list", cmp.Or(in.execErr, errNoCopy), false)
		}
		return
	}

	ziti := in.process.binary()
	out, err := in.output(ctx, in.asUser(ziti, "--version"), 1<<10)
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
		in.collectList(ctx, "members.txt", "the member list", evidence.KindMembers, in.memberLists(ctx))
	}

	cli := func(args ...string) []*command {
		args = append([]string{ziti}, args...)
		if in.asSudoUser != nil {
			return []*command{in.asUser(args...), in.asSudoUser(args...)}
		}
		return []*command{in.asUser(args...)}
	}
	list := func(api, entity, what string, kind evidence.Kind) bool {
		return in.collectList(ctx, entity+".json", what, kind, cli(api, "list", entity, "-j", "limit none"))
	}

	// All of these need an existing login, so if the first fails, so would the others.
	if list("edge", "terminators", "the terminator list", evidence.KindTerminators) {
		list("edge", "edge-routers", "the edge router list", evidence.KindRouters)
		list("fabric", "links", "the link list", evidence.KindLinks)
		in.collectAdvice(ctx, cli(adviceArgs...))
	}
}

// collectList stores the output of the first command that prints the expected list, and reports whether one did.
func (in *instance) collectList(ctx context.Context, name, what string, kind evidence.Kind, commands []*command) bool {
	var err error
	for _, cmd := range commands {
		var data []byte
		if data, err = in.output(ctx, cmd, kind.MaxBytes()); err != nil || in.plan != nil {
			continue
		}
		if got := evidence.Detect(name, data[:min(len(data), 8<<10)]); got != kind && got != evidence.KindEmptyList {
			err = &commandError{command: cmd.String(), reason: "the command did not print a list"}
		} else if err = in.storeScrubbed(name, cmd, kind, data); err == nil {
			in.progress(in.dir, "collected %s", what)
			break
		}
	}

	if err != nil {
		in.recordFailedCommand(ctx, in.dir, what, err, false)
	}
	return err == nil
}

func (in *instance) storeScrubbed(name string, cmd *command, kind evidence.Kind, data []byte) error {
	data, err := evidence.Scrub(kind, data)
	if err == nil {
		in.store(file{path.Join(in.dir, name), cmd.String(), inMemory(data)})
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
