package collect

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"zlog/internal/evidence"
)

// host is the local host or one that is reached through SSH.
type host struct {
	*collector
	destination string // for ssh; "" for the local host
	name        string // in the archive and in messages
}

func (c *collector) hosts() []*host {
	if len(c.Hosts) == 0 && !c.Kube {
		name, _ := os.Hostname()
		return []*host{{collector: c, name: archivePath(cmp.Or(name, "localhost"))}}
	}
	var hosts []*host
	for i, destination := range c.Hosts {
		if !slices.Contains(c.Hosts[:i], destination) {
			name := strings.ReplaceAll(strings.TrimPrefix(destination, "ssh://"), "/", "_")
			hosts = append(hosts, &host{c, destination, archivePath(name)})
		}
	}
	return hosts
}

// commandAsUser returns the local command line that runs args on the host without sudo, through SSH if the host is
// remote.
func (h *host) commandAsUser(args ...string) []string {
	if h.destination == "" {
		return args
	}
	ssh := []string{"ssh", "-T", "-o", "BatchMode=yes", "-o", "ConnectTimeout=10"}
	if h.SSHConfig != "" {
		ssh = append(ssh, "-F", h.SSHConfig)
	}
	return append(ssh, "--", h.destination, quote(args))
}

// commandWithOptionalSudo returns the local command line that runs args on the host, with sudo if that was requested.
// It does not run the command.
func (h *host) commandWithOptionalSudo(args ...string) []string {
	if h.Sudo {
		args = append([]string{"sudo", "-n", "--"}, args...)
	}
	return h.commandAsUser(args...)
}

func (h *host) collect(ctx context.Context) {
	h.progress(h.name, "collecting")
	// One cheap command tells an unreachable host, or sudo asking for a password, from a missing file.
	if h.destination != "" || h.Sudo {
		if _, err := h.output(ctx, h.commandWithOptionalSudo("true"), 64<<10); err != nil {
			h.recordFailedCommand(ctx, h.name, "anything", err, true)
			return
		}
	}
	configs, others := h.assignConfigs(ctx)
	found := h.collectUnits(ctx, configs)
	for i, config := range others {
		in := h.instance(fmt.Sprintf("config-%d", i+1), "", config)
		in.collect(ctx)
		found = true
	}
	seen := map[string]bool{} // docker may be an alias for podman
	for _, engine := range []string{"docker", "podman"} {
		containers, err := h.findContainers(ctx, engine, seen)
		if err != nil && !isNotInstalled(err) {
			h.recordFailedCommand(ctx, h.name, "the "+engine+" containers", err, !found)
		}
		for _, container := range containers {
			container.collect(ctx)
			found = true
		}
	}
	if !found {
		h.recordMissed(ctx, evidence.CollectionFailure{
			Target: h.name, What: "any logs", Required: true,
			Reason: "found no OpenZiti systemd unit or container; try a longer --since",
		})
	}
}

// assignConfigs returns the configuration file of each systemd unit. The first controller and the first router
// configuration in Options.Configs replace the defaults of the Linux packages, and the rest are returned as others.
func (h *host) assignConfigs(ctx context.Context) (byUnit map[string]string, others []string) {
	byUnit = map[string]string{}
	for _, name := range h.Configs {
		data, _ := h.output(ctx, h.commandWithOptionalSudo("cat", "--", name), evidence.KindConfig.MaxBytes())
		if config, err := evidence.ParseConfig(name, data); err == nil && byUnit["ziti-"+string(config.Kind)] == "" {
			byUnit["ziti-"+string(config.Kind)] = name
		} else {
			others = append(others, name)
		}
	}
	for _, unit := range []string{controller, router} {
		byUnit[unit] = cmp.Or(byUnit[unit], "/var/lib/"+unit+"/config.yml")
	}
	return byUnit, others
}

// instance returns an instance that runs directly on the host.
func (h *host) instance(name, unit, config string) *instance {
	in := &instance{collector: h.collector, dir: path.Join(h.name, name), program: unit, config: config}
	in.exec, in.asUser = h.commandWithOptionalSudo, h.commandAsUser
	in.memberLists = func(ctx context.Context) [][]string {
		list := []string{"ziti", "agent", "cluster", "list", "--app-type", "controller"}
		commands := [][]string{h.commandWithOptionalSudo(list...)}
		if unit == "" {
			return commands
		}
		// The 1.x unit has DynamicUser=yes, so its agent socket is in a private /tmp.
		out, _ := h.output(ctx, h.commandAsUser("systemctl", "show", "--property=MainPID", "--value", unit+".service"),
			64)
		target := "PID"
		if pid, _ := strconv.Atoi(strings.TrimSpace(string(out))); pid > 0 {
			target = strconv.Itoa(pid)
		} else if h.plan == nil {
			return commands
		}
		return append(commands, h.commandWithOptionalSudo(append([]string{"nsenter", "--target", target, "--mount",
			"--"}, list...)...))
	}
	return in
}

