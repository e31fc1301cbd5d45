package evidence

import (
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// fixedWords lists the fields whose values the parsers choose from a fixed vocabulary.
var fixedWords = []string{
	"ClusterSection.Name", "Config.Kind", "Device.Role", "ServiceConfig.Protocols", "ServiceConfig.Type", "Setting.Key",
	"Validation.State", "clientResult.Check", "clientResult.Kind", "listing.Of", "listing.Scope", "quote.State",
}

// plant fills every exported field below v. Each string and map key names the field that holds it.
func plant(t *testing.T, v reflect.Value, field string) {
	t.Helper()
	switch v.Kind() {
	case reflect.String:
		v.SetString("planted(" + field + ")")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int:
		v.SetInt(7)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		plant(t, v.Elem(), field)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		plant(t, v.Index(0), field)
	case reflect.Map:
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		plant(t, key, field)
		plant(t, value, field)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				plant(t, v.Field(i), v.Type().Name()+"."+f.Name)
			}
		}
	default:
		t.Fatalf("cannot plant a value in %s, a %s", field, v.Kind())
	}
}

func TestRedactedJSON_SharesOnlyAliasesAndFixedWords(t *testing.T) {
	var in reducedSet
	plant(t, reflect.ValueOf(&in).Elem(), "")
	set := &Set{
		configs: in.Configs, certificates: in.Certificates, memberLists: in.MemberLists, collections: in.Collections,
		deviceLogs: in.Devices,
	}
	set.addSummarizedLists(&in)
	report := &Report{set: set, clients: in.Clients, Nodes: []*Node{{Name: "planted(Node.Name)", Config: in.Configs[0]}}}
	alias := func(string) string { return "alias" }

	data := report.RedactedJSON(true, AliasFuncs{alias, alias, alias, alias, alias, alias, alias, alias, alias, alias})

	var shared []string
	for _, found := range regexp.MustCompile(`planted\((.*?)\)`).FindAllSubmatch(data, -1) {
		shared = append(shared, string(found[1]))
	}
	slices.Sort(shared)
	if shared = slices.Compact(shared); !slices.Equal(shared, fixedWords) {
		t.Errorf("shared without an alias: %v\nwant %v", shared, fixedWords)
	}
	if text := string(data); strings.Contains(text, ": false") || strings.Contains(text, ": 0") {
		t.Errorf("a flag or a number was not copied:\n%s", text)
	}

	var out reducedSet
	if err := json.Unmarshal(data, &out); err != nil {
		t.Fatal(err)
	}
	for field, value := range reflect.ValueOf(out).Fields() {
		if value.IsZero() && field.Name != "RouterTotal" { // only earlier versions wrote it
			t.Errorf("the test does not cover %s", field.Name)
		}
	}
}
