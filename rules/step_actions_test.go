package rules

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestActionsOf(t *testing.T) {
	for script, want := range map[string]diagnosis.Action{
		"@start {unit}": diagnosis.StartProcess,
		"@stop ziti-router &&\nsudo systemctl start ziti-router": diagnosis.StopProcess | diagnosis.StartProcess,
		"@cluster add {address|its address}":                     diagnosis.AddMember | diagnosis.CallAgent,
		"ziti edge list services":                                diagnosis.Connect,
		`zlog new-logs/ --after "${LOGS:?}"`:                     diagnosis.CompareLogs,
		"@log ziti-router | grep 'systemctl start'":              0,
		"@started": 0,
	} {
		if got := actionsOf(script); got != want {
			t.Errorf("actionsOf(%q) = %b, want %b", script, got, want)
		}
	}
}
