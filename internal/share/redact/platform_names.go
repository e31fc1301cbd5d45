package redact

import "strings"

// These are the same in every installation, and show how a name was resolved. Mode Standard keeps them.
var genericSuffixes = strings.Fields(`.svc.cluster.local .pod.cluster.local .cluster.local .svc .local .internal
	.localdomain .localhost .lan .home .home.arpa .corp .intranet .private .consul .ziti`) // the first match counts

const dockerResolver = "127.0.0.11"

// genericSuffix returns the one of genericSuffixes in which name ends, in any letter case, or "".
func genericSuffix(name string) string {
	for _, suffix := range genericSuffixes {
		if len(name) > len(suffix) && strings.EqualFold(name[len(name)-len(suffix):], suffix) {
			return suffix
		}
	}
	return ""
}

// mayKeepPlatformNames reports whether the mode keeps them, and no configured pattern could be meant for them.
func (r *Redactor) mayKeepPlatformNames() bool {
	return r.mode == Standard && !r.hasUserPatterns
}

// keptSuffix returns what follows the alias of v, as in host-1.svc.cluster.local. The alias stands for the whole name.
func (r *Redactor) keptSuffix(v *aliasEntry) string {
	if r.keepsPlatformNames && v.class == Host {
		if suffix := genericSuffix(v.text); suffix != "" && !r.hasPrivateLabel(suffix) {
			return suffix
		}
	}
	if r.keepsPodNames && v.class != Secret {
		return podSuffix(v.text)
	}
	return ""
}

// hasPrivateLabel reports whether a configuration lists a part of suffix, or the logs have it as a name, as they do
// "corp" in CORP\anna.
func (r *Redactor) hasPrivateLabel(suffix string) bool {
	v := r.aliases.find(lastLabel(suffix))
	isKnownValue := v != nil && v.searchable && !v.matchCase
	return isKnownValue || r.isListedIn(suffix)
}

// isListedIn reports whether s, which is in lowercase, contains a name that a configuration lists.
func (r *Redactor) isListedIn(s string) bool {
	for name := range r.listedNames {
		if strings.Contains(s, name) {
			return true
		}
	}
	return false
}

// isKeptResolver reports whether address is Docker's resolver, and may stay. A map may have an alias for it.
func (r *Redactor) isKeptResolver(address string) bool {
	return address == dockerResolver && r.keepsPlatformNames && r.aliases.find(address) == nil && !r.isListedIn(address)
}
