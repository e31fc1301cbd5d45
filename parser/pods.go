package parser

import (
	"bytes"
	"cmp"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A podRef is what a command or its output says about a pod. Any part may be unknown.
type podRef struct {
	namespace, name string
	otherContext    bool // the command selects a context, so the names may mean something else in the current one
}

var (
	// kubeTarget matches the namespace of a command.
	kubeTarget   = textutil.LazyRegexp(`^(?:kubectl|helm) (?:.* )?(?:-n|--namespace)[ =]([a-z0-9-]+)(?: |$)`)
	describedPod = textutil.LazyRegexp(`^kubectl .*describe pods?[ /]([a-z0-9][a-z0-9.-]*)(?: |$)`)
	// podRow matches a row of kubectl get pods, with or without the namespace.
	//
	//	edge   ziti-router-0   0/1   ImagePullBackOff   0   5m
	podRow = textutil.LazyRegexp(`^ *(?:([a-z0-9-]+) {2,})?(?:pod/)?([a-z0-9][a-z0-9.-]*) +\d+/\d+ +[A-Z]\S+ +\d+ `)
)

// podOfRow returns the pod of a line from kubectl get pods. It looks only at the start of a source, since such a table
// is pasted.
func podOfRow(p []byte, line int) podRef {
	if line > maxUnstructuredLines || !bytes.Contains(p, []byte("/")) {
		return podRef{}
	}
	if row := podRow().FindSubmatch(p); row != nil {
		return podRef{namespace: string(row[1]), name: string(row[2])}
	}
	return podRef{}
}

// podOfCommand returns the namespace and the pod that a helm or kubectl command names.
func podOfCommand(command string) podRef {
	ref := podRef{otherContext: strings.Contains(command, "context")}
	if target := kubeTarget().FindStringSubmatch(command); target != nil {
		ref.namespace = target[1]
	}
	if pod := describedPod().FindStringSubmatch(command); pod != nil {
		ref.name = pod[1]
	}
	return ref
}

// recordPod notes the pod that a line is about. own is what the output says, and the command that printed it supplies
// the rest.
func (a *recordAssembler) recordPod(line int, own podRef) {
	if a.session.owns(line) {
		asked := a.session.pod
		own = podRef{cmp.Or(own.namespace, asked.namespace), cmp.Or(own.name, asked.name), asked.otherContext}
	}
	pods := a.source.Pods
	switch last := len(pods) - 1; {
	case own == podRef{}, own.otherContext:
	case last >= 0 && pods[last].Last == line-1 && pods[last].Namespace == own.namespace && pods[last].Pod == own.name:
		pods[last].Last = line
	case len(pods) < maxUnstructuredLines:
		lines := diagnosis.PodLines{First: line, Last: line, Namespace: own.namespace, Pod: own.name}
		isOwn, isUncertain := listings().judgePod(own.name, own.namespace)
		lines.IsOpenZiti, lines.IsForeign = isOwn && !isUncertain, listings().Foreign.MatchString(own.name)
		a.source.Pods = append(pods, lines)
	}
}
