package e2e

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"
	"go.yaml.in/yaml/v4"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/event"
	"zlog/rules"
	"zlog/rules/export"
)

// An exported signature must match the same samples as zlog does. This file evaluates Sigma rules and Elasticsearch
// queries with small interpreters that follow their specifications. LogsQL and LogQL are tested against real servers in
// rules_export_stores_test.go.

// sample is a log line with the IDs of the signatures that match it.
type sample struct {
	line    string
	matches []string
}

// jsonSamples returns the pack's samples that are JSON objects or the first line of a crash, and the number of other
// samples.
func jsonSamples(set *rules.Set) (lines []sample, text int) {
	seen := map[string]bool{}
	for _, sig := range set.Signatures {
		for _, s := range slices.Concat(sig.Samples.Get().Match, sig.Samples.Get().NoMatch) {
			line, _, _ := strings.Cut(strings.TrimRight(s, "\n"), "\n")
			if seen[line] {
				continue
			}
			seen[line] = true
			isReply := strings.HasPrefix(line, `{"Success":`) // to a command; it never reaches a log store
			if !strings.HasPrefix(line, "{") && !isCrashHeader(line) || isReply {
				text++
				continue
			}
			one := sample{line: line}
			zlogtest.ForEachRecord(line+"\n", func(e *event.Event) {
				for _, m := range set.Match(e) {
					one.matches = append(one.matches, m.Signature)
				}
			})
			lines = append(lines, one)
		}
	}
	return lines, text
}

func isCrashHeader(line string) bool {
	return slices.ContainsFunc([]string{"panic: ", "fatal error: ", "unexpected fault address", "SIGQUIT: quit", "runtime: out of memory"},
		func(head string) bool { return strings.HasPrefix(line, head) })
}

// storedField returns a field of a line by its dotted name, as a log store would. The field "message" is the whole
// line.
func storedField(line, name string) (string, bool) {
	if name == "message" {
		return line, true
	}
	cached, known := flattenedLines.Load(line)
	if !known {
		keys := map[string]string{}
		if gjson.Valid(line) {
			flatten(keys, "", gjson.Parse(line))
		}
		cached, _ = flattenedLines.LoadOrStore(line, keys)
	}
	v, has := cached.(map[string]string)[name]
	return v, has
}

// flattenedLines maps a line to its fields.
var flattenedLines sync.Map

// flatten adds the fields of v to a map, using dotted names for nested objects.
func flatten(to map[string]string, under string, v gjson.Result) {
	v.ForEach(func(k, v gjson.Result) bool {
		switch {
		case v.IsObject():
			flatten(to, under+k.String()+".", v)
		case v.Type != gjson.Null:
			to[under+k.String()] = v.String()
		}
		return true
	})
}

// exportSignature returns the export of one signature, or nil if the signature cannot be exported.
func exportSignature(t *testing.T, set *rules.Set, e export.Options, id string) []byte {
	t.Helper()
	data, _, err := export.Write(set, e, func(k, i string) bool { return k == "signature" && i == id })
	var losses export.Losses
	if err != nil && !errors.As(err, &losses) {
		t.Fatal(err)
	}
	for _, l := range losses {
		if l.Condition == "" || l.Why == "" || !strings.Contains(l.Rule, id) {
			t.Errorf("%s is rejected without its name, condition or reason: %+v", id, l)
		}
	}
	return data
}

// checkExportMatchesZlog exports every signature to a target and checks that it matches the same samples as zlog.
// compile turns an exported rule into a predicate.
func checkExportMatchesZlog(t *testing.T, to string, compile func(data []byte) func(line string) bool) {
	set := zlogtest.Rules(t)
	lines, text := jsonSamples(set)
	exported, found, unexportable := 0, 0, 0
	for _, sig := range set.Signatures {
		if len(sig.Texts)+len(sig.Frames) > 0 {
			continue // zlog keeps only the best match among these, which a store cannot do
		}
		data := exportSignature(t, set, export.Options{To: to}, sig.ID)
		if data == nil {
			unexportable++
			continue
		}
		exported++
		rule := compile(data)
		for _, l := range lines {
			want := slices.Contains(l.matches, sig.ID)
			got := rule(l.line)
			if want != got {
				t.Errorf("%s: zlog matches: %v, the export matches: %v, for %s\n%s", sig.ID, want, got, l.line, data)
			}
			if got {
				found++
			}
		}
	}
	if exported < 300 || found < exported || unexportable > 20 {
		t.Errorf("%d signatures were exported and matched %d lines, %d could not be exported", exported, found, unexportable)
	}
	t.Logf("compared %d signatures on %d lines (%d text samples skipped), %d cannot be exported", exported, len(lines), text, unexportable)
}

