package redact

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// A value must be found at any depth, and a result cached for deep nesting must not be reused for shallow nesting.
func TestRedact_DeeplyNestedValues(t *testing.T) {
	quoted := func(s string) string {
		b, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}

	nest := map[string]func(string, int) string{
		"objects": func(v string, n int) string { return strings.Repeat(`{"k":`, n) + v + strings.Repeat("}", n) },
		"lists":   func(v string, n int) string { return strings.Repeat(`[{"k":`, n) + v + strings.Repeat("}]", n) },
		"texts": func(v string, n int) string {
			for range n { // each level doubles the length
				v = quoted(`{"k":` + v + `}`)
			}
			return v
		},
		"base64": func(v string, n int) string {
			for range n {
				v = quoted(base64.StdEncoding.EncodeToString([]byte(`{"detail":` + v + `}`)))
			}
			return v
		},
	}
	depths := map[string]int{"objects": 100, "lists": 100, "texts": 12, "base64": 12}

	for name, wrap := range nest {
		for n := range depths[name] {
			address, secret := fmt.Sprintf("10.7.3.%d", n+1), fmt.Sprintf("hunter%dSecret", n)
			value := quoted("tls:" + address + ":6262 password=" + secret)
			deep := `{"detail":` + wrap(value, n) + `,"level":"error","msg":"x"}`
			flat := `{"detail":` + value + `,"level":"error","msg":"x"}`

			for i, line := range redactLines(t, Standard, []string{deep, flat}) {
				for _, canary := range []string{address, secret} {
					if where := findLeak(line, canary); where != "" {
						t.Fatalf("%s, %d deep, line %d: %q leaked (%s): %s", name, n, i, canary, where, line)
					}
				}
				if !json.Valid([]byte(line)) {
					t.Fatalf("%s, %d deep, line %d: invalid JSON: %s", name, n, i, line)
				}
			}
		}
	}
}
