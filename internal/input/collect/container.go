package collect

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/input/evidence"
)

// container holds the fields of "docker container inspect" that are used. They stay in memory.
type container struct {
	ID, Name, Path string
	Created        string
	Args           []string
	Config         struct {
		Image, WorkingDir string
		Env               []string
		Labels            map[string]string
	}
	State struct {
		Status                         string
		Running, Restarting, OOMKilled bool
		ExitCode                       int
		FinishedAt                     string // empty in some engines until it has stopped
	}
	RestartCount int // by its restart policy, since it was last started by a command
}

// process returns what the container runs. Config.Image is the name that the container was created with, whereas
// "docker ps" shows only an ID once the tag has moved. A renamed or derived image keeps OpenZiti's name label.
func (c *container) process() process {
	image := c.Config.Image
	if _, ours := imageName(image); !ours {
		image = c.Config.Labels["name"]
	}
	return newProcess(image, append([]string{c.Path}, c.Args...), parseAssignments(c.Config.Env), c.Config.WorkingDir)
}

// lastExit describes how the container last exited, or returns "" if nothing suggests a failure. The command in
// docs/collecting.md prints the same text. A running container no longer has its exit code.
func (c *container) lastExit(program string) string {
	state := c.State
	if !state.OOMKilled && state.ExitCode == 0 && c.RestartCount == 0 {
		return ""
	}

	status := "exited" // which Podman also calls stopped
	switch {
	case state.Restarting:
		status = "restarting"
	case state.Running:
		status = "running"
	case state.Status == "dead", state.Status == "created":
		status = state.Status
	}
	return fmt.Sprintf("container has status %s (oomKilled=%t exitCode=%d restarts=%d program=%s)",
		status, state.OOMKilled, state.ExitCode, c.RestartCount, program)
}

// findContainers returns the containers, running or not, of OpenZiti programs. It skips those in seen and adds to it.
func (h *host) findContainers(ctx context.Context, engine string, seen map[string]bool) ([]*instance, error) {
	all, err := h.inspectContainers(ctx, engine)
	var instances []*instance
	for _, c := range all {
		p := c.process()
		name := strings.TrimPrefix(c.Name, "/")
		if _, ours := imageName(p.image); !ours || seen[c.ID] && h.plan == nil {
			continue
		}

		seen[c.ID] = true
		switch {
		case !isValidObjectName(name):
			h.recordMissed(ctx, evidence.CollectionFailure{
				Target: h.name, What: "a container", Reason: "its name is not valid", Required: true,
			})
		case p.program() == "":
			h.recordSkippedImage(ctx, path.Join(h.name, engine, name), p.image)
		default:
			instances = append(instances, h.containerInstance(engine, name, c))
		}
	}
	return instances, err
}

// recordSkippedImage records a container that has an OpenZiti image but runs none of the programs.
func (c *collector) recordSkippedImage(ctx context.Context, target, image string) {
	c.recordMissed(ctx, evidence.CollectionFailure{
		Target: target, What: "the container's log",
		Reason: "skipped, because " + printable(image) + " does not run a controller, router or tunneler here",
	})
}

// inspectContainers returns all containers of an engine, in order of name.
func (h *host) inspectContainers(ctx context.Context, engine string) ([]*container, error) {
	out, err := h.output(ctx, h.commandWithOptionalSudo(engine, "ps", "--all", "--quiet"), 4<<20)
	ids := slices.DeleteFunc(strings.Fields(string(out)), func(id string) bool { return !isValidObjectName(id) })
	if h.plan != nil {
		ids = []string{"ID"}
	}
	if err != nil || len(ids) == 0 {
		return nil, err
	}

	out, err = h.output(ctx, h.commandWithOptionalSudo(append([]string{engine, "container", "inspect"}, ids...)...),
		256<<20)
	if h.plan != nil {
		return placeholderContainers(), nil
	}

	// If a container was removed in the meantime, the command fails but still prints the others.
	var all []*container
	if json.Unmarshal(out, &all) != nil || len(all) == 0 || slices.Contains(all, nil) {
		return nil, cmp.Or(err, errors.New(engine+" did not print a JSON list of containers"))
	}
	slices.SortFunc(all, func(a, b *container) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

func placeholderContainers() []*container {
	var all []*container
	for _, program := range []string{controller, router} {
		c := &container{Name: "CONTAINER"}
		c.Config.Image = program
		c.State.Running = true
		all = append(all, c)
	}
	return all
}

func (h *host) containerInstance(engine, name string, c *container) *instance {
	p := c.process()
	in := &instance{collector: h.collector, dir: path.Join(h.name, engine, name), program: p.program(), process: p}
	h.recordComposeService(in.dir, c.Config.Labels["com.docker.compose.service"])
	if in.program == controller || in.program == router {
		in.configs = p.configs("/" + in.program + "/config.yml")
	}

	in.logs = []logSource{{name: name + ".log", what: "the log", required: true, command: func(lines int) *command {
		cmd := h.commandWithOptionalSudo(engine, "logs", "--timestamps", h.logRangeFlag(lines), name)
		cmd.mergeStderr = true
		return cmd
	}}}

	finished, _ := time.Parse(time.RFC3339Nano, c.State.FinishedAt)
	if finished.IsZero() { // it has never exited
		finished, _ = time.Parse(time.RFC3339Nano, c.Created)
	}
	if text := c.lastExit(in.program); text != "" && h.inWindow(finished) {
		in.status = func(context.Context) (file, bool) {
			return statusFile(in.dir, name, engine+" container inspect "+name, []statusLine{{finished, engine, text}})
		}
	}

	in.copyFile = func(ctx context.Context, file string) ([]byte, *command, error) {
		cmd := h.commandWithOptionalSudo(engine, "cp", name+":"+file, "-")
		data, err := h.output(ctx, cmd, evidence.KindConfig.MaxBytes())
		if err == nil && h.plan == nil {
			data, err = untarFile(data)
		}
		return data, cmd, err
	}

	if !c.State.Running || c.State.Restarting {
		return in
	}
	in.exec = func(args ...string) *command {
		return h.commandWithOptionalSudo(append([]string{engine, "exec", name}, args...)...)
	}
	in.asUser = in.exec
	in.memberLists = func(context.Context) []*command {
		return []*command{in.exec(p.binary(), "agent", "cluster", "list")}
	}
	return in
}

func (c *collector) recordComposeService(dir, service string) {
	if !isValidObjectName(service) {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.result.Manifest.ComposeServices[dir] = service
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
