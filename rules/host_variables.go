package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// SeparateHostVariables gives each host in a procedure its own variables for the name of its container or deployment.
// With a shared variable, a value set for a healthy member would be reused to stop the faulty one.
func (s *Set) SeparateHostVariables(steps []diagnosis.Step) {
	for _, typ := range s.installations.Types {
		for _, name := range typ.Names {
			separateVariable(steps, "MY_"+strings.ToUpper(name.Name))
		}
	}
}

// separateVariable appends _B to a variable in the steps of the second host that uses it, _C for the third, and so on.
func separateVariable(steps []diagnosis.Step, variable string) {
	use := fastre.Cached(`\$\{` + variable + `\b`).Regexp()
	var hosts []string
	for i := range steps {
		st := &steps[i]
		if !use.MatchString(st.Command) {
			continue
		}
		host := st.RunOn.Place
		if !slices.Contains(hosts, host) {
			hosts = append(hosts, host)
		}
		if n := slices.Index(hosts, host); n > 0 {
			st.Command = use.ReplaceAllLiteralString(st.Command, "${"+variable+"_"+string(rune('A'+n)))
		}
	}
}
