//go:build unix

package e2e

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

const (
	running      = `{running: {}}`
	backingOff   = `{waiting: {reason: CrashLoopBackOff, message: back-off 5m0s restarting failed container}}`
	initializing = `{waiting: {reason: PodInitializing}}`
	podSuffix    = "-controller-6d5f7c9b8-x7k2p"
)

func exited(reason string, code int) string {
	return fmt.Sprintf(`{terminated: {reason: %s, exitCode: %d, finishedAt: "2026-11-22T20:08:30Z"}}`, reason, code)
}

// helmController is a pod with the layout of the controller's Helm chart. States are YAML, as in a pod's status.
type helmController struct {
	id               string
	log, previousLog string
	state, lastState string
	// the init container or the sidecar, if any
	helper, helperLog, helperState, helperLastState string
	root                                            *tls.Certificate // issues its certificate; nil for one of its own
}

// addController creates the pod and its ConfigMaps. Every secret in them contains "hush".
func (c *kubeCluster) addController(namespace string, h helmController) {
	t, pod, base := c.t, h.id+podSuffix, "/api/v1/namespaces/"+namespace
	if h.root == nil {
		h.root = newRoot(t)
	}
	certificate, _ := issueCertificate(t, h.id, "spiffe://test/controller/"+h.id, h.root)
	address := "tls:127.0.2." + h.id[len(h.id)-1:] + ":6262"
	files := map[string]string{
		"/etc/ziti/ziti-controller.yaml": "v: 3\ncluster: {dataDir: /persistent/raft}\nidentity:\n" +
			"  cert: /etc/ziti/ctrl-plane-identity/tls.crt\n  key: /etc/ziti/ctrl-plane-identity/tls.key\n" +
			"  ca: ${ZITI_CTRL_PLANE_CA}/ctrl-plane-cas.crt\n" +
			"ctrl: {listener: 'tls:0.0.0.0:6262', options: {advertiseAddress: '" + address + "'}} # hush\n",
		"/etc/ziti/ctrl-plane-identity/tls.crt":       certificate,
		"/etc/ziti/ctrl-plane-cas/ctrl-plane-cas.crt": encodeCertificate(h.root.Leaf.Raw),
	}
	c.create(base+"/configmaps", fmt.Sprintf(`{metadata: {name: %s-config}, data: {config: %q, login: hush}}`,
		h.id, files["/etc/ziti/ziti-controller.yaml"]))
	c.create(base+"/configmaps", fmt.Sprintf(`{metadata: {name: %s-cas}, data: {ctrl-plane-cas.crt: %q}}`,
		h.id, files["/etc/ziti/ctrl-plane-cas/ctrl-plane-cas.crt"]))

	const image = "docker.io/openziti/ziti-controller:1.6.8"
	status := func(name, state, last string) string {
		return fmt.Sprintf(`{name: %s, image: x, imageID: x, ready: false, state: %s, lastState: %s, restartCount: %d}`,
			name, state, cmp.Or(last, "{}"), 3*min(1, len(last)))
	}
	var initContainer, initStatus, sidecar, sidecarStatus string
	container := fmt.Sprintf(`{name: %s, image: %q}`, h.helper, image)
	if strings.HasSuffix(h.helper, "controller-init") {
		initContainer, initStatus = container, status(h.helper, h.helperState, h.helperLastState)
	} else if h.helper != "" {
		sidecar, sidecarStatus = container, status(h.helper, h.helperState, h.helperLastState)
	}
	c.create(base+"/pods", fmt.Sprintf(`
metadata:
  name: %[1]s
  labels: {app.kubernetes.io/component: ziti-controller, pod-template-hash: 6d5f7c9b8}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: %[2]s-controller-6d5f7c9b8, uid: "1"}]
spec:
  nodeName: node
  initContainers: [%[4]s]
  containers: [{name: ziti-controller, image: %[3]q, args: [/etc/ziti/ziti-controller.yaml],
    env: [{name: ZITI_CTRL_PLANE_CA, value: /etc/ziti/ctrl-plane-cas}, {name: ZITI_PWD, value: hush}],
    volumeMounts: [{name: config, mountPath: /etc/ziti/ziti-controller.yaml, subPath: ziti-controller.yaml},
      {name: cas, mountPath: /etc/ziti/ctrl-plane-cas}, {name: identity, mountPath: /etc/ziti/ctrl-plane-identity/}]},
    %[5]s]
  volumes:
  - {name: config, configMap: {name: %[2]s-config, items: [{key: config, path: ziti-controller.yaml}]}}
  - {name: cas, configMap: {name: %[2]s-cas}}
  - {name: identity, secret: {secretName: identity}}`, pod, h.id, image, initContainer, sidecar))
	ready := map[bool]string{true: "True", false: "False"}[h.state == running]
	c.setPodStatus(namespace, pod, fmt.Sprintf(`{phase: Running, initContainerStatuses: [%s],
  containerStatuses: [%s, %s],
  conditions: [{type: Ready, status: %q, lastTransitionTime: "2026-11-22T20:07:30Z"}]}`,
		initStatus, status("ziti-controller", h.state, h.lastState), sidecarStatus, ready))

	if h.state != initializing {
		c.kubelet.add(namespace, pod, "ziti-controller", &mockContainer{
			log: timestamped(h.log), previousLog: timestamped(cmp.Or(h.previousLog, h.log)), files: files,
			commands: map[string]string{"ziti --version": "v1.6.8\n"},
		})
	}
	c.kubelet.add(namespace, pod, h.helper, &mockContainer{log: timestamped(h.helperLog)})
}

