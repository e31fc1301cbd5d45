package cmd

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/internal/input/record"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
	"zlog/rules/ruletest"
)

// releasedPack returns the rule files of a release, as a user's copy of them.
func releasedPack(t *testing.T, release string) []rules.File {
	texts := releasedTexts(t, release)

	var files []rules.File
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		at := len(files)
		if name == "rules.yaml" {
			at = 0
		}
		files = slices.Insert(files, at, rules.File{Name: "copy/" + name, Text: texts[name]})
	}
	return files
}

// A pack uses every key and refers to every rule of its release, so it stands for any file that users wrote then.
func TestReleased_CopyOfPackLoads(t *testing.T) {
	t.Parallel()
	for _, release := range testscope.Choose(releases[len(releases)-1:], releases) {
		t.Run(release, func(t *testing.T) {
			_, err := builtin.Load(builtinPack, releasedPack(t, release))
			must(t, err)
		})
	}
}

// Some of its signatures have since been narrowed, and given no-match samples.
func TestReleased_CopyOfPackPassesSamples(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	set, err := builtin.Load(builtinPack, releasedPack(t, "98978c18"))
	must(t, err)
	for _, r := range set.RunSamples(ruletest.NewParseFunc(t.Context(), nil), nil, nil) {
		if r.Failure != "" {
			t.Errorf("%s: %s: %s", r.Signature, r.Failure, r.Sample)
		}
	}
}

func TestReleased_CopiedTextAlsoMatchesItsSuccessor(t *testing.T) {
	t.Parallel()
	const former, successor = "router-certificate-not-renewed-here", "router-renewal-awaits-controller"
	moved := loadBuiltinRules(t).Signature(successor).Texts[0].Text

	for _, c := range []struct {
		name, text string
		want       []string
	}{
		{"the moved text", moved, []string{former, successor}},
		{"a text of the user's own", moved + " at this site", []string{former}},
	} {
		t.Run(c.name, func(t *testing.T) {
			override := "signatures: [{id: " + former + ", texts: ['" + c.text + "']}]"
			set, err := builtin.Load(builtinPack, []rules.File{{Name: "copy.yaml", Text: override}})
			must(t, err)

			var got []string
			for _, m := range set.Match(&event.Event{Level: event.LevelError, Msg: c.text, Text: c.text}) {
				got = append(got, m.Signature)
			}

			if !slices.Equal(got, c.want) {
				t.Errorf("matched %v, want %v", got, c.want)
			}
		})
	}
}

// exampleLines returns the samples of every signature, and a line for each of its texts.
func exampleLines(t *testing.T, set *rules.Set) []string {
	verb := regexp.MustCompile(`%[-+#\d.]*[a-zA-Z]`)
	var lines []string
	for _, sig := range set.Signatures {
		lines = append(lines, sig.Samples.Get().Match...)
		for _, text := range sig.Texts {
			line, err := json.Marshal(map[string]string{"file": text.File + ":1", "level": "error",
				"msg": verb.ReplaceAllString(text.Text, "7"), "time": "2026-11-22T19:00:00.000Z"})
			must(t, err)
			lines = append(lines, string(line))
		}
	}
	return lines
}

// reportingSignature returns the signature under which a line would be reported, or nil.
func reportingSignature(set *rules.Set, e *event.Event) (best *rules.Signature) {
	for _, m := range set.Match(e) {
		if sig := set.Signature(m.Signature); !record.IsTraced(m) &&
			(best == nil || sig.Specificity() > best.Specificity()) {
			best = sig
		}
	}
	return best
}

// What users wrote for a released ID must apply to the rule that reports its lines now.
func TestReleased_SplitRulesNameTheirOrigin(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	current, parse := loadBuiltinRules(t), ruletest.NewParseFunc(t.Context(), nil)
	for _, release := range releases {
		t.Run(release, func(t *testing.T) {
			files := releasedPack(t, release)
			for i := range files {
				files[i].Builtin = strings.Count(files[len(files)-1].Name, "/") > 2 // flat packs overrode their own rules
			}
			released, err := rules.Load(files, evidence.CheckNames)
			must(t, err)

			lines := slices.Concat(exampleLines(t, released), exampleLines(t, current))
			slices.Sort(lines)

			for _, line := range slices.Compact(lines) {
				parse(line, func(e *event.Event) {
					was, now := reportingSignature(released, e), reportingSignature(current, e)
					if was == nil || now == nil || now.Severity == diagnosis.Info && was.Severity == diagnosis.Info {
						return
					}
					if slices.ContainsFunc(released.Match(e), func(m *event.Match) bool { return m.Signature == now.ID }) {
						return
					}

					d := diagnosis.Diagnosis{ID: now.ID, LineIDs: current.LineIDs(now.ID, current.Match(e))}
					if !slices.Contains(d.IDLists(current.AllIDs)[0], was.ID) {
						t.Errorf("add {from: %s, to: %s} to pack/shared/moved.yaml, with a text from\n%s", was.ID, now.ID, line)
					}
				})
			}
		})
	}
}

func TestReleased_FormerIDAppliesOnlyToMovedLines(t *testing.T) {
	t.Parallel()

	dir := t.TempDir()
	write := func(name, text string) string {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		return filepath.Join(dir, name)
	}

	const prefix = "(7)[2026-11-22T19:00:00.000Z]   ERROR ziti-sdk:ziti.c:90 init() "
	const former, current = "client-identity-files-unusable", "identity-not-loaded"
	moved := write("moved.log", prefix+"ziti_context_set_options failed: 7\n")
	other := write("other.log", prefix+"invalid CA bundle reference[]\n")
	report := strings.ReplaceAll(expectExit(t, exitFound, moved, "-o", "json"), current, former)

	override := func(name, keys string) []string {
		return []string{"--rules", write(name+".yaml", "signatures: [{id: "+former+", "+keys+"}]")}
	}
	reports := func(id string, args ...string) bool {
		var r diagnosis.Result
		out, errOut, _ := zlog(t, "", append(args, "-o", "json")...)
		if err := json.Unmarshal([]byte(out), &r); err != nil {
			t.Fatal(err, errOut)
		}
		return slices.ContainsFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == id && d.Alarming() })
	}

	filters := [][]string{
		{"--skip", former},
		{"--baseline", write("baseline.json", report)},
		{"--rules", write("disable.yaml", "disable: ["+former+"]")},
		override("severity", "severity: info"),
		override("unless", "unless: [{level: error}]"),
		override("harmless", "harmless: [{when: {level: error}}]"),
	}
	for _, flags := range testscope.Sample(t, filters, 2) {
		if reports(current, append(flags, moved)...) || !reports(current, append(flags, other)...) {
			t.Errorf("%v must hide the moved line, and only that", flags)
		}
	}

	own := write("own.yaml", "diagnoses: [{id: site-x, title: T, summary: S, cause: C, kind: fault, severity: error, "+
		"program: any, remedy: [{do: Fix.}], when: [{confidence: certain, steps: [{see: "+former+", at: node}]}]}]")
	for id, flags := range map[string][]string{current: {"--only", former}, "site-x": {"--rules", own}} {
		if !reports(id, append(flags, moved)...) || reports(id, append(flags, other)...) {
			t.Errorf("%v must select the moved line, and only that", flags)
		}
	}

	expectExit(t, exitOK, "--skip", current, other)
}
