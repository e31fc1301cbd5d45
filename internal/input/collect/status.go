package collect

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"zlog/internal/input/evidence"
)

// statusLine is something that a container runtime reports about a container. The signatures in pack/platform match
// its text.
type statusLine struct {
	time         time.Time
	writer, text string
}

// appendTo appends the line in the journal's format, which gives plain text a time and attributes it to a pod or
// container:
//
//	2026-11-22T19:40:41.000000Z ctrl1-0 kubelet: container was OOMKilled (container=ziti-controller exitCode=137 …)
func (l statusLine) appendTo(out []byte, name string) []byte {
	text := evidence.TruncateAtSecret(strings.Join(strings.Fields(l.text), " "))
	return fmt.Appendf(out, "%s %s %s: %s\n", l.time.UTC().Format("2006-01-02T15:04:05.000000Z"), name, l.writer, text)
}

// statusFile returns the file with the status lines of the named pod or container, and whether there are any.
func statusFile(dir, name, command string, lines []statusLine) (file, bool) {
	slices.SortStableFunc(lines, func(a, b statusLine) int { return a.time.Compare(b.time) })
	var out []byte
	for _, line := range lines {
		out = line.appendTo(out, name)
	}
	return file{path.Join(dir, "status.log"), command, inMemory(out)}, len(lines) > 0
}

// asStatusLines converts the output of "kubectl logs --prefix --timestamps" for a container that runs a script.
func asStatusLines(log []byte, pod, container string) []byte {
	var out []byte
	var at time.Time
	for line := range bytes.Lines(log) {
		text := strings.TrimPrefix(string(line), "[pod/"+pod+"/"+container+"] ")
		stamp, rest, _ := strings.Cut(strings.TrimSpace(text), " ")
		if t, err := time.Parse(time.RFC3339Nano, stamp); err == nil {
			at, text = t, rest
		}
		if strings.TrimSpace(text) != "" {
			out = statusLine{at, container, text}.appendTo(out, pod)
		}
	}
	return out
}
