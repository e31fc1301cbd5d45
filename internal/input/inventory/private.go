package inventory

import "net/netip"

// IsPrivate reports whether a host is a private IP address, as RFC 1918 and RFC 4193 define it.
func IsPrivate(host string) bool {
	ip, err := netip.ParseAddr(host)
	return err == nil && ip.IsPrivate()
}
