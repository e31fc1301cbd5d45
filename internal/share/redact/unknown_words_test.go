package redact

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestUnknownWords_TechnicalWordsStay(t *testing.T) {
	for _, line := range []string{
		"limits: memory 256Mi, anon-rss:1048576kB, 1.5GiB free, age 2d3h4m",
		"kubelet v1.30.2+k3s1 on 5.14.0-427.el9.x86_64, go1.24.1, 2.0.0-beta.3",
		"connect: ECONNREFUSED, EAI_NONAME, ERR_TLS_CERT_ALTNAME_INVALID, error:0A000086, AADSTS50011",
		"SEC_E_UNTRUSTED_ROOT, SSL_ERROR_SYSCALL without CAP_SETPCAP, E_INVALIDARG or ZITI_CTRL_ADVERTISED_ADDRESS",
		"killed by SIGSEGV, then SIGXCPU; status=11/SEGV, status=6/ABRT",
		"févr. 03 10:00:00 started since 2026-02-03 09:59:58 AEDT",
		"GOMAXPROCS=2 QUOKKA_HOME=/opt in uv_getaddrinfo() on enp0s3",
		`closed circuit=3waMmq7w7 of "routerId": "Hs7Kd2Lq9W" on l/4Zk2mXw9Lp`,
		`{"__CURSOR":"s=c9c2a0ae9eb540a082b7e0008e51e5ef;i=1ffd;m=eea1d8;x=9830f963fbe04a23","MESSAGE":"ready"}`,
		`{"__REALTIME_TIMESTAMP":"1795413600123456","MESSAGE":"ready"}`,
	} {
		if got := learnAndRedact(t, Standard, line); got != line {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
}

func TestUnknownWords_AreReplacedInAnyLine(t *testing.T) {
	for line, want := range map[string]string{
		"owner is quokka":                          "owner is word-1",
		"retry with 3waMmq7w7":                     "retry with word-1",
		"cannot reach router NYCedge01a":           "cannot reach router word-1",
		"service=vicuna-db\nVICUNA_PORT=1":         "service=service-1\nword-1=1",
		"retry with 4915100000042":                 "retry with word-1",
		"retry with a8K3x9Q2":                      "retry with word-1",
		"session opened with -c 3waMmq7w7":         "session opened with -c word-1",
		`  client.open("admin","3waMmq7w7")`:       `  client.open("admin","word-1")`,
		`login for CORP\rwhite failed`:             `login for word-1\word-2 failed`,
		`{"level":"error","msg":"no ZITI_VICUNA"}`: `{"level":"error","msg":"no word-1"}`,
		"TLS_VICUNA refused ZITI_QUOKKA_GW":        "word-1 refused word-2",
		"retry with " + strings.Repeat("c0fe", 10): "retry with word-1",
	} {
		if got := learnAndRedact(t, Standard, line); got != want {
			t.Errorf("%s\nbecomes %s, want %s", line, got, want)
		}
	}
}

func TestUnknownWords_EscapesStayValid(t *testing.T) {
	got := learnAndRedact(t, Standard, `{"log":"ready\nquokka\tfailed \u003enumbat\n","stream":"stdout"}`)
	if !json.Valid([]byte(got)) || !strings.Contains(got, `ready\nword-1\tfailed \u003eword-2\n`) {
		t.Errorf("got %s", got)
	}
}

func TestUnknownWords_LaterLabelMakesASecret(t *testing.T) {
	got := learnAndRedact(t, Standard, "retry with 3waMmq7w7\npassword=3waMmq7w7")
	if want := "retry with secret-1\npassword=secret-1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSecrets_UnquotedPasswords(t *testing.T) {
	for line, want := range map[string]string{
		"init-1  | ZITI_PWD overridden: open the gate":           "init-1  | ZITI_PWD overridden: secret-1",
		"ZITI_PWD overridden: admin":                             "ZITI_PWD overridden: secret-1",
		`{"log":"ZITI_PWD overridden: a b\n","stream":"stdout"}`: `{"log":"ZITI_PWD overridden: secret-1\n","stream":"stdout"}`,
		`level=info msg="ZITI_PWD overridden: a b" error=EOF`:    `level=info msg="ZITI_PWD overridden: secret-1" error=EOF`,
		"Set password for 'admin' [k#4x!Q]: open it":             "Set password for 'admin' [secret-2]: secret-1",
		"Set password for 'admin' [k#4x!Q]: ":                    "Set password for 'admin' [secret-1]: ",
		"  password: quokka in the garden # new":                 "  password: secret-1 secret-2 # new",
		"DB_PASSWORD=quokka in the garden":                       "DB_PASSWORD=secret-1 secret-2",
		"password: quokka error: connection refused":             "password: secret-1 error: connection refused",
		"ZITI_PWD: correct horse":                                "ZITI_PWD: secret-1",
		"ZITI_PWD=quokka docker compose up":                      "ZITI_PWD=secret-1 docker compose up",
		"bad password: quokka connection refused":                "bad password: secret-1 connection refused",
		"Set password for 'admin' [k#4x!Q]: ERROR: no input":     "Set password for 'admin' [secret-1]: ERROR: no input",
		"Set password for 'admin': permission denied":            "Set password for 'admin': permission denied",
		"ZITI_PWD: unbound variable":                             "ZITI_PWD: unbound variable",
		"password: quokka status 401 Unauthorized":               "password: secret-1 status 401 Unauthorized",
		"ZITI_PWD=quokka ziti edge login":                        "ZITI_PWD=secret-1 ziti edge login",
		`level=error msg="password: quokka was rejected" code=7`: `level=error msg="password: secret-1 was rejected" code=7`,
	} {
		for _, mode := range []Mode{Secrets, Standard} {
			if got := learnAndRedact(t, mode, line); got != want {
				t.Errorf("at %s, %s\nbecomes %s, want %s", mode, line, got, want)
			}
		}
	}
}

func TestUnknownWords_AllowedValuesStayWhole(t *testing.T) {
	c, err := Load("own.yaml", []byte("allow: {values: [Quokka Numbat]}"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Standard, mustLoadStatements(t), c)
	if err != nil {
		t.Fatal(err)
	}
	if got := r.RedactText("from Quokka Numbat to wombat"); got != "from Quokka Numbat to word-1" {
		t.Errorf("got %s", got)
	}
}
