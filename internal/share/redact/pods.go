package redact

import "strings"

// Patterns for Kubernetes pod and namespace names in free text:
//
//	pod ziti-controller-0    [pod/ziti-controller-0/controller] …    namespace "acme-prod"
//	ziti-controller-0_acme-prod_controller-4f2c….log
var (
	podPattern = newLazyRegexp(
		`\b(?i:pods?(?: named)?)[ /:="'\[]{1,3}([a-z0-9][a-z0-9.]*-[a-z0-9.\-]*[a-z0-9])`,
	)
	namespacePattern = newLazyRegexp(
		`\b(?i:namespaces?)[ /:="'\[]{1,3}([a-z0-9][a-z0-9\-]*[a-z0-9])(?:[\s"'\]/,;)]|$)`,
	)
	logFilePodPattern = newLazyRegexp(
		`\b([a-z0-9][a-z0-9.\-]*)_[a-z0-9][a-z0-9\-]*_[a-z0-9.\-]+-[0-9a-f]{64}\.log`,
	)
	logFileNamespacePattern = newLazyRegexp(
		`\b[a-z0-9][a-z0-9.\-]*_([a-z0-9][a-z0-9\-]*)_[a-z0-9.\-]+-[0-9a-f]{64}\.log`,
	)
)

// redactPods replaces the names of Kubernetes pods and namespaces in s.
func (r *Redactor) redactPods(s string) string {
	low := strings.ToLower(s)
	if strings.Contains(s, ".log") && strings.Count(s, "_") >= 2 {
		s = r.replaceMatches(s, logFileNamespacePattern, func(v string) string { return r.redactPodName(Namespace, v) })
		s = r.replaceMatches(s, logFilePodPattern, func(v string) string { return r.redactPodName(Pod, v) })
	}
	if strings.Contains(low, "pod") {
		s = r.replaceMatches(s, podPattern, func(v string) string { return r.redactPodName(Pod, v) })
	}
	if strings.Contains(low, "namespace") {
		s = r.replaceMatches(s, namespacePattern, func(v string) string {
			if r.onlyCommonWords(v) || proseWords[strings.ToLower(v)] || isDigits(v) {
				return v // an OpenZiti event namespace, or prose
			}
			return r.redactPodName(Namespace, v)
		})
	}
	return s
}

// redactPodName returns the alias for a pod or namespace. A name made of common words, such as ziti-controller, is not
// searched for elsewhere, because OpenZiti's own messages contain it too.
func (r *Redactor) redactPodName(c Class, v string) string {
	if isBlankSecret(v) || r.isExempt(c, v) {
		return v
	}
	if r.onlyCommonWords(v) && !strings.ContainsAny(v, "0123456789") {
		r.countReplacement(c)
		return r.aliases.aliasFor(c, v)
	}
	return r.replaceValue(c, v)
}

// redactPodField redacts a field that holds a pod, a namespace, or both, as in acme-prod/ziti-controller-0.
func (r *Redactor) redactPodField(c Class, s string, depth int) string {
	if len(s) > 253 || strings.ContainsAny(s, " \n{}\"") {
		return r.redactOnce(s, depth+1)
	}
	if namespace, name, both := strings.Cut(s, "/"); both && c == Pod && !strings.Contains(name, "/") {
		return r.redactPodName(Namespace, namespace) + "/" + r.redactPodName(Pod, name)
	}
	return r.redactPodName(c, s)
}

// describesPod reports whether an object has a pod field, so that its "namespace" refers to Kubernetes rather than to
// an OpenZiti event. It returns false below mode Strict.
func (r *Redactor) describesPod(members []jsonMember) bool {
	if r.mode < Strict {
		return false
	}
	for _, m := range members {
		if m.info.class == Pod {
			return true
		}
	}
	return false
}
