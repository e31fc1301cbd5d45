package cmd

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

func TestConfigFiles_SizeIsLimited(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	big := filepath.Join(t.TempDir(), "a.log")
	must(t, os.WriteFile(big, nil, 0o600))
	must(t, os.Truncate(big, 1<<40)) // a sparse file uses no disk space
	for _, args := range [][]string{
		{"diagnose", "--rules", big, "x"}, {"rules", "check", big}, {"redact", "-o", "-", "--redact-config", big, "x"}, {"diagnose", "--baseline", big, "x"},
	} {
		var out, errOut strings.Builder
		if code := newEnv(nil, &out, &errOut, builtinPack).run(context.Background(), args); code != exitError || !strings.Contains(errOut.String(), "exceeds the limit") {
			t.Errorf("%v: exit code %d, stderr: %s", args, code, errOut.String())
		}
	}
}
