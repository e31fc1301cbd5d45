package tui

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
)

// runInShell returns what a POSIX shell prints for script, in which show prints each argument in brackets.
func runInShell(t *testing.T, script string) string {
	t.Helper()
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("no shell")
	}

	c := exec.Command("sh")
	c.Stdin = strings.NewReader("show() { printf '[%s]' \"$@\"; }; DIR='/my dir'\n" + script + "\n")
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, out, script)
	}
	return string(out)
}

func TestCommandWrapper_ShellReadsTheSameCommand(t *testing.T) {
	commands := []string{
		`show edge update service --name web --config 'one two' -j 2>&1 | cat && show the second command of the line`,
		`show -c 'mkdir -p /opt/openziti/etc/identities && cd "/opt/openziti" && sed s/\\1/\n/ && chmod 0660 $1.json'`,
		`show "${DIR:?the directory that isn't on the same disk as the database of the controller}/a \"b\" \\ \$c"`,
		`show -t "$(show show -p MainPID --value 'ziti controller of the second cluster' "in $DIR")" $(show a b c d)`,
		"show `show one two three four five six seven 'eight nine ten eleven twelve thirteen fourteen fifteen'` end",
		`show https://ctrl1.example.org:1280/edge/management/v1/identities/åäö名前0123456789012345678901234567890#top`,
		"show --pki-root /var/lib/ziti --ca-name intermediate \\\n  --server-name ctrl2 --dns ctrl2.example.org &&\nshow it",
		"show the command # and a comment that isn't short enough for one row of the screen\nshow 'the next line of it'",
		"show 'a value that has\n  several lines, of which the second is the longer one' and more words after it",
	}
	for _, command := range testscope.Sample(t, commands, 2) {
		var original, wrapped []string
		for w := minWidth; w <= 100; w++ {
			rows := commandWrapper{margin: 6, w: w}.wrap(command)
			if slices.ContainsFunc(rows, func(row string) bool { return width(row) > w }) {
				t.Errorf("a row is wider than %d:\n%s", w, strings.Join(rows, "\n"))
			}
			original = append(original, command, "echo")
			wrapped = append(append(wrapped, rows...), "echo")
		}

		want := runInShell(t, strings.Join(original, "\n"))
		if got := runInShell(t, strings.Join(wrapped, "\n")); got != want {
			t.Errorf("%s\nprints, at each width:\n%s", command, got)
		}
	}
}

func TestCommandWrapper_Layout(t *testing.T) {
	for _, test := range []struct {
		command, want string
		powerShell    bool
	}{
		{"ziti edge list routers --limit 100", "  ziti edge list routers \\\n    --limit 100", false},
		{"ziti edge delete <edge router name>", "  ziti edge delete \\\n    <edge router name>", false},
		{"sh -c 'cd /var/lib/ziti && ls -l'", "  sh -c \\\n    'cd /var/lib/ziti && ls '\\\n'-l'", false},
		{`Get-Content 'C:\Program Files\ziti.log' -Tail 6`, "  Get-Content `\n'C:\\Program Files\\ziti.log' `\n    -Tail 6", true},
	} {
		rows := commandWrapper{margin: 2, w: 30, powerShell: test.powerShell}.wrap(test.command)
		if got := strings.Join(rows, "\n"); got != test.want {
			t.Errorf("got:\n%s\nwant:\n%s", got, test.want)
		}
	}
}

// Neither the cursor, the bar of a procedure nor the side pane may share a row with a command.
func TestAnswer_RowsOfCommandCanBePasted(t *testing.T) {
	command := `show first "$(show ` + strings.Repeat("some words ", 9) + `)" '` + strings.Repeat("a b ", 40) + `' last`
	inProcedure := findingAt("cause", "", 1)
	inProcedure.Remediation = []diagnosis.Step{{Do: "Wait."}}
	recipe := &diagnosis.Recipe{ID: "recipe-rejoin", Title: "Rejoin the node"}
	for range 9 {
		inProcedure.Remediation = append(inProcedure.Remediation, diagnosis.Step{Do: "Run it.", Recipe: recipe})
	}
	inProcedure.Remediation[1].Command = command
	inPlan := findingAt("cause", "", 1)
	inPlan.Remediation = []diagnosis.Step{{Do: "Run it.", Command: command}}

	want := runInShell(t, command)
	for _, d := range []diagnosis.Diagnosis{inPlan, inProcedure} {
		for _, w := range []int{80, 160} {
			s := screenWith(t, d)
			s.m.w, s.m.h = w, 40
			for _, keys := range [][]string{{"y", "c"}, {"g"}} {
				s.press(keys...)
				screen := s.text()
				rows := strings.Split(screen, "\n")
				first := slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, "show first") })
				last := slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, " last") })
				if first < 0 || last < first || runInShell(t, strings.Join(rows[first:last+1], "\n")) != want {
					t.Errorf("the command cannot be pasted:\n%s", screen)
				}
			}
		}
	}
}
