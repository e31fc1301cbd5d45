package e2e

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"testing"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
)

// plantedSecrets are log messages and fields with names, addresses, tokens and passwords in the places where OpenZiti
// writes them. Private values are enclosed in «».
var plantedSecrets = []struct{ msg, key, value string }{
	{"duplicate identity found for external id «ofernandez-0412»", "externalId", "«ofernandez-0412»"},
	{"client «Olga Fernandez Galaxy» requesting configTypes: [host.v1]", "requestedName", "«Olga Fernandez Galaxy»"},
	{"router already connected id: 3waMmq7w7, name: «er-lisboa-norte»", "routerName", "«er-lisboa-norte»"},
	{"connection handler error for [tls:«203.0.113.61»:51342] (router already connected id: 3waMmq7w7, name: «er-porto-sul»)", "", ""},
	{"0): peer common name [«Tomasz Wisniewski»]", "subject", "CN=«Tomasz Wisniewski»,O=«Banco Aurora SA»"},
	{"duplicate value '«Sean O'Malley tablet»' in unique index on identities store", "", ""},
	{"cert provided: CN: «Greta Lindqvist» IsCA: false", "commonName", "«Greta Lindqvist»"},
	{"the value '«kassa-oslo-9»' for 'name' is invalid: name must be unique", "", ""},
	{"peer «ctrl-reykjavik» has version v2.0.3, not matching local version v1.6.8, entering read-only mode", "peerId", "«ctrl-reykjavik»"},
	{"connected peer «ctrl-tampere» at tls:«ctrl.aurora-bank.example»:6262", "peerAddr", "tls:«ctrl.aurora-bank.example»:6262"},
	{"dialing tls:«198.51.100.77»:6262", "address", "tls:«198.51.100.77»:6262"},
	{"error dialing peer tls:«10.77.3.19»:6262: dial tcp «10.77.3.19»:6262: connect: connection refused", "", ""},
	{"unable to connect controller", "error", "error connecting ctrl (dial tcp: lookup «hq.aurora.lan» on «10.77.0.2»:53: no such host)"},
	{"unable to connect controller", "error", "x509: certificate is valid for «apollo-7.aurora.example», not «hermes-8.aurora.example»"},
	{"service «lohnbuchhaltung» has no terminators", "serviceName", "«lohnbuchhaltung»"},
	{"service «kasse-freiburg» has no terminators for instanceId «filiale-freiburg»", "", ""},
	{"error calculating path for service «archiv-bern»: no path", "service", "«archiv-bern»"},
	{"could not load identity by id [«mwagner»]: not found", "identityName", "«Maren Wagner Laptop»"},
	{"identity «Jorge Ibarra» -> service «almacen-quito» included", "", ""},
	{"listing service configs for identity [«Nadia Haddad»] could not find service [«rayos-x»]: not found", "", ""},
	{"no api session found for token [«6f1d2c3b-77aa-4c1e-9d53-2a7a1f0b9c11»], fingerprint: [aa], subjects [«Ines Duarte»]", "token", "«6f1d2c3b-77aa-4c1e-9d53-2a7a1f0b9c11»"},
	{"Initial password for admin: «QPT8KI8A4Szj»", "", ""},
	{"opening key with passphrase «W8rT5yPq2»", "keyPassphrase", "«W8rT5yPq2»"},
	{"request {Username:«hkowalski» Password:«orchid W9rT5yPq3 lantern»}", "", ""},
	{"environment {Name:ZITI_PWD Value:«V7uN4mXz1»}", "", ""},
	{"authentication failed", "username", "«p.sorensen»"},
	{"user «tvandijk» submitted «aurora.config» as a config type of interest, but no matching records found", "", ""},
	{"token enrollment attempted but issuer «https://login.aurora-id.example/realms/staff» - «Aurora Staff Login» does not allow cert enrollment", "issuer", "https://«login.aurora-id.example»/realms/staff"},
	{"unable to update identity «Ewa Nowak» sdk/env info: timeout", "hostname", "«ewas-macbook»"},
	{"enabling tracing for identity «Piet Smit» with traceId 7 for 5m with mask 3", "", ""},
	{"hosted_service[«werkstatt»] client[«pc-juergen»]: connect to tcp:«10.77.8.8»:443 failed: connection refused", "", ""},
	{"hosted_service[«kamera-tor»], client[«tablet-ayse»]: getaddrinfo(«nas.aurora.home»,443) failed: unknown node or service", "", ""},
	{"ztx[0] router «er-ankara» disconnected", "", ""},
	{"ch[1] failed to connect to ER[«er-izmir»] [-3001/temporary failure]", "", ""},
	{"identity[«Yusuf Demir»] cannot authenticate with ctrl[«https://ctl.aurora-tr.example:1280»]", "", ""},
	{"service event (added) - «buchhaltung»:1gW.Bb0aI", "", ""},
	{"starting intercepting for service[«fernwartung»]", "", ""},
	{"loading identity file: /home/«cmoreau»/ziti/«camille-moreau».json", "", ""},
	{"could not read file /home/«cmoreau»/.config/ziti/«kunde-meyer»/ctrl.yml: permission denied", "configFile", "/home/«cmoreau»/ziti/ctrl.yml"},
	{"registered DNS entry «drucker.aurora.ziti» -> 100.64.0.7", "", ""},
	{"found record[«100.64.9.9»] for query[1:«drucker-2.aurora.ziti»]", "", ""},
	{"controller «ctrl-malmo» does not support enrollToCert/enrollToToken (requires v2.0+)", "", ""},
	{"error dialing «backend-zwolle»: no route", "endpoint", "tls:«backend-zwolle»:443"},
	{"extending enrollment for router «er-gdansk», old fingerprint: aa new fingerprint: bb", "", ""},
	{"created xgress listener [edge] at [tls:«198.51.100.78»:3022]", "advertise", "tls:«edge.aurora-pl.example»:3022"},
	{"this environment is using a default generated trust domain [spiffe://«aurora-holding»], it is recommended that a trust domain is specified", "", ""},
	{"a message that no statement knows about «Zbigniew» in «Szczecin»", "", ""},
	{"notify", "mail", "«d.okafor@aurora.example»"},
	{"notify «хелен.смит@почта.рф» by telephone «+351 912 345 678»", "", ""},
	{"device with mac «02:42:ac:77:00:02» joined", "macAddresses", "«02:42:ac:77:00:02»"},
	{"login", "error", "bind as uid=«rcasas»,ou=«Vertrieb»,dc=«aurora»,dc=example refused"},
	{"posture check «nur-zentrale» -> service «tresor» - included? true", "", ""},
	{"fetched", "error", "Get \"https://«oidc.aurora-id.example»/keys?tenant=«aurora-emea»\": context deadline exceeded"},
	{"sending", "headers", "Authorization: Bearer «kZ9f86d081884c7d659a2feaa»"},
	{"enrolling", "jwt", "«eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJvbGdhIn0.QnVuZGxlU2lnbmF0dXJl»"},
	{"policy «dial-Einkauf» [CxzY3_bVr] failed due to 1 error(s): posture check «windows-Einkauf» [h49.OOGUH] failed", "", ""},
	{"applying log resulted in error", "error", "controller with id «ctrl-bergen» not found"},
	{"received join request id: «ctrl-narvik», addr: tls:«198.51.100.79»:6262, voter: true", "", ""},
	{"unable to write client cert to [/opt/«aurora-holding»/pki/client.pem]: permission denied", "", ""},
	{"selected terminator 1gW for path «er-faro» from «er-braga»", "", ""},
	{"broker detected", "changeContext", "{author:«Olga Fernandez Galaxy» type:identity}"},
	{"exited", "lastSeenBy", "«Priya Raman»"},
}

