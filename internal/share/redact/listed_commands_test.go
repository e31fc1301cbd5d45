package redact

import (
	"strings"
	"testing"
)

func TestListedCommands_LoseOnlyTheirSecret(t *testing.T) {
	tests := map[string]string{
		"quoted words":        `args: ["edge", "login", "-u", "admin", "-p", "plumtart"]`,
		"plain words":         `args: [ziti, edge, login, -p, plumtart]`,
		"a long flag":         `command: ['ziti','edge','quickstart','--password','plumtart']`,
		"a position":          `args: ["agent", "cluster", "init", "admin", "plumtart", "Admin"]`,
		"a shell's script":    `command: ["sh", "-c", "ziti edge login -p plumtart"]`,
		"blanks and a comma":  `args: [agent, cluster, init, admin, plumtart, Default Admin,]`,
		"one word per line":   "- args:\n  - edge\n  - login\n  - '-p'\n  - plumtart\n  - -y",
		"a quoted line":       "command:\n- ziti\nargs:\n- --password\n- \"plumtart\"",
		"another list":        "args:\n- edge\n- login\n- -p\nports:\n- 1280",
		"a described pod":     "  Command:\n    ziti\n  Args:\n    edge\n    login\n    -p\n    plumtart\n  State: Running",
		"a described script":  "  Command:\n    bash\n    -c\n  Args:\n    ziti edge login -p plumtart\n    mkdir -p /var/lib/ziti",
		"a described wrapper": "  Command:\n    /bin/login.sh\n  Args:\n    -u\n    Default Admin\n    --password\n    plumtart",
		"after a description": "  Args:\n    edge\n    login\n    -p\n  Ports:\n    1280\n\n    x",
		"a prompt":            "Enter password [admin]: plumtart",
		"an attached flag":    `args: ["edge", "login", "-pplumtart"]`,
		"a flag and a blank":  `args: ["edge", "login", "-p plumtart"]`,
		"a shell after su":    "Password:\nroot@er1:~# ziti edge login -p plumtart",
		"a refusal":           "Password:\nSorry, try again.\nPassword:\nplumtart",
		"another command":     `args: ["edge", "list", "login", "-p", "1280"]`,
	}
	for name, line := range tests {
		t.Run(name, func(t *testing.T) {
			got := learnAndRedact(t, Secrets, line)

			if want := strings.Replace(line, "plumtart", "secret-1", 1); got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

func TestListedCommands_AreReadAlikeInEveryLayout(t *testing.T) {
	tests := map[string][]string{
		"a long flag":  {`"edge"`, `"login"`, `"--password=plum7 tart7"`},
		"a short flag": {`"edge"`, `"login"`, `"-pplum7;tart7"`},
		"an escape":    {`"edge"`, `"login"`, `"-pplum7\"tart7"`},
		"a quote":      {`'edge'`, `'login'`, `'-p'`, `'plum7''tart7'`},
	}
	for name, items := range tests {
		t.Run(name, func(t *testing.T) {
			for _, separator := range []string{", ", ",\n  "} {
				got := learnAndRedact(t, Secrets, "args: ["+strings.Join(items, separator)+"]")

				if strings.Contains(got, "plum") || strings.Contains(got, "tart") {
					t.Errorf("the password remains in %s", got)
				}
			}
		})
	}
}

func TestRelevantItems_DropOnlyWhatCannotMatter(t *testing.T) {
	r, err := New(Secrets)
	if err != nil {
		t.Fatal(err)
	}
	filler := strings.Repeat("-u abc ", maxCommandBytes/4)
	tests := map[string]struct {
		earlier, next string
		isKept        bool
	}{
		"a short list":   {filler[:maxCommandBytes/2], "abc", true},
		"a command":      {"zrok enable " + filler, "abc", true},
		"a distant flag": {"mysql " + filler, "-pabc", true},
		"no command":     {filler, "abc", false},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got := r.relevantItems(tt.earlier, tt.next)

			if tt.isKept && got != tt.earlier || !tt.isKept && len(got) > 2*recentListBytes {
				t.Errorf("kept %d of %d bytes", len(got), len(tt.earlier))
			}
		})
	}
}
