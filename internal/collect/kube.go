package collect

import (
	"context"
	"encoding/json"
	"errors"
	"path"
	"slices"

	"zlog/internal/evidence"
)

// selectors match the pods of the Helm charts (openziti/helm-charts). The charts set no "app" label.
var selectors = []string{
	"app.kubernetes.io/component in (" + controller + "," + router + ")",
	"app.kubernetes.io/name in (" + tunneler + "," + hostOnly + ")",
}

// helmConfigs maps each container to its configuration file.
var helmConfigs = map[string]string{
	controller: "/etc/ziti/ziti-controller.yaml",
	router:     "/etc/ziti/config/ziti-router.yaml",
}

// pod holds the fields of "kubectl get pods -o json" that are used. The rest, including the environment, is discarded.
type pod struct {
	Metadata struct{ Name string }
	Spec     struct {
		Containers []struct{ Name, Image string }
	}
	Status struct {
		ContainerStatuses []containerStatus
	}
}

type containerStatus struct {
	Name         string
	RestartCount int
	State        struct{ Waiting, Terminated *struct{} }
}

func (c *collector) kubectlCommand(args ...string) []string {
	command := []string{"kubectl"}
	if c.Context != "" {
		command = append(command, "--context="+c.Context)
	}
	if c.Namespace != "" {
		command = append(command, "--namespace="+c.Namespace)
	}
	return append(command, args...)
}

func (c *collector) findPods(ctx context.Context) []*instance {
	const target = "kubernetes"
	c.progress(target, "collecting")
	var instances []*instance
	for _, selector := range selectors {
		out, err := c.output(ctx, c.kubectlCommand("get", "pods", "--selector="+selector, "--output=json"), 64<<20)
		if c.plan != nil {
			continue
		}
		var list struct{ Items []pod }
		if err == nil && json.Unmarshal(out, &list) != nil {
			err = errors.New("kubectl did not print a JSON list of pods")
		}
		if err != nil {
			c.recordFailedCommand(ctx, target, "the list of pods", err, true)
			return instances
		}
		for _, p := range list.Items {
			in := c.podInstance(p)
			switch {
			case in == nil:
				c.recordMissed(ctx, evidence.CollectionFailure{Target: target, What: "a pod",
					Reason:   "its name is not valid",
					Required: true})
			case !slices.ContainsFunc(instances, func(other *instance) bool { return other.dir == in.dir }):
				instances = append(instances, in)
			}
		}
	}
	if c.plan != nil {
		return []*instance{
			c.podContainer("POD", controller, containerStatus{Name: controller, RestartCount: 1}),
			c.podContainer("POD", router, containerStatus{Name: router, RestartCount: 1}),
			c.podContainer("POD", tunneler, containerStatus{Name: "CONTAINER", RestartCount: 1}),
		}
	}
	if len(instances) == 0 {
		c.recordMissed(ctx, evidence.CollectionFailure{
			Target: target, What: "any logs", Reason: "found no OpenZiti pods; check --namespace", Required: true,
		})
	}
	return instances
}

// podInstance returns the OpenZiti container of a pod, or nil if a name is unsafe to use.
func (c *collector) podInstance(p pod) *instance {
	var status containerStatus
	var program string
	for _, container := range p.Spec.Containers {
		if found := programOf(container.Name); found != "" {
			status.Name, program = container.Name, found
			break
		}
		if found := programOf(container.Image); status.Name == "" || program == "" && found != "" {
			status.Name, program = container.Name, found
		}
	}
	for _, s := range p.Status.ContainerStatuses {
		if s.Name == status.Name {
			status = s
		}
	}
	for _, name := range []string{p.Metadata.Name, status.Name} {
		if !validName(name) || path.Base(name) != name {
			return nil
		}
	}
	return c.podContainer(p.Metadata.Name, program, status)
}

func (c *collector) podContainer(name, program string, status containerStatus) *instance {
	in := &instance{collector: c, dir: path.Join("kubernetes", name), program: program, config: helmConfigs[program]}
	logs := func(extra ...string) func(int) command {
		return func(lines int) command {
			args := []string{"logs", name, "--container=" +
				status.Name, "--timestamps", "--prefix", c.logRangeFlag(lines)}
			return command{args: c.kubectlCommand(append(args, extra...)...)}
		}
	}
	in.logs = []logSource{{name + ".log", "the log", logs()}}
	if status.RestartCount > 0 {
		in.logs = append(in.logs, logSource{name + ".log.1", "the log of the previous run", logs("--previous")})
	}
	if status.State.Waiting != nil || status.State.Terminated != nil {
		return in
	}
	in.exec = func(args ...string) []string {
		return c.kubectlCommand(append([]string{"exec", name, "--container=" + status.Name, "--"}, args...)...)
	}
	in.asUser = in.exec
	in.memberLists = func(context.Context) [][]string {
		list := []string{"ziti", "agent", "cluster", "list"}
		return [][]string{in.exec(append(list, "--app-addr", "tcp:127.0.0.1:10001")...), in.exec(list...)}
	}
	return in
}