func (c *kubeCluster) addEvent(namespace, pod, at, reason, message string) {
	c.create("/api/v1/namespaces/"+namespace+"/events", fmt.Sprintf(`{metadata: {generateName: event-}, type: Warning,
  involvedObject: {kind: Pod, namespace: %s, name: %s}, lastTimestamp: "2026-11-22T%sZ", reason: %s, message: %q}`,
		namespace, pod, at, reason, message))
}

// addNamespace creates a namespace, and returns its name.
func (c *kubeCluster) addNamespace(name string) string {
	c.create("/api/v1/namespaces", "{metadata: {name: "+name+"}}")
	return name
}

// timestamped puts the time of each record before its line, as the kubelet does.
func timestamped(log string) string {
	var out strings.Builder
	at := "2026-11-22T20:07:10.9Z"
	for line := range strings.Lines(log) {
		if m := timeField.FindStringSubmatch(line); m != nil {
			at = m[1]
		}
		out.WriteString(at + " " + line)
	}
	return out.String()
}

func fixtureLog(t *testing.T, name string) string {
	_, data := readLog(t, filepath.Join("testdata", "logs", name))
	return string(data)
}

// kubeCollection is the outcome of "zlog collect --kube".
type kubeCollection struct {
	t       *testing.T
	archive string
	output  string // with each run of white space as one space
	status  int
	files   map[string]string
	result  diagnosis.Result
}

func (c *kubeCluster) collect(t *testing.T, args ...string) *kubeCollection {
	got := &kubeCollection{t: t, archive: filepath.Join(t.TempDir(), "c.tar.gz"), files: map[string]string{}}
	fixed := []string{"collect", "--kube", "--since=2026-01-01", "-o", got.archive}
	process := zlogProcess(t, "", append(fixed, args...)...)
	process.Env = append(process.Env, c.env...)
	out, _ := process.CombinedOutput()
	t.Logf("zlog collect %s\n%s", strings.Join(args, " "), out)
	got.output, got.status = strings.Join(strings.Fields(string(out)), " "), process.ProcessState.ExitCode()
	data, err := os.ReadFile(got.archive)
	if err != nil {
		t.Fatal(err)
	}
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	members := tar.NewReader(unzipped)
	for header, err := members.Next(); err == nil; header, err = members.Next() {
		content, _ := io.ReadAll(members)
		if got.files[header.Name] = string(content); bytes.Contains(content, []byte("hush")) {
			t.Errorf("%s has a secret:\n%s", header.Name, content)
		}
	}
	got.result = diagnoseAsJSON(t, got.archive)
	return got
}

func diagnoseAsJSON(t *testing.T, archive string) (r diagnosis.Result) {
	out, _ := zlogProcess(t, "", archive, "-o", "json").Output()
	if err := json.Unmarshal(out, &r); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return r
}

// want checks the exit status, the ID of the first finding ("" for none) and the number of nodes.
func (k *kubeCollection) want(status int, first string, nodes int) {
	k.t.Helper()
	if got := firstProblem(&k.result); k.status != status || got != first || len(k.result.Nodes) != nodes {
		k.t.Errorf("exit status %d, finding %q, nodes %+v; want %d, %q and %d nodes",
			k.status, got, k.result.Nodes, status, first, nodes)
	}
}

func firstProblem(r *diagnosis.Result) string {
	if len(r.Diagnoses) == 0 || isInfo(r.Diagnoses[0]) {
		return ""
	}
	return r.Diagnoses[0].ID
}

