package redact

import "strings"

// These are the same in every installation, and show how a name was resolved. Mode Standard keeps them.
const (
	clusterSuffix  = ".svc.cluster.local"
	dockerResolver = "127.0.0.11"
)

// mayKeepPlatformNames reports whether the mode keeps them, and no configured name or pattern could be meant for them.
func (r *Redactor) mayKeepPlatformNames() bool {
	for name := range r.listedNames {
		if strings.Contains(clusterSuffix, name) || strings.Contains(dockerResolver, name) {
			return false
		}
	}
	return r.mode == Standard && !r.hasUserPatterns
}

// keptSuffix returns what follows the alias of v, as in host-1.svc.cluster.local. The alias stands for the whole name.
func (r *Redactor) keptSuffix(v *aliasEntry) string {
	switch {
	case r.keepsPlatformNames && v.class == Host && strings.HasSuffix(v.text, clusterSuffix):
		return clusterSuffix
	case r.keepsPodNames && v.class != Secret:
		return podSuffix(v.text)
	}
	return ""
}

// isKeptResolver reports whether address is Docker's resolver, and may stay. A map may have an alias for it.
func (r *Redactor) isKeptResolver(address string) bool {
	return address == dockerResolver && r.keepsPlatformNames && r.aliases.find(address) == nil
}
