//go:build unix

package collect

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// The tests in this file use a stand-in for kubectl. TestCollect_RealKubernetes in e2e uses the real one.

var kubeOptions = Options{Kube: true, Namespaces: []string{"ziti"}}

// kubeMachine has a restarted controller pod, a router pod that is starting, one that was evicted long ago, one in a
// crash loop, and a pod with an unsafe name.
func kubeMachine(t *testing.T) *machine {
	m := newMachine(t).local()
	m.controller("/etc/ziti/ziti-controller.yaml", "ctrl1")
	log := "[pod/ctrl1-0/ziti-controller] " + strings.ReplaceAll(strings.TrimSpace(sampleLog(t, "ctrl1")), "\n",
		"\n[pod/ctrl1-0/ziti-controller] ")
	lines := strings.SplitAfter(log+"\n", "\n")
	m.write("previous", strings.Join(lines[:20], ""))
	m.write("current", strings.Join(lines[20:], ""))
	const routerSpec = `"spec": {"containers": [{"name": "ziti-router", "image": "openziti/ziti-router"}]}`
	m.write("pods", `{"items": [
{"metadata": {"name": "ctrl1-0", "namespace": "ziti", "labels": {"app.kubernetes.io/component": "ziti-controller"}},
 "spec": {"containers": [{"name": "proxy", "image": "envoy"},
  {"name": "ziti-controller", "image": "renamed", "env": [{"name": "ZITI_PWD", "value": "hush"}]}]},
 "status": {"containerStatuses": [
  {"name": "ziti-controller", "restartCount": 2, "state": {"running": {}}, "lastState": {"terminated": {}}}]}},
{"metadata": {"name": "router-0", "namespace": "ziti"}, `+routerSpec+`,
 "status": {"containerStatuses": [{"name": "ziti-router", "state": {"waiting": {"reason": "ContainerCreating"}}}]}},
{"metadata": {"name": "evicted", "namespace": "ziti"}, `+routerSpec+`, "status": {"phase": "Failed"}},
{"metadata": {"name": "crashing", "namespace": "ziti"}, `+routerSpec+`, "status": {"containerStatuses": [
  {"name": "ziti-router", "restartCount": 2, "state": {"waiting": {}}, "lastState": {"terminated": {}}}]}},
{"metadata": {"name": "--raw=/", "namespace": "ziti"}, `+routerSpec+`}]}`)
	m.program("kubectl", `echo "kubectl $*" >>"$ROOT/calls"; [ "$1" = --namespace=ziti ] && shift && case "$*" in
"get pods"*) show pods ;;
get*) echo '{"items": []}' ;;
"logs ctrl1-0 --container=ziti-controller"*--previous) show previous ;;
"logs ctrl1-0 --container=ziti-controller"*) show current ;;
"exec ctrl1-0 --container=ziti-controller -- "*) shift 4; exec "$@" ;;
esac`)
	return m
}

func TestRun_Kubernetes(t *testing.T) {
	m := kubeMachine(t)
	c := collect(t, kubeOptions)
	for _, name := range []string{"ctrl1-0.log", "ctrl1-0.log.1", "ctrl1-0/ziti-controller.yaml",
		"ctrl1-0/members.txt"} {
		c.file(t, name)
	}
	c.wantMissed(t, "the log", "has not started (ContainerCreating)", true)
	c.wantMissed(t, "a pod", "not valid", true)
	c.wantMissed(t, "the pod", "has not run in the last", false)
	calls := m.read("calls")
	if strings.Contains(calls, "--raw") || strings.Contains(calls, "proxy") ||
		strings.Count(calls, "logs crashing") != 1 {
		t.Errorf("unexpected calls:\n%s", calls)
	}
	if nodes := c.diagnose(t).Nodes; len(nodes) != 1 || len(nodes[0].Sources) != 2 {
		t.Errorf("nodes = %+v, want one with both logs", nodes)
	}
}

func TestPlan_RunsNothingAndListsWhatRunExecutes(t *testing.T) {
	m := kubeMachine(t)
	planned, err := Plan(t.Context(), withDefaults(kubeOptions))
	if err != nil || m.read("calls") != "" {
		t.Fatalf("%v; ran %s", err, m.read("calls"))
	}
	for _, f := range collect(t, kubeOptions).Manifest.Files {
		for command := range strings.SplitSeq(strings.Split(f.Command, " sed ")[0], "; ") {
			command = strings.NewReplacer("ctrl1-0", "POD", "crashing", "POD").Replace(command)
			if !slices.ContainsFunc(planned, func(p string) bool { return strings.Split(p, " sed ")[0] == command }) {
				t.Errorf("%s is not in the plan", command)
			}
		}
	}
}

func TestIsRelevantEvent(t *testing.T) {
	readyAt := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	before, after := readyAt.Add(-time.Minute), readyAt.Add(time.Minute)
	for name, test := range map[string]struct {
		kind, reason, message, uid, field, ready string
		at                                       time.Time
		want                                     bool
	}{
		"not ready":            {"Warning", "FailedMount", "", "1", "", "False", before, true},
		"over":                 {"Warning", "FailedMount", "", "1", "", "True", before, false},
		"since it is ready":    {"Warning", "Evicted", "", "1", "", "True", after, true},
		"one failed probe":     {"Warning", "Unhealthy", "", "1", "", "True", after, false},
		"restart by the probe": {"Normal", "Killing", "failed liveness probe", "1", "x{ziti}", "True", before, true},
		"routine":              {"Normal", "Pulled", "", "1", "", "False", after, false},
		"another container":    {"Warning", "BackOff", "", "1", "x{app}", "False", after, false},
		"an earlier pod":       {"Warning", "BackOff", "", "2", "", "False", after, false},
	} {
		var p pod
		p.Metadata.UID = "1"
		p.Status.Conditions = []podCondition{{Type: "Ready", Status: test.ready, LastTransitionTime: readyAt}}
		e := podEvent{Type: test.kind, Reason: test.reason, Message: test.message, LastTimestamp: test.at}
		e.InvolvedObject.UID, e.InvolvedObject.FieldPath = test.uid, test.field
		if got := isRelevantEvent(&e, &p, []string{"ziti"}); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
