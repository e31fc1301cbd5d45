package parser

import (
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/input/evidence"
)

func TestEvidenceKind_AdviceCutAtAnyByte(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const rows = "ERROR: phone \n  - Identity does not have access to any services. Adjust service policies.\n\n" +
		"ERROR: laptop (2) -> orders (1) Common Routers: (0/1) Dial: Y Bind: N \n" +
		"  - Common edge routers are all off-line. Bring routers back on-line.\n\n"
	for shift := range len(rows) {
		text := strings.Repeat("\n", shift) + strings.Repeat(rows, headBytes/len(rows)+1)
		if kind := evidenceKind("advisor.txt", []byte(text[:headBytes])); kind != evidence.KindAdvice {
			t.Fatalf("a head that ends in %q is of kind %q", text[headBytes-40:headBytes], kind)
		}
	}
}
