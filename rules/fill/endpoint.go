package fill

import (
	"cmp"
	"strings"

	"zlog/internal/base/textutil"
)

var hostAndPort = textutil.LazyRegexp(`^(?:[a-z]+:)??(\[.*\]|[^:]+):(\d+)$`) // tls:host:6262, host:6262, [::1]:6262

// urlAuthority matches the scheme, the host and the port of a URL without credentials.
var urlAuthority = textutil.LazyRegexp(`^([a-z]+)://(\[[^\]]+\]|[^:/@]+)(?::(\d+))?(?:/|$)`)

// SplitEndpoint returns the host and the port of a URL or of an address such as tls:host:6262, or "" for both.
func SplitEndpoint(endpoint string) (host, port string) {
	if m := urlAuthority().FindStringSubmatch(endpoint); m != nil {
		return strings.Trim(m[2], "[]"), cmp.Or(m[3], map[string]string{"http": "80", "https": "443"}[m[1]])
	}
	if m := hostAndPort().FindStringSubmatch(endpoint); m != nil {
		return strings.Trim(m[1], "[]"), m[2]
	}
	return "", ""
}
