package export

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"zlog/internal/base/fuzzseed"
	"zlog/internal/base/testscope"
	"zlog/internal/pipeline/builtin"
	"zlog/rules"
)

var update = flag.Bool("update", false, "update the golden files")

// loadTestRules loads the rules in testdata/rules.
func loadTestRules(t *testing.T) *rules.Set { return load(t, "testdata/rules/rules.yaml") }

var builtinPack = builtin.Shared(os.DirFS("../.."))

// builtinSet returns the built-in rules.
func builtinSet(t *testing.T) *rules.Set {
	t.Helper()
	set, err := builtin.Load(builtinPack, nil)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// load loads rule files and declares the facts that they refer to.
func load(t *testing.T, names ...string) *rules.Set {
	t.Helper()
	var files []rules.File
	var facts []string
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, rules.File{Name: filepath.Base(name), Text: string(data)})
		for _, m := range regexp.MustCompile(`fact:([a-z-]+)`).FindAllStringSubmatch(string(data), -1) {
			facts = append(facts, m[1])
		}
	}
	set, err := rules.Load(files, facts)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func TestWrite_Golden(t *testing.T) {
	set := loadTestRules(t)
	for _, lang := range Languages {
		t.Run(lang, func(t *testing.T) {
			got, _, err := Write(set, Options{To: lang, Weaken: true, Skip: true}, nil)
			if err != nil {
				t.Fatal(err)
			}
			again, _, err := Write(set, Options{To: lang, Weaken: true, Skip: true}, nil)
			if err != nil || !bytes.Equal(got, again) {
				t.Fatalf("output is not deterministic: %v", err)
			}
			golden := filepath.Join("testdata", "rules", lang+".golden")
			if *update {
				if err := os.WriteFile(golden, got, 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(golden)
			if err != nil {
				t.Fatal(err)
			}
			if !bytes.Equal(got, want) {
				t.Errorf("got:\n%s", got)
			}
		})
	}
}

func TestWrite_ReportsLostConditions(t *testing.T) {
	set := loadTestRules(t)
	tests := []struct {
		id, to string
		want   []string // the lost conditions; empty if the rule translates exactly
		weaker bool     // a rule remains without them
	}{
		{"t-plain", "logql", nil, true},
		{"t-stack", "logsql", []string{`frames contains "store.Open"`}, true},
		{"t-stack", "logql", []string{`frames contains "store.Open"`}, true},
		{"t-stack", "sigma", []string{`frames contains "store.Open"`}, true},
		{"t-stack", "elasticsearch", []string{`frames contains "store.Open"`}, true},
		{"t-two-fields", "logsql", nil, true},
		{"t-two-fields", "loki-ruler", []string{"a > $b"}, true},
		{"t-two-fields", "sigma", []string{"a > $b"}, true},
		{"t-two-fields", "elasticsearch", []string{"a > $b"}, true},
		{"t-array", "logql", nil, true},
		{"t-array", "vmalert", []string{`peers.0.id is "me"`}, true},
		{"t-word", "logql", nil, true},
		{"t-word", "sigma", []string{`msg matches /\bword\b/`}, false},
		{"t-word", "elasticsearch", []string{`msg matches /\bword\b/`}, false},
		{"d-once", "logql", nil, true},
		{"d-often", "elasticsearch", nil, true},
		{"d-then", "logql", []string{"see t-word at node, within 0s to 1m30s of a"}, true},
		{"d-then", "sigma", []string{`msg matches /\bword\b/`}, false},
		{"d-absent", "sigma", []string{"absent t-crash at node, after a", "see fact:killed at node"}, true},
	}

	for _, c := range tests {
		t.Run(c.id+" to "+c.to, func(t *testing.T) {
			choose := func(_, id string) bool { return id == c.id }
			data, _, err := Write(set, Options{To: c.to}, choose)
			var losses Losses
			if !errors.As(err, &losses) && len(c.want) > 0 {
				t.Fatalf("want an error that lists the losses, got %v\n%s", err, data)
			}

			var got []string
			for _, l := range losses {
				if l.Condition != "remaining conditions" {
					got = append(got, l.Condition)
				}
				if !strings.HasSuffix(strings.Split(l.Rule, ",")[0], " "+c.id) || l.Why == "" {
					t.Errorf("loss does not name its rule and reason: %+v", l)
				}
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("lost conditions are %q, want %q (%v)", got, c.want, err)
			}

			data, accepted, err := Write(set, Options{To: c.to, Weaken: true}, choose)
			if (err == nil) != c.weaker {
				t.Fatalf("weakened: %v", err)
			}
			if err != nil {
				return
			}

			if len(accepted) != len(c.want) {
				t.Errorf("accepted %v", accepted)
			}
			if c.to != "elasticsearch" && strings.Count(string(data), "# weakened: without [") != len(c.want) || strings.Count(string(data), "weakened: without [") != len(c.want) {
				t.Errorf("want %d comments:\n%s", len(c.want), data)
			}
		})
	}
}

func TestWeaken_NeverNarrowsCondition(t *testing.T) {
	leaves := map[string]*condition{}
	for _, name := range []string{"can", "cannot"} {
		leaves[name] = leafCondition(leaf{field: name, op: rules.OpExists})
	}
	can := func(l *leaf) string {
		if l.field == "cannot" {
			return "no"
		}
		return ""
	}

	// eval evaluates c, given the values of its two leaves.
	var eval func(c *condition, can, cannot bool) bool
	eval = func(c *condition, can, cannot bool) bool {
		switch c.join {
		case joinNot:
			return !eval(c.operands[0], can, cannot)
		case joinAll:
			return !slices.ContainsFunc(c.operands, func(x *condition) bool { return !eval(x, can, cannot) })
		case joinAny:
			return slices.ContainsFunc(c.operands, func(x *condition) bool { return eval(x, can, cannot) })
		}
		if c.leaf.field == "can" {
			return can
		}
		return cannot
	}

	y, n := leaves["can"], leaves["cannot"]
	tests := map[string]*condition{
		"y and n": allOf(y, n), "y or n": anyOf(y, n), "not n": not(n), "y and not n": allOf(y, not(n)), "y and not (y and n)": allOf(y, not(allOf(y, n))),
		"y or not (n or not y)": anyOf(y, not(anyOf(n, not(y)))), "not (not n and y)": not(allOf(not(n), y)),
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			lost := 0
			weakened := c.weaken(can, func(*leaf, string) { lost++ }, true)

			if lost != 1 {
				t.Errorf("%d losses", lost)
			}
			for _, a := range []bool{false, true} {
				for _, b := range []bool{false, true} {
					if weakened != nil && eval(c, a, b) && !eval(weakened, a, b) {
						t.Errorf("the weakened condition rejects %v, %v", a, b)
					}
				}
			}
		})
	}
}

