package rules

import (
	"strings"
	"testing"

	"zlog/internal/data/event"
)

// loadWithBase loads basePack followed by files named a.yaml, b.yaml and so on.
func loadWithBase(t *testing.T, texts ...string) *Set {
	t.Helper()
	files := []File{{Name: "base.yaml", Text: basePack, Builtin: true}}
	for i, text := range texts {
		files = append(files, File{Name: string(rune('a'+i)) + ".yaml", Text: text})
	}
	s, err := Load(files, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestLoad_LaterFileAddsRule(t *testing.T) {
	s := loadWithBase(t, `signatures: [{id: site-one, title: One, category: site, severity: info, when: [{msg: some text}]}]`)
	if len(s.Signatures) != 2 || s.Signature("site-one") == nil {
		t.Errorf("%d signatures", len(s.Signatures))
	}
	if got := strings.Join(s.Files, " "); got != "base.yaml a.yaml" {
		t.Errorf("files %q", got)
	}
}

func TestLoad_OverrideKeepsOtherFields(t *testing.T) {
	s := loadWithBase(t, `
signatures: [{id: peer-lost, severity: critical}]
diagnoses: [{id: mesh-lost, severity: info}]`)
	sig, dg := s.Signature("peer-lost"), s.Diagnosis("mesh-lost")
	if sig.Severity != "critical" || sig.Title != "Peer lost" || len(sig.When) != 1 || len(sig.Capture) != 1 || sig.Effect == "" {
		t.Errorf("%+v", sig)
	}
	if dg.Severity != "info" || dg.Cause != "The network." || len(dg.When) != 1 {
		t.Errorf("%+v", dg)
	}
	if got := strings.Join(sig.Files(), " ") + " " + sig.Position(); got != "base.yaml a.yaml a.yaml:2:14" {
		t.Errorf("from %q", got)
	}
}

// A user's advice must survive a release that gives the rule steps.
func TestLoad_OverridingRemedyReplacesSteps(t *testing.T) {
	s := loadWithBase(t, "signatures: [{id: peer-lost, steps: [{do: Wait.}]}]",
		"signatures: [{id: peer-lost, remedy: Call the network team.}]")
	if sig := s.Signature("peer-lost"); len(sig.Steps.Get()) > 0 || sig.Remedy.Get() != "Call the network team." {
		t.Errorf("steps %v, remedy %q", sig.Steps.Get(), sig.Remedy.Get())
	}
}

func TestLoad_LastOverrideWins(t *testing.T) {
	s := loadWithBase(t, `signatures: [{id: peer-lost, title: A}]`, `signatures: [{id: peer-lost, title: B}]`)
	if got := s.Signature("peer-lost").Title; got != "B" {
		t.Errorf("title %q", got)
	}
}

func TestLoad_DisabledSignatureMatchesNothing(t *testing.T) {
	e := &event.Event{Msg: "peer disconnected", Text: "peer disconnected"}
	if n := len(loadWithBase(t).Match(e)); n != 1 {
		t.Fatalf("%d matches", n)
	}
	for _, text := range []string{"disable: [peer-lost]", "signatures: [{id: peer-lost, enabled: false}]"} {
		s := loadWithBase(t, text)
		if n := len(s.Match(e)); n != 0 || len(s.Signatures) != 0 || s.Signature("peer-lost") == nil {
			t.Errorf("%s: %d matches", text, n)
		}
	}
	if n := len(loadWithBase(t, "disable: [peer-lost]", "signatures: [{id: peer-lost, enabled: true}]").Match(e)); n != 1 {
		t.Errorf("re-enabled: %d matches", n)
	}
}

func TestLoad_DisabledDiagnosisIsOmitted(t *testing.T) {
	if n := len(loadWithBase(t, "disable: [mesh-lost]").Diagnoses); n != 0 {
		t.Errorf("%d diagnoses", n)
	}
}

func TestLoad_OnlyBuiltinSignaturesNeedSamples(t *testing.T) {
	files := []File{{Name: "base.yaml", Text: basePack, Builtin: true}}
	bare := "signatures: [{id: site-one, title: One, category: site, severity: info, when: [{msg: some text}]}]"
	if _, err := Load(append(files, File{Name: "own.yaml", Text: bare}), nil); err != nil {
		t.Errorf("user file: %v", err)
	}
	_, err := Load(append(files, File{Name: "more.yaml", Text: bare, Builtin: true}), nil)
	if err == nil || !strings.Contains(err.Error(), "missing samples.match") || !strings.Contains(err.Error(), "missing samples.no-match") {
		t.Errorf("built-in file: %v", err)
	}
}