// wantFiles checks the files below a pod's directory.
func (k *kubeCollection) wantFiles(dir string, want ...string) {
	k.t.Helper()
	var got []string
	for name := range k.files {
		if strings.HasPrefix(name, "kubernetes/"+dir+"/") {
			got = append(got, filepath.Base(name))
		}
	}
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		k.t.Errorf("%s has %q, want %q", dir, got, want)
	}
}

func (k *kubeCollection) wantOutput(texts ...string) {
	k.t.Helper()
	for _, text := range texts {
		if !strings.Contains(k.output, text) {
			k.t.Errorf("the output lacks %q", text)
		}
	}
}

// TestCollect_RealKubernetes runs the real kubectl against a real API server. Only the kubelet is a mock.
func TestCollect_RealKubernetes(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	c := startKubeCluster(t)
	const pod1, pod2 = "ctrl1" + podSuffix, "ctrl2" + podSuffix
	const config, bundle, leaf = "ziti-controller.yaml", "ctrl-plane-cas.crt", "tls.crt"
	healthy := func(id string) string { return fixtureLog(t, "healthy-join/"+id+".log") }
	const joined = "INFO: CLI agent is responsive\nsuccess, added ctrl2\nINFO: Ziti cluster join completed\n"

	root, ns := newRoot(t), c.addNamespace("healthy")
	c.addController(ns, helmController{id: "ctrl1", log: healthy("ctrl1"), state: running, root: root,
		helper: "ziti-controller-init", helperState: exited("Completed", 0),
		helperLog: "INFO: noop because BoltDB exists in /persistent/ctrl.db\n"})
	c.addController(ns, helmController{id: "ctrl2", log: healthy("ctrl2"), state: running, root: root,
		helper: "cluster-join", helperState: running, helperLog: joined})
	restart := strings.LastIndex(healthy("ctrl3"), `{"arch"`)
	c.addController(ns, helmController{id: "ctrl3", state: running, lastState: exited("Completed", 0), root: root,
		previousLog: healthy("ctrl3")[:restart], log: healthy("ctrl3")[restart:]})
	c.addEvent(ns, pod1, "20:07:00", "FailedScheduling", "0/1 nodes are available: 1 Insufficient memory.")
	c.create("/api/v1/namespaces/healthy/pods",
		`{metadata: {name: web}, spec: {containers: [{name: a, image: nginx}]}}`)

	t.Run("running pods", func(t *testing.T) {
		got := c.collect(t, "-n", "healthy", "--context", adminContext)
		got.want(0, "", 3)
		got.wantFiles(pod1, pod1+".log", "ziti-controller-init.log", config, bundle, leaf)
		got.wantFiles(pod2, pod2+".log", "cluster-join.log", config, bundle, leaf)
		got.wantFiles("ctrl3"+podSuffix, "ctrl3"+podSuffix+".log", "ctrl3"+podSuffix+".log.1", "status.log",
			config, bundle, leaf)
		got.wantFiles("web")
		got.wantOutput("No problems found", "could not collect the member list: no processes found matching filter")
	})

	t.Run("no permission to exec", func(t *testing.T) {
		const rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/healthy/"
		c.create(rbac+"roles", `{metadata: {name: r},
  rules: [{apiGroups: [""], resources: [pods, pods/log, configmaps], verbs: [get, list]}]}`)
		c.create(rbac+"rolebindings", `{metadata: {name: r}, subjects: [{kind: User, name: reader}],
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}}`)
		got := c.collect(t, "-n", "healthy", "--context", readerContext)
		got.want(0, "", 3)
		got.wantFiles(pod2, pod2+".log", "cluster-join.log", config, bundle)
		got.wantOutput(`cannot create resource "pods/exec"`, "could not collect the events")
	})

	crash := fixtureLog(t, "config-malformed/ctrl1.log")
	t.Run("crash loop", func(t *testing.T) {
		ns := c.addNamespace("crashing")
		c.addController(ns, helmController{id: "ctrl1", log: crash, state: backingOff, lastState: exited("Error", 2)})
		c.addEvent(ns, pod1, "20:08:40", "BackOff", "Back-off restarting failed container ziti-controller in pod "+pod1)
		got := c.collect(t, "-n", ns)
		got.want(1, "config-malformed", 1)
		got.wantFiles(pod1, pod1+".log", "status.log", config, bundle)
		if status := got.files["kubernetes/"+pod1+"/status.log"]; !strings.Contains(status, "exitCode=2 restarts=3") ||
			!strings.Contains(status, "Back-off restarting") {
			t.Errorf("status.log:\n%s", status)
		}
	})

	t.Run("failed init container", func(t *testing.T) {
		c.addController(c.addNamespace("init"), helmController{id: "ctrl1", state: initializing,
			helper: "ziti-controller-init", helperState: backingOff, helperLastState: exited("Error", 2),
			helperLog: "INFO: initializing Ziti Controller\n" + crash})
		got := c.collect(t, "-n", "init")
		got.want(1, "config-malformed", 1)
		got.wantFiles(pod1, "ziti-controller-init.log", "status.log", config, bundle)
	})

	t.Run("OOM kill", func(t *testing.T) {
		c.addController(c.addNamespace("lowmemory"),
			helmController{id: "ctrl1", log: healthy("ctrl1"), state: backingOff, lastState: exited("OOMKilled", 137)})
		got := c.collect(t, "-n", "lowmemory", "--context", adminContext)
		got.want(1, "pod-killed-for-memory", 1)
		got.wantOutput("exitCode=137 restarts=3", "kubectl --context admin+ops@test -n lowmemory describe pod "+pod1)

		ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
		out, err := zlogProcess(t, "", "bundle", got.archive, "--level=strict", "-o", ticket).CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		if shared := diagnoseAsJSON(t, ticket); firstProblem(&shared) != "pod-killed-for-memory" {
			t.Errorf("the bundle's findings are %+v", shared.Diagnoses)
		}
		if brief, _ := zlogProcess(t, "", "report", got.archive, "-o", "brief").Output(); len(brief) == 0 ||
			bytes.Contains(brief, []byte("lowmemory")) {
			t.Errorf("the redacted brief names the namespace:\n%s", brief)
		}
	})

	t.Run("failed join", func(t *testing.T) {
		waiting := healthy("ctrl2")[:strings.Index(healthy("ctrl2"), "T20:07:11")]
		waiting = waiting[:strings.LastIndex(waiting, "\n")+1]
		c.addController(c.addNamespace("joining"), helmController{id: "ctrl2", log: waiting, state: running,
			helper: "cluster-join", helperState: running, helperLog: "INFO: CLI agent is responsive\n" +
				"cluster add failed: error dialing peer tls:ctrl1.example:6262: dial tcp: lookup ctrl1.example: no such host\n"})
		got := c.collect(t, "-n", "joining")
		got.want(1, "cluster-join-failed", 1)
		if !strings.Contains(got.output, "ctrl2 failed to join") {
			t.Error("the answer does not name the joining controller")
		}
	})

	t.Run("different roots in two namespaces", func(t *testing.T) {
		c.addController(c.addNamespace("east"), helmController{id: "ctrl1", log: healthy("ctrl1"), state: running})
		c.addController(c.addNamespace("west"), helmController{id: "ctrl2", log: healthy("ctrl2"), state: running})
		got := c.collect(t, "-n", "east", "-n", "west,empty")
		got.want(1, "certificate-chain-untrusted", 2)
		got.wantFiles("east/"+pod1, pod1+".log", config, bundle, leaf)
		got.wantFiles("west/"+pod2, pod2+".log", config, bundle, leaf)
		got.wantOutput("kubernetes/empty: could not collect any logs")
	})

	t.Run("pending pod", func(t *testing.T) {
		c.create("/api/v1/namespaces/"+c.addNamespace("pending")+"/pods", `{metadata: {name: router-0},
  spec: {containers: [{name: ziti-router, image: "openziti/ziti-router:nope"}]}}`)
		c.setPodStatus("pending", "router-0", `{containerStatuses: [
  {name: ziti-router, image: x, imageID: x, ready: false, restartCount: 0,
   state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "ziti-router:nope"'}}}]}`)
		got := c.collect(t, "-n", "pending")
		got.want(1, "pod-image-cannot-be-loaded", 1)
		got.wantOutput("kubectl -n pending describe pod router-0")
	})

	t.Run("sidecar in any namespace", func(t *testing.T) {
		c.create("/api/v1/namespaces/"+c.addNamespace("shop")+"/pods", `{metadata: {name: cart}, spec: {nodeName: node,
  containers: [{name: app, image: cart}, {name: tunnel, image: openziti/ziti-tunnel}]}}`)
		c.setPodStatus("shop", "cart", `{containerStatuses: [
  {name: tunnel, image: x, imageID: x, ready: true, restartCount: 0, state: {running: {}}}]}`)
		c.kubelet.add("shop", "cart", "tunnel",
			&mockContainer{log: timestamped(`{"level":"info","msg":"hello","time":"2026-11-22T20:07:02Z"}` + "\n")})
		got := c.collect(t, "-A")
		got.wantFiles("shop/cart", "cart.log")
		got.wantFiles("healthy/"+pod2, pod2+".log", "cluster-join.log", config, bundle, leaf)
	})
}
