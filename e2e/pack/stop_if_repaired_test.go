package pack

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestSignRepair_SaysItselfWhenToStop(t *testing.T) {
	t.Parallel()
	_, answer, _ := zlogtest.Run(t, "", "testdata/claims/early-partition", "--verbose")
	zlogtest.CheckText(t, answer,
		`1\. On ctrl2 and ctrl3, start .* 2\. On ctrl1, confirm.* If so, stop here.* 3\. On another member`,
		`If you changed anything`)
}
