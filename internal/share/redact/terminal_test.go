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
		"$ sudo journalctl -xeu ziti-router --no-pager | tail -n 50",
		"$ openssl s_client -connect localhost:1280 -showcerts | openssl x509 -noout -dates",
		"$ kubectl get pods -o wide -n $NS; docker compose ps",
		"$ ziti edge quickstart; ziti fabric inspect stackdump; ziti pki create intermediate",
	} {
		if got := learnAndRedact(t, Standard, line); got != line {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
}

func TestTerminal_ArgumentsOfAnyProgramArePrivate(t *testing.T) {
	for _, c := range [][2]string{
		{"$ vaultctl unlock quokka", "quokka"},
		{"$ vaultctl unlock Admin2026!", "2026"},
		{"ops@box:~$ vaultctl unlock quokka", "quokka"},
		{"[ops@box.acme.com ~]# vaultctl unlock quokka", "quokka"},
		{"$ vaultctl -kquokka", "quokka"},
		{"ops@box:~$ kubectl -n quokka get pods", "quokka"},
		{"helm install router openziti/ziti-router \\\n  --set site=quokka", "quokka"},
		{"+ redis-cli -a gNwdkHk7sTCv3E", "gNwdk"},
		{"# docker exec quokka ls", "quokka"},
		{`C:\> net use x quokka`, "quokka"},
		{"$ ziti edge create identity \\\n  quokka -a all", "quokka"},
		{"$ ziti edge login localhost \\\n  -u operator", "operator"},
	} {
		for _, prefix := range []string{"", "Mar 03 10:00:00 box bash[7]: ", "init-1  | "} {
			text := prefix + strings.ReplaceAll(c[0], "\n", "\n"+prefix)
			if got := learnAndRedact(t, Standard, text); strings.Contains(got, c[1]) {
				t.Errorf("%s remains in %s", c[1], got)
			}
		}
	}
}
