package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/event"
	"zlog/internal/share/redact"
)

var (
	clusterChange    = regexp.MustCompile(`ziti agent (?:cluster|controller) (?:add|remove|transfer|init|restore|snapshot)`)
	passwordVariable = regexp.MustCompile(`"\$\{\w*PASSWORD[^}]*\}"|<[a-z-]*password>`)
)

// printedClusterChanges returns the pack's commands that change a cluster, for every installation.
func printedClusterChanges(t *testing.T) (all []string) {
	t.Helper()
	var scripts []string
	for _, c := range slices.Concat(plainCommands(t), unsetCommands(t)) {
		if clusterChange.MatchString(c.command) && !slices.Contains(scripts, c.step.Script) {
			scripts = append(scripts, c.step.Script)
			all = append(all, c.command)
		}
	}

	detector := zlogtest.Rules(t).InstallationDetector()
	for _, name := range detector.Names() {
		in, err := detector.ByID(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, script := range scripts {
			for _, version := range []string{"v1.1.15", "v2.0.3"} {
				if command, _ := in.Command(script, version); clusterChange.MatchString(command) {
					all = append(all, command)
				}
			}
		}
	}

	if len(all) < 100 {
		t.Fatalf("only %d commands", len(all))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// typed returns command as a terminal shows it.
func typed(command string) string {
	return "ops@ctrl1:~$ " + strings.ReplaceAll(command, "\n", "\n> ")
}

func TestPackCommands_ClusterChangesAreReadBack(t *testing.T) {
	t.Parallel()
	for _, command := range printedClusterChanges(t) {
		session := typed(command) + "\ntimeout waiting for message reply: context deadline exceeded\n"
		var labels []string
		zlogtest.ForEachRecord(session, func(e *event.Event) {
			label, _ := e.Field(event.CommandField)
			labels = append(labels, label)
		})

		if len(labels) != 1 || !strings.HasPrefix(labels[0], clusterChange.FindString(command)) {
			t.Errorf("%sis read as the output of %q", session, labels)
		}
	}
}

func TestPackCommands_PasswordIsRedactedWhenPasted(t *testing.T) {
	t.Parallel()
	checked := 0
	for _, command := range printedClusterChanges(t) {
		at := clusterChange.FindStringIndex(command)[0] // a guard before it only names the variable
		filled := command[:at] + passwordVariable.ReplaceAllString(command[at:], "plumtart")
		if filled == command {
			continue
		}

		checked++
		r, err := redact.New(redact.Secrets)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.RedactText(typed(filled)); strings.Contains(got, "plumtart") {
			t.Errorf("the password remains in %s", got)
		}
	}

	if checked == 0 {
		t.Error("no command has a password")
	}
}
