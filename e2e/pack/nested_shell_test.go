package pack

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// commandOption matches a shell's -c option, alone or combined with others as in -ec.
var commandOption = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)

// nestedScript returns the script that a call passes to `sh -c` or `bash -c`, or "".
func nestedScript(call []string) string {
	for ; len(call) > 0; call = innerCall(call) {
		shell := slices.IndexFunc(call, func(arg string) bool { return path.Base(arg) == "sh" || path.Base(arg) == "bash" })
		if shell < 0 {
			continue
		}
		args := call[shell+1:]
		if i := slices.IndexFunc(args, commandOption.MatchString); i >= 0 && i+1 < len(args) {
			return args[i+1]
		}
	}
	return ""
}

// hasValueInNestedScript reports whether a nested shell's script contains a required variable or plainValue, which
// stands for a placeholder. The outer shell expands every variable to plainValue too.
func hasValueInNestedScript(t *testing.T, command string) bool {
	t.Helper()
	return slices.ContainsFunc(zlogtest.ShellCalls(t, command, plainValues), func(call []string) bool {
		script := nestedScript(call)
		return strings.Contains(script, plainValue) || strings.Contains(script, ":?")
	})
}

// A nested shell parses its script again, which changes a value such as the password Pa$$word. It also cannot see the
// user's unexported variables. Values must be passed as arguments instead.
func TestPackCommands_PassValuesToNestedShellAsArguments(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	installations := posixInstallations(pack, plainValue)
	seen, checked := map[string]bool{}, map[[2]string]bool{}
	for _, c := range slices.Concat(plainCommands(t), unsetCommands(t)) {
		step := [2]string{c.command, c.step.Script}
		if checked[step] {
			continue // many rules share a step
		}
		checked[step] = true
		forms := []string{c.command}
		for _, in := range installations {
			for _, version := range []string{"v1.1.15", "v2.0.3"} {
				form, _ := in.Command(c.step.Script, version)
				forms = append(forms, form)
			}
		}
		for _, form := range forms {
			if !seen[form] && hasValueInNestedScript(t, form) {
				t.Errorf(`%s: %s puts a value in a nested shell's script; write sh -c '… "$1"' sh VALUE`, c.ruleID, form)
			}
			seen[form] = true
		}
	}
}

func TestHasValueInNestedScript(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]bool{
		`sudo sh -c 'ls ` + plainValue + `'`:                                                                    true,
		`sudo sh -c 'ls '"${DIR:?the directory}"`:                                                               true,
		`sudo sh -c 'ls "${DIR:?the directory}"'`:                                                               true,
		`true && /bin/bash -ec "ls $DIR"`:                                                                       true,
		`docker compose run --entrypoint sh ctrl1 -c "ls ${DIR:?}"`:                                             true,
		`kubectl run x --overrides='{"spec":{"containers":[{"command":["sh","-c","ls ` + plainValue + `"]}]}}'`: true,

		`sudo sh -c 'ls "$1"' sh "${DIR:?the directory}"`:            false,
		`docker exec -i "${NAME:?}" sh -c 'cat > new' < "${FILE:?}"`: false,
		`sh -c 'test -z "$ZITI_PWD"'`:                                false,
		`grep -c ` + plainValue + ` file`:                            false,
	} {
		if got := hasValueInNestedScript(t, command); got != want {
			t.Errorf("%s: got %t, want %t", command, got, want)
		}
	}
}
