package redact

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestRedactStruct_TreatsUndeclaredFieldAsLogText(t *testing.T) {
	const text = "dial tcp 10.42.7.19:6262"
	v := struct {
		Fixed      string `text:"fixed"`
		Untagged   string
		Misspelled string `text:"fixd"`
	}{text, text, text}

	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.RedactStruct(&v)

	if v.Fixed != text || strings.Contains(v.Untagged+v.Misspelled, "10.42.7.19") {
		t.Errorf("got %+v", v)
	}
}

func TestRedactResult_ReplacesOnlyMarkedWord(t *testing.T) {
	const out = "out" + diagnosis.NameMark
	res := &diagnosis.Result{
		Nodes:     []diagnosis.Node{{Name: out, Unnamed: true}},
		Diagnoses: []diagnosis.Diagnosis{{Summary: "Dials to " + out + " time out."}},
	}
	r, err := New(Strict, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}

	r.DeclareNodes(diagnosis.ForPrograms(res), "")
	r.RedactResult(res)

	if got := res.Diagnoses[0].Summary; got != "Dials to node-1"+diagnosis.NameMark+" time out." {
		t.Errorf("got %q", got)
	}
}
