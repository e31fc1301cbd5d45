package redact

import (
	"strings"
	"testing"
)

// A journal also contains other programs' lines. Their names are replaced, but prose and system terms stay readable.
func TestRedact_NamesInOtherProgramsLines(t *testing.T) {
	for _, c := range []struct{ line, want string }{
		{"Nov 22 19:32:09 kiosk-7 app[77]: User Lucia Perez logged in from Madrid office", "Nov 22 19:32:09 host-1 app[77]: User word-1 word-2 logged in from word-3 word-4"},
		{"Nov 22 19:32:09 kiosk-7 haproxy[77]: backend ziti_ctrl/hera-2 is DOWN, reason: Layer4 timeout", "Nov 22 19:32:09 host-1 haproxy[77]: backend ziti_ctrl/word-1 is DOWN, reason: Layer4 timeout"},
		{`{"severity":"INFO","message":"ticket opened","customer":"Kappa Bank","city":"Łódź"}`, `{"severity":"INFO","message":"word-1 opened","customer":"word-2 word-3","word-4":"word-5"}`},
		{"Nov 22 19:32:09 kiosk-7 systemd[1]: Stopping OpenZiti Controller...", "Nov 22 19:32:09 host-1 systemd[1]: Stopping OpenZiti Controller..."},
		{`{"level":"info","linkKey":"default-\u003etls:lyon-nord-\u003edefault","msg":"link already known","routerId":"lyon-nord"}`, `{"level":"info","linkKey":"default-\u003etls:name-1-\u003edefault","msg":"link already known","routerId":"name-1"}`},
		{"SYSLOG_IDENTIFIER=ziti", "SYSLOG_IDENTIFIER=ziti"},
	} {
		if got := strings.Join(redactLines(t, Standard, []string{c.line}), "\n"); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

// OpenZiti also writes names outside of log records, such as in events, panics and CLI errors.
func TestRedact_NamesOutsideRecords(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	s := r.RewoundStream("ctrl1.log")
	for _, c := range []struct{ line, name string }{
		{`{"namespace":"authentication","event_type":"fail","method":"updb","reason":"invalid password for y.haddad2"}`, "haddad2"},
		{`{"namespace":"router","event_type":"router-online","router_id":"aaa","router_online":true}`, `"aaa"`},
		{`Error: unable to load config: open /srv/kiel-hafen.yml: no such file or directory`, "hafen"},
		{`panic: no identity okonkwo`, "okonkwo"},
		{`(411)[2026-10-02T08:48:07.048Z]   ERROR ziti-sdk:ziti.c:148 ziti_x() received cmd <{"Command":"AddIdentity","Data":{"IdentityFilename":"olufemi2"}}>`, "olufemi2"},
		{`{"level":"info","msg":"interfaces reported","addresses":["10.88.40.2/24","fd00::7:1/64"]}`, "10.88.40"},
		{`upstream dns server 10.88.0.53 is used`, "10.88.0"},
		{`okonkwo`, "okonkwo"}, // the last line of a multiline message
		{`192.0.2.7 - - "GET /edge/management/v1/identities?filter=name=%22Mika%20Laine%22 HTTP/1.1" 200`, "Laine"},
		{`{"level":"info","msg":"posting to https://hooks.corp.example/services/T0AKJ2/B991/xYz123AbCdEfGh"}`, "xYz123AbCdEfGh"},
	} {
		if got := string(s.Line([]byte(c.line))); strings.Contains(got, c.name) {
			t.Errorf("%s leaked in %s", c.name, got)
		}
	}
}
