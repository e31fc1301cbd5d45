package analysis

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/semver"
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// newerVersionLimitations reports logs from a release that is newer than the rules cover, whose new messages may go
// undiagnosed. A new series of controllers or routers always counts. Patch releases and clients change less and appear
// more often, so they count only if the node logged an unknown error.
func newerVersionLimitations(set *rules.Set, res *diagnosis.Result) []diagnosis.Limitation {
	for _, n := range res.Nodes {
		product, covered := set.NewerThanCovered(&n)
		version := strings.TrimPrefix(n.Version, "v")
		isServer := n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router

		switch {
		case covered == "":
			continue
		case isServer && semver.Series(version) != semver.Series(covered):
			version, covered = semver.Series(version), semver.Series(covered)
		case !hasUnknownError(res, n.Name):
			continue
		}
		return []diagnosis.Limitation{{ID: diagnosis.NewerRelease, Need: "a newer version of zlog",
			Reason: fmt.Sprintf("%s %s is newer than this version of zlog, which supports up to %s",
				product, version, covered)}}
	}
	return nil
}

// hasUnknownError reports whether a node logged a message that matches no rule and may be a problem.
func hasUnknownError(res *diagnosis.Result, node string) bool {
	return slices.ContainsFunc(res.Unrecognized, func(u diagnosis.Unknown) bool {
		return u.Disposition == diagnosis.Unexplained && slices.Contains(u.Nodes, node)
	}) || slices.ContainsFunc(res.Diagnoses, func(d diagnosis.Diagnosis) bool {
		return strings.HasPrefix(d.ID, rules.UnmatchedPrefix) && slices.Contains(d.Nodes, node)
	})
}
