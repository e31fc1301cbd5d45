package collect

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"path"
	"slices"

	"zlog/internal/input/evidence"
)

// kubeTarget is the directory of all pods, and the name of the cluster in messages.
const kubeTarget = "kubernetes"

// helmConfigs maps each program to its configuration file in the Helm charts (openziti/helm-charts).
var helmConfigs = map[string]string{
	controller: "/etc/ziti/ziti-controller.yaml",
	router:     "/etc/ziti/config/ziti-router.yaml",
}

// kubectl returns a kubectl command. namespace is "" for kubectl's default.
func (c *collector) kubectl(namespace string, args ...string) *command {
	kubectl := []string{"kubectl"}
	if c.Context != "" {
		kubectl = append(kubectl, "--context="+c.Context)
	}
	if namespace != "" {
		kubectl = append(kubectl, "--namespace="+namespace)
	}
	return &command{args: append(kubectl, args...)}
}

// kubectlJSON decodes the output of a command into v.
func (c *collector) kubectlJSON(ctx context.Context, cmd *command, v any) error {
	out, err := c.output(ctx, cmd, 512<<20)
	if err == nil && c.plan == nil && json.Unmarshal(out, v) != nil {
		return &commandError{command: cmd.String(), reason: "kubectl did not print the expected JSON"}
	}
	return err
}

// findPods returns the pods that run an OpenZiti program. It lists all pods, since a sidecar has no known label.
func (c *collector) findPods(ctx context.Context) []*instance {
	c.progress(kubeTarget, "collecting")
	namespaces := slices.Compact(slices.Sorted(slices.Values(c.Namespaces)))
	if len(namespaces) == 0 {
		namespaces = []string{""}
	}

	var instances []*instance
	for _, namespace := range namespaces {
		target := kubeTarget
		cmd := c.kubectl(namespace, "get", "pods", "--output=json")
		if len(namespaces) > 1 {
			target = path.Join(kubeTarget, namespace)
		}
		if c.AllNamespaces {
			cmd.args = append(cmd.args, "--all-namespaces")
		}

		var list struct{ Items []pod }
		if err := c.kubectlJSON(ctx, cmd, &list); err != nil {
			c.recordFailedCommand(ctx, target, "the list of pods", err, true)
			continue
		}
		if c.plan != nil {
			list.Items = placeholderPods(cmp.Or(namespace, "NAMESPACE"))
		}

		before := len(instances)
		for i := range list.Items {
			if in := c.podInstance(ctx, &list.Items[i], len(namespaces) > 1 || c.AllNamespaces); in != nil {
				instances = append(instances, in)
			}
		}

		if len(instances) == before {
			reason := "found no OpenZiti pods; check --namespace, or use --all-namespaces"
			if c.AllNamespaces {
				reason = "found no OpenZiti pods; check --context"
			}
			c.recordMissed(ctx,
				evidence.CollectionFailure{Target: target, What: "any logs", Reason: reason, Required: true})
		}
	}
	return instances
}

// placeholderPods returns pods that make Plan list every command.
func placeholderPods(namespace string) []pod {
	var pods []pod
	for _, program := range []string{controller, router, tunneler} {
		var p pod
		p.Metadata.Name = "POD"
		p.Metadata.Namespace = namespace
		p.Spec.Containers = []podContainer{{Name: program, Image: program}, {Name: "CONTAINER", Image: program}}
		for _, container := range p.Spec.Containers {
			p.Status.ContainerStatuses = append(p.Status.ContainerStatuses, containerStatus{
				Name:  container.Name,
				State: containerState{Running: &running{}}, LastState: containerState{Terminated: &termination{}},
			})
		}
		pods = append(pods, p)
	}
	return pods
}