// extractSecrets returns s without its «» marks and adds the marked values to into.
func extractSecrets(s string, into map[string]bool) string {
	for rest := s; ; {
		_, behind, ok := strings.Cut(rest, "«")
		if !ok {
			return strings.NewReplacer("«", "", "»", "").Replace(s)
		}
		value, after, _ := strings.Cut(behind, "»")
		into[value] = true
		rest = after
	}
}

// plantSecrets writes every planted value to three logs: JSON, text, and JSON from journald.
func plantSecrets(t *testing.T) (dir string, secrets []string) {
	t.Helper()
	dir = t.TempDir()
	found := map[string]bool{}
	var asJSON, asText, asJournal strings.Builder
	for i, p := range plantedSecrets {
		msg, value := extractSecrets(p.msg, found), extractSecrets(p.value, found)
		stamp := fmt.Sprintf("2026-11-22T19:32:%02d.%03dZ", i%60, i)
		record := map[string]any{"file": "github.com/openziti/ziti/controller/x.go:7", "func": "github.com/openziti/ziti/controller.(*X).run", "level": "error", "msg": msg, "time": stamp}
		fields := ""
		if p.key != "" {
			record[p.key], fields = value, fmt.Sprintf("{%s=[%s]} ", p.key, value)
		}
		line, err := json.Marshal(record)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&asJSON, "%s\n", line)
		fmt.Fprintf(&asText, "[%4d.%03d]   ERROR ziti/controller.(*X).run: %s%s\n", i, i, fields, msg)
		fmt.Fprintf(&asJournal, "Nov 22 19:32:%02d box ziti[711]: %s\n", i%60, line)
	}
	for name, text := range map[string]string{"ctrl1.log": asJSON.String(), "ctrl2.log": asText.String(), "ctrl3.log": asJournal.String()} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for s := range found {
		secrets = append(secrets, s)
	}
	sort.Strings(secrets)
	return dir, secrets
}

