package analysis

import (
	"fmt"

	"zlog/internal/diagnosis"
)

// knownMajor and knownMinor are the newest release of OpenZiti whose lines zlog was taught.
const knownMajor, knownMinor = 2, 1

// newer says that logs are from a later OpenZiti than zlog knows: what that writes anew has no meaning here, so that an answer
// may be missing. Clients count their releases in their own way.
func newer(nodes []diagnosis.Node) []diagnosis.Unassessed {
	major, minor := knownMajor, knownMinor
	for _, n := range nodes {
		var a, b int
		if got, _ := fmt.Sscanf(n.Version, "v%d.%d", &a, &b); got == 2 && (n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router) && (a > major || a == major && b > minor) {
			major, minor = a, b
		}
	}
	if major == knownMajor && minor == knownMinor {
		return nil
	}
	return []diagnosis.Unassessed{{ID: diagnosis.NewerRelease, Need: "a newer version of zlog",
		Reason: fmt.Sprintf("these logs are from OpenZiti %d.%d; this version of zlog supports up to %d.%d", major, minor, knownMajor, knownMinor)}}
}
