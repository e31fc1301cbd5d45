package cmd

import (
	"context"
	"strings"
	"testing"
)

func TestVerdict_TruncatedRecordIsNotHealthy(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]int{
		`{"a":[[[[`: exitError, `{"level":"info","msg":"A`: exitError, `{"level":"info","msg":"A","time":"2026-11-22T19:32:20.112Z"}`: exitOK,
	} {
		var out, errOut strings.Builder
		code := newEnv(strings.NewReader(in), &out, &errOut, builtinPack).run(context.Background(), []string{"diagnose", "--no-ignore", "-q"})
		if code != want {
			t.Errorf("%s: exit code %d, want %d; stderr: %s%s", in, code, want, out.String(), errOut.String())
		}
	}
}
