package redact

import (
	"strings"
	"testing"
)

func TestRestore(t *testing.T) {
	entries := []Entry{
		{"service-3", Service, "ZUa5ACoOF"},
		{"service-3", Service, "wiki"},
		{"service-31", Service, "crm"},
		{"router-1", Router, "to service-3"},
		{"net-1.ip-2", IP, "10.0.0.7"},
		{"path-1", Path, "/etc/ziti"},
		{"secret-1", Secret, "hunter22"},
		{"customer-1", "customer", "123456"},
	}
	for _, c := range []struct{ text, want, unknown string }{
		{"Service-3 fails, unlike service-31.", "wiki fails, unlike crm.", ""},
		{"`service-3`, _service-3_, service-3's, service-3.log", "`wiki`, _wiki_, wiki's, wiki.log", ""},
		{"router-1->service-31\r\n", "to service-3->crm\r\n", ""},
		{"tls:net-1.ip-2:443 net-1.ip-22", "tls:10.0.0.7:443 net-1.ip-22", "net-1.ip-22"},
		{"ls /path-1 path-1", "ls /etc/ziti /etc/ziti", ""},
		{"edge-router-1 microservice-3 service-3b utf-8", "edge-router-1 microservice-3 service-3b utf-8", ""},
		{"secret-1 of customer-1", "secret-1 of 123456", ""},
		{"service-4, Service-4, host-1", "service-4, Service-4, host-1", "host-1 service-4"},
	} {
		if got := Restore(c.text, entries); got.Text != c.want || strings.Join(got.Unknown, " ") != c.unknown {
			t.Errorf("%q: got %q and %q, want %q and %q", c.text, got.Text, got.Unknown, c.want, c.unknown)
		}
	}
}

func TestRestore_KeepsIPv6Zone(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{
		"no route to [fe80::1ff:fe23:4567:890a%enp3s0]:443 or fe80::1ff:fe23:4567:890a%12",
		`{"level":"info","msg":"started","remote":"[fe80::1ff:fe23:4567:890a%wlan0]:443"}`,
	} {
		redacted := r.RedactText(line)
		if again := r.RedactText(redacted); again != redacted {
			t.Errorf("%s became %s", redacted, again)
		}
		if got := Restore(redacted, r.Map()).Text; got != line || redacted == line {
			t.Errorf("%s was restored as %s", redacted, got)
		}
	}
}
