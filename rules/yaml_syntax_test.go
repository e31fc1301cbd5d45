package rules

import (
	"errors"
	"strings"
	"testing"
)

func TestSyntaxError_IsReportedAtItsLine(t *testing.T) {
	const rule = "  - id: a\n    title: 'A'\n    meaning: >-\n      One\n      two\n    when:\n      - {msg: a,\n         error: b}\n"
	start := "# Site rules\nversion: 1\nsignatures:\n" + strings.Repeat(rule, 3) + "  - id: b\n    finding: true\n"
	want := strings.Count(start, "\n") + 1
	for name, line := range map[string]string{
		"a space too few":    "   severity: error",
		"a space too many":   "     severity: error",
		"a misplaced item":   " - id: c",
		"a tab":              "\tseverity: error",
		"no colon":           "    severity error",
		"a colon in a value": "    title: Failed: full",
		"an open quote":      "    title: 'Failed",
		"a quote never shut": `    title: "Failed`,
		"an apostrophe":      "    title: 'It's full'",
		"stray returns":      "    title: 'A'\r\r\r\r    meaning: 'Failed",
		"an open brace":      "    when: {msg: a",
		"an action":          "    command: @restart it",
		"a bad escape":       `    title: "a\d"`,
	} {
		for _, rest := range []string{"", "\n    category: site\n" + rule + rule, "\n    samples:\n      match: ['a']\n\ntests:\n  - name: a\n"} {
			_, err := Load([]File{{Name: "site.yaml", Text: start + line + rest}}, nil)
			var invalid ValidationErrors
			if !errors.As(err, &invalid) || invalid[0].Line != want || !strings.Contains(err.Error(), "invalid YAML") {
				t.Errorf("%s: got %v, want line %d", name, err, want)
			}
		}
	}
}
