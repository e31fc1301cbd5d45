package collect

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// podEvent holds the fields of "kubectl get events -o json" that are used.
type podEvent struct {
	Type, Reason, Message    string
	InvolvedObject           struct{ UID, FieldPath string }
	LastTimestamp, EventTime time.Time
	Series                   struct{ LastObservedTime time.Time }
}

// time returns when the event last occurred. The scheduler and the kubelet use different fields.
func (e *podEvent) time() time.Time {
	return slices.MaxFunc([]time.Time{e.LastTimestamp, e.EventTime, e.Series.LastObservedTime}, time.Time.Compare)
}

// podStatus returns the file that says why a pod's containers exited or cannot start, and whether there is any reason.
func (c *collector) podStatus(ctx context.Context, dir string, p *pod, main *podContainer) (file, bool) {
	var lines []statusLine
	containers := []string{main.Name}
	for _, helper := range p.helpers(main) {
		if !p.status(helper.Name).hasSucceeded() { // its earlier failures are over
			containers = append(containers, helper.Name)
		}
	}
	for _, name := range containers {
		lines = append(lines, c.containerStatusLines(p, p.status(name))...)
	}
	if scheduled := p.condition("PodScheduled"); scheduled.Status == "False" && scheduled.Message != "" {
		lines = append(lines, statusLine{scheduled.LastTransitionTime, "scheduler", scheduled.Message})
	}
	if p.Status.Message != "" { // such as the reason for an eviction
		lines = append(lines, statusLine{p.lastChange(), "kubelet", p.Status.Message})
	}

	var events struct{ Items []podEvent }
	cmd := c.kubectl(p.Metadata.Namespace, "get", "events",
		"--field-selector=involvedObject.kind=Pod,involvedObject.name="+p.Metadata.Name, "--output=json")
	if err := c.kubectlJSON(ctx, cmd, &events); err != nil {
		c.recordFailedCommand(ctx, dir, "the events", err, false)
	}
	setUpAt := lastSetUp(p, events.Items)
	for _, e := range events.Items {
		isOver := diagnosis.PreventsSetUp(e.Reason) && !e.time().After(setUpAt)
		if c.inWindow(e.time()) && isRelevantEvent(&e, p, containers) && !isOver {
			lines = append(lines, statusLine{e.time(), "event", e.Message})
		}
	}
	pods := c.kubectl(p.Metadata.Namespace, "get", "pods", "--output=json")
	return statusFile(dir, p.Metadata.Name, pods.String()+"; "+cmd.String(), lines)
}

// lastSetUp returns the latest time at which a pod had its node, its volumes and its sandbox, or the zero time.
func lastSetUp(p *pod, events []podEvent) (at time.Time) {
	for _, s := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		at = event.Later(at, s.lastStart())
	}
	for _, e := range events {
		if diagnosis.ShowsSetUp(e.Reason) && e.InvolvedObject.UID == p.Metadata.UID {
			at = event.Later(at, e.time())
		}
	}
	return at
}

// containerStatusLines describes the failed exits of a container, and why it waits.
func (c *collector) containerStatusLines(p *pod, s containerStatus) []statusLine {
	var lines []statusLine
	add := func(at time.Time, format string, args ...any) {
		lines = append(lines, statusLine{at, "kubelet", fmt.Sprintf(format, args...)})
	}
	for _, exit := range []*termination{s.LastState.Terminated, s.State.Terminated} {
		switch {
		case exit == nil || !c.inWindow(exit.FinishedAt):
		case exit.Reason == "OOMKilled":
			add(exit.FinishedAt, "container was OOMKilled (pod=%s container=%s exitCode=%d restarts=%d%s)",
				p.Metadata.Name, s.Name, exit.ExitCode, s.RestartCount, c.presentState(s, exit))
		case exit == s.State.Terminated && diagnosis.IsFailureCode(exit.ExitCode) && !p.isGoingAway():
			add(exit.FinishedAt, "container is not running (pod=%s container=%s reason=%s exitCode=%d restarts=%d)",
				p.Metadata.Name, s.Name, exit.Reason, exit.ExitCode, s.RestartCount)
		case exit.ExitCode != 0 || exit == s.LastState.Terminated:
			add(exit.FinishedAt, "container has terminated (container=%s reason=%s exitCode=%d restarts=%d)",
				s.Name, exit.Reason, exit.ExitCode, s.RestartCount)
		}
	}
	since := p.lastChange()
	if exit := s.lastExit(); exit != nil && !exit.FinishedAt.IsZero() {
		since = exit.FinishedAt
	}
	switch waiting := s.State.Waiting; {
	case waiting == nil || waiting.Reason == "PodInitializing" || waiting.Reason == "ContainerCreating":
	case waiting.Reason == "CrashLoopBackOff":
		add(since, "container is in CrashLoopBackOff (container=%s restarts=%d)", s.Name, s.RestartCount)
	default:
		add(since, "container is waiting (container=%s reason=%s): %s",
			s.Name, waiting.Reason, cmp.Or(waiting.Message, "no message"))
	}
	return lines
}

// presentState returns the field that says whether a container has recovered from an exit, or "" if it is not running.
func (c *collector) presentState(s containerStatus, exit *termination) string {
	if s.State.Running == nil {
		return ""
	}

	state := diagnosis.ContainerState{
		Restarts: s.RestartCount, RunningSince: s.lastStart(),
		Exit: diagnosis.ContainerExit{Started: exit.StartedAt, Finished: exit.FinishedAt},
	}
	if state.IsLoopingAt(c.Time) {
		return " looping=yes"
	}
	return " running=yes"
}

// isGoingAway reports whether the pod is being deleted or was evicted, which accounts for the exits of its containers.
func (p *pod) isGoingAway() bool {
	return !p.Metadata.DeletionTimestamp.IsZero() || p.Status.Message != ""
}

// isRelevantEvent reports whether an event is a failure of the pod or of one of the given containers. What preceded
// the pod's becoming ready is over, except that a failed liveness probe explains a restart.
func isRelevantEvent(e *podEvent, p *pod, containers []string) bool {
	object := e.InvolvedObject
	concerns := func(name string) bool { return strings.HasSuffix(object.FieldPath, "{"+name+"}") }
	isOtherPod := object.UID != "" && object.UID != p.Metadata.UID // a StatefulSet reuses the names of its pods
	isOtherContainer := object.FieldPath != "" && !slices.ContainsFunc(containers, concerns)
	if isOtherPod || isOtherContainer {
		return false
	}
	if e.Reason == "Killing" {
		return strings.Contains(e.Message, "probe")
	}
	if e.Type != "Warning" {
		return false
	}
	ready := p.condition("Ready")
	if ready.Status != "True" {
		return true
	}
	// One failed probe is no failure of a pod that stayed ready.
	return e.Reason != "Unhealthy" && e.time().After(ready.LastTransitionTime)
}
