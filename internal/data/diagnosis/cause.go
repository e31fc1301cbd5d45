package diagnosis

import "strings"

// PossibleCausesPrefix starts a Diagnosis.Cause when the logs do not establish the cause. The rest of that text lists
// the first few alternative explanations from Diagnosis.Alternatives.
const PossibleCausesPrefix = "Possible causes:"

// EstablishedCause returns the cause that the logs show, or "" if they leave it open.
func (d *Diagnosis) EstablishedCause() string {
	if strings.HasPrefix(d.Cause, PossibleCausesPrefix) {
		return ""
	}
	return d.Cause
}
