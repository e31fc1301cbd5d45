package pack

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestSignRepair_SaysItselfWhenToStop(t *testing.T) {
	t.Parallel()
	_, answer, _ := zlogtest.Run(t, "", "testdata/claims/early-partition")
	zlogtest.CheckText(t, answer,
		`1\. On ctrl2 and ctrl3, start .* Expect: no error on the next attempt\. Then stop here.* 2\. On another member`,
		`If you changed anything`)
}
