package pack

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/rules"
	"zlog/rules/fill"
)

// payload is the program that the hostile values try to run.
const payload = "zmarkerz"

var hostileValues = []string{
	"db';zmarkerz;#.corp", "db’;zmarkerz;#", "‘;zmarkerz;‛", "‚;zmarkerz;#", `";zmarkerz;#`, "”;zmarkerz;“", "'„;zmarkerz;#",
	"$(zmarkerz)", "'$(zmarkerz)", "`zmarkerz`", "(zmarkerz)", "@(zmarkerz)", "{zmarkerz}", "a;zmarkerz", "a|zmarkerz",
	"a && zmarkerz", "a\nzmarkerz", "a\u2028zmarkerz", `a\';zmarkerz;#`, `;zmarkerz;\`, "a zmarkerz", "> zmarkerz",
	"-zmarkerz", "–zmarkerz", "@zmarkerz", "a,zmarkerz*", "~/{zmarkerz,b}", "'!!zmarkerz", `'"${A:?}"';zmarkerz`,
}

// powerShellCode returns the parts of a command that PowerShell does not take literally, and whether all strings end.
func powerShellCode(command string) (code string, complete bool) {
	const single, double = `'‘’‚‛`, `"“”„`
	closers, expands := "", false
	for i, r := range command {
		switch {
		case strings.ContainsRune(closers, r):
			closers, expands = "", false
		case closers == "" && strings.ContainsRune(single, r):
			closers = single
		case closers == "" && strings.ContainsRune(double, r):
			closers = double
		case closers == "" || expands:
			code += string(r)
		case closers == double && (strings.HasPrefix(command[i:], "$(") || r == '`'):
			expands = true
		}
	}
	return code, closers == ""
}

var (
	powerShellBlock = regexp.MustCompile(`(?s); if \(\$\?\) \{\n(.*?) \}`)
	callOperator    = regexp.MustCompile(`(?m)(^ *|; )& "`)
	commandBlank    = regexp.MustCompile(`<([a-z][a-z\d-]*)>`)
)

// withPOSIXSyntax replaces the chains, call operators and blanks of a command for Windows, so that a POSIX shell runs
// every link with its arguments as they were quoted.
func withPOSIXSyntax(command string) string {
	for powerShellBlock.MatchString(command) {
		command = powerShellBlock.ReplaceAllString(command, " &&\n$1")
	}
	return commandBlank.ReplaceAllString(callOperator.ReplaceAllString(command, `$1"`), "$1")
}

func TestWithPOSIXSyntax_RunsEveryLink(t *testing.T) {
	t.Parallel()
	windows, _ := zlogtest.Rules(t).InstallationDetector().ByID("windows")
	command, _ := windows.Command(`a 'x;y' && & "b" <name> && c; d && e`, "")
	got := zlogtest.ShellCalls(t, withPOSIXSyntax(command), zlogtest.AllSet)
	if want := [][]string{{"a", "x;y"}, {"b", "name"}, {"c"}, {"d"}, {"e"}}; !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("%s calls %q, want %q", command, got, want)
	}
}

// checkInert checks that neither kind of shell interprets a hostile value in a command. The ziti CLI and kubectl are
// run from PowerShell too, so this holds for every installation.
func checkInert(t *testing.T, command, hostile string) {
	t.Helper()
	if code, complete := powerShellCode(command); strings.Contains(code, payload) || !complete {
		t.Errorf("PowerShell interprets %q in %s", hostile, command)
	}
	for _, call := range zlogtest.ShellCalls(t, withPOSIXSyntax(command), zlogtest.AllSet) {
		isAltered := func(arg string) bool {
			return strings.Contains(arg, payload) && (!strings.Contains(arg, hostile) || arg == hostile && arg[0] == '-')
		}
		if slices.ContainsFunc(call, isAltered) {
			t.Errorf("a POSIX shell interprets %q in %s: %q", hostile, command, call)
		}
	}
}

// checkInertEverywhere checks the forms of a filled script for every installation.
func checkInertEverywhere(t *testing.T, pack *rules.Set, script, hostile string) {
	t.Helper()
	commands := []string{pack.DefaultCommand(script)}
	for _, id := range []string{"package", "docker", "kubernetes", "windows", "macos"} {
		in, err := pack.InstallationDetector().ByID(id)
		if err != nil {
			t.Fatal(err)
		}
		command, _ := in.Command(script, "v1.6.8")
		commands = append(commands, command)
	}
	slices.Sort(commands)
	for _, command := range slices.Compact(commands) {
		if strings.Contains(command, payload) {
			checkInert(t, command, hostile)
		}
	}
}

func TestActions_KeepHostileValuesInert(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for _, a := range pack.Actions() {
		for _, first := range []string{" {x}", " ziti-edge-tunnel", " ziti-router", " ziti-controller"} {
			if len(a.Args) == 0 || a.Name == "recreate-container" { // its argument is a script
				continue
			}
			call := "@" + a.Name + first + strings.Repeat(" {x}", len(a.Args)-1)
			for _, hostile := range testscope.Sample(t, hostileValues, 3) {
				script := fill.Command(call, func(string) string { return hostile })
				checkInertEverywhere(t, pack, script, hostile)
			}
		}
	}
}

func TestPackCommands_KeepHostileValuesInert(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for _, hostile := range testscope.Sample(t, hostileValues, 1) {
		checked := map[string]bool{}
		for _, c := range packCommands(t, pack, func(string) string { return hostile }) {
			if script := c.step.Script; strings.Contains(script, payload) && !checked[script] {
				checked[script] = true
				checkInertEverywhere(t, pack, script, hostile)
			}
		}
	}
}

// PowerShell would expand "${NAME:?}" to nothing and run the command. After a backslash, it would run half of it.
func TestPackCommands_HaveNoPOSIXSyntaxOnWindows(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	windows, _ := pack.InstallationDetector().ByID("windows")
	for _, c := range unsetCommands(t) {
		if got, _ := windows.Command(c.step.Script, ""); zlogtest.Matches(`\$\{|\\\n|&&`, got) {
			t.Errorf("%s: %s", c.ruleID, got)
		}
	}
}

func TestActions_OmitHostileContainerNames(t *testing.T) {
	t.Parallel()
	pack := zlogtest.Rules(t)
	for _, a := range pack.Actions() {
		call := "@" + a.Name + strings.Repeat(" ziti-router", len(a.Args))
		for _, hostile := range testscope.Sample(t, hostileValues, 3) {
			for name, in := range posixInstallations(pack, hostile+"-7d9c6bb5f4-x2x9k") {
				if got, _ := in.Command(call, "v1.6.8"); strings.Contains(got, payload) {
					t.Errorf("%s, %s: %s", a.Name, name, got)
				}
			}
		}
	}
}
