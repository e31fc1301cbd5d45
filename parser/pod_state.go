package parser

import (
	"path"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// This file records what kubectl says about the containers and the events of a pod. The meaning of one such line
// depends on later ones, so package intake applies it once the source has been read.

// podDescription is the position of the parser in the output of kubectl describe pod.
type podDescription struct {
	inLimits   bool // the line is below "Limits:"
	podStarted time.Time
	container  string                   // the name above the last "Container ID:"
	previous   string                   // the key of the previous line
	exit       *diagnosis.ContainerExit // the one whose lines are being read, or nil
}

var (
	readyCondition = textutil.LazyRegexp(`^Ready +True$`)
	failedPhase    = textutil.LazyRegexp(`^Status: +Failed$`)
	noEvents       = textutil.LazyRegexp(`^Events: +<none>$`)
	probeFailure   = textutil.LazyRegexp(`^(?:Readiness|Startup) probe `)
	backOffEvent   = textutil.LazyRegexp(`^Back-off restarting failed container (\S+) in pod `)
)

// recordPodState notes what a line says about the pod that recordPod has attributed it to.
func (a *recordAssembler) recordPodState(p []byte, info *lineInfo) {
	pods := a.source.Pods
	if len(pods) == 0 || pods[len(pods)-1].Last != info.line {
		return
	}

	pod := &pods[len(pods)-1]
	text := strings.TrimSpace(string(p))
	switch {
	case info.clusterEvent:
		recordPodEvent(pod, text, info)
	case readyCondition().MatchString(text):
		pod.IsReady = true
	case strings.HasPrefix(text, "Image: "):
		name, _, _ := strings.Cut(path.Base(strings.TrimPrefix(text, "Image: ")), ":") // a tag may name a base image
		isForeign := listings().isForeignImage(name) && !listings().Likely.MatchString(text)
		pod.IsForeign, pod.HasImage = isForeign && (pod.IsForeign || !pod.HasImage), true
		pod.IsOpenZiti = pod.IsOpenZiti || listings().suggestsOpenZiti(text)
		a.description.add(pod, text, info.line)
	case failedPhase().MatchString(text):
		pod.HasFailed = true
	case noEvents().MatchString(text):
		pod.HasNoEvents = true
	default:
		a.description.add(pod, text, info.line)
	}
}

func recordPodEvent(pod *diagnosis.PodLines, message string, info *lineInfo) {
	age, err := diagnosis.ParseEventAge(info.eventAge)
	if err != nil || len(pod.Events) == maxUnstructuredLines {
		return
	}

	e := diagnosis.PodEvent{
		Line: info.line, Reason: info.eventReason, Age: age, IsProbe: probeFailure().MatchString(message),
	}
	if match := backOffEvent().FindStringSubmatch(message); match != nil {
		e.Container = match[1]
	}
	pod.Events = append(pod.Events, e)
}

// add reads one line of a description, which a filter may have cut anywhere.
//
//	ziti-router:
//	  Container ID:   containerd://86d3c3d18782
//	  State:          Running
//	    Started:      Mon, 04 Jan 2027 20:28:02 +0000
//	  Last State:     Terminated
//	    Reason:       OOMKilled
//	    Exit Code:    137
//	    Started:      Mon, 04 Jan 2027 20:26:26 +0000
//	    Finished:     Mon, 04 Jan 2027 20:27:07 +0000
//	  Restart Count:  4
func (d *podDescription) add(pod *diagnosis.PodLines, text string, line int) {
	key, value, _ := strings.Cut(text, ":")
	value = strings.TrimSpace(value)
	switch key {
	case "Container ID":
		d.container = d.previous
	case "Start Time":
		d.podStarted, _ = time.Parse(time.RFC1123Z, value)
	case "Limits", "Requests", "Environment":
		d.inLimits = key == "Limits"
	case "memory":
		if last := len(pod.Containers) - 1; d.inLimits && last >= 0 {
			pod.Containers[last].MemoryLimit = value
		}
	}
	d.previous = key

	isOpen := len(pod.Containers) > 0 && pod.Containers[len(pod.Containers)-1].Last == line-1
	isDetail := key == "Last State" || key == "Reason"
	beginsBlock := key == "State" || !isOpen && isDetail
	if beginsBlock && len(pod.Containers) < maxUnstructuredLines {
		state := diagnosis.ContainerState{Name: d.container, First: line, PodStarted: d.podStarted}
		pod.Containers = append(pod.Containers, state)
		*d = podDescription{podStarted: d.podStarted}
	} else if !isOpen {
		return
	}

	c := &pod.Containers[len(pod.Containers)-1]
	if d.addField(c, key, value, line) {
		c.Last = line
	}
}

// addField stores a field in c, and reports whether it is one of a container's state.
func (d *podDescription) addField(c *diagnosis.ContainerState, key, value string, line int) bool {
	at, _ := time.Parse(time.RFC1123Z, value)
	number, _ := strconv.Atoi(value)
	switch {
	case key == "Last State" && c.IsTerminated:
		d.exit = &c.Earlier
		d.exit.Line = line
	case key == "Last State", key == "State" && value == "Terminated", key == "Reason" && c.First == line:
		c.IsTerminated = key == "State"
		d.exit = &c.Exit
		d.exit.Line = line
	case key == "Restart Count":
		c.Restarts = number
	case key == "Started" && d.exit == nil:
		c.RunningSince = at
	case d.exit == nil:
		return key == "State" || key == "Reason" || key == "Ready"
	case key == "Started":
		d.exit.Started = at
	case key == "Finished":
		d.exit.Finished = at
	case key == "Exit Code":
		d.exit.Code = number
	default: // a termination message can have any lines
		return key == "Ready" || d.exit.Finished.IsZero() && key != "--"
	}
	return true
}
