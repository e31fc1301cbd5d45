package pack

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestBootstrap_UnknownVersionHasAnAlternativeForEach(t *testing.T) {
	t.Parallel()
	log := ""
	for minute := range 10 {
		log += zlogtest.GoLine(fmt.Sprintf("09:0%d:05", minute), "warning", "the Ziti Edge has not been initialized, "+
			"no default admin exists. Please run 'ziti agent controller init' to configure the default admin'")
	}
	_, answer, _ := zlogtest.Run(t, log)
	zlogtest.CheckText(t, answer, `b\. If OpenZiti is older than 1\.2.*as a voter.* controller init .*`+
		`c\. If OpenZiti is 1\.2 or later.* controller init .*--voter=false.*d\. Otherwise`, "")
}
