package rules

import (
	"reflect"
	"strings"
	"testing"
)

const (
	originalRule = `signatures:
  - id: full
    title: Disk is full
    severity: error
    program: router
    when: [{msg: no space left}]
    unless: [{msg: temporary}]
    bug: {issue: example/disk#1, fixed: [1.2.0]}
    meaning: Writes fail.
`
	repeatedRule = `signatures:
  - {id: quota, same-as: full, title: Over quota, when: [{msg: quota exceeded}], bug: {since: 1.1.0}}
`
)

func TestSameAs_InheritsBeforeOverrides(t *testing.T) {
	original, repeat := File{"a.yaml", originalRule, false}, File{"b.yaml", repeatedRule, false}
	override := File{"c.yaml", "signatures: [{id: full, severity: info, meaning: Other., enabled: false}]", false}
	for name, files := range map[string][]File{
		"original first":      {original, repeat},
		"original last":       {repeat, original},
		"overridden later":    {original, repeat, override},
		"overridden earlier":  {original, override, repeat},
		"copy as an override": {original, repeat, override, {"copy.yaml", repeatedRule, false}},
	} {
		t.Run(name, func(t *testing.T) {
			set, err := Load(files, nil)
			if err != nil {
				t.Fatal(err)
			}
			sig := set.Signature("quota")
			if sig.Title != "Over quota" || sig.Severity != "error" || sig.Meaning.Get() != "Writes fail." {
				t.Errorf("title %q, severity %q, meaning %q", sig.Title, sig.Severity, sig.Meaning.Get())
			}
			if len(sig.Unless) > 0 || sig.Program != "" || sig.Enabled != nil {
				t.Errorf("inherited what decides the matches: %+v", sig)
			}
			want := &Bug{Issue: "example/disk#1", Fixed: []string{"1.2.0"}, Product: "OpenZiti", Since: "1.1.0"}
			if other := set.Signature("full").Bug; !reflect.DeepEqual(sig.Bug, want) || other.Since != "" {
				t.Errorf("bug = %+v, want %+v; the original has %+v", sig.Bug, want, other)
			}
		})
	}
}

func TestSameAs_RejectsUnknownTargetsAndChains(t *testing.T) {
	for target, want := range map[string]string{
		"fulll": `unknown signature "fulll"; did you mean "full"?`,
		"quota": `"quota" is itself the same as "full"`,
		"third": `"third" is itself the same as "third"`,
	} {
		third := "  - {id: third, when: [{msg: out of inodes}], same-as: " + target + "}\n"
		_, err := Load([]File{{"a.yaml", originalRule, false}, {"b.yaml", repeatedRule + third, false}}, nil)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("same-as %s: error = %v, want %s", target, err, want)
		}
	}
}
