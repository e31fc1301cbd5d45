package summary

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestWithoutEchoes_KeepsWhatAddsSomething(t *testing.T) {
	for _, c := range []struct {
		first, second, note string
		count, want         int
	}{
		{"responded: service a has no terminators", "failed (dial: service a has no terminators)", "", 9, 1},
		{"responded: service a has no terminators", "failed: service b has no terminators", "", 9, 2},
		{"responded: service a has no terminators", "failed: service a has no terminators", "proof", 9, 2},
		{"dial a: connection refused", "dial b: connection refused", "", 9, 2},
		{"shutting down ziti-controller", "shutting down ziti-controller", "", 1, 2},
		{"open raft.db: permission denied", "panic: (*logrus.Entry) 0xc000", "", 1, 1},
	} {
		a := &Answer{Finding: &diagnosis.Diagnosis{}, Evidence: []EvidenceLine{
			{Line: 1, Signature: "a", Text: c.first, Count: c.count},
			{Line: 2, Signature: "b", Text: c.second, Count: c.count, Note: c.note},
		}}
		if got := a.WithoutEchoes(a.Evidence); len(got) != c.want || got[0].Line != 1 {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
