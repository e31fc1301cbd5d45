package redact

import "strings"

// Patterns for Kubernetes pod and namespace names in free text:
//
//	pod ziti-controller-0    [pod/ziti-controller-0/controller] …    namespace "acme-prod"
//	ziti-controller-0_acme-prod_controller-4f2c….log
var (
	podText       = later(`\b(?i:pods?(?: named)?)[ /:="'\[]{1,3}([a-z0-9][a-z0-9.]*-[a-z0-9.\-]*[a-z0-9])`)
	namespaceText = later(`\b(?i:namespaces?)[ /:="'\[]{1,3}([a-z0-9][a-z0-9\-]*[a-z0-9])(?:[\s"'\]/,;)]|$)`)
	containerLog  = later(`\b([a-z0-9][a-z0-9.\-]*)_[a-z0-9][a-z0-9\-]*_[a-z0-9.\-]+-[0-9a-f]{64}\.log`)
	containerIn   = later(`\b[a-z0-9][a-z0-9.\-]*_([a-z0-9][a-z0-9\-]*)_[a-z0-9.\-]+-[0-9a-f]{64}\.log`)
)

// redactPods replaces the names of Kubernetes pods and namespaces in s.
func (r *Redactor) podsIn(s string) string {
	low := strings.ToLower(s)
	if strings.Contains(s, ".log") && strings.Count(s, "_") >= 2 {
		s = r.replace(s, containerIn, func(v string) string { return r.pod(Namespace, v) })
		s = r.replace(s, containerLog, func(v string) string { return r.pod(Pod, v) })
	}
	if strings.Contains(low, "pod") {
		s = r.replace(s, podText, func(v string) string { return r.pod(Pod, v) })
	}
	if strings.Contains(low, "namespace") {
		s = r.replace(s, namespaceText, func(v string) string {
			if r.commonOnly(v) || proseWords[strings.ToLower(v)] || digits(v) {
				return v // an OpenZiti event namespace, or prose
			}
			return r.pod(Namespace, v)
		})
	}
	return s
}

// redactPodName returns the alias for a pod or namespace. A name made of common words, such as ziti-controller, is not
// searched for elsewhere, because OpenZiti's own messages contain it too.
func (r *Redactor) pod(c Class, v string) string {
	if emptyValue(v) || r.stays(c, v) {
		return v
	}
	if r.commonOnly(v) && !strings.ContainsAny(v, "0123456789") {
		r.count(c)
		return r.book.token(c, v)
	}
	return r.put(c, v)
}

// redactPodField redacts a field that holds a pod, a namespace, or both, as in acme-prod/ziti-controller-0.
func (r *Redactor) podField(c Class, s string, depth int) string {
	if len(s) > 253 || strings.ContainsAny(s, " \n{}\"") {
		return r.text(s, depth+1)
	}
	if area, name, both := strings.Cut(s, "/"); both && c == Pod && !strings.Contains(name, "/") {
		return r.pod(Namespace, area) + "/" + r.pod(Pod, name)
	}
	return r.pod(c, s)
}

// describesPod reports whether an object has a pod field, so that its "namespace" refers to Kubernetes rather than to
// an OpenZiti event. It returns false below mode Strict.
func (r *Redactor) ofPod(ms []member) bool {
	if r.mode < Strict {
		return false
	}
	for _, m := range ms {
		if r.classOf(m.key) == Pod {
			return true
		}
	}
	return false
}
