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
	for _, row := range rows {
		tests := exec.CommandContext(t.Context(), os.Args[0], "-test.run", pattern)
		tests.Env = append(os.Environ(), variable+"="+row.Name)
		if out, _ := tests.CombinedOutput(); !bytes.Contains(out, []byte("--- FAIL")) {
			t.Errorf("%s passes without the row %s; add a case that needs the row, or delete it", pattern, row.Name)
		}
	}
}
