package parser

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// This file unwraps the events that Docker and Kubernetes report about a container, which usually come in a separate
// file. Each line is split into the container's name and the message.

// unwrapDockerEvent unwraps a line from docker events.
//
//	2026-11-22T19:40:41.123456789Z container die 4f5d6c7b8a9e (exitCode=137, image=…, name=ctrl1)
func (u *unwrapper) unwrapDockerEvent(line []byte, w *unwrappedLine) bool {
	if bytes.HasPrefix(line, []byte("{")) {
		line = u.dockerEventText(line)
		w.decoded = true
	}

	at, n, _, z := u.classifier.parseTimestamp(line)
	if n == 0 || z == zoneNone {
		return false
	}
	details, ok := bytes.CutPrefix(line[n:], []byte(" container "))
	if !ok || !bytes.HasSuffix(details, []byte(")")) {
		return false
	}

	i := bytes.LastIndex(details, []byte("name="))
	isWholeKey := i > 0 && (details[i-1] == ' ' || details[i-1] == '(') // not hostname=
	if !isWholeKey {
		return false
	}
	name := details[i+len("name=") : len(details)-1]
	if end := bytes.IndexByte(name, ','); end >= 0 {
		name = name[:end]
	}

	w.at = at
	w.stream = name
	w.ident = []byte("docker")
	w.payload = line[n+1:]
	return isValidHostOrServiceName(name)
}

// dockerEventText converts a line from docker events --format json to the default text form.
func (u *unwrapper) dockerEventText(line []byte) []byte {
	if !bytes.Contains(line, []byte(`"Type":"container"`)) || !event.IsJSONBytes(line) {
		return nil
	}

	e := gjson.ParseBytes(line)
	at := time.Unix(0, e.Get("timeNano").Int()).UTC()
	out := fmt.Appendf(u.scratch[:0], "%s container %s %s (",
		at.Format(time.RFC3339Nano), e.Get("Action"), e.Get("Actor.ID"))
	e.Get("Actor.Attributes").ForEach(func(k, v gjson.Result) bool {
		out = fmt.Appendf(out, "%s=%s, ", k, v)
		return true
	})

	u.scratch = append(bytes.TrimSuffix(out, []byte(", ")), ')')
	return u.scratch
}

// deploymentProgram identifies Kubernetes and Helm in rules.
const deploymentProgram = "deployment"

// columnGap matches the separator between the columns of kubectl's tables.
var columnGap = textutil.LazyRegexp(`\s{2,}|\t`)

// unwrapKubernetesEvent unwraps a line from kubectl get events or kubectl describe pod.
//
//	12m   Warning   BackOff   pod/ctrl1-0   Back-off restarting failed container
//	Name:             ctrl1-0
//	      Reason:       OOMKilled
//	  Warning  BackOff  1m (x4 over 5m)  kubelet  Back-off restarting failed container
func (u *unwrapper) unwrapKubernetesEvent(line []byte, w *unwrappedLine) bool {
	w.ident = []byte("kubelet")

	if name, ok := bytes.CutPrefix(line, []byte("Name:  ")); ok {
		w.stream = bytes.TrimSpace(name)
		u.described = podRef{name: string(w.stream)}
		return isValidHostOrServiceName(w.stream)
	}
	if namespace, ok := bytes.CutPrefix(line, []byte("Namespace:  ")); ok {
		u.described.namespace = string(bytes.TrimSpace(namespace))
	}

	w.stream = nil
	if isEventTableHeading(line) {
		w.stream = []byte(u.described.name)
		w.payload = bytes.TrimSpace(line)
		return true
	}

	described := u.continuesPodDescription(line)
	if described {
		w.stream = []byte(u.described.name)
		w.payload = bytes.TrimSpace(line)
		w.pod = u.described
	}

	if !bytes.Contains(line, []byte("Warning  ")) && !bytes.Contains(line, []byte("Normal  ")) {
		return described
	}
	return unwrapEventRow(columnGap().Split(string(bytes.TrimSpace(line)), -1), w)
}

// continuesPodDescription reports whether line is a field, or an indented detail, of the pod that is being described.
func (u *unwrapper) continuesPodDescription(line []byte) bool {
	if u.described.name == "" || len(line) == 0 {
		return false
	}
	return line[0] == ' ' || describedField().Match(line)
}

// unwrapEventRow reports whether the columns of a line are those of an event, and stores its message and object in w.
func unwrapEventRow(columns []string, w *unwrappedLine) bool {
	w.clusterEvent = true

	typeColumn := slices.IndexFunc(columns, func(c string) bool { return c == "Warning" || c == "Normal" })
	if typeColumn >= 0 && typeColumn+1 < len(columns) {
		w.eventReason = columns[typeColumn+1]
	}

	hasObject := false
	message := min(typeColumn+4, len(columns)-1) // after the reason, the age and the reporter, unless it has an object
	for i, column := range columns[:message] {
		if age := ageColumn().FindStringSubmatch(column); age != nil && w.eventAge == "" {
			w.eventAge = age[1]
		}

		object := objectRef().FindStringSubmatch(column)
		if object == nil {
			continue
		}
		hasObject = typeColumn >= 0
		message = i + 1
		switch strings.ToLower(object[1]) {
		case "pod":
			w.stream = []byte(object[2])
			w.pod = podRef{name: object[2]}
		case "node":
			w.stream = []byte(object[2])
		}
	}

	w.payload = []byte(strings.Join(columns[message:], "  ")) // a line that it quotes may have gaps too
	if hasObject && typeColumn == 2 {                         // with --all-namespaces: NAMESPACE, LAST SEEN, TYPE
		w.pod.namespace = columns[0]
	}

	if len(columns) <= 3 {
		return false
	}
	// Users often copy only the events of a description, which name no object and start with their type.
	return hasObject || len(w.stream) > 0 || typeColumn == 0
}

// isEventTableHeading reports whether a line is one of those above kubectl's table of events.
func isEventTableHeading(line []byte) bool {
	return len(line) > 0 && bytes.IndexByte([]byte("ELNT -"), line[0]) >= 0 && eventTableHeading().Match(line)
}

var (
	eventTableHeading = textutil.LazyRegexp(
		`^(?:Events:\s*$|\s*Type +Reason +Age |\s*---- +------ +---|(?:NAMESPACE +)?LAST SEEN +TYPE )`)
	// describedField matches an unindented line of kubectl describe. An error has only one space after its colon.
	describedField = textutil.LazyRegexp(`^[A-Z][A-Za-z -]{1,24}:(?:  |\s*$)`)
	// ageColumn matches the age of an event, such as "2m5s" or "1m (x4 over 5m)".
	ageColumn = textutil.LazyRegexp(`^((?:\d+[dhms])+)(?: \(x|$)`)
	// objectRef matches the object of an event, such as pod/ctrl1-0. "kubectl events" capitalizes its kind.
	objectRef = textutil.LazyRegexp(`^([A-Za-z]+)/([\w.-]+)$`)
)

// learnYearFromSystemctl takes the year from the header of systemctl status, because the journal lines below it have
// none.
//
//	Active: failed (Result: oom-kill) since Sun 2026-11-22 19:40:41 UTC; 3min ago
func (a *recordAssembler) learnYearFromSystemctl(p []byte) {
	_, since, ok := bytes.Cut(p, []byte(" since "))
	if !ok || len(since) < 4 || !bytes.Contains(p, []byte("Active: ")) {
		return
	}

	if at, n, _, _ := a.classifier.parseTimestamp(since[4:]); n > 0 {
		a.root.clock.wall, a.statedDate = at, at
	}
}
