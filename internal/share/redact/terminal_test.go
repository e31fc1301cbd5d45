package redact

import (
	"strings"
	"testing"
)

func TestTerminal_NamesAreReplacedBehindAnyPrefix(t *testing.T) {
	for _, c := range [][2]string{
		{"$ ziti edge login localhost:1280 -u operator -y", "operator"},
		{`$ ziti edge list identities 'name contains "backup"'`, "backup"},
		{`$ ziti edge list terminators 'service.name="quokka"'`, "quokka"},
		{"+ ziti edge create identity quokka -a '#quokkas'", "quokka"},
		{`PS C:\> ziti.exe fabric delete router quokka`, "quokka"},
		{"│ Hs7Kd2Lq9W │ quokka.numbat │ Default │", "quokka"},
		{"| Hs7Kd2Lq9W | quokka | Default |", "quokka"},
		{"ERROR: quokka (2) -> quokkadb (1) Common Routers: (0/1) Dial: Y Bind: N", "quokka"},
		{"ERROR: quokka ", "quokka"},
		{`    "name": "quokka",`, "quokka"},
		{`    "address": "db.internal",`, "db.internal"},
		{`        "quokka.ziti",`, "quokka"},
	} {
		for _, prefix := range []string{"", "Mar 03 10:00:00 box bash[7]: ", "init-1  | ", "2026-03-03T10:00:00.1234567Z "} {
			if got := learnAndRedact(t, Standard, prefix+c[0]); strings.Contains(got, c[1]) {
				t.Errorf("%s remains in %s", c[1], got)
			}
		}
	}
}

func TestTerminal_CommandWordsStay(t *testing.T) {
	for _, line := range []string{
		"$ ziti edge policy-advisor identities -q | grep ERROR",
		"$ ziti edge list service-edge-router-policies 'limit none' -j | jq .data",
		"$ ziti edge list ers; ziti edge ls serps; ziti edge list erps; ziti edge list sps",
		"$ ziti agent cluster transfer-leadership --timeout 30s",
		"$ ziti edge quickstart; ziti fabric inspect stackdump; ziti pki create intermediate",
	} {
		if got := learnAndRedact(t, Standard, line); got != line {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
}
