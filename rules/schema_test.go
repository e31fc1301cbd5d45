package rules

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"zlog/internal/base/testscope"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// schemaFile lets editors complete and check rule files.
const schemaFile = "../docs/rules.schema.json"

type object = map[string]any

var scalar = object{"type": []string{"string", "number", "boolean"}}

// anyOf returns a schema that accepts any of the forms.
func anyOf(forms ...any) object { return object{"anyOf": forms} }

// schemaBuilder derives a JSON schema from the Go types of rule files. Field comments become descriptions.
type schemaBuilder struct {
	comments map[string]string // by "Type.Field"
	defs     object
}

// special returns the schema of an enumeration or a type that decodes itself, and nil for other types.
func (b *schemaBuilder) special(t reflect.Type) any {
	switch t {
	case reflect.TypeFor[VersionRange]():
		return object{"type": "string", "pattern": `^\s*((>=|<=|>|<|=)v?\d+(\.\d+){0,2}\s*)*$`, "examples": []string{">=1.2 <2.1"}}
	case reflect.TypeFor[Span]():
		return object{"type": "string", "pattern": `^-?(\d+(\.\d+)?(ns|us|µs|ms|s|m|h))+$`, "examples": []string{"10s", "-2s", "5m"}}
	case reflect.TypeFor[diagnosis.Severity]():
		return object{"enum": []string{"info", "warning", "error", "critical"}}
	case reflect.TypeFor[diagnosis.Confidence]():
		return object{"enum": []string{"certain", "likely", "possible"}}
	case reflect.TypeFor[diagnosis.StepImpact]():
		return object{"enum": []string{"stop", "remove", impactReset, "empty"}}
	case reflect.TypeFor[diagnosis.Upgrade]():
		return object{"enum": validUpgrades}
	case reflect.TypeFor[diagnosis.Verdict]():
		return object{"enum": []string{"problem", "healthy", "not-assessable"}}
	case reflect.TypeFor[Condition]():
		return object{"type": "object", "minProperties": 1, "properties": object{"hint": object{"type": "string"}},
			"additionalProperties": b.define("condition", b.condition)}
	case reflect.TypeFor[diagnosis.Purpose]():
		return object{"enum": purposes}
	case reflect.TypeFor[retiredKey]():
		return object{"type": "array"}
	case reflect.TypeFor[OptionalBool]():
		return object{"type": "boolean"}
	case reflect.TypeFor[Text]():
		return anyOf(object{"type": "string"}, b.structure(t))
	case reflect.TypeFor[Cause]():
		return anyOf(object{"type": "string"}, b.structure(t))
	case reflect.TypeFor[Terms]():
		return object{"type": "object", "additionalProperties": scalar}
	case reflect.TypeFor[Captures]():
		extract := b.define("extract", func() any {
			return anyOf(object{"type": "string"}, object{"type": "object", "additionalProperties": false, "minProperties": 1,
				"properties": object{"field": object{"type": "string"}, "regex": object{"type": "string", "format": "regex"}, "text": object{"type": "string"}, "shared": object{"type": "string"}}})
		})
		return anyOf(object{"type": "object", "additionalProperties": anyOf(extract, object{"type": "array", "items": extract})},
			object{"type": "array", "items": object{"type": "string"}})
	case reflect.TypeFor[TestLog]():
		return anyOf(object{"type": "string"}, b.structure(t))
	}

	if lazy, ok := reflect.New(t).Interface().(lazyField); ok {
		return b.of(lazy.valueType())
	}
	return nil
}

func (b *schemaBuilder) condition() any {
	props := object{}
	for name := range opsByKey {
		props[name] = scalar
	}
	props["in"] = anyOf(scalar, object{"type": "array", "items": scalar})
	props["regex"] = object{"type": "string", "maxLength": maxPatternLen, "format": "regex"}
	props["not"] = object{"$ref": "#/$defs/condition"}
	return anyOf(scalar, object{"type": "array", "items": scalar},
		object{"type": "object", "properties": props, "additionalProperties": false, "minProperties": 1, "maxProperties": 1})
}

// define adds a schema to $defs and returns a reference to it.
func (b *schemaBuilder) define(name string, make func() any) any {
	if b.defs[name] == nil {
		b.defs[name] = true // stops recursion
		b.defs[name] = make()
	}
	return object{"$ref": "#/$defs/" + name}
}

func (b *schemaBuilder) of(t reflect.Type) any {
	if s := b.special(t); s != nil {
		return s
	}
	switch t.Kind() {
	case reflect.Pointer:
		return b.of(t.Elem())
	case reflect.Slice:
		item := b.of(t.Elem())
		return anyOf(object{"type": "array", "items": item}, item) // a single value is a list of one
	case reflect.Map:
		return object{"type": "object", "additionalProperties": scalar}
	case reflect.Struct:
		released := strings.NewReplacer("rules.Clause", "rules.Step", "rules.Precondition", "rules.Guard")
		return b.define(strings.ToLower(released.Replace(t.String())), func() any { return b.structure(t) })
	case reflect.Int:
		return object{"type": "integer", "minimum": 0}
	case reflect.Bool:
		return object{"type": "boolean"}
	}
	return object{"type": []string{"string", "number", "boolean", "null"}}
}

