package redact

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// errorTexts are the usual errors of Go's standard library and of the C SDK. HOST stands for a host without a port,
// ADDR for one with a port, and ERR for one of errorCauses. All other words are common, so no unknown word can cause
// the whole text to be replaced.
var errorTexts = []string{
	`Get "https://ADDR/keys": ERR`,
	`Post "http://ADDR/events": ERR`,
	`Head "https://ADDR": ERR`,
	`Put "https://localhost/edge/client/v1/services?address=HOST": ERR`,
	`parse "https://ADDR/%zz": invalid URL escape "%zz"`,
	`https://ADDR/status`,
	`wss://ADDR/ws`,
	`tls:ADDR`,
	`ADDR`,
	`dial tcp ADDR: ERR`,
	`read tcp 127.0.0.1:41022->ADDR: ERR`,
	`write udp ADDR->127.0.0.1:53: ERR`,
	`listen tcp ADDR: bind: address already in use`,
	`proxyconnect tcp: dial tcp ADDR: ERR`,
	`dial tcp: lookup HOST: no such host`,
	`lookup HOST on 127.0.0.1:53: server misbehaving`,
	`address HOST: missing port in address`,
	`http: TLS handshake error from ADDR: ERR`,
	`x509: certificate is valid for localhost, not HOST`,
	`x509: cannot validate certificate for HOST because it doesn't contain any IP SANs`,
	`open /etc/ziti/HOST.cert: no such file or directory`,
	`file HOST.chain.pem missing`,
	`failed to connect to HOST/ERR`,
	`ctrl[https://ADDR] request failed: -3008(unknown node or service)`,
	`ctrl[ADDR] request[/version] failed: -110(connection timed out)`,
	`ch[0] failed to connect to ER[tls://ADDR] [-111/connection refused]`,
	`failed to resolve HOST: unknown node or service`,
	`failed to get controller(https://ADDR) version: ERR`,
	`connect to tcp:ADDR failed: ERR`,
}

var errorCauses = []string{"EOF", "context deadline exceeded", "i/o timeout", "connect: connection refused"}

// carriers are the places in which a log can hold a text. KEY stands for one of carrierKeys.
var carriers = []func(text string) string{
	func(s string) string { return `{"level":"error","msg":` + toJSON(s) + `}` },
	func(s string) string { return `{"KEY":` + toJSON(s) + `,"level":"error","msg":"request failed"}` },
	func(s string) string { return `{"KEY":[` + toJSON(s) + `],"level":"error","msg":"request failed"}` },
	func(s string) string { return `{"KEY":` + toJSON(s) + `}` },
	func(s string) string {
		return fmt.Sprintf(`time="2026-01-05T10:00:00Z" level=error msg="failed" KEY=%q`, s)
	},
	func(s string) string {
		return `[  12.031]   ERROR ziti/router/env.Run: {KEY=[` + s + `]} request failed`
	},
	func(s string) string { return `[  12.031]   ERROR ziti/router/env.Run: ` + s },
	func(s string) string {
		return `(77)[        1.500]   ERROR ziti-sdk:ziti_ctrl.c:522 ctrl_body_cb() ` + s
	},
	func(s string) string { return `2026-01-05T10:00:00+0000 localhost app[9]: ` + s },
}

// carrierKeys has a field of each kind, including those that should hold nothing private.
var carrierKeys = strings.Fields(`error error error url address host path file caller type version name id service router
	nodeId value state`)

func pick[T any](rng *rand.Rand, from ...T) T { return from[rng.IntN(len(from))] }

// randomHost returns an IP address or a DNS name, which is often made of common words.
func randomHost(rng *rand.Rand) string {
	label := func() string { return pick(rng, "login", "api", "edge-router", "data", "db01", "quokka") }
	switch rng.IntN(4) {
	case 0:
		return fmt.Sprintf("%d.%d.%d.%d", pick(rng, 10, 172, 203), rng.IntN(256), rng.IntN(256), 1+rng.IntN(254))
	case 1:
		return fmt.Sprintf("%s:%x::%x", pick(rng, "2001:db8", "fd00", "2600"), 1+rng.IntN(0x999), 1+rng.IntN(9))
	}
	return label() + "." + label() + "." + pick(rng, "example.com", "com", "net", "io", "internal", "local", "svc")
}

// checkComposed redacts count lines from compose, each on its own so that none learns from another.
func checkComposed(t *testing.T, count int, modes []Mode, compose func(*rand.Rand) (text, private string)) {
	t.Helper()
	rng, statements, leaks := rand.New(rand.NewPCG(1, 2)), mustLoadStatements(t), 0
	for _, mode := range modes {
		r, err := New(mode, statements)
		if err != nil {
			t.Fatal(err)
		}
		for range count {
			text, private := compose(rng)
			key := pick(rng, carrierKeys...)
			line := strings.Replace(pick(rng, carriers...)(text), "KEY", key, 1)
			r.aliases, r.knownIndex, r.secretIndex = newAliasTable(), valueIndex{}, valueIndex{}
			r.RewoundStream("a.log").Learn([]byte(line))
			if out := string(r.RewoundStream("a.log").Line([]byte(line))); findLeak(out, private) != "" {
				t.Errorf("level %s keeps %s:\n%s\n%s", mode, private, line, out)
				if leaks++; leaks == 40 {
					t.FailNow()
				}
			}
		}
	}
}

func TestRedact_AddressesInComposedErrors(t *testing.T) {
	checkComposed(t, testscope.Choose(300, 3000), []Mode{Standard, Strict}, func(rng *rand.Rand) (string, string) {
		text, host := pick(rng, errorTexts...), randomHost(rng)
		address := host + ":8443"
		if strings.Contains(host, ":") {
			address = "[" + host + "]:8443"
		}
		return strings.NewReplacer("HOST", host, "ADDR", address, "ERR", pick(rng, errorCauses...)).Replace(text), host
	})
}

func TestRedact_SecretsInComposedErrors(t *testing.T) {
	checkComposed(t, testscope.Choose(300, 1500), []Mode{Secrets, Standard, Strict}, func(rng *rand.Rand) (string, string) {
		secret := fmt.Sprintf("%s%dXQ%d", pick(rng, "Kavemu", "default", "router"), 1e5+rng.IntN(9e5), 1e3+rng.IntN(9e3))
		label := pick(rng, "password", "passwd", "passphrase", "secret", "token")
		if rng.IntN(4) == 0 {
			return fmt.Sprintf(pick(rng,
				`Get "https://localhost/keys?%s=%s": EOF`,
				`Post "https://admin%.0s:%s@localhost/events": context deadline exceeded`,
				`ctrl[localhost] request[/enroll?%s=%s] failed: -110(connection timed out)`,
			), label, secret), secret
		}
		quote := pick(rng, "", "", `"`, "'", `\"`, "&quot;", "&#34;", "&#39;")
		separator := pick(rng, " ", "\t", "   ", "=", ":", ": ", ":\t", " = ", "\t=\t", ":      ")
		if strings.Contains(separator, ":") && rng.IntN(2) == 0 {
			label = quote + label + quote
		}
		return "request failed with " + label + separator + quote + secret + quote + pick(rng, "", ": EOF", " again"), secret
	})
}
