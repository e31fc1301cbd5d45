package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// actionsByPrefix says what a simple command does, by its first words. A rule may spell a command out instead of
// calling a named action.
var actionsByPrefix = []struct {
	prefixes []string
	does     diagnosis.Action
}{
	{[]string{"@start", "@start-reinstalled", "@enable", "systemctl start", "systemctl enable --now", "docker start"},
		diagnosis.StartProcess},
	{[]string{"@restart", "systemctl restart", "docker restart", "docker compose up", "@start-tunneler-with-token",
		"@recreate", "@restart-keeping-certificates"}, diagnosis.RestartProcess},
	{[]string{"@stop", "@disable", "systemctl stop", "docker stop"}, diagnosis.StopProcess},
	{[]string{"@cluster add", "ziti agent cluster add"}, diagnosis.AddMember},
	{[]string{"@cluster remove", "ziti agent cluster remove"}, diagnosis.RemoveMember},
	{[]string{"@cluster transfer-leadership", "ziti agent cluster transfer-leadership"}, diagnosis.TransferLeader},
	{[]string{"@cluster", "@controller", "@agent", "ziti agent"}, diagnosis.CallAgent},
	{[]string{"zlog logs/"}, diagnosis.AnalyzeLogs},
	{[]string{"ziti edge", "ziti fabric", "openssl s_client", "@inspect-certificate", "@inspect-control-certificate",
		"@inspect-link-certificate"}, diagnosis.Connect},
}

// actionsOf returns what a script does, before its placeholders are filled in. No value from a log can affect that.
func actionsOf(script string) (actions diagnosis.Action) {
	for command := range fill.SimpleCommands(fill.WithoutPlaceholders(script)) {
		words := fill.ShellWords(strings.TrimPrefix(command, "sudo "))
		if len(words) > 0 && words[0] == "zlog" && slices.Contains(words, "--after") {
			actions |= diagnosis.CompareLogs
		}

		spaced := strings.Join(words, " ") + " "
		begins := func(prefix string) bool { return strings.HasPrefix(spaced, prefix+" ") }
		for _, row := range actionsByPrefix {
			if slices.ContainsFunc(row.prefixes, begins) {
				actions |= row.does
			}
		}
	}
	return actions
}

// shellOf returns the shell that the run-on text of a rule or an installation names.
func shellOf(runOn string) diagnosis.Shell {
	if strings.Contains(runOn, "PowerShell") {
		return diagnosis.PowerShell
	}
	return diagnosis.POSIXShell
}
