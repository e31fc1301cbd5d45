package rules

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestAddActionTexts_WriteHasNoRedirection(t *testing.T) {
	set := &Set{actions: []Action{
		{Name: "log", Args: []string{"unit"}, Command: "log {unit}"},
		{Name: "edit", Args: []string{"unit"}, Command: "edit", Write: "name={unit}"},
	}}

	for command, want := range map[string]string{"@log a > out.log": "", "@edit a > out.log": "name=a"} {
		st := diagnosis.Step{Command: command}
		set.addActionTexts(&st)
		if st.Write != want {
			t.Errorf("%s: Write = %q, want %q", command, st.Write, want)
		}
	}
}

func TestDefaultCommand_ExpandsNestedCalls(t *testing.T) {
	set := &Set{actions: []Action{
		{Name: "restart", Args: []string{"unit"}, Command: "sv restart {unit}"},
		{Name: "bounce", Command: "sync && @restart a"},
	}}

	if got, want := set.DefaultCommand("@bounce"), "sync && sv restart a"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
