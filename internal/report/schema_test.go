package report

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"zlog/internal/data/diagnosis"
)

const schemaFile = "../../docs/report.schema.json"

// enums lists the allowed values of string types and fields.
var enums = map[string][]any{
	"diagnosis.Verdict":    {"problem", "healthy", "not-assessable"},
	"diagnosis.Severity":   {"info", "warning", "error", "critical"},
	"diagnosis.Role":       {"root-cause", "contributing", "consequence", "transient"},
	"diagnosis.Confidence": {"certain", "likely", "possible"},
	"diagnosis.Kind":       {"controller", "router", "tunneler", "client", "unknown"},
	"diagnosis.Status":     {"ongoing", "over", "unknown"},
	"diagnosis.MapState":   {"failed", "affected", "working", "related"},
	"Span.state":           {"up", "down", "unseen", "leader", "seeking"},
	"Redaction.mode":       {"off", "secrets", "standard", "strict"},
}

// schemaOf generates the JSON Schema of a Go type, so that the schema in docs cannot become outdated.
func schemaOf(t reflect.Type, defs map[string]any) map[string]any {
	if e, ok := enums[t.String()]; ok {
		return map[string]any{"type": "string", "enum": e}
	}

	switch t.Kind() {
	case reflect.String:
		return map[string]any{"type": "string"}
	case reflect.Int, reflect.Int64, reflect.Uint64:
		return map[string]any{"type": "integer"}
	case reflect.Bool:
		return map[string]any{"type": "boolean"}
	case reflect.Pointer:
		return schemaOf(t.Elem(), defs)
	case reflect.Slice:
		return map[string]any{"type": "array", "items": schemaOf(t.Elem(), defs)}
	}

	if t == reflect.TypeFor[diagnosis.Time]() {
		defs["Time"] = map[string]any{"type": "string", "description": "RFC 3339 in UTC with milliseconds, or empty",
			"pattern": `^(\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{3}Z)?$`}
		return map[string]any{"$ref": "#/$defs/Time"}
	}

	name := t.Name()
	if t == reflect.TypeFor[diagnosis.Limitation]() {
		name = "Unassessed" // as in the released schema
	}
	if _, ok := defs[name]; !ok {
		defs[name] = nil // stops recursion
		props, required := map[string]any{}, []string{}
		for f := range t.Fields() {
			key, opt, _ := strings.Cut(f.Tag.Get("json"), ",")
			if key == "-" {
				continue
			}

			s := schemaOf(f.Type, defs)
			if e, ok := enums[name+"."+key]; ok {
				s["enum"] = e
			}
			if key == "schema" {
				s["const"] = diagnosis.Schema
			}
			props[key] = s
			if opt == "" {
				required = append(required, key)
			}
		}
		defs[name] = map[string]any{"type": "object", "properties": props, "required": required}
	}

	return map[string]any{"$ref": "#/$defs/" + name}
}

func TestSchema_UpToDate(t *testing.T) {
	defs := map[string]any{}
	root := schemaOf(reflect.TypeFor[diagnosis.Result](), defs)
	root["$schema"] = "https://json-schema.org/draft/2020-12/schema"
	root["$id"] = "zlog.report.v1.schema.json"
	root["title"] = "The report of zlog diagnose -o json, " + diagnosis.Schema
	root["description"] = "Fields may be added but are never renamed or removed, so readers should ignore unknown fields. Arrays are never null and have a defined order."
	root["$defs"] = defs

	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(root); err != nil {
		t.Fatal(err)
	}

	if *update {
		if err := os.MkdirAll(filepath.Dir(schemaFile), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(schemaFile, b.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	got, err := os.ReadFile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, b.Bytes()) {
		t.Error("docs/report.schema.json is not the schema of diagnosis.Result; run go test ./internal/report -update, and look at the difference")
	}
}

func TestJSON_MatchesSchema(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}

	valid := func(r *diagnosis.Result) error {
		var b bytes.Buffer
		if err := JSON(&b, r); err != nil {
			t.Fatal(err)
		}
		v, err := jsonschema.UnmarshalJSON(&b)
		if err != nil {
			t.Fatal(err)
		}
		return schema.Validate(v)
	}

	if err := valid(hostileResult()); err != nil {
		t.Errorf("a report is not valid: %v", err)
	}

	r := hostileResult()
	r.Diagnoses[0].Severity = "bad"
	if valid(r) == nil {
		t.Error("an unknown severity is valid")
	}

	r = hostileResult()
	r.Wanted = nil
	if valid(r) == nil {
		t.Error("null instead of an array is valid")
	}
}
