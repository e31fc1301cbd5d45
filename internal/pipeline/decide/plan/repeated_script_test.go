package plan

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestReferToRepeatedScripts(t *testing.T) {
	long := strings.Repeat("true &&\n", minRepeatedLines) + "true"
	for name, c := range map[string]struct{ first, second, want string }{
		"the same script": {long, long, "Again. Use the command in step 1."},
		"another script":  {long, long + " x", "Again." + long + " x"},
		"a short command": {"true", "true", "Again.true"},
	} {
		var d draft
		d.Remediation = []diagnosis.Step{{Do: "Repair.", Command: c.first}, {Do: "Again.", Command: c.second}}

		d.referToRepeatedScripts()

		if got := d.Remediation[1].Do + d.Remediation[1].Command; got != c.want || d.Remediation[0].Command != c.first {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
