package rules

import (
	"testing"

	"zlog/internal/data/event"
)

// Output from packages, systemd and shells matches if the message stands alone. A note that quotes the same words does
// not.
func TestMatch_LooseText(t *testing.T) {
	set := loadPack(t)
	for text, want := range map[string]string{
		"WARN: failed to chown /srv/ziti to ziti-controller:ziti-controller":                                                                 "package-data-owner-not-changed",
		"ziti-router.service: Failed to determine user credentials: No such process":                                                         "package-service-user-missing",
		"IP (len 10240) is longer than pbuf (len 40), IP packet dropped.":                                                                    "tunneler-packets-with-wrong-length",
		`"cannot load: address [tcp:db.shop.ziti:5432] is not intercepted by any ziti context"`:                                              "go-address-without-service",
		"Error: Post \"…/authenticate?method=password\": tls: failed to\nverify certificate: x509: certificate signed by\nunknown authority": "cli-login-old-authority-saved",
		"We wonder whether this address is not intercepted by any ziti context that we know of":                                              "",
		"[ERROR]: unable to create share (unable to load environment; did you 'zrok enable'?)":                                               "zrok-not-enabled",
		"ERROR   failed to enroll: Post \"https://x/enroll\": EOF":                                                                           "client-enrolment-trouble",
		"permission denied": "",
	} {
		got := ""
		for _, m := range set.Match(&event.Event{Text: text, Msg: text, Loose: true}) {
			if set.Signature(m.Signature).Bug == nil {
				got = m.Signature
			}
		}
		if got != want {
			t.Errorf("%q matched %q, want %q", text, got, want)
		}
	}
}