func TestRegexpDialect_Translate(t *testing.T) {
	for _, c := range []struct{ in, sigma, lucene string }{
		{`no route`, `no route`, `.*no route.*`},
		{`^panic: .*invalid`, `^panic: .*invalid`, "panic: [^\n]*invalid.*"},
		{`^(open|read) \S+: is a directory$`, "^(open|read) [^\t\n\f\r ]+: is a directory$", "(open|read) [^\t\n\f\r ]+: is a directory"},
		{`page \d{2,} already "freed"?`, `page [0-9]{2,} already "freed(")?`, `.*page [0-9]{2,} already \"freed(\")?.*`},
		{`a|^b$|c@#<x>~&`, `a|^b$|c@#<x>~&`, `.*a.*|b|.*c\@\#\<x\>\~\&.*`},
		{`(?i)warn`, `[wW][aA][rR][nN]`, `.*[wW][aA][rR][nN].*`},
		{`\bword`, "", ""},
		{`x(^y)`, `x(^y)`, ""},
	} {
		sigma, err := sigmaRegexp.translate(c.in)
		if sigma != c.sigma || (err == nil) != (c.sigma != "") {
			t.Errorf("Sigma: %s: got %q, %v", c.in, sigma, err)
		}
		lucene, err := luceneRegexp.translate(c.in)
		if lucene != c.lucene || (err == nil) != (c.lucene != "") {
			t.Errorf("Lucene: %s: got %q, %v", c.in, lucene, err)
		}
	}
}