func (b *schemaBuilder) structure(t reflect.Type) any {
	props := object{}
	for f := range t.Fields() {
		keys := fieldKeys(f)
		if len(keys) == 0 {
			continue
		}

		name := keys[0]
		var s any
		switch {
		case t == reflect.TypeFor[document]() && f.Name == "Signatures":
			s = object{"type": "array", "items": b.of(reflect.TypeFor[Signature]())}
		case t == reflect.TypeFor[document]() && f.Name == "Diagnoses":
			s = object{"type": "array", "items": b.of(reflect.TypeFor[Diagnosis]())}
		case t == reflect.TypeFor[document]() && f.Name == "Recipes":
			s = object{"type": "array", "items": b.of(reflect.TypeFor[Recipe]())}
		case name == "kind" && t == reflect.TypeFor[Mention]():
			s = object{"enum": entityKinds}
		case name == "kind" && t != reflect.TypeFor[pathKind]():
			s = object{"enum": textutil.SortedKeys(validKinds)}
		default:
			s = b.of(f.Type)
		}
		if c := b.comments[t.Name()+"."+f.Name]; c != "" {
			s = object{"allOf": []any{s}, "description": c}
		}

		if name == "" {
			props[keys[1]] = object{"allOf": []any{s}, "deprecated": true}
			continue
		}
		props[name] = s
		for _, former := range keys[1:] {
			props[former] = object{"allOf": []any{s}, "deprecated": true, "description": "former name of " + name}
		}
	}

	out := object{"type": "object", "properties": props, "additionalProperties": false}
	if props["id"] != nil && t != reflect.TypeFor[Cause]() {
		out["required"] = []string{"id"} // the other keys may come from an overridden rule
	}
	return out
}

// fieldComments returns the line comments of the struct fields in this package.
func fieldComments(t *testing.T) map[string]string {
	t.Helper()
	out := map[string]string{}
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}

	for _, file := range files {
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}

		ast.Inspect(f, func(n ast.Node) bool {
			spec, ok := n.(*ast.TypeSpec)
			if !ok {
				return true
			}
			st, ok := spec.Type.(*ast.StructType)
			if !ok {
				return false
			}

			for _, field := range st.Fields.List {
				for _, name := range field.Names {
					out[spec.Name.Name+"."+name.Name] = strings.TrimSpace(field.Comment.Text())
				}
			}
			return false
		})
	}

	return out
}

func schema(t *testing.T) []byte {
	t.Helper()
	d := &schemaBuilder{comments: fieldComments(t), defs: object{}}
	doc := d.structure(reflect.TypeFor[document]()).(object)
	doc["$schema"], doc["$defs"] = "https://json-schema.org/draft/2020-12/schema", d.defs
	doc["title"], doc["description"] = "zlog rules", "A zlog rule file. See docs/rules.md."
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(doc); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestSchema_MatchesGoTypes(t *testing.T) {
	want := schema(t)
	if *update {
		if err := os.WriteFile(schemaFile, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Error("docs/rules.schema.json is out of date; run go test ./rules -update and review the diff")
	}
}

// yamlToJSON converts YAML to the value that the validator expects.
func yamlToJSON(t *testing.T, text []byte) any {
	t.Helper()
	var v any
	if err := yaml.Unmarshal(text, &v); err != nil {
		t.Fatal(err)
	}
	data, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	out, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func compiledSchema(t *testing.T) *jsonschema.Schema {
	t.Helper()
	s, err := jsonschema.NewCompiler().Compile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSchema_AcceptsPack(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	if testing.Short() {
		t.Skip("validates every built-in rule file")
	}
	files, err := filepath.Glob("../pack/*/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatal("no pack", err)
	}
	s := compiledSchema(t)
	for _, file := range append(files, "../rules.yaml") {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Validate(yamlToJSON(t, data)); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}

func TestSchema_RejectsMalformedFiles(t *testing.T) {
	s := compiledSchema(t)
	for _, name := range []string{"unknown-key", "unknown-key-deep", "unknown-top-key", "severity", "confidence", "kind", "unknown-test",
		"timespan", "times", "versions", "no-id", "not-a-mapping", "long-regex"} {
		data, err := os.ReadFile("testdata/bad/" + name + ".bad.yaml")
		if err != nil {
			t.Fatal(err)
		}
		if s.Validate(yamlToJSON(t, data)) == nil {
			t.Errorf("%s is valid", name)
		}
	}
}
