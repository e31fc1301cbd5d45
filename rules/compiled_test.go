package rules

import "testing"

func TestCompile_PreservesExplicitFalse(t *testing.T) {
	s, err := Load([]File{{Name: "x.yaml", Text: `
signatures:
  - id: known
    title: Known
    category: defects
    severity: error
    texts: [something failed for good]
    defect: {issue: "openziti/ziti#1", sure: false}
  - id: off
    title: Off
    category: defects
    severity: error
    texts: [something else failed]
    enabled: false
`}}, nil)
	if err != nil {
		t.Fatal(err)
	}

	again, err := LoadCompiled(string(s.Compile("sum")), "sum", nil, nil)
	if err != nil {
		t.Fatal(err)
	}

	if d := again.Signature("known").Bug; d == nil || d.IsConclusive() || d.Issue != "openziti/ziti#1" {
		t.Errorf("%+v", d)
	}
	if off := again.Signature("off"); off != nil && (off.Enabled == nil || *off.Enabled) {
		t.Errorf("%+v", off)
	}
}
