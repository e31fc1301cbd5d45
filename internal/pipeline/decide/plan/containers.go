package plan

import (
	"maps"
	"slices"

	"zlog/internal/input/evidence"
	"zlog/rules/fill"
)

// fillContainerNames completes the commands in the result with the names of the containers that "zlog collect" read.
func (in *Collected) fillContainerNames() {
	for _, d := range slices.Concat(in.Result.Diagnoses, in.Result.Inconclusive) {
		for i := range d.Remediation {
			st := &d.Remediation[i]
			if container, ok := onlyOrigin(in.sourcesOf(st.Target), in.Evidence.ContainerOf); ok {
				st.Command = fillContainer(st.Command, container)
			}
		}

		if container, ok := onlyOrigin(in.runtimeSources(&d), in.Evidence.ContainerOf); ok {
			completeCommands(&d, func(command string) string { return fillContainer(command, container) })
		}
	}
}

// fillContainer replaces the unknown values of a command with the names of a container. They come from an archive,
// which may be hostile.
func fillContainer(command string, container evidence.Container) string {
	values := map[string]string{"CONTAINER": container.Name, "COMPOSE": container.Service}
	maps.DeleteFunc(values, func(_, value string) bool { return !plainName().MatchString(value) })
	return fill.SetVariables(command, values)
}
