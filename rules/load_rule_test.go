package rules

import (
	"strings"
	"testing"
)

const diskRule = `signatures:
  - id: disk
    was: [old-disk]
    title: Disk is full
    severity: error
    finding: TRUE
    when: [{msg: no space left}]
    capture: {path: file, device: dev}
`

func TestLoad_RejectsDuplicateIDInPack(t *testing.T) {
	_, err := Load([]File{{"a.yaml", diskRule, true}, {"b.yaml", diskRule, true}}, nil)
	if err == nil || !strings.Contains(err.Error(), "already defined in a.yaml") {
		t.Errorf("error = %v", err)
	}
}

func TestLoad_OverrideKeepsOtherCaptures(t *testing.T) {
	override := "signatures: [{id: old-disk, capture: {path: name, size: bytes}}]"
	set, err := Load([]File{{"a.yaml", diskRule, false}, {"b.yaml", override, false}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	sig := set.Signature("disk")
	var got []string
	for _, c := range sig.Capture {
		got = append(got, c.Name+"="+c.From[0].Field)
	}
	if want := "device=dev path=name size=bytes"; strings.Join(got, " ") != want || sig.Finding != True {
		t.Errorf("captures %q, want %q; finding %q", got, want, sig.Finding)
	}
}