// A translated pattern must match the same strings as the original. Both dialects are valid Go syntax once Lucene's
// implicit anchors are added.
func FuzzRegexpDialect_Translate(f *testing.F) {
	for _, p := range []string{`^open \S+: (a|b)?$`, `(?i)x[^a-f]{1,3}$`, `a|b|^c`, `\d+\.\w*`, `(?s)a.b`} {
		fuzzseed.Add(f, p, "open /x: a")
		fuzzseed.Add(f, p, "a1.c\nb")
	}
	f.Fuzz(func(t *testing.T, pattern, text string) {
		re, err := regexp.Compile(pattern)
		if err != nil || len(pattern) > 100 || strings.ContainsRune(pattern, 0xFFFD) || strings.ContainsRune(text, 0xFFFD) {
			return
		}
		for name, d := range map[string]regexpDialect{"Sigma": sigmaRegexp, "Lucene": luceneRegexp} {
			p, err := d.translate(pattern)
			if err != nil {
				continue
			}
			if d.anchored {
				p = "^(?s:" + p + ")$"
			}
			other, err := regexp.Compile(p)
			if err != nil {
				t.Fatalf("%s: %q became %q: %v", name, pattern, p, err)
			}
			if re.MatchString(text) != other.MatchString(text) {
				t.Fatalf("%s: %q became %q, and they differ on %q", name, pattern, p, text)
			}
		}
	})
}

// sigmaSchemas returns the JSON schemas of the Sigma specification; see testdata/sigma/README.md.
func sigmaSchemas(t *testing.T) (detection, correlation *jsonschema.Schema) {
	t.Helper()
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	for _, s := range []struct {
		file string
		to   **jsonschema.Schema
	}{{"sigma-detection-rule-schema.json", &detection}, {"sigma-correlation-rules-schema.json", &correlation}} {
		var err error
		if *s.to, err = c.Compile(filepath.Join("testdata", "sigma", s.file)); err != nil {
			t.Fatal(err)
		}
	}
	return detection, correlation
}

func TestWriteSigma_ConformsToSchema(t *testing.T) {
	detection, correlation := sigmaSchemas(t)
	sets := map[string]*rules.Set{"test rules": loadTestRules(t)}
	if testscope.Exhaustive() {
		sets["the pack"] = builtinSet(t)
	}

	for name, set := range sets {
		data, _, err := Write(set, Options{To: "sigma", Weaken: true, Skip: true}, nil)
		if err != nil {
			t.Fatal(err)
		}

		names, ids, rules, counts := map[string]bool{}, map[string]bool{}, 0, 0
		var needed []string
		dec := yaml.NewDecoder(bytes.NewReader(data))
		for {
			var doc map[string]any
			if err := dec.Decode(&doc); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			text, err := json.Marshal(doc)
			if err != nil {
				t.Fatal(err)
			}
			value, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
			if err != nil {
				t.Fatal(err)
			}

			if c, ok := doc["correlation"].(map[string]any); ok {
				counts++
				err = correlation.Validate(value)
				for _, r := range c["rules"].([]any) {
					needed = append(needed, r.(string))
				}
			} else {
				rules++
				err = detection.Validate(value)
				if names[doc["name"].(string)] {
					t.Errorf("%s: two rules are named %s", name, doc["name"])
				}
				names[doc["name"].(string)] = true
			}
			if err != nil {
				t.Errorf("%s: %v: %v", name, doc["title"], err)
			}

			if ids[doc["id"].(string)] {
				t.Errorf("%s: two rules have the id %s", name, doc["id"])
			}
			ids[doc["id"].(string)] = true
		}

		for _, n := range needed {
			if !names[n] {
				t.Errorf("%s: a correlation refers to the missing rule %s", name, n)
			}
		}
		if rules < 5 || counts < 3 {
			t.Errorf("%s: only %d rules and %d correlations", name, rules, counts)
		}
	}
}

func TestWrite_ExclusionAloneIsNotARule(t *testing.T) {
	set := builtinSet(t)
	const id = "handler-panic-stack"
	if sig := set.Signature(id); len(sig.Unless) == 0 || len(sig.Conditions()) > 0 {
		t.Fatalf("%s must have only frames and exclusions", id)
	}
	for _, lang := range Languages {
		data, _, err := Write(set, Options{To: lang, Weaken: true}, func(_, one string) bool { return one == id })
		if err == nil {
			t.Errorf("%s: want an error, got\n%s", lang, data)
		}
	}
}

func TestLogQLCount_ConvertsNodeLabel(t *testing.T) {
	set := loadTestRules(t)
	for _, lang := range []string{"logql", "loki-ruler"} {
		got, _, err := Write(set, Options{To: lang, Node: "host.name", Skip: true}, nil)
		if err != nil {
			t.Fatal(err)
		}

		countsNodes := bytes.Contains(got, []byte("count (sum by (host_name)"))
		if !countsNodes || bytes.Contains(got, []byte("host.name")) {
			t.Errorf("%s: want nodes to be counted by host_name, got\n%s", lang, got)
		}
	}
}
