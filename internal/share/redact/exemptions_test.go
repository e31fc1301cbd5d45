package redact

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func checkUnchanged(t *testing.T, mode Mode, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if got := learnAndRedact(t, mode, line); got != line {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
}

func checkRedacted(t *testing.T, mode Mode, wants map[string]string) {
	t.Helper()
	for line, want := range wants {
		if got := learnAndRedact(t, mode, line); got != want {
			t.Errorf("%s\nbecomes %s, want %s", line, got, want)
		}
	}
}

func TestSourceLocations_StayInTracesFieldsAndHeaders(t *testing.T) {
	checkUnchanged(t, Standard,
		"github.com/quokka/numbat.(*Wombat[...]).Dig(0xc0001b2000, {0x2a1c, 0x1})",
		"quokka/numbat.Dig({0x2a1c, 0x1})",
		"quokka.Dig(...)",
		"init-1  | quokka.Dig()",
		"github.com/quokka/numbat.(*Wombat).Dig",
		"created by quokka.Dig in goroutine 7",
		"created by runtime.gcenable",
		"created by quokka/numbat.New",
		"\t/src/quokka/dig.go:12 +0x1d",
		"\t/src/quokka/dig.go:12",
		"\tat org.quokka.Wombat.dig(Wombat.java:12)",
		`{"log":"quokka.(*Wombat).Dig()\n\t/src/quokka/dig.go:12\n","stream":"stderr"}`,
		`"{""file"":""quokka/dig.go:12"",""func"":""quokka.(*Wombat).Dig""}"`,
		`{"log":"[ 1.5]   ERROR quokka.(*Wombat).Dig: failed\n","stream":"stderr"}`,
		"unexpected type *quokka.Wombat",
	)
}

func TestSourceLocations_LookalikesAreReplaced(t *testing.T) {
	checkRedacted(t, Standard, map[string]string{
		"session opened by marta.quokka(uid=1001)":           "session opened by word-1(uid=1001)",
		"marta.quokka(admin) failed":                         "word-1(admin) failed",
		"login failed for marta.quokka()":                    "login failed for word-1()",
		"created by marta.quokka":                            "created by word-1",
		"created by quokka/marta.numbat":                     "created by word-1/word-2",
		"it was created by main.quokka":                      "it was created by word-1",
		"retry with quokka(*numbat":                          "retry with word-1(*word-2",
		"retry with *marta.quokka":                           "retry with *word-1",
		"quokka,main.go:12,numbat":                           "word-1,main.go:12,word-2",
		"cannot open /srv/quokka/main.go:12 now":             "cannot open /srv/word-1/main.go:12 now",
		"cannot clone github.com/quokka/numbat.git for root": "cannot clone github.com/word-1/word-2 for root",
	})
}

func TestUUIDs_AreNoCommonWords(t *testing.T) {
	const uuid = "3b5f3d86-268e-4c45-9c6b-f1e1a399f82a" // no two letters are adjacent
	for _, line := range []string{
		"retry with UUID", "open UUID.tmp", "open token-UUID", "secret_id=UUID", "SECRET_ID: UUID", "--secret-id UUID",
		"token (id=UUID)", "API key ID UUID", "password uuid: UUID", `{"level":"info","msg":"x","tokenId":"UUID"}`,
	} {
		if got := learnAndRedact(t, Standard, strings.ReplaceAll(line, "UUID", uuid)); strings.Contains(got, "3b5f") {
			t.Errorf("%s\nbecomes %s", line, got)
		}
	}
	checkUnchanged(t, Standard, "request_id="+uuid, "invalid token, circuit="+uuid,
		`{"extJwtId":"`+uuid+`","level":"info","msg":"x"}`, "got 00000000-0000-0000-0000-000000000000")
}

func TestPasswords_OfCommonWordsAreReplaced(t *testing.T) {
	for password := range strings.FieldsSeq(`Welcome2026! Welcome#2026 !Welcome1 welcome$2026 Welcome%2026 P@ssw0rd
		Red&Green12 Test+1234 Password1? Blue*2026 Welcome_2026 Welcome-2026 Welcome.2026
		Welcome-12 admin#12 #Welcome1! Windows-2026`) {
		checkRedacted(t, Standard, map[string]string{
			"retry with " + password + ".":                         "retry with word-1.",
			"GET /login?k=" + password + "&n=1":                    "GET /login?k=word-1&n=1",
			`{"level":"info","msg":"x","type":"` + password + `"}`: `{"level":"info","msg":"x","type":"word-1"}`,
		})
	}
	checkUnchanged(t, Standard, "x509: SHA1-RSA is not sha256!", "GET /services?limit=10&offset=0", "open edge-router-7",
		"raft@v1.7.1 at main+0x12 on #101-Ubuntu", "open new%20file%20name2", `{"level":"info","msg":"x","type":"router1@tls"}`)
}

func TestPasswords_RolesKeepTheirSignAndCountsStay(t *testing.T) {
	const roles = "roles [#word-1 @word-2] match nothing"
	checkRedacted(t, Standard, map[string]string{"roles [#level1 @router1] match nothing": roles})
	checkUnchanged(t, Standard, roles, "attempt#3 and retry#12 failed with Error-404 on Windows-10 and Ubuntu-22")
}

func TestVocabulary_TermsStay(t *testing.T) {
	checkUnchanged(t, Standard,
		"notAfter=Oct  1 09:00:00 2026 GMT, or 05:00 EDT",
		"zone America/Argentina/Buenos_Aires in /usr/share/zoneinfo/Asia/Kolkata.",
		"status=4/ILL status=8/FPE status=200/CHDIR",
		"audit[7]: No ALPN negotiated",
		"ECDSA P-256 with SHA-1 or MD5 on linux/arm",
		"built for aarch64-linux-gnu, not armv7l",
		"ECDHE-RSA-CHACHA20-POLY1305 TLS_AES_256_GCM_SHA384 sha256WithRSAEncryption prime256v1",
		"libstdc++.so.6: version GLIBC_2.34 not found",
		"error while loading shared libraries: libjson-c.so.5: cannot open shared object file: No such file or directory",
		"x509: cannot verify signature: insecure algorithm MD5-RSA (temporarily override with GODEBUG=x509sha1=1)",
		`{"level":"info","msg":"x","zone":"Europe/Berlin"}`,
		"no matching manifest for linux/arm64/v8 in the manifest list entries",
		"must set spec.containers[0].securityContext.allowPrivilegeEscalation=false",
		"TZ=Canada/Eastern Etc/GMT+5, Pacific Daylight Time",
		`{"level":"info","msg":"x","notAfter":"2026-12-08 09:00:00 +1100 AEDT","tz":"PST"}`,
		"taint node.kubernetes.io/not-ready:NoSchedule",
	)
}

func TestVocabulary_AdmitsNoOtherName(t *testing.T) {
	checkRedacted(t, Standard, map[string]string{
		"from audit-server, GMT-gateway and Wib": "from word-1, word-2 and word-3",
		"from Berlin and Europe/Quokka":          "from word-1 and word-2/word-3",
		"from RSA-QUOKKA and libquokka.so.3":     "from word-1 and word-2",
		"at 09:00:00 QKAT":                       "at 09:00:00 word-1",
		"service=audit\nfrom audit":              "service=service-1\nfrom service-1",
	})
	checkRedacted(t, Strict, map[string]string{"at 05:00 EDT": "at 05:00 EDT", "from EDT": "from word-1"})
}

func TestVocabulary_DoesNotOutrankAPrivatePosition(t *testing.T) {
	const record = `{"level":"error","msg":"x",`
	checkRedacted(t, Standard, map[string]string{
		record + `"path":"/home/aarch64/ca.pem"}`: record + `"path":"/home/user-1/ca.pem"}`,
		record + `"path":"/srv/stratum/ca.pem"}`:  record + `"path":"/srv/name-1/ca.pem"}`,
		record + `"customer":"stratum"}`:          record + `"customer":"name-1"}`,
		"from Ede, des-1, Leap, ARM and AIA":      "from word-1, word-2, word-3, word-4 and word-5",
	})
}

func TestStatements_QuoteInsideANameDoesNotEndIt(t *testing.T) {
	checkRedacted(t, Standard, map[string]string{
		`service "my" home camera has no terminators`: "service service-1 has no terminators",
		`service "x" 4711 has no terminators`:         "service service-1 has no terminators",
	})
}

func TestStatements_NameEndsAtItsClosingQuote(t *testing.T) {
	checkRedacted(t, Standard, map[string]string{
		`Multi-Attach error for volume "my data" Volume is used by quokka`: `Multi-Attach error for volume "name-1" Volume is used by word-1`,
		`failed to parse raft.applyTimeout value 'ann's quokka' at all`:    `failed to parse raft.applyTimeout value 'name-1' at all`,
		`Multi-Attach error for volume "quokka and more`:                   `Multi-Attach error for volume "name-1`,
	})
}

func TestChartPods_KeepTheirProgram(t *testing.T) {
	const hashes = "-7c9d6b8f54-x2lqw"
	for line, want := range map[string]string{
		"Name: ziti-controller1" + hashes:         "Name: ziti-controller1" + hashes,
		"Name: quokka-ziti-router" + hashes:       "Name: word-1-ziti-router" + hashes,
		"Name: ziti-router-quokka" + hashes:       "Name: word-1-ziti-router" + hashes,
		"Name: quokka-router" + hashes:            "Name: word-1",
		"Name: ziti-router-quokkas-xavie":         "Name: word-1",
		"host=ziti-router1 ziti-router1" + hashes: "host=host-1 ziti-router1" + hashes,
	} {
		checkRedacted(t, Standard, map[string]string{line: want})
		checkUnchanged(t, Standard, want)
	}
	checkRedacted(t, Strict, map[string]string{"for ziti-controller1" + hashes: "for word-1"})
}

func TestChartPods_KeepEarlierAliasesAndAreRestored(t *testing.T) {
	const hashes = "-7c9d6b8f54-x2lqw"
	for value, want := range map[string]string{
		"quokka-ziti-router" + hashes: "word-7-ziti-router" + hashes,
		"quokka-ziti-router":          "word-7-ziti-router" + hashes,
		"ziti-router" + hashes:        "word-7-ziti-router" + hashes,
	} {
		entries := []Entry{{Token: "word-7", Class: Word, Value: value}}
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil || r.LoadMap(entries) != nil {
			t.Fatal(err)
		}

		pod := strings.TrimSuffix(value, hashes) + hashes
		got := r.RedactText("describe " + pod)
		if restored := Restore(got, entries).Text; got != "describe "+want || restored != "describe "+pod {
			t.Errorf("%s becomes %q, and then %q", value, got, restored)
		}
	}
}

func TestDeclareEntities_KeptRouterHasOneName(t *testing.T) {
	r, err := New(Standard, mustLoadStatements(t))
	if err != nil || r.LoadMap([]Entry{{Token: "router-1", Class: Router, Value: "aQuokkaNum"}}) != nil {
		t.Fatal(err)
	}
	r.KeepNodeNames("er-brno", "er-lund", "er-oslo")
	r.DeclareEntities([]diagnosis.Entity{
		{Kind: "router", Name: "er-brno", IDs: []string{"iOzafxoNhf"}, Paired: true, Logged: true},
		{Kind: "router", Name: "er-lund", IDs: []string{"cD4eF8gHi2"}, Paired: true, Logged: true},
		{Kind: "router", Name: "er-oslo", IDs: []string{"aQuokkaNum"}, Paired: true, Logged: true},
	})
	r.linkAliases()

	got := r.RedactText("r/iOzafxoNhf r/cD4eF8gHi2 r/aQuokkaNum")
	if want := "r/er-brno r/cD4eF8gHi2 r/router-1"; got != want || len(r.Map()) != 1 {
		t.Errorf("got %q, want %q; the map has %v", got, want, r.Map())
	}
}
