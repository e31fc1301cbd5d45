package diagnosis

import "strings"

// PossibleCauses is the prefix of a Diagnosis.Cause that only lists the first few alternatives from Diagnosis.Rivals.
const PossibleCauses = "Possible causes:"

// EstablishedCause returns the cause that the logs show, or "" if they leave it open.
func (d *Diagnosis) EstablishedCause() string {
	if strings.HasPrefix(d.Cause, PossibleCauses) {
		return ""
	}
	return d.Cause
}
