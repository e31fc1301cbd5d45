package e2e

import (
	"testing"

	"zlog/e2e/zlogtest"
)

func TestFileNames_NamedLikeService(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "diagnose", "--verbose", unnamedHost(t, "wiki.log", ""))
	out = zlogtest.Unwrap(out)
	if !zlogtest.Matches(`[Tt]he tunneler in wiki\.log`, out) || !zlogtest.Matches(`[Ss]ervice wiki\b`, out) ||
		zlogtest.Matches(`[Tt]unneler wiki\b`, out) {
		t.Errorf("the tunneler and the service are not told apart:\n%s", out)
	}
}
