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
