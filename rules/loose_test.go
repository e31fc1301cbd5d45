package rules

import (
	"strings"
	"testing"
	"unicode/utf8"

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

		"Out of memory: Killed process 71 (ziti-edge-tunne) total-vm:7899700kB":                  "host-out-of-memory",
		"Memory cgroup out of memory: Killed process 71 (ziti-router) total-vm:7899700kB":        "host-out-of-memory",
		"Out of memory: Killed process 71 (postgres) total-vm:7899700kB":                         "",
		`AVC avc:  denied  { read } for  pid=71 comm="ziti-edge-tunne" name="id.json"`:           "security-module-denied-selinux",
		`AVC apparmor="DENIED" operation="open" profile="p" pid=71 comm="ziti-router" fsuid=999`: "security-module-denied-apparmor",
		"E: Unable to locate package openziti-router":                                            "package-not-found",
		"WARN: replacing deprecated var NF_REG_NAME with ZITI_IDENTITY_BASENAME":                 "container-old-variable-names",
		`unknown command "lst" for "ziti edge"`:                                                  "cli-command-unknown",
		"Failed to start Ziti Edge Tunnel.":                                                      "service-not-running",
		"Failed to start OpenZiti Controller.":                                                   "service-not-running",
		"Failed to start ziti-router.service - OpenZiti Router.":                                 "service-not-running",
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

// Any text may end inside a word, so each must still stand alone when its last word goes on.
func TestStandsAlone_EveryTextMayEndInsideAWord(t *testing.T) {
	set, checked := loadPack(t), 0
	for _, ref := range set.messages().all {
		p := ref.compile(set)
		line := strings.Join(p.parts, "7")
		if last, _ := utf8.DecodeLastRuneInString(line); !isWordRune(last) || !p.standsAlone(line) {
			continue
		}
		if checked++; !p.standsAlone(line + "s-edge_2) and more") {
			t.Errorf("%s: %q matches only a whole word", set.Signatures[ref.signature].ID, ref.text.Text)
		}
	}
	if checked < 2000 {
		t.Errorf("only %d texts were checked", checked)
	}
}
