package export

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/rules"
)

const rulesOfSeveralPrograms = `
signatures:
  - {id: controller, program: controller, title: T, severity: error, when: {msg: no leader}}
  - {id: router, program: router, title: T, severity: error, when: {msg: link failed}}
  - {id: library, program: sdk, title: T, severity: error, when: {msg: dial failed}}
  - {id: unstated, title: T, severity: error, when: {msg: disk is full}}
diagnoses:
  - id: router
    title: T
    kind: fault
    severity: error
    summary: S
    cause: C
    when: {confidence: likely, steps: {see: router, at: node}}
  - id: sequence
    title: T
    kind: fault
    severity: error
    summary: S
    cause: C
    when:
      confidence: likely
      steps:
        - {see: [controller, router], at: node, as: first}
        - {see: unstated, at: node, within: {of: first, to: 1m}}
`

func TestWriteSigma_ServiceIsTheProgram(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "rules.yaml", Text: rulesOfSeveralPrograms}}, nil)
	if err != nil {
		t.Fatal(err)
	}

	for id, want := range map[string]map[string]string{
		"controller": {"signature-controller": "controller"},
		"router":     {"signature-router": "router", "diagnosis-router": "router"},
		"library":    {"signature-library": ""},
		"sequence":   {"signature-sequence-0-step-1": "", "signature-unstated": "controller"},
	} {
		data, _, err := Write(set, Options{To: "sigma"}, func(_, one string) bool { return one == id })
		if err != nil {
			t.Fatal(err)
		}
		if got := servicesByName(t, data); !maps.Equal(got, want) {
			t.Errorf("%s: services are %q, want %q", id, got, want)
		}
	}
}

// servicesByName returns the service of each detection rule in a Sigma export.
func servicesByName(t *testing.T, data []byte) map[string]string {
	t.Helper()
	services := map[string]string{}
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	for {
		var rule struct {
			Name      string
			LogSource struct{ Service string }
		}
		err := decoder.Decode(&rule)
		if errors.Is(err, io.EOF) {
			return services
		}
		if err != nil {
			t.Fatal(err)
		}

		if rule.Name != "" { // a correlation has no name
			services[rule.Name] = rule.LogSource.Service
		}
	}
}

func TestWriteSigma_CombinedStepKeepsOtherRules(t *testing.T) {
	set, err := rules.Load([]rules.File{{Name: "rules.yaml", Text: rulesOfSeveralPrograms}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	data, _, err := Write(set, Options{To: "sigma"}, nil)
	if err != nil {
		t.Fatal(err)
	}

	written := servicesByName(t, data)
	for _, name := range []string{"signature-unstated", "diagnosis-router", "signature-sequence-0-step-1"} {
		if _, ok := written[name]; !ok {
			t.Errorf("%s is missing", name)
		}
	}
}
