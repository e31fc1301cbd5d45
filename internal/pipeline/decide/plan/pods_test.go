package plan

import (
	"testing"

	"zlog/internal/input/evidence"
)

func TestFillVariables_AddsTheContext(t *testing.T) {
	pod := evidence.Pod{Name: "ctrl-0", Namespace: "ziti", Context: "lab"}
	const filled = "kubectl --context lab -n ziti logs ctrl-0"
	for command, want := range map[string]string{
		"kubectl -n <namespace> logs <pod>": filled,
		"kubectl -n ziti logs ctrl-0":       filled, // the line named both
		filled:                              filled,
		"kubectl -n other get pods":         "kubectl -n other get pods",
	} {
		if got := fillVariables(command, pod); got != want {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}
