package acceptance

import (
	"strings"
	"testing"
)

func TestCLIOutput_LaterListWins(t *testing.T) {
	online := "$ ziti edge list edge-routers\n" + strings.ReplaceAll(cli("edge-routers-offline.txt"), "false", "true ")
	offline := strings.ReplaceAll(online, "│ true   │", "│ false  │")
	const allOffline, noTerminators = "listed-routers-all-offline", "listed-service-has-no-terminators"
	const early, late = "$ date\nMon Mar  2 09:00:00 UTC 2026\n", "$ date\nMon 02 Mar 2026 01:30:00 PM UTC\n"
	hosted, empty := cli("terminators.txt"), cli("terminators-none.txt")

	for name, test := range map[string]struct {
		lists files
		want  string
	}{
		"undated":            {files{"a.txt": online, "b.txt": offline}, ""},
		"only one is dated":  {files{"a.txt": online, "b.txt": late + offline}, ""},
		"printed dates":      {files{"a.txt": early + online, "b.txt": late + offline}, allOffline},
		"read in reverse":    {files{"b.txt": early + online, "a.txt": late + offline}, allOffline},
		"repaired":           {files{"a.txt": early + offline, "b.txt": late + online}, ""},
		"other zones":        {files{"a.txt": strings.Replace(early, "UTC", "PST", 1) + online, "b.txt": late + offline}, ""},
		"dates in names":     {files{"r-2026-03-01.txt": online, "r-2026-03-02.txt": offline}, allOffline},
		"times in names":     {files{"20260302-0900.txt": online, "20260302-1330.txt": offline}, allOffline},
		"a day and its noon": {files{"r-2026-03-02.txt": online, "b.txt": late + offline}, ""},
		"a lost terminator":  {files{"b.txt": early + hosted, "a.txt": late + empty}, noTerminators},
		"a new terminator":   {files{"a.txt": early + empty, "b.txt": late + hosted}, ""},
	} {
		got := ""
		for _, d := range analyze(t, test.lists.write(t)).Result.Diagnoses {
			got += d.ID
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