func TestExport_SigmaMatchesZlog(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	checkExportMatchesZlog(t, "sigma", func(data []byte) func(string) bool {
		var rule struct {
			Detection map[string]yaml.Node `yaml:"detection"`
		}
		dec := yaml.NewDecoder(bytes.NewReader(data))
		if err := dec.Decode(&rule); err != nil {
			t.Fatal(err)
		}
		if err := dec.Decode(new(any)); !errors.Is(err, io.EOF) {
			t.Fatal("more than one document")
		}
		condition := rule.Detection["condition"]
		words := strings.Fields(strings.NewReplacer("(", " ( ", ")", " ) ").Replace(condition.Value))
		return func(line string) bool {
			p := sigmaCondition{words: words, matchSearch: func(name string) bool {
				n, ok := rule.Detection[name]
				if !ok {
					t.Fatalf("no %s in\n%s", name, data)
				}
				return matchSigmaSearch(t, &n, line)
			}}
			v := p.evalOr()
			if len(p.words) > 0 {
				t.Fatalf("unparsed rest of the condition: %q", p.words)
			}
			return v
		}
	})
}

var regexpCache sync.Map

// cachedRegexp compiles a pattern once, because each pattern is matched against every sample.
func cachedRegexp(pattern string) *regexp.Regexp {
	re, known := regexpCache.Load(pattern)
	if !known {
		re, _ = regexpCache.LoadOrStore(pattern, regexp.MustCompile(pattern))
	}
	return re.(*regexp.Regexp)
}

// sigmaCondition evaluates a Sigma condition. The operators are "not", "and" and "or", in order of precedence.
type sigmaCondition struct {
	words       []string
	matchSearch func(string) bool
}

func (c *sigmaCondition) next() string {
	w := c.words[0]
	c.words = c.words[1:]
	return w
}

func (c *sigmaCondition) accept(w string) bool {
	if len(c.words) > 0 && c.words[0] == w {
		c.words = c.words[1:]
		return true
	}
	return false
}

func (c *sigmaCondition) evalOr() bool {
	v := c.evalAnd()
	for c.accept("or") {
		v = c.evalAnd() || v
	}
	return v
}

func (c *sigmaCondition) evalAnd() bool {
	v := c.evalUnary()
	for c.accept("and") {
		v = c.evalUnary() && v
	}
	return v
}

func (c *sigmaCondition) evalUnary() bool {
	switch {
	case c.accept("not"):
		return !c.evalUnary()
	case c.accept("("):
		v := c.evalOr()
		if !c.accept(")") {
			panic("missing closing parenthesis")
		}
		return v
	}
	return c.matchSearch(c.next())
}

// matchSigmaSearch reports whether a search matches a line. Lists of maps and lists of values are alternatives, and all
// entries of a map must match.
func matchSigmaSearch(t *testing.T, n *yaml.Node, line string) bool {
	if n.Kind == yaml.SequenceNode {
		return slices.ContainsFunc(n.Content, func(m *yaml.Node) bool { return matchSigmaSearch(t, m, line) })
	}
	for i := 0; i < len(n.Content); i += 2 {
		values := []*yaml.Node{n.Content[i+1]}
		if values[0].Kind == yaml.SequenceNode {
			values = values[0].Content
		}
		if !slices.ContainsFunc(values, func(v *yaml.Node) bool { return matchSigmaField(t, n.Content[i].Value, v.Value, line) }) {
			return false
		}
	}
	return true
}

