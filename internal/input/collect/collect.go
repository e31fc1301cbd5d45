// Package collect gathers OpenZiti logs and evidence from systemd hosts, containers and Kubernetes pods into one
// archive.
//
// It runs a fixed list of read-only commands through the user's own journalctl, docker, podman, ssh and kubectl. Local
// commands never pass through a shell, the arguments of remote ones are quoted, and names are validated before they
// become arguments. Secrets are removed from configurations and lists in memory, before anything is written.
package collect

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"zlog/internal/base/progress"
	"zlog/internal/base/textutil"
	"zlog/internal/input/evidence"
	"zlog/internal/input/fileio"
)

// maxParallel is how many hosts or pods are read at the same time.
const maxParallel = 8

// Options select what to collect. Without Hosts and Kube, it is the local host.
type Options struct {
	Hosts     []string // SSH destinations
	SSHConfig string   // passed to ssh -F
	Sudo      bool     // run commands on hosts with sudo -n
	Configs   []string // absolute paths of configuration files that are not where the packages put them
	Logs      []string // absolute paths of log files
	SudoUser  string   // the user who started zlog with sudo, whose login the ziti CLI may use

	Kube          bool
	Namespaces    []string // none for kubectl's default
	AllNamespaces bool
	Context       string // "" for kubectl's default

	Since       time.Duration
	Timeout     time.Duration // for each command
	MaxLogBytes int64         // for each log
	Time        time.Time     // recorded in the manifest

	// Progress is called with a line of text about a host or pod. Calls are serialized. It may be nil.
	Progress func(target, message string)

	// withTimeout derives the context of a command. Tests set it to control when a command times out.
	withTimeout func(context.Context, *command) (context.Context, context.CancelFunc)
}

// Result is a finished collection. Call Close to release its temporary files.
type Result struct {
	Manifest evidence.Collection
	files    []file
	temp     fileio.TempFiles
}

// file is a member of the archive.
type file struct {
	name, command string
	data          *io.SectionReader
}

// collector is the state of one Run or Plan.
type collector struct {
	Options
	cancel context.CancelCauseFunc // stops the collection after a local failure, such as a full disk
	plan   func(*command)          // if set, commands are passed to it instead of being run

	mu     sync.Mutex // guards result and Progress
	result *Result
}

// validName reports whether name can be a host. It rejects a leading hyphen, which would make the name an option, and
// every character that is special to a shell.
func validName(name string) bool { return len(name) <= 253 && namePattern.MatchString(name) }

