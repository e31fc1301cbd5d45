package redact

import (
	"strings"
	"testing"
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