func matchSigmaField(t *testing.T, key, value, line string) bool {
	name, rest, _ := strings.Cut(key, "|")
	modifiers := strings.Split(rest, "|")
	v, has := storedField(line, name)
	if slices.Contains(modifiers, "exists") {
		return strconv.FormatBool(has) == value
	}
	if !has {
		return false
	}
	pattern := "(?s)"
	if !slices.Contains(modifiers, "cased") {
		pattern = "(?si)"
	}
	text := ""
	for i := 0; i < len(value); i++ {
		switch c := value[i]; {
		case c == '\\' && i+1 < len(value) && strings.IndexByte(`*?\`, value[i+1]) >= 0:
			i++
			text += regexp.QuoteMeta(value[i : i+1])
		case c == '*':
			text += ".*"
		case c == '?':
			text += "."
		default:
			text += regexp.QuoteMeta(value[i : i+1])
		}
	}
	switch modifiers[0] {
	case "contains":
		pattern += text
	case "startswith":
		pattern += "^" + text
	case "endswith":
		pattern += text + "$"
	case "re":
		pattern = value
	case "", "cased":
		pattern += "^" + text + "$"
	default:
		t.Fatalf("modifier of %s", key)
	}
	return cachedRegexp(pattern).MatchString(v)
}

func TestExport_ElasticsearchMatchesZlog(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	rawFields := documentedLineFields(t)
	checkExportMatchesZlog(t, "elasticsearch", func(data []byte) func(string) bool {
		lines := strings.Split(strings.TrimSpace(string(data)), "\n")
		if len(lines) != 2 || lines[0] != "{}" {
			t.Fatalf("no header and body: %s", data)
		}
		var body struct{ Query map[string]any }
		if err := json.Unmarshal([]byte(lines[1]), &body); err != nil {
			t.Fatal(err)
		}
		return func(line string) bool {
			parsed := matchElasticQuery(t, body.Query, func(name string) (string, bool) { return storedField(line, name) })
			raw := matchElasticQuery(t, body.Query, func(name string) (string, bool) { return line, rawFields[name] })
			if raw != parsed && !strings.Contains(lines[1], `"needs_fields"`) {
				t.Errorf("parsed fields match: %v, the documented template matches: %v, for %s\n%s", parsed, raw, line, data)
			}
			return parsed
		}
	})
}

// documentedLineFields returns the fields in which the index template of docs/stores.md keeps a line unanalyzed.
func documentedLineFields(t *testing.T) map[string]bool {
	template := regexp.MustCompile("(?s)```json\n(.*?)```").FindStringSubmatch(readText(t, "docs/stores.md"))[1]
	fields := map[string]bool{}
	for name, f := range gjson.Get(template, "template.mappings.properties.message.fields").Map() {
		fields["message."+name] = f.Get("type").Str == "wildcard"
	}
	return fields
}

// elasticDocument returns the value of a searchable field, and whether the document has it.
type elasticDocument func(name string) (string, bool)

// matchElasticQuery reports whether a query matches a document whose fields have the type keyword.
func matchElasticQuery(t *testing.T, q map[string]any, doc elasticDocument) bool {
	for kind, what := range q {
		w := what.(map[string]any)
		if kind == "bool" {
			return matchElasticBool(t, w, doc)
		}
		for name, arg := range w {
			if kind == "exists" {
				_, has := doc(arg.(string))
				return has
			}
			v, has := doc(name)
			if !has {
				return false
			}
			if kind == "terms" {
				return slices.Contains(arg.([]any), any(v))
			}
			value := arg.(map[string]any)["value"].(string)
			switch kind {
			case "term":
				return v == value
			case "prefix":
				return strings.HasPrefix(v, value)
			case "wildcard":
				pattern := ""
				for i := 0; i < len(value); i++ {
					switch {
					case value[i] == '\\':
						i++
						pattern += regexp.QuoteMeta(value[i : i+1])
					case value[i] == '*':
						pattern += ".*"
					case value[i] == '?':
						pattern += "."
					default:
						pattern += regexp.QuoteMeta(value[i : i+1])
					}
				}
				return cachedRegexp("^(?s:" + pattern + ")$").MatchString(v)
			case "regexp": // an exported pattern is also valid in Go once it is anchored
				return cachedRegexp("^(?s:" + value + ")$").MatchString(v)
			}
		}
		t.Fatalf("query %s", kind)
	}
	return false
}

func matchElasticBool(t *testing.T, q map[string]any, doc elasticDocument) bool {
	holds := func(x any) bool { return matchElasticQuery(t, x.(map[string]any), doc) }
	for kind, list := range q {
		switch kind {
		case "filter":
			if slices.ContainsFunc(list.([]any), func(x any) bool { return !holds(x) }) {
				return false
			}
		case "must_not":
			if slices.ContainsFunc(list.([]any), holds) {
				return false
			}
		case "should":
			if !slices.ContainsFunc(list.([]any), holds) {
				return false
			}
		case "_name", "minimum_should_match":
		default:
			t.Fatalf("bool %s", kind)
		}
	}
	return true
}

// The C SDK cannot log JSON, so its rules must match plain text.
func TestExport_MatchesTunnelerText(t *testing.T) {
	t.Parallel()
	set, rawFields := zlogtest.Rules(t), documentedLineFields(t)
	const head = "(77)[  120.250]   ERROR "
	for _, line := range []string{
		head + "ziti-sdk:connect.c:1098 connect_reply_cb() conn[0.4/a1B2c3D4/Connecting](crm) failed to connect, " +
			"reason=service sv1 has no terminators",
		head + "ziti-sdk:channel.c:700 ch_connect_timeout() ch[0] connect timeout",
	} {
		matched := false
		zlogtest.ForEachRecord(line+"\n", func(e *event.Event) {
			for _, m := range set.Match(e) {
				data := exportSignature(t, set, export.Options{To: "elasticsearch"}, m.Signature)
				query, _ := gjson.GetBytes(data, "..1.query").Value().(map[string]any)
				matched = matched ||
					matchElasticQuery(t, query, func(name string) (string, bool) { return line, rawFields[name] })
			}
		})
		if !matched {
			t.Errorf("no exported rule matches %s", line)
		}
	}
}
