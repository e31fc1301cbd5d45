package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// The parser drops these lines unless a user's signature matches them.
func TestUserRule_MatchesUnattributedLine(t *testing.T) {
	t.Parallel()
	record := zlogtest.GoLine("10:20:03", "info", "starting ziti-controller")
	checkUserRulesMatch(t, "ctrl-1  | "+record, "patcher-1  | "+scriptMessage)
	checkUserRulesMatch(t, "Apr  2 10:20:03 gw ziti[7]: "+record, "Apr  2 10:20:04 db1 patchctl: "+scriptMessage)
	checkUserRulesMatch(t, strings.Repeat("step done\n", 10_001), scriptMessage)
}
