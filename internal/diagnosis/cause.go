package diagnosis

import "strings"

// PossibleCauses starts a Diagnosis.Cause that only enumerates the first few Rivals.
const PossibleCauses = "Possible causes:"

// EstablishedCause returns the cause that the logs show, or "" if they leave it open.
func (d *Diagnosis) EstablishedCause() string {
	if strings.HasPrefix(d.Cause, PossibleCauses) {
		return ""
	}
	return d.Cause
}
