package parser

import (
	"errors"
	"testing"
)

func TestCanonicalPath_WithoutWorkingDirectory(t *testing.T) {
	e := pathExpander{workDir: func() (string, error) { return "", errors.New("getwd: no such file or directory") }}
	if got := e.canonicalPath("../ctrl.log"); got == "" || got == e.canonicalPath("../router.log") {
		t.Errorf("got %q, which does not tell two files apart", got)
	}
}
