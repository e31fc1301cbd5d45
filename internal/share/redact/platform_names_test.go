package redact

import (
	"strings"
	"testing"
)

func TestPlatformNames(t *testing.T) {
	const host = "billing.zorvia.svc.cluster.local"
	for _, c := range []struct {
		name, host, config, want string
		mode                     Mode
		aliases                  []Entry
	}{
		{name: "standard", mode: Standard, host: host, want: "host-1.svc.cluster.local on 127.0.0.11:53"},
		{name: "strict", mode: Strict, host: host, want: "host-1 on net-1.ip-1:53"},
		{name: "own cluster domain", mode: Standard, host: "billing.svc.zorvia.local", want: "host-1.local on"},
		{name: "private domain", mode: Standard, host: "billing.zorvia.internal", want: "host-1.internal on"},
		{name: "capitals", mode: Standard, host: "BILLING.ZORVIA.LAN", want: "host-1.lan on"},
		{name: "service", mode: Standard, host: "billing.zorvia.svc", want: "host-1.svc on"},
		{name: "public domain", mode: Standard, host: "billing.internal.zorvia.com", want: "host-1 on"},
		{name: "private domain at strict", mode: Strict, host: "billing.zorvia.internal", want: "host-1 on"},
		{name: "listed suffix", mode: Standard, host: "billing.zorvia.corp", config: "names: [corp]", want: "host-1 on"},
		{name: "map of a build that kept no suffix", mode: Standard, host: "billing.zorvia.internal",
			want: "host-7.internal on", aliases: []Entry{{"host-7", Host, "billing.zorvia.internal"}}},
		{name: "search domain", mode: Standard, host: host + ".zorvia.com", want: "host-1 on"},
		{name: "alias in a name", mode: Standard, host: "host-4.zorvia.svc.cluster.local", want: "host-1.svc"},
		{name: "listed domain", mode: Standard, host: host, config: "names: [cluster.local]", want: "-1 on"},
		{name: "listed host", mode: Standard, host: host, config: "names: [" + host + "]", want: "name-1 on"},
		{name: "listed namespace", mode: Standard, host: host, config: "names: [zorvia]", want: ".local on"},
		{name: "pattern", mode: Standard, host: host, config: `patterns: [{class: host, regex: '\S+\.local'}]`, want: "host-1 on"},
		{name: "pattern for the resolver", mode: Standard, host: host,
			config: `patterns: [{class: name, regex: '127\.0\.0\.11'}]`, want: "on net-1.ip-1:53"},
		{name: "listed resolver", mode: Standard, host: host, config: "names: [127.0.0.11]", want: "on name-1:53"},
		{name: "existing map", mode: Standard, host: host, want: "host-7.svc.cluster.local on net-2.ip-3:53",
			aliases: []Entry{{"host-7", Host, host}, {"net-2.ip-3", IP, dockerResolver}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			config, err := Load("own.yaml", []byte("version: 1\n"+c.config))
			if err != nil {
				t.Fatal(err)
			}
			r, err := New(c.mode, mustLoadStatements(t), config)
			if err != nil {
				t.Fatal(err)
			}
			if err := r.LoadMap(c.aliases); err != nil {
				t.Fatal(err)
			}

			line := `{"error":"dial tcp: lookup ` + c.host + ` on 127.0.0.11:53: no such host","level":"error","msg":"failed"}`
			r.RedactText(line) // a value that is already known takes another path
			got := r.RedactText(line)
			if !strings.Contains(got, c.want) || strings.Contains(strings.ToLower(got), "zorvia") || strings.Contains(got, "billing") {
				t.Errorf("got %s, want %q and no names", got, c.want)
			}
			if again := r.RedactText(got); again != got {
				t.Errorf("a second redaction gives %s", again)
			}
			if restored := Restore(got, r.Map()).Text; restored != line {
				t.Errorf("it is restored to %s", restored)
			}
		})
	}
}
