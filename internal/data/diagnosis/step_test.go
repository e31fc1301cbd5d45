package diagnosis

import "testing"

func TestStep_SaysIncludesHostAndVersions(t *testing.T) {
	for _, c := range []struct{ machine, versions, want string }{
		{"", "", "Stop it."},
		{"the leader's host", "", "On the leader's host, stop it."},
		{"on the host, as root", "<1.2", "On the host, as root, stop it (OpenZiti before 1.2)."},
		{"In the console", ">=1.2", "In the console, stop it (OpenZiti 1.2 and later)."},
		{"online1", "", "On online1, stop it."},
	} {
		if got := (Step{Do: "Stop it.", Machine: c.machine, Versions: c.versions}).Instruction(); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}

func TestStep_PasteQuotesWarningSafely(t *testing.T) {
	if got := (Step{Command: "ls"}).Paste(); got != "ls" {
		t.Errorf("%q", got)
	}
	s := Step{Command: "ziti agent cluster remove ctrl2", Machine: "ctrl1", Versions: ">=1.2", Danger: "it's\n'; rm -rf / #\x1b[2J"}
	want := ": 'on ctrl1; OpenZiti 1.2 and later; Warning: itʼs ʼ; rm -rf / # [2J'\nziti agent cluster remove ctrl2"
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
		if got := (Step{Command: "ls", Machine: machine}).Paste(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
