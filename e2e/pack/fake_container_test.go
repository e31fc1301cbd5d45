package pack

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"mvdan.cc/sh/v3/interp"

	"zlog/e2e/zlogtest"
)

// chartRelease is the release in the README of the ziti-controller chart 3.2.1. The chart names its objects after it.
const chartRelease = "ziti-controller1"

// A fakeContainer stands in for docker, kubectl and helm. It knows these facts about upstream's images and charts:
//
//   - exec fails while the container is down, as it is after a fatal line.
//   - Replacing a pod empties its log.
//   - A tunneler that was started with --identity refuses "add" (process_cmd.c), and its entrypoint ignores a token
//     while the identity file exists.
//   - No value makes an enrolled router enroll again, as with charts before 1.3.0.
//   - Only the objects of chartRelease exist.
type fakeContainer struct {
	t            *testing.T
	installation string
	volume       *sandbox // the files that the container sees
	directory    string   // its working directory

	lock      sync.Mutex
	down      bool
	logIsLost bool
	events    []string // what has happened, in order
}

// tunnelerBasename is the name of the identity file, without its extension, that the entrypoint uses by default.
const tunnelerBasename = "ziti_id"

var (
	containerPath = regexp.MustCompile(`(?:^|=)/(?:ziti-(?:controller|router|edge-tunnel)|persistent|etc/ziti)(?:/|$)`)
	chartObject   = regexp.MustCompile(`^(?:(?:deploy|deployment|job)/)?ziti-controller(?:-|$)`)
)

func isContainerTool(program string) bool {
	return program == "docker" || program == "kubectl" || program == "helm"
}

// checkHostCall reports a command on the operator's host that was meant for the container.
func (c *fakeContainer) checkHostCall(call []string) {
	measuresWorkstation := call[0] == "df" && c.installation == "kubernetes"
	issuesCertificate := call[0] == "ziti" && call[1] == "pki"
	if measuresWorkstation || issuesCertificate || slices.ContainsFunc(call, containerPath.MatchString) {
		c.t.Errorf("runs on the host: %q", call)
	}
}

// call performs a command of docker, kubectl or helm.
func (c *fakeContainer) call(ctx context.Context, call []string) error {
	hc := interp.HandlerCtx(ctx)
	options := call
	if end := slices.Index(call, "--"); end >= 0 {
		options = call[:end]
	}

	if fault := c.refusal(options); fault != "" {
		c.t.Errorf("%s: %q", fault, call)
		return interp.ExitStatus(1)
	}

	if slices.Contains(options, "exec") || slices.Contains(options, "run") {
		return c.runInside(ctx, commandIn(call), hc.Stdin, hc.Stdout)
	}

	c.manage(call, hc.Env.Get("ZITI_ENROLL_TOKEN").String())
	return nil
}

// refusal returns why a command fails, or "".
func (c *fakeContainer) refusal(call []string) string {
	c.lock.Lock()
	defer c.lock.Unlock()

	if (call[0] == "docker") != (c.installation == "docker") {
		return "not installed"
	}
	if c.down && slices.Contains(call, "exec") {
		return "the container is not running"
	}
	for i, arg := range call {
		if call[0] == "kubectl" && chartObject.MatchString(arg) && call[i-1] != "-c" {
			return "not found"
		}
	}
	return ""
}

// commandIn returns the command that "exec" or "run" starts.
func commandIn(call []string) []string {
	if inner := innerCall(call); len(inner) > 0 {
		return inner
	}

	rest := call[max(slices.Index(call, "exec"), slices.Index(call, "run"))+1:]
	for strings.HasPrefix(rest[0], "-") {
		rest = rest[1:]
	}
	return rest[1:] // after the container's name
}

// runInside runs a command among the container's files.
func (c *fakeContainer) runInside(ctx context.Context, command []string, in io.Reader, out io.Writer) error {
	line := strings.TrimPrefix(strings.Join(command, " "), "env ")
	if strings.HasPrefix(line, "ziti-edge-tunnel add ") {
		c.t.Errorf("config directory not set, add command requires an identity-dir: %s", line)
		return interp.ExitStatus(1)
	}

	c.lock.Lock()
	c.events = append(c.events, "ran "+zlogtest.OneLine(line))
	c.lock.Unlock()

	return c.volume.shell(ctx, `"$@"`, filepath.Join(c.volume.root, c.directory), in, out, command)
}

// manage performs a command that reads the log, or stops, starts or replaces the container. token is from its
// environment.
func (c *fakeContainer) manage(call []string, token string) {
	c.lock.Lock()
	defer c.lock.Unlock()

	line := strings.Join(call, " ")
	switch {
	case slices.Contains(call, "logs") && c.logIsLost:
		c.events = append(c.events, "read the new log")
	case slices.Contains(call, "logs"):
		c.events = append(c.events, "read the old log")
	case call[0] == "helm" && slices.Contains(call, "upgrade"):
		c.upgrade(line)
	case zlogtest.Matches(` stop |--replicas=0`, line):
		c.down, c.logIsLost = true, c.installation == "kubernetes"
	case zlogtest.Matches(` up |delete pod|rollout restart`, line):
		c.replace(token != "")
	case zlogtest.Matches(` (?:re)?start |--replicas=1`, line):
		c.down = false
		c.events = append(c.events, "started")
	}
}

// upgrade applies a release's new values.
func (c *fakeContainer) upgrade(line string) {
	if !strings.Contains(line, " --version ") || !zlogtest.Matches(` --reuse-values| -f `, line) {
		c.t.Errorf("changes the chart's version or loses its values: %s", line)
	}

	for _, m := range regexp.MustCompile(`--set\S* (\S+?)=`).FindAllStringSubmatch(line, -1) {
		c.events = append(c.events, "set "+m[1])
	}

	if !strings.Contains(line, " persistence.size=") { // which changes only the claim
		c.replace(zlogtest.Matches(`enrollmentJwt=|zitiEnrollToken=`, line))
	}
}

// replace starts a new container, whose entrypoint may use a new token.
func (c *fakeContainer) replace(hasToken bool) {
	c.down, c.logIsLost = false, true

	_, err := os.Stat(filepath.Join(c.volume.root, "ziti-edge-tunnel", tunnelerBasename+".json"))
	lacksIdentity := c.directory == "ziti-edge-tunnel" && err != nil
	if hasToken && lacksIdentity {
		c.events = append(c.events, "entrypoint ran enroll")
	}

	c.events = append(c.events, "started")
}

// history returns the events, one on each line, and the state in which they have left the container.
func (c *fakeContainer) history() string {
	return fmt.Sprintf("%s\ndown=%t", strings.Join(c.events, "\n"), c.down)
}
