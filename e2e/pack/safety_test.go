package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// stopsController matches commands that stop a controller, even briefly.
var stopsController = regexp.MustCompile(`(?:@|systemctl )(stop|restart|disable|kill)(?: --now)? ziti-controller|deployment[ /]ziti-controller`)

// zlog can warn about the loss of quorum only if a step declares that it stops a controller.
func TestPackCommands_DeclareControllerStop(t *testing.T) {
	t.Parallel()
	seen := 0
	for _, l := range packStepLists(zlogtest.Rules(t)) {
		for _, st := range l.steps {
			if stopsController.MatchString(st.Command) {
				if seen++; st.Impact == "" {
					t.Errorf("%s: %q needs impact: stop, and a member unless it is the affected node", l.id, st.Command)
				}
			}
		}
	}
	if seen < 50 {
		t.Errorf("only %d steps stop a controller", seen)
	}
}

// backupCommand matches a command that sets a file or directory aside. noOverwrite matches the options that keep it
// from overwriting an earlier copy.
var (
	backupCommand = regexp.MustCompile(`\b(?:cp|mv) [^;&|]*\.(?:old|damaged)(?:\s|"|$)`)
	noOverwrite   = regexp.MustCompile(`\b(?:cp|mv) (?:-\w*[nT]\w*|--backup=numbered) `)
)

// Repeating an interrupted step must not destroy the only good copy.
func TestPackCommands_RepeatKeepsFirstBackup(t *testing.T) {
	t.Parallel()
	seen := 0
	for _, c := range plainCommands(t) {
		for _, copied := range backupCommand.FindAllString(c.command, -1) {
			if seen++; !noOverwrite.MatchString(copied) {
				t.Errorf("%s: %s: overwrites the first copy if repeated; use -n, -T or --backup=numbered", c.ruleID, copied)
			}
		}
	}
	if seen < 8 {
		t.Errorf("only %d copies", seen)
	}
}

// The default answer may show only the reference to a procedure, so the reference needs a warning of its own.
func TestPackCommands_ReferenceToDestructiveRecipeHasWarning(t *testing.T) {
	t.Parallel()
	commands := plainCommands(t)
	destructive := map[string]bool{}
	for _, c := range commands {
		destructive[c.ruleID] = destructive[c.ruleID] || slices.ContainsFunc(zlogtest.ShellCalls(t, c.command, zlogtest.AllSet), isDestructive)
	}
	checked := 0
	for _, c := range commands {
		if id, ok := strings.CutPrefix(c.command, "zlog rules show "); ok && destructive[id] {
			if checked++; c.step.Danger == "" {
				t.Errorf("%s: the step that refers to %s has no warning", c.ruleID, id)
			}
		}
	}
	if checked < 5 {
		t.Errorf("only %d references were checked", checked)
	}
}
