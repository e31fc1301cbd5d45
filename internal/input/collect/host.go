package collect

import (
	"cmp"
	"context"
	"os"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/input/evidence"
)

// host is the local host or one that is reached through SSH. Its commands run one at a time.
type host struct {
	*collector
	destination string // for ssh; "" for the local host
	name        string // in the archive and in messages

	sshOptions  []string        // those that make commands share a connection
	sudoRefuses map[string]bool // by program
	logFiles    []*logFile      // those of Options.Logs that were collected
}

func (c *collector) hosts() []*host {
	var hosts []*host
	add := func(destination, name string) {
		hosts = append(hosts,
			&host{collector: c, destination: destination, name: archivePath(name), sudoRefuses: map[string]bool{}})
	}
	if len(c.Hosts) == 0 && !c.Kube {
		name, _ := os.Hostname()
		add("", cmp.Or(name, "localhost"))
	}
	for i, destination := range c.Hosts {
		if !slices.Contains(c.Hosts[:i], destination) {
			add(destination, strings.ReplaceAll(strings.TrimPrefix(destination, "ssh://"), "/", "_"))
		}
	}
	return hosts
}

func (h *host) collect(ctx context.Context) {
	h.progress(h.name, "collecting")
	if h.destination != "" {
		defer h.shareConnection(ctx)()
		// One cheap command tells an unreachable host from a missing file.
		if _, err := h.output(ctx, h.commandAsUser("true"), 64<<10); err != nil {
			h.recordFailedCommand(ctx, h.name, "anything", err, true)
			return
		}
	}
	h.collectLogFiles(ctx)
	found := h.collectUnits(ctx) || len(h.Logs) > 0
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
			Reason: "found no OpenZiti systemd unit or container; if OpenZiti logs to a file, name it with --log",
		})
	}
}

// commandAsUser returns the local command that runs args on the host without sudo, through SSH if the host is remote.
func (h *host) commandAsUser(args ...string) *command {
	if h.destination == "" {
		return &command{args: args}
	}
	line, err := textutil.ShellJoin(args)
	return &command{args: append(h.sshArgs(), line), isRemote: true, err: err}
}

// commandWithOptionalSudo returns the local command that runs args on the host, with sudo if that was requested. A
// sudoers rule may allow only some programs, so one that sudo refuses is run as the user.
func (h *host) commandWithOptionalSudo(args ...string) *command {
	plain := h.commandAsUser(args...)
	if !h.Sudo || h.sudoRefuses[args[0]] {
		return plain
	}
	cmd := h.commandAsUser(append([]string{"sudo", "-n", "--"}, args...)...)
	cmd.withoutSudo = func() []string {
		h.sudoRefuses[args[0]] = true
		return plain.args
	}
	return cmd
}

// instance returns an instance that runs directly on the host.
func (h *host) instance(name, config string) *instance {
	in := &instance{collector: h.collector, dir: path.Join(h.name, name), configs: []string{config}}
	in.exec, in.asUser = h.commandWithOptionalSudo, h.commandAsUser
	if h.destination == "" && h.SudoUser != "" {
		in.asSudoUser = func(args ...string) *command {
			return &command{args: append([]string{"sudo", "-n", "-H", "-u", h.SudoUser, "--"}, args...)}
		}
	}
	in.memberLists = func(context.Context) []*command { return []*command{in.exec(memberListOnHost...)} }
	return in
}

var memberListOnHost = []string{"ziti", "agent", "cluster", "list", "--app-type", "controller"}
