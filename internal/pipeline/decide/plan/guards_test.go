package plan

import (
	"strings"
	"testing"
)

func TestIsCheapToStop(t *testing.T) {
	isCheap := func(controller string, lines []string, setups ...setup) bool {
		return newDraft("failed 1;"+strings.Join(lines, ";"), setups...).isCheapToStop(list(controller))
	}
	excerpt := list("failed 2")

	check(t, []row{
		{"a controller that may be in a cluster", isCheap("c1", excerpt), false},
		{"a standalone one", isCheap("c1", excerpt, func(d *draft) { d.Advice.IsStandalone = true }), true},
		{"a crashed one", isCheap("c1", excerpt, crashed), true},
	})
}
