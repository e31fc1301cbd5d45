package rules

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// commandKindsByName has the values of an action's `does`.
var commandKindsByName = map[string]diagnosis.CommandKind{
	"start":               diagnosis.StartProcess,
	"restart":             diagnosis.RestartProcess,
	"stop":                diagnosis.StopProcess,
	"add-member":          diagnosis.AddMember,
	"remove-member":       diagnosis.RemoveMember,
	"transfer-leadership": diagnosis.TransferLeader,
	"call-agent":          diagnosis.CallAgent,
	"disable":             diagnosis.DisableProcess,
	"reset":               diagnosis.ResetData,
	"restore":             diagnosis.RestoreData,
	"recover":             diagnosis.RecoverCluster,
	"replace-certificate": diagnosis.ReplaceCertificate,
	"replace-ca":          diagnosis.ReplaceCA,
	"re-enroll":           diagnosis.ReenrollRouter,
}

// commandKindsByPrefix says what a program does, by the first of its essentialWords. The first row that matches
// applies.
var commandKindsByPrefix = []struct {
	prefixes []string
	does     diagnosis.CommandKind
}{
	{[]string{"docker up --no-start"}, 0},
	{[]string{"systemctl start", "systemctl enable --now", "docker start", "kubectl scale --replicas=1",
		"Start-Service"}, diagnosis.StartProcess},
	{[]string{"systemctl restart", "docker restart", "docker up", "kubectl rollout restart", "Restart-Service"},
		diagnosis.RestartProcess},
	{[]string{"systemctl stop", "docker stop", "kubectl scale --replicas=0", "Stop-Service"}, diagnosis.StopProcess},
	{[]string{"systemctl disable", "systemctl mask"}, diagnosis.DisableProcess},
	{[]string{"ziti agent cluster add"}, diagnosis.CallAgent | diagnosis.AddMember},
	{[]string{"ziti agent cluster remove"}, diagnosis.CallAgent | diagnosis.RemoveMember},
	{[]string{"ziti agent cluster transfer-leadership"}, diagnosis.CallAgent | diagnosis.TransferLeader},
	{[]string{"ziti agent"}, diagnosis.CallAgent},
	{[]string{"zlog logs/"}, diagnosis.AnalyzeLogs},
	{[]string{"ziti edge re-enroll edge-router"}, diagnosis.Connect | diagnosis.ReenrollRouter},
	{[]string{"ziti edge delete", "ziti fabric delete"}, diagnosis.Connect | diagnosis.Delete},
	{[]string{"rm", "Remove-Item", "docker rm", "docker volume rm", "kubectl delete", "helm uninstall"},
		diagnosis.Delete},
	{[]string{"ziti edge", "ziti fabric", "openssl s_client", "timeout 10 openssl s_client"}, diagnosis.Connect},
}

// kindsOfStep returns what the unfilled command of a step does. It is cached, because plans expand a recipe many times.
func (s *Set) kindsOfStep(command string) diagnosis.CommandKind {
	kinds, isCached := s.stepKinds.Load(command)
	if !isCached {
		kinds = s.commandKindsOf(command, 0)
		s.stepKinds.Store(command, kinds)
	}
	return kinds.(diagnosis.CommandKind)
}

// commandKindsOf returns what a script does, before its placeholders are filled in. No value from a log can affect
// that. depth counts the actions through which the script was called.
func (s *Set) commandKindsOf(script string, depth int) (kinds diagnosis.CommandKind) {
	for command := range fill.SimpleCommands(fill.WithoutPlaceholders(script)) {
		call := s.parseCall(command)
		if call == nil || !call.isValid() {
			kinds |= commandKindsOfProgram(essentialWords(command))
			continue
		}

		kinds |= commandKindsByName[call.action.Does]
		for _, subcommand := range call.action.Subcommands {
			if slices.Index(call.args, subcommand.Name) == 0 {
				kinds |= commandKindsByName[subcommand.Value]
			}
		}
		if call.action.Does == "" && depth < maxFormDepth {
			kinds |= s.commandKindsOf(call.expand(call.action.Command), depth+1)
		}
	}
	return kinds
}

// commandKindsOfProgram returns what a simple command does that calls no action.
func commandKindsOfProgram(words []string) diagnosis.CommandKind {
	if len(words) > 0 && words[0] == "zlog" && slices.Contains(words, "--after") {
		return diagnosis.CompareLogs
	}

	spaced := strings.Join(words, " ") + " "
	begins := func(prefix string) bool { return strings.HasPrefix(spaced, prefix+" ") }
	for _, row := range commandKindsByPrefix {
		if slices.ContainsFunc(row.prefixes, begins) {
			return row.does
		}
	}
	return 0
}

// essentialWords returns the words of a simple command without those that only say where it applies. Podman and Compose
// become "docker".
func essentialWords(command string) (words []string) {
	all := fill.ShellWords(command)
	for i := 0; i < len(all); i++ {
		switch all[i] {
		case "sudo", "compose":
		case "podman", "docker-compose":
			words = append(words, "docker")
		case "-n", "--namespace", "--context", "-f", "-p":
			i++ // its value
		default:
			words = append(words, all[i])
		}
	}
	return words
}

// shellOf returns the shell that the run-on text of a rule or an installation names.
func shellOf(runOn string) diagnosis.Shell {
	if strings.Contains(runOn, "PowerShell") {
		return diagnosis.PowerShell
	}
	return diagnosis.POSIXShell
}
