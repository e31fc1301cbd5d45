package fill

import (
	"cmp"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// captureNouns has the reader's word for the captures of facts that are named after their place in a dial.
var captureNouns = map[string]string{
	"ingress": "initiating-router", "egress": "terminating-router", "client": "identity", "one": "service",
	"check": "posture-check", "new": "new-address", "dial.host": "hosting-identity", "dial.name": "hostname",
}

// variableName returns what a command calls an unknown value. In {wait.file}, "wait" is the name of a match, which
// means nothing to a reader. It stays only where it keeps apart the members in one procedure.
func variableName(placeholder string) string {
	_, capture, isOfMatch := strings.Cut(placeholder, ".")
	if !isOfMatch || capture == "id" || capture == "address" || capture == "datadir" {
		return placeholder
	}
	return cmp.Or(captureNouns[placeholder], captureNouns[capture], strings.TrimPrefix(capture, "address."))
}

var joinedID = textutil.LazyRegexp(`([a-z]{4})id$`)

// BlankFor returns what a read-only command shows in place of a variable: <service-id> for MY_SERVICEID.
func BlankFor(variable string) string {
	variable, _, _ = strings.Cut(variable, diagnosis.HostMarker) // the step says on which host it runs
	name := strings.ToLower(strings.ReplaceAll(strings.TrimPrefix(variable, "MY_"), "_", "-"))
	if strings.HasSuffix(name, "-datadir") {
		name = "datadir"
	}
	return "<" + joinedID().ReplaceAllString(name, "$1-id") + ">"
}
