package diagnosis

import "testing"

func TestStep_SaysIncludesHostAndVersions(t *testing.T) {
	for _, c := range []struct{ machine, versions, want string }{
		{"", "", "Stop it."},
		{"the leader's host", "", "On the leader's host, stop it."},
		{"on the host, as root", "<1.2", "If OpenZiti is older than 1.2: on the host, as root, stop it."},
		{"In the console", ">=1.2 <2.0", "If OpenZiti is 1.2 or later but older than 2.0: in the console, stop it."},
		{"online1", "", "On online1, stop it."},
	} {
		if got := (Step{Do: "Stop it.", Machine: c.machine, Versions: c.versions}).Instruction(); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}

func TestStep_VersionsJoinTheCase(t *testing.T) {
	for condition, want := range map[string]string{
		"it hangs": "If OpenZiti is 1.2 or later, and it hangs: stop it.",
		Otherwise:  "Otherwise, if OpenZiti is 1.2 or later: stop it.",
	} {
		if got := (Step{Do: "Stop it.", Versions: ">=1.2"}).WithCase(condition).Instruction(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestStep_PasteQuotesWarningSafely(t *testing.T) {
	if got := (Step{Command: "ls"}).Paste(); got != "ls" {
		t.Errorf("%q", got)
	}
	s := Step{Command: "ziti agent cluster remove ctrl2", Machine: "ctrl1", Versions: ">=1.2", Danger: "it's\n'; rm -rf / #\x1b[2J"}
	want := ": 'on ctrl1; if OpenZiti is 1.2 or later; Warning: itʼs ʼ; rm -rf / # [2J'\nziti agent cluster remove ctrl2"
	if got := s.Paste(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// PowerShell ends a string at a typographic quote too, and has no ":" command.
func TestStep_PasteIsSafeInPowerShell(t *testing.T) {
	for machine, want := range map[string]string{
		"a’;whoami;‘":              ": 'on aʼ;whoami;ʼ'\nls",
		"a’;whoami, in PowerShell": "# on aʼ;whoami, in PowerShell\nls",
	} {
		st := Step{Command: "ls", Machine: machine}
		if want[0] == '#' {
			st.Shell = PowerShell
		}
		if got := st.Paste(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