// collectUnits collects the systemd units of the Linux packages and reports whether it found any. A unit exists if it
// has logged something or has a configuration.
func (h *host) collectUnits(ctx context.Context, configs map[string]string) (found bool) {
	var journalErr error
	for _, unit := range []string{controller, router, tunneler} {
		in := h.instance(unit, unit, configs[unit])
		logged := false
		if journalErr == nil || isDenied(journalErr) {
			var err error
			logged, err = in.collectLog(ctx, h.journal(unit))
			if err != nil && (logged || errors.Is(err, errTimeout)) {
				h.recordFailedCommand(ctx, in.dir, "all of the log", err, true)
			} else if err != nil {
				journalErr = err
			}
		}
		found = found || logged
		if in.config == "" { // a tunneler has only identity files, which hold private keys
			continue
		}
		err := in.collectEvidence(ctx)
		if err != nil && !logged && (isNotInstalled(err) || strings.Contains(err.Error(), "No such file")) {
			continue
		}
		found = true
		if err != nil {
			h.recordFailedCommand(ctx, in.dir, "the configuration", err, false)
		}
		if !logged && journalErr == nil {
			h.recordMissed(ctx, evidence.CollectionFailure{Target: in.dir, What: "the log",
				Reason: "the journal returned no messages"})
		}
	}
	if journalErr != nil && (found || !isNotInstalled(journalErr)) {
		h.recordFailedCommand(ctx, h.name, "the journal", journalErr, true)
	}
	return found
}

func (h *host) journal(unit string) logSource {
	return logSource{unit + ".log", "the log", func(lines int) command {
		window := fmt.Sprintf("--since=-%ds", int64(h.Since.Seconds()))
		if lines > 0 {
			window = fmt.Sprintf("--lines=%d", lines)
		}
		return command{args: h.commandWithOptionalSudo("journalctl", "--unit="+unit+".service", window,
			"--output=short-iso-precise", "--utc", "--all", "--no-pager")}
	}}
}

// findContainers lists the containers, running or not, that use an OpenZiti image.
func (h *host) findContainers(ctx context.Context, engine string, seen map[string]bool) ([]*instance, error) {
	out, err := h.output(ctx, h.commandWithOptionalSudo(engine, "ps", "--all", "--format",
		"{{.Names}} {{.Image}} {{.State}}"), 4<<20)
	if h.plan != nil {
		return []*instance{
			h.container(engine, "CONTAINER", controller, true), h.container(engine, "CONTAINER", router, true),
			h.container(engine, "STOPPED", controller, false), h.container(engine, "STOPPED", router, false),
		}, nil
	}
	if err != nil {
		return nil, err
	}
	var containers []*instance
	for line := range strings.Lines(string(out)) {
		fields := strings.Fields(line)
		if len(fields) < 3 || programOf(fields[1]) == "" {
			continue
		}
		name, _, _ := strings.Cut(fields[0], ",") // linked containers have several names
		switch {
		case !validName(name) || strings.ContainsAny(name, "/:"):
			h.recordMissed(ctx, evidence.CollectionFailure{Target: h.name, What: "a container",
				Reason:   "its name is not valid",
				Required: true})
		case !seen[name]:
			seen[name] = true
			containers = append(containers,
				h.container(engine, name, programOf(fields[1]), strings.EqualFold(fields[2], "running")))
		}
	}
	return containers, nil
}

// programOf returns the program in an image such as docker.io/openziti/ziti-router:1.6.8, or "" for any other image.
func programOf(image string) string {
	image, _, _ = strings.Cut(image, "@")
	name, _, _ := strings.Cut(path.Base(image), ":")
	if slices.Contains([]string{controller, router, tunneler, hostOnly}, name) {
		return name
	}
	return ""
}

func (h *host) container(engine, name, program string, running bool) *instance {
	in := &instance{collector: h.collector, dir: path.Join(h.name, engine, name), program: program}
	if program == controller || program == router {
		in.config = "/" + program + "/config.yml"
	}
	in.logs = []logSource{{name + ".log", "the log", func(lines int) command {
		return command{args: h.commandWithOptionalSudo(engine, "logs", "--timestamps", h.logRangeFlag(lines), name),
			mergeStderr: true}
	}}}
	if !running {
		in.copyFile = func(file string) []string { return h.commandWithOptionalSudo(engine, "cp", name+":"+file, "-") }
		return in
	}
	in.exec = func(args ...string) []string {
		return h.commandWithOptionalSudo(append([]string{engine, "exec", name}, args...)...)
	}
	in.asUser = in.exec
	in.memberLists = func(context.Context) [][]string {
		return [][]string{in.exec("ziti", "agent", "cluster", "list")}
	}
	return in
}

// logRangeFlag returns the option of docker and kubectl that selects the time window or the latest lines.
func (c *collector) logRangeFlag(lines int) string {
	if lines > 0 {
		return fmt.Sprintf("--tail=%d", lines)
	}
	return fmt.Sprintf("--since=%ds", int64(c.Since.Seconds()))
}

// untarFile returns the content of the first member of a tar archive.
func untarFile(data []byte) ([]byte, error) {
	archive := tar.NewReader(bytes.NewReader(data))
	header, err := archive.Next()
	if err != nil {
		return nil, fmt.Errorf("read the copied file: %w", err)
	}
	if header.Typeflag != tar.TypeReg {
		return nil, errors.New("not a regular file")
	}
	return io.ReadAll(io.LimitReader(archive, int64(len(data))))
}
