package link

import (
	"testing"

	"zlog/internal/pipeline/decide/finding"
)

func TestRun_Place(t *testing.T) {
	check(t, onFirst(func(c *finding.Linked) any { return c.Place }), []row{
		{"a fault has its place", "a control 10-30 r1,r2>c1 refused; c1 stops 10", "[c1]"},
		{"a node's own failure is at that node", "a process 10 c1>; r1 logs 0", "[c1]"},
		{"witnesses are not at fault", "a link 10-30 r1>r2", "[]"},
	})
}
