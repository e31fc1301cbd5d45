package summary

import "testing"

func TestParagraph_CapitalizesUnnamedNode(t *testing.T) {
	const want = "This node failed. ctrl1 lost this node. This node exited."
	if got := paragraph("this node failed", "ctrl1 lost this node. this node exited"); got != want {
		t.Errorf("paragraph = %q, want %q", got, want)
	}
}
