package collect

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"
)

// pod holds the fields of "kubectl get pods -o json" that are used. They stay in memory.
type pod struct {
	Metadata struct {
		Name, Namespace, UID string
		Labels               map[string]string
		CreationTimestamp    time.Time
		DeletionTimestamp    time.Time
		OwnerReferences      []struct{ Kind, Name string }
	}
	Spec struct {
		InitContainers, Containers []podContainer
		Volumes                    []podVolume
	}
	Status struct {
		Phase, Message                           string
		Conditions                               []podCondition
		InitContainerStatuses, ContainerStatuses []containerStatus
	}
}

type podContainer struct {
	Name, Image, WorkingDir string
	Command, Args           []string
	Env                     []struct{ Name, Value string }
	VolumeMounts            []volumeMount
}

type volumeMount struct{ Name, MountPath, SubPath string }

type podVolume struct {
	Name      string
	ConfigMap *struct {
		Name  string
		Items []struct{ Key, Path string }
	}
}

type podCondition struct {
	Type, Status, Message string
	LastTransitionTime    time.Time
}

type containerStatus struct {
	Name             string
	RestartCount     int
	State, LastState containerState
}

type containerState struct {
	Running    *running
	Waiting    *struct{ Reason, Message string }
	Terminated *termination
}

type running struct{ StartedAt time.Time }

type termination struct {
	Reason                string
	ExitCode              int
	StartedAt, FinishedAt time.Time
}

// chart returns the OpenZiti Helm chart that created the pod, or "". The charts set no "app" label.
func (p *pod) chart() string {
	labels := p.Metadata.Labels
	if component := labels["app.kubernetes.io/component"]; component == controller || component == router {
		return component
	}
	if name := labels["app.kubernetes.io/name"]; name == tunneler || name == hostOnly {
		return name
	}
	return ""
}

// mainContainer returns the container that runs an OpenZiti program, and the program. It returns nil if there is none.
func (p *pod) mainContainer() (*podContainer, string) {
	// During a migration, the controller's chart starts this pod with the controller's image, only to look at files.
	if p.Metadata.Labels["app.kubernetes.io/component"] == "migrate-inspector" {
		return nil, ""
	}
	chart := p.chart()
	all := slices.Concat(p.Spec.Containers, p.Spec.InitContainers) // an init container may be a sidecar
	if i := slices.IndexFunc(all, func(c podContainer) bool { return c.Name == chart }); i >= 0 && chart != "" {
		return &all[i], chart
	}
	for i := range all {
		if program := all[i].process().program(); program != "" {
			return &all[i], program
		}
	}
	if chart != "" && len(all) > 0 {
		return &all[0], chart
	}
	return nil, ""
}

// helpers returns the other containers that concern main: those with the same or another OpenZiti image, such as
// cluster-join, and init containers that keep main from starting.
func (p *pod) helpers(main *podContainer) []podContainer {
	var helpers []podContainer
	started := p.status(main.Name).hasRun()
	for i, c := range slices.Concat(p.Spec.InitContainers, p.Spec.Containers) {
		if c.Name == main.Name || !isValidObjectName(c.Name) {
			continue
		}
		_, isOpenZiti := imageName(c.Image)
		isInit := i < len(p.Spec.InitContainers)
		blocksMain := isInit && !p.status(c.Name).hasSucceeded() && !started
		if isOpenZiti || c.Image == main.Image || blocksMain {
			helpers = append(helpers, c)
		}
	}
	return helpers
}

// status returns the status of a container, which is empty until the pod is scheduled.
func (p *pod) status(name string) containerStatus {
	for _, s := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		if s.Name == name {
			return s
		}
	}
	return containerStatus{Name: name}
}

func (p *pod) condition(kind string) podCondition {
	if i := slices.IndexFunc(p.Status.Conditions, func(c podCondition) bool { return c.Type == kind }); i >= 0 {
		return p.Status.Conditions[i]
	}
	return podCondition{}
}

// lastChange returns the time of the latest change that the pod's status shows.
func (p *pod) lastChange() time.Time {
	times := []time.Time{p.Metadata.CreationTimestamp}
	for _, c := range p.Status.Conditions {
		times = append(times, c.LastTransitionTime)
	}
	for _, s := range p.Status.ContainerStatuses {
		if exit := s.lastExit(); exit != nil {
			times = append(times, exit.FinishedAt)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// deployment returns the name of the Deployment that owns the pod, or "".
func (p *pod) deployment() string {
	for _, owner := range p.Metadata.OwnerReferences {
		name, ok := strings.CutSuffix(owner.Name, "-"+p.Metadata.Labels["pod-template-hash"])
		if ok && owner.Kind == "ReplicaSet" {
			return name
		}
	}
	return ""
}

// configMapKey returns the ConfigMap and the key that a container sees as the named file, or "" for both.
func (p *pod) configMapKey(c *podContainer, name string) (configMap, key string) {
	var mount volumeMount // the innermost one
	for _, m := range c.VolumeMounts {
		m.MountPath = path.Clean(m.MountPath)
		if strings.HasPrefix(name+"/", m.MountPath+"/") && len(m.MountPath) > len(mount.MountPath) {
			mount = m
		}
	}
	inVolume := strings.TrimPrefix(path.Join(mount.SubPath, strings.TrimPrefix(name, mount.MountPath)), "/")
	for _, volume := range p.Spec.Volumes {
		if volume.Name != mount.Name || volume.ConfigMap == nil {
			continue
		}
		if len(volume.ConfigMap.Items) == 0 {
			return volume.ConfigMap.Name, inVolume
		}
		for _, item := range volume.ConfigMap.Items {
			if item.Path == inVolume {
				return volume.ConfigMap.Name, item.Key
			}
		}
	}
	return "", ""
}

func (c *podContainer) process() process {
	env := map[string]string{}
	for _, variable := range c.Env {
		env[variable.Name] = variable.Value
	}
	return newProcess(c.Image, slices.Concat(c.Command, c.Args), env, c.WorkingDir)
}

// hasRun reports whether the container has a log.
func (s containerStatus) hasRun() bool { return s.State.Running != nil || s.lastExit() != nil }

// hasSucceeded reports whether the container has finished its work, as an init container does.
func (s containerStatus) hasSucceeded() bool {
	return s.State.Terminated != nil && s.State.Terminated.ExitCode == 0
}

// lastStart returns when the container last started, or the zero time.
func (s containerStatus) lastStart() time.Time {
	if s.State.Running != nil {
		return s.State.Running.StartedAt
	}
	return cmp.Or(s.lastExit(), &termination{}).StartedAt
}

// hasPreviousLog reports whether "kubectl logs --previous" returns a second log. While a container waits to restart,
// it returns the same one as "kubectl logs" (validateContainerLogStatus in the kubelet).
func (s containerStatus) hasPreviousLog() bool {
	return s.LastState.Terminated != nil && s.State.Waiting == nil
}

// lastExit returns how the container last exited, or nil.
func (s containerStatus) lastExit() *termination {
	if s.State.Terminated != nil {
		return s.State.Terminated
	}
	return s.LastState.Terminated
}
