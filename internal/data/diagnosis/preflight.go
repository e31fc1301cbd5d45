package diagnosis

import "fmt"

// Check is the result of one preflight check.
type Check struct {
	Name   CheckName `json:"name"`
	State  string    `json:"state" text:"fixed"` // CheckOK, CheckProblem or CheckUnknown
	Label  string    `json:"says" text:"prose,sentence"`
	Remedy string    `json:"remedy" text:"prose,key"` // Steps as plain text
	Source string    `json:"source" text:"file"`
	Line   int       `json:"line"`
	Steps  []Step    `json:"steps,omitempty"`

	Recipe string `json:"-" text:"fixed"` // the ID of the recipe in the pack that supplies Steps
}

// The states of a check.
const (
	CheckOK      = "ok"
	CheckProblem = "problem"
	CheckUnknown = "unknown"
)

// CheckName identifies a preflight check. Scripts depend on the values, which are not shown in text output.
type CheckName string

// The preflight checks.
const (
	CheckJoiner        CheckName = "joiner"
	CheckUninitialized CheckName = "joiner is blank"
	CheckNoBootstrap   CheckName = "joiner will not bootstrap"
	CheckConfig        CheckName = "configuration is valid"
	CheckUniqueID      CheckName = "ids differ"
	CheckUniqueName    CheckName = "names differ"
	CheckClusterID     CheckName = "cluster ids agree"
	CheckVersion       CheckName = "versions agree"
	CheckReachable     CheckName = "joiner can be reached"
	CheckCertificates  CheckName = "certificates are accepted"
	CheckSANs          CheckName = "advertised name is in the SANs"
	CheckClusterHealth CheckName = "cluster is healthy"
	CheckLogs          CheckName = "all logs are here"
)

// OK returns a passed check.
func (n CheckName) OK(format string, args ...any) Check {
	return Check{Name: n, State: CheckOK, Label: fmt.Sprintf(format, args...)}
}

// Problem returns a failed check. recipe says how to fix it.
func (n CheckName) Problem(recipe, format string, args ...any) Check {
	return Check{Name: n, State: CheckProblem, Label: fmt.Sprintf(format, args...), Recipe: recipe}
}

// Unknown returns a check that could not run because input is missing. recipe says how to get that input, and may be
// empty.
func (n CheckName) Unknown(recipe, format string, args ...any) Check {
	return Check{Name: n, State: CheckUnknown, Label: fmt.Sprintf(format, args...), Recipe: recipe}
}

// Preflight reports whether a controller can safely join a cluster.
type Preflight struct {
	Checks []Check `json:"checks"`
	Joiner string  `json:"joiner" text:"node"` // the joining controller; "" if it could not be determined

	// CheckedAt is set if certificate dates were compared with the current time, because the input has no time.
	CheckedAt Time `json:"checked_at,omitzero"`
	// Notices are about input that was unreadable or deliberately skipped.
	Notices []string `json:"notices,omitempty" text:"prose"`
}

// Count returns the number of checks in a state.
func (p *Preflight) Count(state string) int {
	n := 0
	for _, c := range p.Checks {
		if c.State == state {
			n++
		}
	}
	return n
}
