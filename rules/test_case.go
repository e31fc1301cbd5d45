package rules

import (
	"path"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// A TestCase is a test in a rule file: logs, and what must and must not be diagnosed from them.
//
//	tests:
//	  - name: a single peer disconnect is harmless
//	    logs: [ctrl1.log, {name: ctrl2.log, lines: '{"level":"info","msg":"peer disconnected"}'}]
//	    want: []
//	    not: ["*"]
type TestCase struct {
	Name    string            `yaml:"name"`
	Logs    []TestLog         `yaml:"logs"`
	Want    []string          `yaml:"want"`    // findings that must be reported
	Not     []string          `yaml:"not"`     // findings that must not be reported; * is a wildcard
	Matches []string          `yaml:"matches"` // signatures that must match a line
	Verdict diagnosis.Verdict `yaml:"verdict"` // the expected verdict; empty for any

	File string `yaml:"-"` // the rule file that defines the test
	pos  position
}

// A TestLog is one input of a test: a path relative to the rule file, or inline lines.
type TestLog struct {
	Name  string `yaml:"name"` // the path, or the display name of inline lines
	Lines string `yaml:"lines"`
}

// readNode implements nodeReader. A plain string is a file name.
func (l *TestLog) readNode(d *decoder, n *yaml.Node) {
	if n.Kind == yaml.ScalarNode {
		l.Name = n.Value
		return
	}

	type plain TestLog
	d.read(n, (*plain)(l))
	if l.Name == "" {
		d.fail(n, "log has no name")
	}
}

func (t *TestCase) setPosition(p position) { t.pos = p }

// Position returns the file:line:col of the test.
func (t *TestCase) Position() string { return t.pos.String() }

// Failures describes each expectation of the test that r does not meet.
func (t *TestCase) Failures(r *diagnosis.Result) []string {
	var out []string
	reported, matched := map[string]bool{}, map[string]bool{}
	for _, d := range r.Diagnoses {
		reported[d.ID] = true
	}
	for _, s := range r.Signatures {
		matched[s.ID] = true
	}

	for _, id := range t.Want {
		if !reported[id] {
			out = append(out, "expected "+id+", but it was not reported")
		}
	}
	for _, id := range t.Matches {
		if !matched[id] {
			out = append(out, "expected a match of "+id+", but no line matched")
		}
	}

	wanted := map[string]bool{}
	for _, id := range t.Want {
		wanted[id] = true
	}
	for _, id := range textutil.SortedKeys(reported) {
		for _, p := range t.Not {
			if ok, _ := path.Match(p, id); ok && !wanted[id] {
				out = append(out, id+" was reported, but the test forbids it (not: "+p+")")
				break
			}
		}
	}

	if t.Verdict != "" && t.Verdict != r.Verdict {
		out = append(out, "the verdict is "+string(r.Verdict)+"; expected "+string(t.Verdict))
	}
	return out
}

// checkTestCase checks that a test is complete and that the rules that it names exist.
func (c *checker) checkTestCase(t *TestCase) {
	fail := func(format string, args ...any) { c.fail(t.pos, t.Name, format, args...) }
	if t.Name == "" {
		fail("test has no name")
	}
	if len(t.Logs) == 0 {
		fail("test has no logs")
	}
	if len(t.Want)+len(t.Not)+len(t.Matches) == 0 && t.Verdict == "" {
		fail("test asserts nothing; add want, not, matches or verdict")
	}

	for _, id := range t.Want {
		switch sig := c.set.byID[id]; {
		case c.set.diagByID[id] != nil || sig != nil && sig.IsFinding():
		case sig != nil:
			fail("signature %q is not a finding; add \"finding: true\" to it, or list it under matches", id)
		default:
			fail("unknown diagnosis %q%s", id, didYouMean(id, c.set.diagByID))
		}
	}

	for _, id := range t.Matches {
		if c.set.byID[id] == nil {
			fail("unknown signature %q%s", id, didYouMean(id, c.set.byID))
		}
	}

	for _, p := range t.Not {
		matchesAny := c.set.byID[p] != nil
		for id := range c.set.diagByID {
			ok, err := path.Match(p, id)
			if err != nil {
				fail("not: invalid pattern %q", p)
				break
			}
			matchesAny = matchesAny || ok
		}
		if !matchesAny {
			fail("not: no diagnosis matches %q%s", p, didYouMean(p, c.set.diagByID))
		}
	}

	switch t.Verdict {
	case "", diagnosis.Problem, diagnosis.Healthy, diagnosis.NotAssessable:
	default:
		fail("invalid verdict %q; use problem, healthy or not-assessable", t.Verdict)
	}
}
