package redact

import (
	"net/url"
	"strings"
)

// appendURLPath appends the redacted path and query of a URL, whose parts may be percent-encoded:
//
//	/edge/management/v1/identities?filter=name%3D%22Anna+Lindqvist%22&limit=5
func (r *Redactor) appendURLPath(dst []byte, s string) []byte {
	for from := 0; from < len(s); {
		n := strings.IndexAny(s[from:], "/?&#;=")
		if n < 0 {
			return r.appendURLPart(dst, s[:from], s[from:])
		}
		dst = r.appendURLPart(dst, s[:from], s[from:from+n])
		dst = append(dst, s[from+n])
		from += n + 1
	}
	return dst
}

// isIDInPath reports whether part, which follows before in a path or a query, is a generated ID: it has an ID's label,
// or follows a collection of OpenZiti's API. Any other random part may be a secret, as that of a webhook is.
func (r *Redactor) isIDInPath(before, part string) bool {
	if !isGeneratedID(part) {
		return false
	}
	isEntity := hasAnySuffix(before, "s/") && apiPathPattern.get().MatchString(before) ||
		before == "/services/" // the C SDK logs a path without the API's root
	return isEntity || r.isKeptID(before, part)
}

// appendURLPart appends a redacted path segment, parameter name or parameter value, which follows before.
func (r *Redactor) appendURLPart(dst []byte, before, part string) []byte {
	plain := part
	for range 3 { // a redirect URI within a redirect URI is encoded twice
		if decoded, err := url.QueryUnescape(plain); err == nil {
			plain = decoded
		}
	}

	out := ""
	switch {
	case isScalar(plain) || r.isAlias(plain):
		return append(dst, part...)
	case r.aliases.find(plain) == nil && r.isStateOrType(plain):
		out = r.searchCommonText(plain)
	case r.isIDInPath(before, plain) || r.aliases.find(plain) != nil:
		out = string(r.appendPrivate(nil, ID, plain, maxDepth))
	default:
		out = r.redactUnknownWords(r.redactUntilStable(plain, 1))
	}

	if out == plain {
		return append(dst, part...)
	}
	return append(dst, url.QueryEscape(out)...)
}