var namePattern = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.@:/-]*$`)

// isValidObjectName reports whether name can be a container, pod, namespace or ConfigMap, and thus also a file name.
func isValidObjectName(name string) bool { return validName(name) && !strings.ContainsAny(name, "/:") }

// Validate reports the first invalid option.
func (o *Options) Validate() error {
	for _, host := range o.Hosts {
		if !validName(host) {
			return fmt.Errorf("--ssh %q: want a host name, user@host or an alias from your SSH configuration", host)
		}
	}

	for _, config := range o.Configs {
		if !path.IsAbs(config) || !isYAMLName(config) {
			return fmt.Errorf("--config %q: want the absolute path of a .yml or .yaml file", config)
		}
	}

	for _, log := range o.Logs {
		if !path.IsAbs(log) || evidence.KindByName(log) != "" || evidence.Detect(log, nil) != "" {
			return fmt.Errorf("--log %q: want the absolute path of a log file", log)
		}
	}

	for _, namespace := range o.Namespaces {
		if !isValidObjectName(namespace) {
			return fmt.Errorf("--namespace %q: not a valid namespace", namespace)
		}
	}

	hasKubeOptions := len(o.Namespaces) > 0 || o.AllNamespaces || o.Context != ""
	switch {
	case strings.ContainsFunc(o.Context, unicode.IsControl): // kubeconfig allows any name, and no shell sees it
		return fmt.Errorf("--context %q: not a valid context name", o.Context)
	case hasKubeOptions && !o.Kube:
		return errors.New("--namespace, --all-namespaces and --context require --kube")
	case o.AllNamespaces && len(o.Namespaces) > 0:
		return errors.New("use either --namespace or --all-namespaces")
	case o.Kube && len(o.Hosts) == 0 && len(o.Logs) > 0:
		return errors.New("--log names a file on a host, not in a pod; add --ssh or leave out --kube")
	case o.Since < time.Second:
		return errors.New("--since must be at least one second in the past")
	case o.Timeout <= 0:
		return errors.New("--timeout must be positive")
	case o.MaxLogBytes <= 0:
		return errors.New("--max-log must be positive")
	}
	return nil
}

// Run collects from every target. A target that fails is recorded in the manifest and does not stop the others. Run
// returns an error only if ctx is canceled or a temporary file cannot be written.
func Run(ctx context.Context, opt Options) (*Result, error) {
	if err := opt.Validate(); err != nil {
		return nil, err
	}

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	c := newCollector(opt)
	c.cancel = cancel

	c.collect(ctx, maxParallel)
	r := c.result
	if err := context.Cause(ctx); err != nil {
		r.Close()
		return nil, err
	}

	slices.SortFunc(r.files, func(a, b file) int { return cmp.Compare(a.name, b.name) })
	slices.SortStableFunc(r.Manifest.Missed, func(a, b evidence.CollectionFailure) int {
		return cmp.Compare(a.Target, b.Target)
	})
	for _, f := range r.files {
		r.Manifest.Files = append(r.Manifest.Files, evidence.CollectedFile{Name: f.name, Command: f.command})
	}
	return r, nil
}

// Plan lists the commands that Run may execute, without executing any. Names that only a command's output would reveal
// appear as placeholders, such as CONTAINER. All hosts get the same commands, which are listed once.
func Plan(ctx context.Context, opt Options) ([]string, error) {
	if err := opt.Validate(); err != nil {
		return nil, err
	}

	var lines []string
	add := func(line string) {
		if !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}

	if len(opt.Hosts) > 0 {
		add("# HOST is " + textutil.Or(opt.Hosts) + ". COMMAND is each of the indented lines, which run on HOST.")
		opt.Hosts = []string{"HOST"}
	}

	opt.Progress = nil
	c := newCollector(opt)
	c.plan = func(cmd *command) {
		if !cmd.isRemote {
			add(cmd.String())
			return
		}
		last := len(cmd.args) - 1
		add((&command{args: cmd.args[:last]}).String() + " COMMAND")
		add("    " + cmd.args[last])
	}
	c.collect(ctx, 1)
	return lines, nil
}

func newCollector(opt Options) *collector {
	manifest := evidence.Collection{
		Schema: evidence.CollectionSchema, Time: opt.Time.UTC().Truncate(time.Second),
		Versions: map[string]string{}, Units: map[string]string{}, Pods: map[string]evidence.Pod{},
		ComposeServices: map[string]string{},
	}
	if opt.withTimeout == nil {
		opt.withTimeout = func(ctx context.Context, _ *command) (context.Context, context.CancelFunc) {
			return context.WithTimeoutCause(ctx, opt.Timeout, errTimeout)
		}
	}
	return &collector{Options: opt, result: &Result{Manifest: manifest}}
}

func (c *collector) collect(ctx context.Context, parallel int) {
	var tasks sync.WaitGroup
	slots := make(chan struct{}, parallel)
	start := func(task func()) {
		if parallel == 1 {
			task()
			return
		}
		tasks.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			task()
		})
	}

	for _, h := range c.hosts() {
		start(func() { h.collect(ctx) })
	}
	if c.Kube {
		for _, pod := range c.findPods(ctx) {
			start(func() { pod.collect(ctx) })
		}
	}
	tasks.Wait()
}

// inWindow reports whether t is in the time range of Options.Since.
func (c *collector) inWindow(t time.Time) bool { return !t.Before(c.Time.Add(-c.Since)) }

// window describes the time range of Options.Since.
func (c *collector) window() string { return "in the last " + textutil.Duration(c.Since) }

func (c *collector) progress(target, format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.Progress != nil {
		c.Progress(target, fmt.Sprintf(format, args...))
	}
}

// recordMissed records something that could not be collected.
func (c *collector) recordMissed(ctx context.Context, m evidence.CollectionFailure) {
	if ctx.Err() != nil {
		return
	}
	c.progress(m.Target, "could not collect %s: %s", m.What, m.Reason)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.result.Manifest.Missed = append(c.result.Manifest.Missed, m)
}

// recordFailedCommand records a failed command.
func (c *collector) recordFailedCommand(ctx context.Context, target, what string, err error, required bool) {
	m := evidence.CollectionFailure{Target: target, What: what, Reason: err.Error(), Required: required}
	if failure, ok := errors.AsType[*commandError](err); ok {
		m.Command = failure.command
	}
	switch {
	case !isDenied(err) || strings.HasPrefix(m.Command, "kubectl"):
	case !c.Sudo:
		m.Reason += " (missing privileges; try --sudo)"
	case !strings.Contains(m.Command, "sudo -n "):
		m.Reason += " (missing privileges, and sudo does not allow the command without a password)"
	}
	c.recordMissed(ctx, m)
}

// store adds a file to the archive, unless it already has one of that name.
func (c *collector) store(f file) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.ContainsFunc(c.result.files, func(other file) bool { return other.name == f.name }) {
		c.result.files = append(c.result.files, f)
	}
}

func (c *collector) newSpool() (*fileio.Spool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.result.temp.NewSpool()
}

// Empty reports whether nothing was collected.
func (r *Result) Empty() bool { return len(r.files) == 0 }

// Close removes the temporary files.
func (r *Result) Close() { r.temp.RemoveAll() }

// WriteArchive writes the manifest and all files as a gzip-compressed tar archive.
func (r *Result) WriteArchive(ctx context.Context, w io.Writer) error {
	manifest, err := json.MarshalIndent(r.Manifest, "", "  ")
	if err != nil {
		return err
	}

	var size int64
	for _, f := range r.files {
		size += f.data.Size()
	}

	phase := progress.Start(ctx, "compressing", size)
	compressed := gzip.NewWriter(w)
	archive := tar.NewWriter(compressed)
	for _, f := range append([]file{{name: "collection.json", data: inMemory(append(manifest, '\n'))}}, r.files...) {
		if err := ctx.Err(); err != nil {
			return err
		}
		header := &tar.Header{Name: f.name, Mode: 0o600, Size: f.data.Size(), ModTime: r.Manifest.Time}
		if err := archive.WriteHeader(header); err != nil {
			return err
		}
		if _, err := io.Copy(archive, io.TeeReader(fileio.NewReaderFromStart(f.data), phase)); err != nil {
			return err
		}
	}

	if err := archive.Close(); err != nil {
		return err
	}
	return compressed.Close()
}
