package plan

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// collection returns the report on a manifest of "zlog collect" with some fields, and on the configuration of c1.
func collection(fields string) *evidence.Report {
	var set evidence.Set
	for name, text := range map[string]string{
		"manifest.json": fmt.Sprintf(`{"schema": %q, %s}`, evidence.CollectionSchema, fields),
		"c1.yml":        "v: 3\ndb: ctrl.db\nidentity:\n  cert: /etc/c1.pem\nctrl:\n  listener: tls:0.0.0.0:6262\n",
	} {
		if err := set.Add(name, evidence.Detect(name, []byte(text)), []byte(text)); err != nil {
			panic(err)
		}
	}
	return set.Check(evidence.Logs{}, func() time.Time { return minute(0) })
}

func TestUseUnitStates(t *testing.T) {
	collected := func(d *draft) {
		d.evidence = collection(`"units": {"r1/ziti-router": "failed", "r2/ziti-router": "active", "r3/ziti-router": "activating", "r4/ziti-router": "failed"}`)
		for _, n := range d.history.Nodes {
			n.Sources = list(n.Name + "/ziti-router/journal.log")
		}
	}
	answered := func(setups ...setup) string {
		return after((*draft).useUnitStates)("failed@r1 0; up@r2 0; up@r3 0; up@r4 0", append(setups, collected)...)
	}
	ask, start := step{Do: "Ask.", AsksRunning: true}, step{Do: "Start.", Command: testRules().DefaultCommand("@start ziti-router")}
	asks := func(host string) setup {
		return having(on(host, look), on(host, ask), on(host, start), on(host, repair))
	}
	const stopped, open = "Look. Start ziti-router. Repair.", "Look. Ask. Start. Repair."
	check(t, []row{
		{"the unit is stopped", answered(asks("r1")), stopped},
		{"it is running", answered(asks("r2")), "Look. Repair."},
		{"it may be in a restart loop", answered(asks("r3")), open},
		{"the hosts agree", answered(asks("r1 and r4")), stopped},
		{"they differ", answered(asks("r1 and r2")), open},
		{"the incident is over", answered(asks("r1"), isResolved), open},
		{"a start on another host stays", answered(having(on("r2", ask), on("r1", start))), "Start."},
		{"the only step stays", answered(having(on("r2", ask))), "Ask."},
	})
}

func TestCollected_FillsPods(t *testing.T) {
	const logs = "kubectl -n <namespace> logs <pod>"
	// Pod a-0 is in the namespace ziti, and pod b-0 in the given one.
	fill := func(namespace string, r diagnosis.Result) string {
		r.Sources = []diagnosis.Source{{Name: "a/log"}, {Name: "b/log"}, {Name: "other/log"}}
		pods := `"pods": {"a": {"name": "a-0", "namespace": "ziti", "deployment": "a"}, "b": {"name": "b-0", "namespace": "` + namespace + `"}}`
		(&Collected{Result: &r, Rules: testRules(), Evidence: collection(pods)}).Fill()
		return slices.Concat(r.Diagnoses, r.Inconclusive)[0].Remediation[0].Command
	}
	citing := func(id, command string, dirs ...string) []diagnosis.Diagnosis {
		d := diagnosis.Diagnosis{ID: id, Unmatched: id == "", Remediation: list(step{Command: command})}
		for _, dir := range dirs {
			d.Evidence = append(d.Evidence, diagnosis.Evidence{Source: dir + "/log"})
		}
		return list(d)
	}
	filled := func(namespace, id, command string, dirs ...string) string {
		return fill(namespace, diagnosis.Result{Diagnoses: citing(id, command, dirs...)})
	}
	doubt := citing("failed", "ls", "b")
	doubt[0].Remediation[0].FetchesLog = true
	check(t, []row{
		{"a message of Kubernetes is about its pod", filled("edge", "script", logs, "a", "a"), "kubectl -n ziti logs a-0"},
		{"it comes from two pods", filled("edge", "script", logs, "a", "b"), logs},
		{"other findings get only a common namespace", filled("ziti", "failed", logs, "a"), "kubectl -n ziti logs <pod>"},
		{"there is none", filled("edge", "failed", logs, "a"), logs},
		{"a deployment decides it", filled("edge", "failed", "kubectl -n <namespace> get deployment/a", "a"), "kubectl -n ziti get deployment/a"},
		{"a name that is special to a shell", filled("a b", "script", logs, "b"), logs},
		{"a doubt needs a longer collection", fill("edge", diagnosis.Result{Inconclusive: doubt}), "zlog collect --kube -n edge --since 7d"},
		{"its other steps stay", fill("edge", diagnosis.Result{Inconclusive: citing("failed", "ls", "b")}), "ls"},
	})
}

func TestCollected_FillsPaths(t *testing.T) {
	isFilled := func(host string, logs int) bool {
		steps := list(on(host, step{Command: "ls ${CERT:?the identity.cert path}"}))
		r := diagnosis.Result{Nodes: make([]diagnosis.Node, logs), Diagnoses: list(diagnosis.Diagnosis{Nodes: list("c1"), Remediation: steps})}
		(&Collected{Result: &r, Rules: testRules(), Evidence: collection(`"pods": {}`)}).Fill()
		return steps[0].Command == "ls /etc/c1.pem"
	}
	check(t, []row{
		{"on the configured node", isFilled("c1", 2), true},
		{"on another", isFilled("c2", 1), false},
		{"on the only node", isFilled("", 1), true},
		{"on any of several", isFilled("", 2), false},
	})
}

func TestFillPastedPod(t *testing.T) {
	filled := func(line int) string {
		d := newDraft("script 0", having(step{Command: "kubectl logs <pod>"}))
		d.Evidence = list(diagnosis.Evidence{Line: line})
		d.Finding.Scope.Sources = list(diagnosis.Source{Pods: list(diagnosis.PodLines{First: 2, Last: 4, Pod: "a-0"})})
		d.fillPastedPod()
		return d.Remediation[0].Command
	}
	check(t, []row{{"a line about the pod", filled(4), "kubectl logs a-0"}, {"a later line", filled(5), "kubectl logs <pod>"}})
}

func TestCollected_FillsContainers(t *testing.T) {
	const command = `docker start "${MY_CONTAINER_ON_ER1:?the name}"; docker compose ps <compose>`
	const manifest = `"compose_services": {"h/docker/a-1": "a"}, "files": [
		{"name": "h/docker/a-1/log", "command": "docker logs a-1"},
		{"name": "h/docker/$(b)/log", "command": "docker logs b"},
		{"name": "h/systemd/c/log", "command": "journalctl -u c"}]`
	filled := func(target string, sources ...string) string {
		r := diagnosis.Result{
			Nodes:     list(diagnosis.Node{Name: "er1", Sources: sources}),
			Diagnoses: list(diagnosis.Diagnosis{Remediation: list(step{Command: command, Target: target})}),
		}
		(&Collected{Result: &r, Rules: testRules(), Evidence: collection(manifest)}).Fill()
		return r.Diagnoses[0].Remediation[0].Command
	}

	check(t, []row{
		{"a step for the node", filled("er1", "h/docker/a-1/log"), "docker start a-1; docker compose ps a"},
		{"a step for another", filled("", "h/docker/a-1/log"), command},
		{"a node with a second origin", filled("er1", "h/docker/a-1/log", "h/systemd/c/log"), command},
		{"a name that is special to a shell", filled("er1", "h/docker/$(b)/log"), command},
	})
}
