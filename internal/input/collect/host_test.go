//go:build unix

package collect

import (
	"slices"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

const routerLine = `{"file":"github.com/openziti/ziti/router/router.go:1","level":"info","msg":"router is up",` +
	`"time":"2026-11-22T19:00:00.000Z"}` + "\n"

func (c *collected) required() (what []string) {
	for _, m := range c.Manifest.Missed {
		if m.Required {
			what = append(what, m.What+": "+m.Reason)
		}
	}
	return what
}

func TestRun_UnitWithoutLog(t *testing.T) {
	const started = "2026-11-22T19:00:00.000000+0000 h systemd[1]: Started ziti-controller.service."
	for name, test := range map[string]struct {
		journal, state string
		required       bool
	}{
		"enabled":              {"-- No entries --", "ActiveState=inactive UnitFileState=enabled", true},
		"started manually":     {"-- No entries --", "ActiveState=active UnitFileState=disabled", true},
		"output is redirected": {started, "ActiveState=active UnitFileState=enabled", true},
		"no systemd":           {"-- No entries --", "", true},
		"unused package":       {"-- No entries --", "ActiveState=inactive UnitFileState=disabled", false},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t).local()
			m.controller(packageConfig, "ctrl1")
			m.write("router", routerLine)
			m.program("journalctl",
				`case "$1" in *controller*) echo '`+test.journal+`' ;; *router*) show router ;; esac`)
			m.program("systemctl", `case "$3" in *controller*) echo `+test.state+` ;; esac`)
			c := collect(t, Options{})
			c.wantMissed(t, "the log", "", test.required)
			if got := c.diagnose(t).HasLimitation(diagnosis.NotCollected); got != test.required {
				t.Errorf("incomplete = %v", got)
			}
		})
	}
}

func TestRun_LogFiles(t *testing.T) {
	const config = "/home/op/h1/h1.yaml"
	for name, test := range map[string]struct {
		logs    []string
		beside  bool
		member  string
		missing string
	}{
		"beside the configuration": {beside: true, member: "/ziti-controller/h1.log"},
		"named":                    {logs: []string{"/var/log/c.log"}, member: "/logs/var/log/c.log"},
		"none":                     {missing: "--log"},
		"only a router's":          {logs: []string{"/var/log/r.log"}, member: "r.log", missing: "--log"},
		"mistyped":                 {logs: []string{"/var/log/x.log"}, beside: true, missing: "No such file"},
		"an identity":              {logs: []string{"/etc/id.json"}, beside: true, missing: "not a log"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t).local()
			m.controller(config, "ctrl1")
			m.write("/var/log/c.log", sampleLog(t, "ctrl1"))
			m.write("/var/log/r.log", routerLine)
			m.write("/etc/id.json", `{"ztAPI": "https://ctrl", "id": {"key": "pem:-----BEGIN PRIVATE KEY-----\nhush"}}`)
			if test.beside {
				m.write("/home/op/h1/h1.log", sampleLog(t, "ctrl1"))
			}
			c := collect(t, Options{Configs: []string{config}, Logs: test.logs})
			c.file(t, test.member)
			if got := c.required(); (len(got) > 0) != (test.missing != "") ||
				!strings.Contains(strings.Join(got, "\n"), test.missing) {
				t.Errorf("missing %q, want %q", got, test.missing)
			}
		})
	}
}

func TestRun_LargeLogFileKeepsTheLatestLines(t *testing.T) {
	newMachine(t).local().write("/r.log", strings.Repeat(routerLine, 500)+"last\n")
	c := collect(t, Options{Logs: []string{"/r.log"}, MaxLogBytes: 10_000})
	c.wantMissed(t, "/r.log", "--max-log", true)
	if got := c.file(t, "r.log"); len(got) > 10_000 || !strings.HasSuffix(got, "last\n") {
		t.Errorf("kept %d bytes:\n%s", len(got), got)
	}
}

func TestRun_SudoAllowsOnlyJournalctl(t *testing.T) {
	m := newMachine(t).local()
	m.controller(packageConfig, "ctrl1")
	m.write("log", sampleLog(t, "ctrl1"))
	m.program("journalctl", `[ "$AS_ROOT$1" != 1--unit=ziti-controller.service ] || show log`)
	m.program("sudo", `shift 2; [ "$1" != journalctl ] || AS_ROOT=1 exec "$@"
echo "$1" >>"$ROOT/refused"; echo "sudo: a password is required" >&2; exit 1`)
	c := collect(t, Options{Sudo: true})
	c.file(t, "ziti-controller.log")
	c.file(t, "config.yml")
	if got := c.required(); len(got) > 0 {
		t.Errorf("missing %q", got)
	}
	refused := slices.Sorted(strings.FieldsSeq(m.read("refused")))
	if len(slices.Compact(slices.Clone(refused))) != len(refused) {
		t.Errorf("sudo was asked again after it had refused: %q", refused)
	}
}

func TestRun_UnderSudoUsesTheUsersLogin(t *testing.T) {
	m := newMachine(t).local()
	m.controller(packageConfig, "ctrl1")
	m.write("bin/logged-in", m.read("bin/ziti"))
	m.program("ziti", `[ "$1" != edge ] || { echo "no identity 'default' found" >&2; exit 1; }; exec logged-in "$@"`)
	m.program("sudo", `[ "$3 $4" = "-u op" ] && shift 6 && exec logged-in "$@"`)
	collect(t, Options{SudoUser: "op"}).file(t, "edge-routers.json")
}

func TestRun_OtherMessagesAreNotJournalErrors(t *testing.T) {
	m := newMachine(t).local()
	m.write("router", routerLine)
	m.program("journalctl", `echo "Unauthorized access is not permitted." >&2
case "$1" in *router*) show router ;; esac`)
	if got := collect(t, Options{}).required(); len(got) > 0 {
		t.Errorf("missing %q", got)
	}
}

func TestRun_RecordsUnitState(t *testing.T) {
	for _, state := range []string{"inactive", "active", ""} {
		t.Run(state, func(t *testing.T) {
			m := newMachine(t).local()
			m.controller(packageConfig, "ctrl1")
			m.write("log", sampleLog(t, "ctrl1"))
			m.program("journalctl", `case "$1" in *controller*) show log ;; esac`)
			m.program("systemctl", `case "$3" in *controller*) echo ActiveState=`+state+` ;; esac`)
			got := ""
			for _, recorded := range collect(t, Options{}).Manifest.Units {
				got += recorded
			}
			if got != state {
				t.Errorf("recorded %q", got)
			}
		})
	}
}

func TestRun_LimitsThePolicyAdvisor(t *testing.T) {
	m := newMachine(t).local()
	m.controller(packageConfig, "ctrl1")
	if got := collect(t, Options{}).file(t, "policy-advisor.txt"); !strings.HasSuffix(got, adviceRow+"$\n") {
		t.Errorf("the whole output is stored as %q", got)
	}
	m.write("advice", strings.Repeat(adviceRow, 2000))
	c := collect(t, Options{})
	c.wantMissed(t, "the policy advisor's rows", "first 80 KiB", false)
	if got := c.file(t, "policy-advisor.txt"); len(got) > maxAdviceBytes+100 || strings.HasSuffix(got, "$\n") {
		t.Errorf("%d bytes were stored, which end with %q", len(got), got[len(got)-80:])
	}
}
