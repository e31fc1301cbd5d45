package describe

import (
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules/fill"
)

// repairOfWrapped returns the steps that remove the cause of the failure that c wraps. The rule of c says how to repeat
// the operation.
func repairOfWrapped(c *finding.Linked, nodes []diagnosis.Node) []diagnosis.Step {
	if c.Wrapped == nil || c.Wrapped.Kind != finding.Signature {
		return nil
	}
	return generic.Filter(One(c.Wrapped, nodes).Advice.Meaning.Steps,
		func(st diagnosis.Step) bool { return !st.Resumes && st.Purpose != diagnosis.ToPrevent })
}

// valuesOfSubject returns the captures of the lines that name the subject of a signature's attempts, if they agree.
func valuesOfSubject(c *finding.Linked) fill.ValueFunc {
	op := c.Scope.Rules.Operation(c.Signature.Operation)
	return func(name string) string {
		if op == nil || op.Subject == "" {
			return ""
		}
		return soleValue(c.Supporting, func(m *event.Match) string { return m.Capture(strings.TrimPrefix(name, ".")) })
	}
}
