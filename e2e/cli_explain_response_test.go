package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestExplain_JoinsQuotedResponse(t *testing.T) {
	t.Parallel()
	const response = `error: error creating services instance in Ziti Edge Controller. Server returned: {
    "error": {
        "cause": {"field": "name", "reason": "name must be unique", "value": "payroll"},
        "message": "The supplied request contains an invalid document or no valid accept content were available, see cause"
    }
`
	const lookUp = `list services 'name="payroll"'`
	indent := strings.NewReplacer("\n", "\n    ").Replace
	cases := map[string]struct{ input, want string }{
		"whole":                 {response + "}\n", lookUp},
		"cut off":               {response, lookUp},
		"before another line":   {response + "connection refused\n", lookUp + ".*Connection refused"},
		"indented":              {indent("\n" + response + "}\nconnection refused"), lookUp + ".*Connection refused"},
		"indented and cut off":  {indent("\n" + response + "connection refused"), lookUp + ".*Connection refused"},
		"indented after line 1": {indent(response + "}\nconnection refused"), lookUp + ".*Connection refused"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.input, "explain", "-")

			zlogtest.CheckText(t, out, c.want, "does not match")
		})
	}

	t.Run("two spaces in a name", func(t *testing.T) {
		_, out, _ := zlogtest.Run(t, strings.Replace(response, "payroll", "pay  roll", 1), "explain", "-")

		if !strings.Contains(out, `name="pay  roll"`) {
			t.Errorf("the name has changed:\n%s", out)
		}
	})
}
