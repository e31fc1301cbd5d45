package intake

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"sort"
	"strconv"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/data/event/capture"
)

// applyPodStates completes the matches in kubectl's output with what its other lines say. It dates those about a
// container's exit, and drops those about other applications' pods, or a failure that the output shows to be over.
func (c *Collector) applyPodStates() {
	var end time.Time // of all logs
	for _, st := range c.order {
		end = event.Later(end, st.Last)
	}

	outputs := map[string]*podOutput{}
	readySince, others := readyDeployments(c.sources), c.otherPods()
	for i := range c.sources {
		if source := &c.sources[i]; len(source.Pods) > 0 {
			outputs[source.Name] = newPodOutput(source)
			outputs[source.Name].readySince = readySince
			outputs[source.Name].others = others
		}
	}

	for _, st := range c.order {
		if output := outputs[st.Key.Source]; output != nil {
			slices.Reverse(st.Matches) // a container's state precedes its last exit, but depends on it
			st.Matches = slices.DeleteFunc(st.Matches, func(m *event.Match) bool { return !output.apply(m, st, end) })
			slices.Reverse(st.Matches)
		}
	}
}

// otherPods returns the pods of other applications, and whether each is well known. Nothing about such a pod suggests
// OpenZiti, and no log is named after it. Unless it is well known, the input must show OpenZiti's pods in other
// namespaces, since they may have any name.
func (c *Collector) otherPods() map[string]bool {
	isOwn, isForeign := map[string]bool{}, map[string]bool{}
	namespaceOf, hasOwnPod := map[string]string{}, map[string]bool{}
	hasRecords := false
	for _, st := range c.order {
		if st.Pieces[0].Records > 0 {
			hasRecords = true
			isOwn[cmp.Or(st.Log().Host, TrimFileSuffixes(path.Base(st.Path())))] = true
		}
	}
	for i := range c.sources {
		for _, pod := range c.sources[i].Pods {
			isOwn[pod.Pod] = isOwn[pod.Pod] || pod.IsOpenZiti || isOwn[cmp.Or(diagnosis.DeploymentOf(pod.Pod), pod.Pod)]
			namespaceOf[pod.Pod] = cmp.Or(pod.Namespace, namespaceOf[pod.Pod])
			if isOwn[pod.Pod] && pod.Pod != "" {
				hasOwnPod[pod.Namespace] = true
			}
			if _, isKnown := isForeign[pod.Pod]; !isKnown || pod.HasImage {
				isForeign[pod.Pod] = pod.IsForeign
			}
		}
	}

	maps.DeleteFunc(isForeign, func(name string, isWellKnown bool) bool {
		isApart := len(hasOwnPod) > 0 && namespaceOf[name] != "" && !hasOwnPod[namespaceOf[name]]
		isOther := isApart || isWellKnown && (hasRecords || len(hasOwnPod) > 0)
		return name == "" || isOwn[name] || !isOther
	})
	return isForeign
}

// A deployment is a namespace and the name that some pods in it share.
type deployment struct{ namespace, name string }

func deploymentOf(pod *diagnosis.PodLines) deployment {
	return deployment{pod.Namespace, diagnosis.DeploymentOf(pod.Pod)}
}

// readyDeployments returns, for each deployment with a ready pod, when the latest of their containers started.
func readyDeployments(sources []diagnosis.Source) map[deployment]time.Time {
	since := map[deployment]time.Time{}
	for i := range sources {
		for _, pod := range sources[i].Pods {
			for _, c := range pod.Containers {
				if d := deploymentOf(&pod); pod.IsReady && d.name != "" {
					since[d] = event.Later(since[d], c.RunningSince)
				}
			}
		}
	}
	return since
}

