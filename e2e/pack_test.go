package e2e

import (
	"bytes"
	"context"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"zlog/cmd"
	"zlog/internal/data/event"
	"zlog/internal/input/evidence"
	"zlog/parser"
	"zlog/rules"
)

var loadPack = sync.OnceValues(func() (*rules.Set, error) {
	names, err := fs.Glob(defaultRules, "pack/*/*.yaml")
	if err != nil {
		return nil, err
	}
	var files []rules.File
	for _, name := range append([]string{"rules.yaml"}, names...) {
		data, err := fs.ReadFile(defaultRules, name)
		if err != nil {
			return nil, err
		}
		files = append(files, rules.File{Name: path.Base(name), Text: string(data), Builtin: true})
	}
	return rules.Load(files, evidence.CheckNames)
})

// builtInPack returns the built-in rules, loaded once from their YAML files. Callers must not modify them.
func builtInPack(t *testing.T) *rules.Set {
	t.Helper()
	set, err := loadPack()
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// forEachRecord parses text without a prefilter and calls emit for each record.
func forEachRecord(text string, emit func(*event.Event)) {
	sources, _ := parser.Expand([]string{"-"}, strings.NewReader(text), parser.DefaultLimits())
	for _, s := range sources {
		s.Read(context.Background(), parser.Options{IncludeUnstructured: true}, emit)
	}
}

// anyMatches reports whether an event satisfies every field condition of at least one alternative.
func anyMatches(alternatives []rules.Condition, e *event.Event) bool {
	return slices.ContainsFunc(alternatives, func(alt rules.Condition) bool {
		return !slices.ContainsFunc(alt.Fields, func(f rules.FieldCondition) bool { return !f.Holds(e) })
	})
}

// runZlog runs zlog in the test's process.
func runZlog(t *testing.T, stdin string, args ...string) (code int, out, errOut string) {
	t.Helper()
	var o, e bytes.Buffer
	code = cmd.Main(args, strings.NewReader(stdin), &o, &e, defaultRules)
	return code, o.String(), e.String()
}

func TestPack_SamplesPass(t *testing.T) {
	t.Parallel()
	if code, out, errOut := runZlog(t, "", "rules", "test"); code != 0 {
		t.Errorf("exit %d\n%s%s", code, out, errOut)
	}
	set := builtInPack(t)
	for _, p := range set.RunSamples(forEachRecord, nil, nil) {
		if p.Failure != "" {
			t.Errorf("without prefilter: %s: %s: must %s: %s\n%s", p.Position, p.Signature, p.Must, p.Failure, p.Sample)
		}
	}
	for _, s := range set.Signatures {
		for _, text := range append(append([]string{}, s.Samples.Get().Match...), s.Samples.Get().NoMatch...) {
			n := 0
			forEachRecord(text, func(*event.Event) { n++ })
			if n == 0 {
				t.Errorf("%s: a sample does not parse: %s", s.ID, text)
			}
		}
	}
}

// A typo in an alternative would go unnoticed if no sample matched it. One wording of a quote is enough.
func TestPack_EveryAlternativeHasASample(t *testing.T) {
	t.Parallel()
	for _, sig := range builtInPack(t).Signatures {
		met, quoted := make([]bool, len(sig.When)), map[string]bool{}
		for _, text := range sig.Samples.Get().Match {
			forEachRecord(text, func(e *event.Event) {
				for i := range sig.When {
					met[i] = met[i] || anyMatches(sig.When[i:i+1], e)
					if name := sig.When[i].Quote(); name != "" && met[i] {
						quoted[name] = true
					}
				}
			})
		}
		for i, c := range sig.When {
			if !met[i] && !quoted[c.Quote()] {
				t.Errorf("%s: no sample matches %s", sig.ID, c.String())
			}
		}
	}
}

// Match evaluates only the alternatives whose literal text occurs in a record. That must find the same signatures as
// evaluating all of them.
func TestPack_IndexedMatchEqualsFullScan(t *testing.T) {
	t.Parallel()
	set := builtInPack(t)
	n := 0
	for _, of := range set.Signatures {
		for _, text := range of.Samples.Get().Match {
			forEachRecord(text, func(e *event.Event) {
				var got, want []string
				for _, m := range set.Match(e) {
					// among signatures with texts or frames, only the best match is kept
					if sig := set.Signature(m.Signature); len(sig.Texts)+len(sig.Frames) == 0 {
						got = append(got, m.Signature)
					}
				}
				for _, sig := range set.Signatures {
					if len(sig.Texts)+len(sig.Frames) == 0 && anyMatches(sig.When, e) && !anyMatches(sig.Unless, e) {
						want = append(want, sig.ID)
					}
				}
				if n += len(want); !slices.Equal(got, want) {
					t.Errorf("%q: %v, want %v", text, got, want)
				}
			})
		}
	}
	if n < 500 {
		t.Errorf("only %d matches", n)
	}
}
