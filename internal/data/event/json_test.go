package event

import (
	"strings"
	"testing"

	"github.com/tidwall/gjson"
)

func TestIsJSON_RejectsExcessiveNesting(t *testing.T) {
	nested := func(open, inner, closing string, n int) string {
		return strings.Repeat(open, n) + inner + strings.Repeat(closing, n)
	}
	for name, c := range map[string]struct {
		text string
		want bool
	}{
		"an object":            {`{"a":[1,{"b":"]}"}]}`, true},
		"invalid":              {`{"a":`, false},
		"at the limit":         {nested(`{"a":`, "1", "}", maxJSONDepth), true},
		"over the limit":       {nested(`{"a":`, "1", "}", maxJSONDepth+1), false},
		"arrays":               {nested("[", "", "]", maxJSONDepth+1), false},
		"unclosed":             {strings.Repeat("[", 64<<20), false},
		"many siblings":        {"[" + strings.Repeat("[],", 2*maxJSONDepth) + "[]]", true},
		"brackets in a string": {`{"a":"` + strings.Repeat(`[\"{`, maxJSONDepth) + `"}`, true},
		"unterminated string":  {`{"a":"` + strings.Repeat(`[`, 2*maxJSONDepth) + `\`, false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := IsJSON(c.text); got != c.want || IsJSONBytes([]byte(c.text)) != got {
				t.Errorf("IsJSON = %v, want %v from both IsJSON and IsJSONBytes", got, c.want)
			}
			if len(c.text) < 1<<20 && !nestsTooDeeply(c.text) && gjson.Valid(c.text) != c.want {
				t.Error("gjson.Valid disagrees")
			}
		})
	}
}