// podOutput is what one source says about pods.
type podOutput struct {
	pods []diagnosis.PodLines
	// By the line of an event: whether its failure is over, and the exit after which Kubernetes backs off.
	isOver       map[int]bool
	isReplaced   map[int]bool // a later pod of its deployment has been set up
	backOffSince map[int]time.Time
	// isHealthy has the pods that a list shows to have been up for long. A description does not say when it was made.
	isHealthy  map[string]bool
	readySince map[deployment]time.Time // from all sources
	others     map[string]bool          // likewise; see otherPods

	lastExited *diagnosis.ContainerState // of the last match that was about an exit
}

func newPodOutput(source *diagnosis.Source) *podOutput {
	pods := source.Pods
	type podName struct{ namespace, name string }
	lastSetUp := map[podName]diagnosis.PodEvent{} // a table of events has the rows of several pods in any order
	type podSetUp struct {
		diagnosis.PodEvent
		pod string
	}
	latest := map[deployment]podSetUp{}
	for _, pod := range pods {
		name := podName{pod.Namespace, pod.Pod}
		for _, e := range pod.Events {
			if last, ok := lastSetUp[name]; diagnosis.ShowsSetUp(e.Reason) && (!ok || isLater(e, last)) {
				lastSetUp[name] = e
				if last, ok := latest[deploymentOf(&pod)]; !ok || isLater(e, last.PodEvent) {
					latest[deploymentOf(&pod)] = podSetUp{e, pod.Pod}
				}
			}
		}
	}

	output := &podOutput{
		pods: pods, isOver: map[int]bool{}, backOffSince: map[int]time.Time{}, isHealthy: map[string]bool{},
		isReplaced: map[int]bool{},
	}
	for _, list := range source.Listings {
		for _, row := range list.Rows {
			output.isHealthy[row.Name] = row.IsHealthy
		}
	}

	var described diagnosis.PodLines // the description above the events
	for _, pod := range pods {
		isSamePod := pod.Namespace == described.Namespace && pod.Pod == described.Pod
		if !isSamePod || len(pod.Containers) > 0 || pod.IsReady {
			described = pod
		}

		next, hasNext := latest[deploymentOf(&pod)]
		hasNext = hasNext && next.pod != pod.Pod && deploymentOf(&pod).name != ""
		setUp, wasSetUp := lastSetUp[podName{pod.Namespace, pod.Pod}]
		for _, e := range pod.Events {
			precedesSetUp := diagnosis.PreventsSetUp(e.Reason) && wasSetUp && isLater(setUp, e)
			container := containerNamed(described.Containers, e.Container)
			probePassesNow := e.IsProbe && described.IsReady
			output.isOver[e.Line] = precedesSetUp || probePassesNow || container.HasSucceeded()
			output.isReplaced[e.Line] = hasNext && isLater(next.PodEvent, e)
			output.backOffSince[e.Line] = container.Exit.Finished
		}
	}
	return output
}

// containerNamed returns the state of a container, which is empty if the name is "" or unknown.
func containerNamed(all []diagnosis.ContainerState, name string) *diagnosis.ContainerState {
	for i := range all {
		if name != "" && all[i].Name == name {
			return &all[i]
		}
	}
	return &diagnosis.ContainerState{}
}

// isLater reports whether a was last seen after b. kubectl rounds the ages, but prints the rows in order.
func isLater(a, b diagnosis.PodEvent) bool { return a.Age < b.Age || a.Age == b.Age && a.Line > b.Line }

// ownPodName matches the names of OpenZiti's pods and containers. The exit of any other stays undated, or it would seem
// to explain whatever failed at that time.
var ownPodName = textutil.LazyRegexp(`ziti|ctrl|controller|router|tunnel`)

