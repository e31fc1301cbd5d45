package plan

import (
	"strings"
	"testing"
)

func TestIsCheapToStop(t *testing.T) {
	isCheap := func(controller string, lines []string, setups ...setup) bool {
		return newDraft("failed 1;"+strings.Join(lines, ";"), setups...).isCheapToStop(list(controller))
	}
	oneDown := threeVoters("working@c2 900s", "stopped@c3 50s")
	twoLeft := threeVoters("members-changed@c1 60s member=c3 command=RemoveServer servers={Suffrage:Voter~ID:c1~Address:a:1}{Suffrage:Voter~ID:c2~Address:b:1}")
	excerpt := list("failed 2")

	check(t, []row{
		{"a running voter of three", isCheap("c2", oneDown), false},
		{"a stopped one", isCheap("c3", oneDown), true},
		{"a voter of two", isCheap("c2", twoLeft), true},
		{"a controller that may be in a cluster", isCheap("c1", excerpt), false},
		{"a standalone one", isCheap("c1", excerpt, func(d *draft) { d.Advice.IsStandalone = true }), true},
		{"a crashed one", isCheap("c1", excerpt, crashed), true},
	})
}
