package plan

import (
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// hideNeedlessChecks marks the commands for confirming the cause that the plan runs anyway, and all of them once the
// incident is over, when they could no longer show it. A user's own checks are always shown.
func (d *draft) hideNeedlessChecks() {
	if d.set.HasUserChecks(d.ID) {
		return
	}

	for i := range d.Confirm {
		check := &d.Confirm[i]
		runsIt := func(st diagnosis.Step) bool { return strings.Contains(st.Command, check.Command) }
		check.Hidden = d.Past() || slices.ContainsFunc(d.Remediation, runsIt)
	}
}
