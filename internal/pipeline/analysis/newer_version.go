package analysis

import (
	"fmt"

	"zlog/internal/data/diagnosis"
)

// knownMajor and knownMinor identify the newest OpenZiti version that the built-in rules cover.
const knownMajor, knownMinor = 2, 1

// newerVersionLimitations reports logs from an OpenZiti version newer than the rules cover, whose new messages may go
// undiagnosed. Only controllers and routers count, because clients have their own version numbers.
func newerVersionLimitations(nodes []diagnosis.Node) []diagnosis.Limitation {
	major, minor := knownMajor, knownMinor
	for _, n := range nodes {
		var a, b int
		if _, err := fmt.Sscanf(n.Version, "v%d.%d", &a, &b); err != nil {
			continue
		}

		isNewer := a > major || a == major && b > minor
		if isNewer && (n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router) {
			major, minor = a, b
		}
	}

	if major == knownMajor && minor == knownMinor {
		return nil
	}
	return []diagnosis.Limitation{{ID: diagnosis.NewerRelease, Need: "a newer version of zlog",
		Reason: fmt.Sprintf("OpenZiti %d.%d is newer than this version of zlog, which supports up to %d.%d",
			major, minor, knownMajor, knownMinor)}}
}
