package summary

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestParagraph_CapitalizesUnnamedNode(t *testing.T) {
	const want = "This node failed. ctrl1 lost this node. This node exited."
	if got := paragraph("this node failed", "ctrl1 lost this node. this node exited"); got != want {
		t.Errorf("paragraph = %q, want %q", got, want)
	}
}

func TestExplainCause_AsideFollowsCause(t *testing.T) {
	a := Answer{Finding: &diagnosis.Diagnosis{
		Summary: "Logins fail. Nine failed.", Unquoted: "Logins fail.", Aside: "Nine failed.",
		Cause: "A key is missing.",
	}}
	if got, want := a.explainCause(), "Logins fail. A key is missing. Nine failed."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
