package rules

import (
	"errors"
	"strings"
	"testing"
)

func TestLoad_MisplacedSignatureGetsOneError(t *testing.T) {
	const signature = "\n  - {id: full, title: Full, category: site, severity: error, when: [{msg: sink full}], meaning: No room.}"
	for _, key := range []string{"diagnoses:", "rules:"} {
		_, err := Load([]File{{Name: "site.yaml", Text: key + signature}}, nil)
		var all ValidationErrors
		if !errors.As(err, &all) || len(all) != 1 || !strings.Contains(err.Error(), `under "signatures"`) {
			t.Errorf("under %s %v", key, err)
		}
	}
}

func TestLoad_DiagnosisWithOneKeyOfASignature(t *testing.T) {
	_, err := Load([]File{{Name: "site.yaml", Text: "diagnoses: [{id: full, summary: Full., meaning: No room.}]"}}, nil)
	if err == nil || !strings.Contains(err.Error(), `unknown key "meaning"`) {
		t.Errorf("got %v", err)
	}
}
