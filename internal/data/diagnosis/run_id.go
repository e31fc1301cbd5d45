package diagnosis

import "strings"

// RunIDPrefix begins the ID of a standalone controller whose package or image issues it a new certificate, with a
// random name, at every start.
const RunIDPrefix = "NetFoundry Inc. Client "

// IsRunID reports whether a controller's ID lasts for only one run.
func IsRunID(id string) bool {
	suffix, found := strings.CutPrefix(id, RunIDPrefix)
	return found && suffix != "" && !strings.Contains(suffix, " ")
}
