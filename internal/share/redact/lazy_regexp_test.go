package redact

import "testing"

func TestBuiltinPatterns_Compile(t *testing.T) {
	for _, p := range builtinPatterns {
		p.get()
	}
	if len(builtinPatterns) < 50 {
		t.Errorf("only %d patterns", len(builtinPatterns))
	}
}

func TestRequiredLiteral(t *testing.T) {
	for pattern, want := range map[string]string{
		`\bagent (?:cluster|controller) init (\S+)`: "agent ",
		`cust-(\d{6})`:    "cust-",
		`\d+ items?`:      " item",
		`(?i)token \S+`:   "",
		`key=\S+|pin=\d+`: "",
		`(?:prefix-)?\d+`: "",
		`a\x{FFFD}b\d`:    "",
	} {
		if got := requiredLiteral(pattern); got != want {
			t.Errorf("requiredLiteral(%q) = %q, want %q", pattern, got, want)
		}
	}
}
