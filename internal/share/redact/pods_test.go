package redact

import "testing"

// Strict mode replaces Kubernetes pods and namespaces, but not OpenZiti's event namespaces or its own vocabulary.
func TestRedactPods_KeepsEventNamespaces(t *testing.T) {
	lines := []string{
		`{"namespace":"cluster","eventType":"state.is_leaderless"}`,
		`{"namespace":"fabric.circuits","msg":"x"} namespace=entityChange namespace=usage`,
		`unknown namespace for event, namespace is missing, no namespace for 7`,
		`pods are evicted, podman started, a pod of many`,
		`{"kubernetes":{"pod_name":"none"}}`,
	}
	for i, l := range redactLines(t, Strict, lines) {
		if l != lines[i] {
			t.Errorf("harmless line changed\n  input  %s\n  output %s", lines[i], l)
		}
	}
	own := []string{
		`{"kubernetes":{"pod_name":"ziti-controller","namespace_name":"ziti"},"log":"{\"msg\":\"starting ziti-controller\"}"}`,
		`{"msg":"starting ziti-controller","func":"github.com/openziti/ziti/controller.run"}`,
	}
	out := redactLines(t, Strict, own)
	if want := `{"kubernetes":{"pod_name":"pod-1","namespace_name":"namespace-1"},"log":"{\"msg\":\"starting ziti-controller\"}"}`; out[0] != want {
		t.Errorf("got  %s\nwant %s", out[0], want)
	}
	if out[1] != own[1] {
		t.Errorf("an OpenZiti message became %s", out[1])
	}
	for i, l := range redactLines(t, Standard, own) {
		if l != own[i] {
			t.Errorf("standard mode changed %s", l)
		}
	}
}
