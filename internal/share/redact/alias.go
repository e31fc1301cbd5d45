package redact

import (
	"net/netip"
	"strings"
)

// Declare registers a value whose class is known, so that it is replaced everywhere with an alias of that class. Call
// it before learning, which would have to guess the class.
func (r *Redactor) Declare(c Class, value string) {
	if !r.isExempt(c, value) {
		r.addKnownValue(c, value)
	}
}

// Alias returns the replacement for a value whose class is known, such as a SAN from a certificate. It is the same
// alias that the value has in the logs, and texts that are redacted afterward use it too.
func (r *Redactor) Alias(c Class, value string) string {
	if r.mode == Off || value == "" {
		return value
	}

	r.finishLearning()
	_, err := netip.ParseAddr(value)
	switch {
	case c == Node:
		return r.redactNodeName(value)
	case c == Host && err == nil, c.minMode() > r.mode:
		return r.RedactText(value)
	case c == Host:
		return r.redactHost(value)
	}
	return r.replaceValue(c, value)
}

// AliasOfHost returns the alias with which the output has replaced the host of an address, or "" if there is none. It
// never returns a part of the address.
func (r *Redactor) AliasOfHost(address string) string {
	if scheme, rest, ok := strings.Cut(address, ":"); ok && isScheme(scheme) {
		address = strings.TrimPrefix(rest, "//")
	}
	if host, port, ok := strings.CutLast(address, ":"); ok && isPortNumber(port) {
		address = strings.Trim(host, "[]")
	}
	if v := r.aliases.find(address); v != nil && v.written && v.class != Secret {
		return v.alias
	}
	return ""
}
