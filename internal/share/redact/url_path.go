package redact

import (
	"net/url"
	"strings"
)

// appendURLPath appends the redacted path and query of a URL, whose parts may be percent-encoded:
//
//	/edge/management/v1/identities?filter=name%3D%22Anna+Lindqvist%22&limit=5
func (r *Redactor) appendURLPath(dst []byte, s string) []byte {
	for s != "" {
		end := strings.IndexAny(s, "/?&#;=")
		if end < 0 {
			return r.appendURLPart(dst, s)
		}
		dst = r.appendURLPart(dst, s[:end])
		dst = append(dst, s[end])
		s = s[end+1:]
	}
	return dst
}

// appendURLPart appends a redacted path segment, parameter name or parameter value.
func (r *Redactor) appendURLPart(dst []byte, part string) []byte {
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
	case isGeneratedID(plain) || r.aliases.find(plain) != nil:
		out = string(r.appendPrivate(nil, ID, plain, maxDepth))
	default:
		out = r.redactUnknownWords(r.redactUntilStable(plain, 1))
	}

	if out == plain {
		return append(dst, part...)
	}
	return append(dst, url.QueryEscape(out)...)
}