// No planted value may appear in any report, bundle or redacted copy.
func TestRedact_PlantedSecretsNeverLeak(t *testing.T) {
	t.Parallel()
	if len(plantedSecrets) < 60 {
		t.Fatalf("only %d places", len(plantedSecrets))
	}
	dir, secrets := plantSecrets(t)
	out := t.TempDir()
	for _, args := range [][]string{
		{"report", dir, "-o", out + "/r.html", "-o", out + "/r.md", "-o", out + "/r.json", "-o", out + "/r.sarif", "-o", out + "/r.xml", "-o", out + "/r.txt"},
		{"bundle", dir, "-o", out + "/ticket.tar.gz"}, {"bundle", dir, "--full", "-o", out + "/full.tar.gz"},
		{"redact", dir, "-o", out + "/standard"}, {"redact", dir, "--level", "strict", "-o", out + "/strict"},
	} {
		var errOut bytes.Buffer
		if code := cmd.Main(args, strings.NewReader(""), io.Discard, &errOut, zlogtest.Pack); code != 0 {
			t.Errorf("%v: exit status %d: %s", args, code, errOut.String())
		}
	}
	left := map[string][]string{}
	files := 0
	look := func(name string, data []byte) {
		files++
		low := strings.ToLower(string(data))
		for _, s := range secrets {
			quoted, _ := json.Marshal(s)
			for _, form := range []string{s, strings.Trim(string(quoted), `"`), url.QueryEscape(s), url.PathEscape(s)} {
				if strings.Contains(low, strings.ToLower(form)) {
					left[s] = append(left[s], name)
					break
				}
			}
		}
	}
	err := filepath.WalkDir(out, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		if strings.HasSuffix(path, ".gz") {
			z, err := gzip.NewReader(bytes.NewReader(data))
			if err != nil {
				return err
			}
			for r := tar.NewReader(z); ; {
				h, err := r.Next()
				if err == io.EOF {
					return nil
				} else if err != nil {
					return err
				}
				member, err := io.ReadAll(r)
				if err != nil {
					return err
				}
				look(d.Name()+"/"+h.Name, member)
			}
		}
		look(strings.TrimPrefix(path, out+"/"), data)
		return err
	})
	if err != nil || files < 15 {
		t.Fatalf("%d files, %v", files, err)
	}
	for _, s := range secrets {
		if left[s] != nil {
			t.Errorf("%q is in %v", s, left[s])
		}
	}
	t.Logf("%d values in %d places of three logs, %d files", len(secrets), len(plantedSecrets), files)
}
