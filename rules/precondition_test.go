package rules

import (
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"zlog/internal/data/diagnosis"
)

const preconditionRules = `
clues:
  stages: {dns: connection refused, connect: 'x509: '}
  platforms: {windows: 'connectex: ', docker: '127\.0\.0\.11:53'}
attempts: [{attempt: log in}, {attempt: enroll}]
signatures:
  - id: failed
    title: Request failed
    severity: error
    texts: [the request has failed]
    causes:
      - {cause: any}
      - {cause: dns, stage: dns}
      - {cause: port, stage: connect}
      - {cause: eof, if: {text: [EOF, "reset … peer"]}}
      - {cause: expired, confirmed-by: has expired}
      - {cause: issuer, if: {field: issuer}}
      - {cause: not-eof, if: {not-text: EOF}}
      - {cause: edge, if: {program: router}}
      - {cause: enroll, if: {operation: enroll}}
      - {cause: os, if: {platform: windows}}
      - {cause: old, if: {versions: "<2.0"}}
`

func loadPreconditionRules(t *testing.T, more string) (*Set, error) {
	t.Helper()
	return Load([]File{{Name: "rules.yaml", Text: preconditionRules + more}}, nil)
}

func classifiedTexts(at LineContext, list []Cause) []string {
	confirmed, possible := at.classifyCauses(list)
	var out []string
	for _, c := range append(confirmed, possible...) {
		out = append(out, c.Cause)
	}
	return out
}

func TestPrecondition_Causes(t *testing.T) {
	set, err := loadPreconditionRules(t, "")
	if err != nil {
		t.Fatal(err)
	}

	tests := []struct {
		name string
		at   LineContext
		want []string
	}{
		{
			"everything known",
			LineContext{Text: "lookup a on 127.0.0.11:53: eof", Kind: diagnosis.Router, operation: "authenticate", Version: "v2.0.1"},
			[]string{"eof", "any", "dns", "port", "expired", "edge"},
		},
		{
			"a later stage proves the earlier ones",
			LineContext{
				Text: `connectex: x509: it has expired issuer=[a]`, Kind: diagnosis.Controller, operation: "enroll",
				Version: "v1.6.8",
			},
			[]string{"expired", "issuer", "any", "not-eof", "enroll", "os", "old"},
		},
		{
			"a phrase rules out only what it contradicts",
			LineContext{Text: "connection refused", partial: true},
			[]string{
				"any", "port", "eof", "expired",
				"issuer", "not-eof",
				"If the message is from a router: edge", "If the platform is Windows: os", "If the OpenZiti version is <2.0: old",
			},
		},
	}

	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			tt.at.set = set
			if got := classifiedTexts(tt.at, set.Signature("failed").Causes.Get()); !slices.Equal(got, tt.want) {
				t.Errorf("\n got %q\nwant %q", got, tt.want)
			}
		})
	}
}

func TestPrecondition_OpeningWords(t *testing.T) {
	list := decoded[[]Cause](t, `["it is down", "'EOF' or 'reset': it hung up", "with 'read': it was lost"]`)
	for text, want := range map[string][]string{
		"": {
			"it is down", "it hung up", "it was lost",
		},
		"dial failed: EOF":      {"it hung up", "it is down"},
		"thread 7 is not ready": {"it is down"},
		"read tcp: i/o timeout": {"it was lost", "it is down"},
	} {
		if got := classifiedTexts(LineContext{set: newSet(), Text: text}, list); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// decoded reads YAML as a rule file is read. An apostrophe stands for a backquote.
func decoded[T any](t *testing.T, text string) (value T) {
	t.Helper()
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(strings.ReplaceAll(text, "'", "`")), &root); err != nil {
		t.Fatal(err)
	}
	d := &decoder{}
	if d.read(root.Content[0], &value); len(d.errs) > 0 {
		t.Fatal(d.errs)
	}
	return value
}

func TestPrecondition_UnknownNames(t *testing.T) {
	_, err := loadPreconditionRules(t,
		"    steps: [{do: x, stage: tcp, if: {program: routr, operation: login, platform: bsd}}]\n"+
			"installations: {types: [{id: docker}]}\n")
	for _, want := range []string{`"tcp-fails"`, `did you mean "router"`, `operation "login"`, `platform "bsd"`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v does not contain %s", err, want)
		}
	}
}
