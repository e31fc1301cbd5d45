// Package dialreason names the reasons why a dial fails. A signature states one as the second word of its capture
// "why", and the diagnoses in pack/dial select dials by reason.
package dialreason

// The built-in reasons. A rule file may add others.
const (
	BadStrategy      = "bad-strategy"
	HostBarred       = "host-barred"
	HostLeft         = "host-left"
	HostLostRouter   = "host-lost-router"
	HostMayNot       = "host-may-not"
	HostNotLoggedIn  = "host-not-logged-in"
	HostRefused      = "host-refused"
	HostSilent       = "host-silent"
	HostStopped      = "host-stopped"
	InternalError    = "internal-error"
	KeyUnknown       = "key-unknown"
	LinkForgotten    = "link-forgotten"
	LinkGone         = "link-gone"
	MFA              = "mfa"
	Misconfigured    = "misconfigured"
	NameUnknown      = "name-unknown"
	NoAnswer         = "no-answer"
	NoController     = "no-controller"
	NoEncryption     = "no-encryption"
	NoHostConfig     = "no-host-config"
	NoInstance       = "no-instance"
	NoPath           = "no-path"
	NoPolicy         = "no-policy"
	NoResources      = "no-resources"
	NoRouter         = "no-router"
	NoSession        = "no-session"
	NoTunneling      = "no-tunneling"
	NobodyHosts      = "nobody-hosts"
	NotAllowed       = "not-allowed"
	NotCaught        = "not-caught"
	NotLoggedIn      = "not-logged-in"
	NotOffered       = "not-offered"
	NotPermitted     = "not-permitted"
	Overlaps         = "overlaps"
	Posture          = "posture"
	Refused          = "refused"
	RouteError       = "route-error"
	RouteTimeout     = "route-timeout"
	RouterGone       = "router-gone"
	RouterNotAllowed = "router-not-allowed"
	RouterStopped    = "router-stopped"
	RoutersSilent    = "routers-silent"
	ServiceUnknown   = "service-unknown"
	StaleSession     = "stale-session"
	Unanswered       = "unanswered"
	Unknown          = "unknown"
	Unreachable      = "unreachable"
)

// All lists the built-in reasons.
var All = []string{
	BadStrategy, HostBarred, HostLeft, HostLostRouter, HostMayNot, HostNotLoggedIn, HostRefused, HostSilent,
	HostStopped, InternalError, KeyUnknown, LinkForgotten, LinkGone, MFA, Misconfigured, NameUnknown, NoAnswer,
	NoController, NoEncryption, NoHostConfig, NoInstance, NoPath, NoPolicy, NoResources, NoRouter, NoSession,
	NoTunneling, NobodyHosts, NotAllowed, NotCaught, NotLoggedIn, NotOffered, NotPermitted, Overlaps, Posture,
	Refused, RouteError, RouteTimeout, RouterGone, RouterNotAllowed, RouterStopped, RoutersSilent, ServiceUnknown,
	StaleSession, Unanswered, Unknown, Unreachable,
}