// apply completes a match of st, and reports whether to keep it. end is the end of all logs.
func (o *podOutput) apply(m *event.Match, st *Stream, end time.Time) bool {
	if o.isOver[m.Line] {
		return m.Count > 1 // a repeat may be later
	}
	st.date(m, o.backOffSince[m.Line])
	if o.isReplaced[m.Line] && m.Count == 1 {
		addCapture(m, capture.PodReplaced, "yes")
	}

	i := sort.Search(len(o.pods), func(i int) bool { return o.pods[i].Last >= m.Line })
	if i == len(o.pods) {
		return true
	}
	pod := &o.pods[i]
	if isWellKnown, isOther := o.others[pod.Pod]; isOther && pod.First <= m.Line {
		if !isWellKnown && !pod.IsReady && !o.isHealthy[pod.Pod] {
			textutil.AppendUnique(&st.Unassigned, "pod "+pod.Pod)
		}
		return false
	}
	k := sort.Search(len(pod.Containers), func(k int) bool { return pod.Containers[k].Last >= m.Line })
	isOfContainer := k < len(pod.Containers) && pod.Containers[k].First <= m.Line

	// Kubernetes keeps a failed pod beside its replacement. What ended it matters only if that is recent.
	if since, isReplaced := o.readySince[deploymentOf(pod)]; pod.HasFailed && isReplaced {
		isRecent := event.HasDate(end) && end.Sub(since) <= event.Unrelated
		if !isRecent || isOfContainer && m.Line == pod.Containers[k].First {
			return false
		}
	}
	if !isOfContainer {
		return true
	}

	container := &pod.Containers[k]
	if container.HasSucceeded() {
		return false
	}
	return o.applyToContainer(m, st, pod, container, end)
}

// applyToContainer is apply for a line about a container that has not succeeded.
func (o *podOutput) applyToContainer(
	m *event.Match, st *Stream, pod *diagnosis.PodLines, container *diagnosis.ContainerState, end time.Time,
) bool {
	if container.Exit.Line == 0 || m.Line < container.Exit.Line { // the line is about its present state
		if !container.RunningSince.IsZero() && container != o.lastExited {
			return false // a start matters only as the end of an exit
		}
		at := cmp.Or(container.RunningSince, container.Exit.Finished)
		if !at.IsZero() && container.RunningSince.Equal(container.Exit.Finished) {
			at = at.Add(time.Second) // kubectl prints whole seconds, and a recovery must be later than its failure
		}
		st.date(m, at)
		return true
	}

	exit := container.Exit
	if container.Earlier.Line > 0 && m.Line >= container.Earlier.Line {
		exit = container.Earlier
	}
	if m.Line == container.First && container.IsTerminated && !diagnosis.IsFailureCode(exit.Code) {
		return false
	}

	if pod.Pod == "" || ownPodName().MatchString(pod.Pod+" "+container.Name) {
		o.lastExited = container
		st.date(m, exit.Finished)
	}
	addCapture(m, capture.Pod, pod.Pod)
	if len(pod.Containers) > 1 {
		addCapture(m, capture.PodContainer, container.Name)
	}
	addCapture(m, capture.Code, strconv.Itoa(exit.Code))
	addCapture(m, capture.MemoryLimit, container.MemoryLimit)
	if container.Restarts > 0 {
		addCapture(m, capture.Restarts, strconv.Itoa(container.Restarts))
	}

	// Without a log, nothing says how long the container has been up, except that the events of its loop have expired.
	eventsExpired := !event.HasDate(end) && pod.IsReady && pod.HasNoEvents && container.WasBackedOff()
	hasSettled := o.isHealthy[pod.Pod] || eventsExpired
	if !container.RunningSince.IsZero() && container.IsLoopingAt(end) && !hasSettled {
		addCapture(m, capture.Looping, "yes")
	}
	return true
}

// date gives a match of s a time, unless that is zero.
func (s *Stream) date(m *event.Match, at time.Time) {
	if at.IsZero() {
		return
	}

	at = at.UTC()
	m.LoggedAt = at
	m.LastLoggedAt = at
	m.Clock = event.ClockZoned
	m.Untimed = false
	s.First = event.Earlier(cmp.Or(s.First, at), at)
	s.Last = event.Later(s.Last, at)
}

func addCapture(m *event.Match, key, value string) {
	if value != "" {
		m.Captures = append(slices.Clip(m.Captures), event.Field{Key: key, Value: value})
	}
}
