package rules

import (
	"strings"

	"zlog/internal/base/semver"
	"zlog/internal/data/diagnosis"
)

// A Coverage has the releases of a product that the rules were last compared with.
type Coverage struct {
	Product string   `yaml:"product" json:"product"`
	Latest  []string `yaml:"latest" json:"latest"` // one for each release line, oldest first
}

// Coverage returns the releases that the rules cover.
func (s *Set) Coverage() []Coverage { return s.clues.Releases }

// productOfKind maps each kind of node to the product whose version it logs.
var productOfKind = map[diagnosis.Kind]string{
	diagnosis.Controller: products["controller"], diagnosis.Router: products["router"],
	diagnosis.Tunneler: products["edge-tunnel"], diagnosis.Client: "C SDK",
}

// LatestRelease returns the latest covered release in the line of a product's version, or "" if that line is not
// covered. A product with one release has only one line.
func (s *Set) LatestRelease(product, version string) string {
	for _, c := range s.clues.Releases {
		for _, latest := range c.Latest {
			if c.Product == product && (len(c.Latest) == 1 || semver.Series(latest) == semver.Series(version)) {
				return latest
			}
		}
	}
	return ""
}

// NewerThanCovered returns the product that a node runs, and the last covered release before its version. It returns ""
// for both unless the node is newer than the latest release of its line, or than every line.
func (s *Set) NewerThanCovered(n *diagnosis.Node) (product, covered string) {
	product = productOfKind[n.Kind]
	covered = s.LatestRelease(product, n.Version)
	for _, c := range s.clues.Releases {
		if covered == "" && c.Product == product && len(c.Latest) > 0 {
			covered = c.Latest[len(c.Latest)-1]
		}
	}

	if covered == "" || semver.Compare(strings.TrimPrefix(n.Version, "v"), covered) <= 0 {
		return "", ""
	}
	return product, covered
}
