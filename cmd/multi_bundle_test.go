package cmd

import (
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// After redaction, nodes in different bundles have the same aliases, but must still be diagnosed separately.
func TestDiagnose_OneRowPerBundle(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	dir := t.TempDir()
	for file, logs := range map[string]string{"a.tar.gz": "healthy-join", "b.zip": "quorum-loss", "c.tgz": "two-bootstrapped-join"} {
		if _, errs, code := zlog(t, "", "bundle", "../testdata/logs/"+logs, "--level", "strict", "--issue", "-o", filepath.Join(dir, file)); code != exitOK {
			t.Fatalf("%s: %d %s", file, code, errs)
		}
	}
	out, errs, code := zlog(t, "", filepath.Join(dir, "a.tar.gz"), filepath.Join(dir, "b.zip"), filepath.Join(dir, "c.tgz"), filepath.Join(dir, "c.md"))
	at := 0
	for _, row := range []string{"3 tickets, 1 with", "✘ c.tgz", "● b.zip", "✔ a.tar.gz"} {
		n := strings.Index(out[at:], row)
		if n < 0 {
			t.Fatalf("want %q next:\n%s%s", row, out, errs)
		}
		at += n
	}
	if code != exitFound {
		t.Errorf("exit status %d", code)
	}
}
