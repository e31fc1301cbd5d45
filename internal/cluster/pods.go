package cluster

import (
	"path"
	"regexp"
	"strings"
	"time"
)

// pod is how Kubernetes names the pods of a deployment: its name, a sum of the settings, and what tells pods apart. It uses letters that make
// no words. A pod that takes the place of another has another name, and is the same node.
//
//	ziti-router-6c9f7d5b8-4xk2p
var pod = regexp.MustCompile(`^(.+)-[b-df-hj-np-tv-xz24-9]{6,10}-[b-df-hj-np-tv-xz24-9]{5}$`)

// deployment gives the name of the deployment that a stream's pod belongs to, "" for none. A file may be called as the pod.
func (s *stream) deployment() string {
	name := s.key.name
	if name == "" {
		name = path.Base(strings.ReplaceAll(s.stem(), `\`, "/"))
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	if n := len(name) - 6; n < 0 || name[n] != '-' { // as most are
		return ""
	}
	if found := pod.FindStringSubmatch(name); found != nil {
		return found[1]
	}
	return ""
}

// mostHandover is how long a new pod may run beside the one that it takes the place of.
const mostHandover = 5 * time.Minute

// succeeds says whether one of two pods took the other's place: it began as that one ended.
func (s *stream) succeeds(o *stream) bool {
	if s.first.After(o.first) {
		s, o = o, s
	}
	both := s.last.Sub(o.first)
	return both <= mostHandover && 10*both <= min(s.last.Sub(s.first), o.last.Sub(o.first))
}
