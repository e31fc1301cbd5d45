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

func TestLoad_OverriddenMeaningAlsoAppliesOnceResolved(t *testing.T) {
	const first = "signatures: [{id: full, title: Full, category: site, severity: error, when: [{msg: sink full}], " +
		"meaning: No room., resolved-meaning: There was no room.}]"
	for keys, want := range map[string]string{
		"severity: warning":      "There was no room.",
		"meaning: See the wiki.": "",
		"meaning: See the wiki., resolved-meaning: It was full.": "It was full.",
	} {
		set, err := Load([]File{{Name: "a", Text: first}, {Name: "b", Text: "signatures: [{id: full, " + keys + "}]"}}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := set.Signature("full").ResolvedMeaning; got != want {
			t.Errorf("%s: got %q, want %q", keys, got, want)
		}
	}
}

func TestLoad_ResolvedTextsHideNoOverride(t *testing.T) {
	const retold = `
signatures: [{id: peer-lost, resolved-headline: S}]
diagnoses:
  - {id: mesh-lost, resolved-headline: H, resolved-summary: D,
     when: [{confidence: likely, resolved-summary: V, steps: [{see: peer-lost, on: node, as: lost}]}]}`
	for override, want := range map[string]string{
		"diagnoses: [{id: mesh-lost, severity: info}]":                           "SHDV",
		"signatures: [{id: peer-lost, title: Ours}]":                             "HDV",
		"diagnoses: [{id: mesh-lost, title: Ours}]":                              "SDV",
		"diagnoses: [{id: mesh-lost, cause: Ours.}]":                             "SH",
		"diagnoses: [{id: mesh-lost, alternatives: [{cause: Ours, check: it}]}]": "SH",
	} {
		set := loadWithBase(t, retold, override)
		sig, dg := set.Signature("peer-lost"), set.Diagnosis("mesh-lost")
		got := sig.ResolvedHeadline + dg.ResolvedHeadline + dg.ResolvedSummary + dg.When[0].ResolvedSummary
		if got != want {
			t.Errorf("%s: got %q, want %q", override, got, want)
		}
	}
}
