package rules

import (
	"slices"
	"strconv"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// SeparateHostVariables gives each host in a plan its own variables for the name of its container or deployment, if
// there are several. With a shared variable, a value set for a healthy member would be reused to stop the faulty one.
//
// The reader may go on to a recipe in the same shell. A node's variable therefore has its name, which means the same
// there, and a plan numbers the other hosts where a recipe letters them.
func (s *Set) SeparateHostVariables(steps []diagnosis.Step) {
	s.renameHostVariables(steps, func(hosts []string, i int) string {
		switch {
		case len(hosts) < 2:
			return ""
		case isNodeName(hosts[i]):
			return diagnosis.HostSuffix(hosts[i])
		}
		return "_" + strconv.Itoa(i+1)
	})
}

// separateRecipeVariables is SeparateHostVariables for a recipe that is shown alone.
func (s *Set) separateRecipeVariables(steps []diagnosis.Step) {
	s.renameHostVariables(steps, func(hosts []string, i int) string {
		switch {
		case isNodeName(hosts[i]):
			return diagnosis.HostSuffix(hosts[i])
		case i == 0:
			return ""
		}
		return "_" + string(rune('A'+i))
	})
}

// isNodeName reports whether the host of a step is one node, and not a phrase such as "the leader".
func isNodeName(host string) bool { return host != "" && !strings.ContainsAny(host, " {") }

// renameHostVariables appends a suffix to each variable for a container or deployment. suffix receives the hosts that
// use the variable, in order, and the position of the step's host.
func (s *Set) renameHostVariables(steps []diagnosis.Step, suffix func(hosts []string, i int) string) {
	for _, typ := range s.installations.Types {
		for _, name := range typ.Names {
			renameVariable(steps, "MY_"+strings.ToUpper(strings.ReplaceAll(name.Name, "-", "_")), suffix)
		}
	}
}

func renameVariable(steps []diagnosis.Step, variable string, suffix func(hosts []string, i int) string) {
	use := fastre.Cached(`\$\{` + variable + `\b`).Regexp()

	var hosts []string
	for _, st := range steps {
		if use.MatchString(st.Command) && !slices.Contains(hosts, st.RunOn.Place) {
			hosts = append(hosts, st.RunOn.Place)
		}
	}

	for i := range steps {
		st := &steps[i]
		if position := slices.Index(hosts, st.RunOn.Place); position >= 0 {
			st.Command = use.ReplaceAllLiteralString(st.Command, "${"+variable+suffix(hosts, position))
		}
	}
}
