package rules

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestActionsOf(t *testing.T) {
	set := &Set{actions: []Action{
		{Name: "start", Args: []string{"unit"}, Command: "sv up {unit}", Does: "start"},
		{Name: "stop", Args: []string{"unit"}, Command: "systemctl stop {unit}"},
		{Name: "bounce", Command: "@stop a && @start a"},
		{Name: "loop", Command: "@loop"},
		{Name: "cluster", Args: []string{"...args"}, Does: "call-agent", Subcommands: Terms{{Name: "add", Value: "add-member"}}},
	}}

	for script, want := range map[string]diagnosis.CommandKind{
		"@start {unit}": diagnosis.StartProcess,
		"@stop ziti-router &&\nsudo systemctl start ziti-router": diagnosis.StopProcess | diagnosis.StartProcess,
		"@cluster add {address|its address}":                     diagnosis.AddMember | diagnosis.CallAgent,
		"ziti edge list services":                                diagnosis.Connect,
		`zlog new-logs/ --after "${LOGS:?}"`:                     diagnosis.CompareLogs,
		"@log ziti-router | grep 'systemctl start'":              0,
		"@started":                            0,
		"@loop":                               0,
		"@bounce":                             diagnosis.StopProcess | diagnosis.StartProcess,
		"podman compose -f a.yml restart er1": diagnosis.RestartProcess,
		"kubectl -n a rollout restart deployment/er1": diagnosis.RestartProcess,
		"docker compose up --no-start er1":            0,
	} {
		if got := set.commandKindsOf(script, 0); got != want {
			t.Errorf("actionsOf(%q) = %b, want %b", script, got, want)
		}
	}
}
