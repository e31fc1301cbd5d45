package nodes

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/model/intake"
)

// deployment returns the deployment of the pod that the stream or its file is named after, or "".
func deployment(s *intake.Stream) string { return diagnosis.DeploymentOf(hostOrFile(s)) }

// hostOrFile returns the host that the lines of s name, or else the name of its file without the extension.
func hostOrFile(s *intake.Stream) string {
	file := path.Base(s.Path())
	return cmp.Or(s.Log().Host, strings.TrimSuffix(file, path.Ext(file)))
}

// podSuffix matches the end of a pod's name, more loosely than diagnosis.DeploymentOf.
var podSuffix = regexp.MustCompile(`-[a-z0-9]{6,10}-[a-z0-9]{5}$`)

// podIDs returns those of some Raft IDs that are in the name of the pod that n is named after. The chart makes one
// deployment for each member, named after the Helm release.
//
//	ziti-ctrl1-controller-7d9f8b6c5-x4q2b
func podIDs(n *Node, sets ...map[string]bool) (found []string) {
	name := cmp.Or(n.Streams[0].Log().Host, fileName(n))
	if !podSuffix.MatchString(name) {
		return nil
	}

	for _, ids := range sets {
		for id := range ids {
			if strings.Contains("-"+name, "-"+id+"-") {
				textutil.AppendUnique(&found, id)
			}
		}
	}
	return found
}

// maxPodOverlap is how long a new pod may run alongside the one that it replaces.
const maxPodOverlap = 5 * time.Minute

// isPodReplacement reports whether one of two pods replaced the other: it started at about the time the other stopped.
func isPodReplacement(s, o *intake.Stream) bool {
	if s.First.After(o.First) {
		s, o = o, s
	}
	overlap := s.Last.Sub(o.First)
	return overlap <= maxPodOverlap && 10*overlap <= min(s.Last.Sub(s.First), o.Last.Sub(o.First))
}

// Pod returns the name of the last pod of a deployment that a log of n is named after, or "".
func (n *Node) Pod() string {
	for _, st := range slices.Backward(n.Streams) {
		if deployment(st) != "" {
			return hostOrFile(st)
		}
	}
	return ""
}
