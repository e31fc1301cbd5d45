// Package tabletest proves that the tests of a package need every row of its decision tables. It runs the tests again
// for each row, with that row disabled, and expects a failure.
package tabletest

import (
	"bytes"
	"os"
	"os/exec"
	"testing"

	"zlog/internal/base/table"
)

// variable names the row that a process runs without.
const variable = "ZLOG_TEST_WITHOUT_ROW"

// Main runs the tests of a package. Call it from TestMain.
func Main(m *testing.M) {
	table.Without(os.Getenv(variable), func() { m.Run() })
}

// RequireCases fails unless, without each row of a table, one of the tests fails whose names match a pattern.
func RequireCases[In, Out any](t *testing.T, rows table.Table[In, Out], pattern string) {
	t.Helper()
	failsWithout := func(name string) bool {
		tests := exec.CommandContext(t.Context(), os.Args[0], "-test.run", pattern) //nolint:gosec // this test binary
		tests.Env = append(os.Environ(), variable+"="+name)
		out, _ := tests.CombinedOutput()
		return bytes.Contains(out, []byte("--- FAIL"))
	}
	if failsWithout("") {
		t.Errorf("%s fails with all rows, so it cannot show which of them are needed", pattern)
		return
	}
	for _, row := range rows {
		if !failsWithout(row.Name) {
			t.Errorf("%s passes without the row %s; add a case that needs the row, or delete it", pattern, row.Name)
		}
	}
}