// podInstance returns the OpenZiti program in a pod, or nil if there is none to collect. With byNamespace, its
// directory is below that of its namespace.
func (c *collector) podInstance(ctx context.Context, p *pod, byNamespace bool) *instance {
	name, namespace := p.Metadata.Name, p.Metadata.Namespace
	main, program := p.mainContainer()
	dir := path.Join(kubeTarget, name)
	if byNamespace {
		dir = path.Join(kubeTarget, namespace, name)
	}

	switch valid := isValidObjectName(name) && isValidObjectName(namespace); {
	case main == nil:
		for _, container := range p.Spec.Containers {
			if _, ours := imageName(container.Image); ours && valid {
				c.recordSkippedImage(ctx, dir, container.Image)
			}
		}
		return nil
	case !valid || !isValidObjectName(main.Name):
		c.recordMissed(ctx, evidence.CollectionFailure{
			Target: kubeTarget, What: "a pod", Reason: "its name is not valid", Required: true,
		})
		return nil
	case (p.Status.Phase == "Succeeded" || p.Status.Phase == "Failed") && !c.inWindow(p.lastChange()):
		c.recordMissed(ctx, evidence.CollectionFailure{
			Target: dir, What: "the pod", Reason: "skipped, because it has not run " + c.window(),
		})
		return nil
	}
	c.recordPod(dir, evidence.Pod{Name: name, Namespace: namespace, Deployment: p.deployment(), Context: c.Context})

	in := &instance{collector: c, dir: dir, program: program, process: main.process()}
	if config := helmConfigs[program]; config != "" {
		in.configs = in.process.configs(config)
	}

	in.logs = c.podLogs(ctx, dir, p, main)
	in.status = func(ctx context.Context) (file, bool) { return c.podStatus(ctx, dir, p, main) }
	in.copyFile = func(ctx context.Context, file string) ([]byte, *command, error) {
		return c.readConfigMap(ctx, p, main, file)
	}

	if p.status(main.Name).State.Running == nil {
		return in
	}
	in.exec = func(args ...string) *command {
		return c.kubectl(namespace, append([]string{"exec", name, "--container=" + main.Name, "--"}, args...)...)
	}
	in.asUser = in.exec
	in.memberLists = func(context.Context) []*command {
		list := []string{in.process.binary(), "agent", "cluster", "list"}
		address := cmp.Or(in.process.option("--cli-agent-addr"), "tcp:127.0.0.1:10001")
		return []*command{in.exec(slices.Concat(list, []string{"--app-addr", address})...), in.exec(list...)}
	}
	return in
}

func (c *collector) recordPod(dir string, p evidence.Pod) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.result.Manifest.Pods[dir] = p
}

// podLogs returns the logs of the main container and of its helpers.
func (c *collector) podLogs(ctx context.Context, dir string, p *pod, main *podContainer) []logSource {
	name := p.Metadata.Name
	logs := func(container string, extra ...string) func(int) *command {
		return func(lines int) *command {
			args := []string{"logs", name, "--container=" + container, "--timestamps", "--prefix"}
			args = append(args, c.logRangeFlag(lines))
			return c.kubectl(p.Metadata.Namespace, append(args, extra...)...)
		}
	}

	var sources []logSource
	status := p.status(main.Name)
	if status.hasRun() {
		sources = append(sources,
			logSource{name: name + ".log", what: "the log", required: true, command: logs(main.Name)})
	} else {
		reason := "the container has not started"
		if waiting := status.State.Waiting; waiting != nil && waiting.Reason != "" {
			reason += " (" + printable(waiting.Reason) + ")"
		}
		c.recordMissed(ctx, evidence.CollectionFailure{Target: dir, What: "the log", Reason: reason, Required: true})
	}

	if status.hasPreviousLog() {
		sources = append(sources, logSource{
			name: name + ".log.1", what: "the log of the previous run", command: logs(main.Name, "--previous"),
		})
	}

	for _, helper := range p.helpers(main) {
		if p.status(helper.Name).hasRun() {
			sources = append(sources, logSource{
				name: helper.Name + ".log", what: "the log of " + helper.Name, command: logs(helper.Name),
				convertText: func(log []byte) []byte { return asStatusLines(log, name, helper.Name) },
			})
		}
	}
	return sources
}

// readConfigMap returns a file of a container from the ConfigMap that supplies it. Secrets are never read, because
// kubectl would fetch the private key along with the certificate.
func (c *collector) readConfigMap(
	ctx context.Context, p *pod, container *podContainer, file string,
) ([]byte, *command, error) {
	name, key := p.configMapKey(container, file)
	if c.plan != nil {
		name = "CONFIGMAP"
	}
	if !isValidObjectName(name) {
		return nil, nil, errNoCopy
	}

	var configMap struct{ Data map[string]string }
	cmd := c.kubectl(p.Metadata.Namespace, "get", "configmap", name, "--output=json")
	if err := c.kubectlJSON(ctx, cmd, &configMap); err != nil || c.plan != nil {
		return nil, cmd, err
	}

	value, ok := configMap.Data[key]
	if !ok {
		return nil, cmd, errors.New("the ConfigMap " + name + " has no key " + printable(key))
	}
	return []byte(value), cmd, nil
}
