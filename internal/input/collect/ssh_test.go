package collect

import (
	"strings"
	"testing"
)

func TestCommand_OmitsControlSocket(t *testing.T) {
	cmd := &command{args: []string{"ssh", "-o", "ControlPath=/home/anna/tmp/zlog-1/ssh", "--", "ctrl1"}}
	if got := cmd.String(); strings.Contains(got, "anna") || !strings.Contains(cmd.args[2], "anna") {
		t.Errorf("recorded as %s, run as %q", got, cmd.args)
	}
}
