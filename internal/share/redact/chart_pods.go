package redact

import "strings"

// The pod of a controller or router is named RELEASE-ziti-controller-HASH-HASH, or without a release of that name. A
// diagnosis needs the program in that name to join the pod's description to the logs. The program and the hashes
// identify no one, so level Standard keeps them: word-1-ziti-controller-7c9d6b8f54-x2lqw.

const (
	podHashChar = `[b-df-hj-np-tv-xz2-9]`
	podHashes   = `-` + podHashChar + `{6,10}-` + podHashChar + `{5}`
)

var (
	// chartPodPattern splits a word into the text before the program, the program, the text after it, the hashes, and
	// what a file's name adds to that of the pod.
	chartPodPattern = newLazyRegexp(
		`^(?:([\w.-]+)-)?(ziti-(?:controller|router)\d{0,3}(?:-\d{1,3})?)(?:-([\w-]+))??(` + podHashes + `)([-_.].*)?$`)
	podHashesPattern = newLazyRegexp(`^` + podHashes + `\b`)

	// workloadPodPattern matches the name of a pod at the start of a file's name. It captures the name of a deployment,
	// or else that of a DaemonSet or StatefulSet.
	workloadPodPattern = newLazyRegexp(`^(?:([a-z0-9][a-z0-9.-]*)` + podHashes +
		`|([a-z0-9][a-z0-9.-]*-ziti-[a-z-]+)-(?:\d{1,3}|` + podHashChar + `{5}))\b`)
)

// mayKeepPodNames reports whether the mode keeps the program and the hashes, and no configured name includes a program.
func (r *Redactor) mayKeepPodNames() bool {
	for name := range r.listedNames {
		if strings.HasPrefix(name, "ziti-") {
			return false
		}
	}
	return r.mode == Standard
}

// chartPod holds the parts of a word that chartPodPattern matches.
type chartPod struct{ prefix, program, infix, hashes, rest string }

func parseChartPod(word string) (chartPod, bool) {
	if len(word) < len("ziti-router-bcdfgh-bcdfg") || len(word) > maxLabelBytes || !strings.Contains(word, "ziti-") {
		return chartPod{}, false
	}
	m := chartPodPattern.get().FindStringSubmatch(word)
	if m == nil {
		return chartPod{}, false
	}
	return chartPod{m[1], m[2], m[3], m[4], m[5]}, true
}

// podSuffix returns what follows the alias of name if that is the pod of a controller or router, and otherwise "".
func podSuffix(name string) string {
	if pod, ok := parseChartPod(name); ok && pod.rest == "" {
		return "-" + pod.program + pod.hashes
	}
	return ""
}

// deploymentSuffix returns what follows the alias of name if rest, the text after it, makes it the deployment of such a
// pod. Otherwise it returns "".
func deploymentSuffix(name, rest string) string {
	if !strings.HasPrefix(rest, "-") {
		return ""
	}
	hashes := podHashesPattern.get().FindString(rest[:min(len(rest), maxLabelBytes)])
	if hashes == "" {
		return ""
	}
	return strings.TrimSuffix(podSuffix(name+hashes), hashes)
}

// keptPodLength returns how much of rest, the text after the alias of name, is a suffix that repeats a part of name.
func keptPodLength(name, rest string) int {
	if suffix := podSuffix(name); suffix != "" && strings.HasPrefix(rest, suffix) {
		return len(suffix)
	}

	word := rest[:len(rest)-len(strings.TrimLeft(rest, "abcdefghijklmnopqrstuvwxyz0123456789-"))]
	pod, ok := parseChartPod(strings.TrimPrefix(word, "-"))
	if ok && pod.prefix == "" && deploymentSuffix(name, pod.hashes) == "-"+pod.program {
		return len("-" + pod.program)
	}
	return 0
}

// isPublicPod reports whether word names such a pod, or a file of it, and has nothing private left.
func (r *Redactor) isPublicPod(word string) bool {
	pod, ok := parseChartPod(word)
	if !ok || !r.keepsPodNames || !r.isCommonCompound(pod.rest) {
		return false
	}
	if pod.prefix == "" && pod.infix == "" {
		return r.aliases.find(pod.program+pod.hashes) == nil // an earlier map may have an alias for it
	}
	isPublic := func(part string) bool { return part == "" || r.isAlias(part) }
	return isPublic(pod.prefix) && isPublic(pod.infix)
}

// isInPublicPod reports whether s[from:to] starts with the program in a word for which isPublicPod holds.
func (r *Redactor) isInPublicPod(s string, from, to int) bool {
	if !strings.HasPrefix(s[from:], "ziti-") {
		return false
	}

	start, end := from, to
	for start > 0 && from-start < maxLabelBytes && isHostByte(s[start-1]) {
		start--
	}
	for end < len(s) && end-to < maxLabelBytes && isHostByte(s[end]) && s[end] != '.' && s[end] != '_' {
		end++
	}
	return r.isPublicPod(s[start:end])
}

// isPrivatePod reports whether name starts with that of a pod whose workload has a word that is not in the
// dictionary, such as the name of a Helm release.
func (r *Redactor) isPrivatePod(name string) bool {
	m := workloadPodPattern.get().FindStringSubmatch(name)
	return m != nil && !r.isCommonText(m[1]+m[2])
}

// declarePod declares the pod with which name starts. It is replaced before anything else, which could take a host from
// within it and leave the rest.
func (r *Redactor) declarePod(name string) {
	pod := workloadPodPattern.get().FindString(name)
	if class := r.classAtLevel(Pod); !r.isExempt(class, pod) {
		r.Declare(class, pod)
		r.compoundIndex.add(pod)
	}
}
