package acceptance

import (
	"crypto/ed25519"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"maps"
	"math/big"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/parser"
)

// logTime is the time of every log line in these tests.
var logTime = time.Date(2026, 5, 4, 12, 0, 0, 0, time.UTC)

// files maps file names to their content.
type files map[string]string

// with returns the union of several sets of files. Later ones win, and empty content removes a file.
func (f files) with(others ...files) files {
	out := maps.Clone(f)
	for _, other := range others {
		maps.Copy(out, other)
	}
	maps.DeleteFunc(out, func(_, content string) bool { return content == "" })
	return out
}

// edit returns the files with text replaced in one of them.
func (f files) edit(name, old, replacement string) files {
	if !strings.Contains(f[name], old) {
		panic(fmt.Sprintf("%s does not contain %q", name, old))
	}
	return f.with(files{name: strings.ReplaceAll(f[name], old, replacement)})
}

func (f files) write(t *testing.T) string {
	dir := t.TempDir()
	for name, content := range f {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

var builtinPack = builtin.Shared(os.DirFS("../../../.."))

func newRun(t *testing.T) *analysis.Analyzer {
	set, err := builtin.Load(builtinPack, nil)
	if err != nil {
		t.Fatal(err)
	}
	return &analysis.Analyzer{Rules: set}
}

func analyze(t *testing.T, paths ...string) *analysis.Outcome {
	t.Helper()
	sources, errs := parser.Expand(paths, nil, parser.DefaultLimits())
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	outcome, err := newRun(t).Analyze(t.Context(), sources, nil)
	if err != nil {
		t.Fatal(err)
	}
	return outcome
}

// cert is a certificate with its key and its issuer.
type cert struct {
	*x509.Certificate
	key    ed25519.PrivateKey
	issuer *cert
}

type option func(*x509.Certificate)

func expired(c *x509.Certificate)     { c.NotAfter = logTime.Add(-time.Hour) }
func notYetValid(c *x509.Certificate) { c.NotBefore = logTime.Add(time.Hour) }
func renewed(c *x509.Certificate)     { c.SerialNumber = big.NewInt(2) }
func authority(c *x509.Certificate)   { c.IsCA, c.KeyUsage = true, x509.KeyUsageCertSign }

func sans(hosts ...string) option {
	return func(c *x509.Certificate) {
		c.DNSNames, c.IPAddresses = nil, nil
		for _, host := range hosts {
			if ip := net.ParseIP(host); ip != nil {
				c.IPAddresses = append(c.IPAddresses, ip)
			} else {
				c.DNSNames = append(c.DNSNames, host)
			}
		}
	}
}

// spiffe sets the URI SAN, or removes it for "".
func spiffe(id string) option {
	return func(c *x509.Certificate) {
		if c.URIs = nil; id != "" {
			uri, _ := url.Parse(id)
			c.URIs = []*url.URL{uri}
		}
	}
}

// issue creates a certificate, which is self-signed if issuer is nil. Its key is derived from seed.
func issue(issuer *cert, name, seed string, options ...option) *cert {
	sum := sha256.Sum256([]byte(name + seed))
	c := &cert{key: ed25519.NewKeyFromSeed(sum[:]), issuer: issuer}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, BasicConstraintsValid: true,
		NotBefore: logTime.AddDate(-20, 0, 0), NotAfter: logTime.AddDate(200, 0, 0),
	}
	for _, apply := range options {
		apply(template)
	}
	parent, signer := template, c.key
	if issuer != nil {
		parent, signer = issuer.Certificate, issuer.key
	}
	der, err := x509.CreateCertificate(nil, template, parent, c.key.Public(), signer)
	if err == nil {
		c.Certificate, err = x509.ParseCertificate(der)
	}
	if err != nil {
		panic(err)
	}
	return c
}

func (c *cert) pem() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw}))
}

// chain returns the certificate and its intermediates.
func (c *cert) chain() string {
	if c.issuer == nil {
		return ""
	}
	return c.pem() + c.issuer.chain()
}

func (c *cert) fingerprint() string { return fmt.Sprintf("%x", sha1.Sum(c.Raw)) }

func (c *cert) keyPEM() string {
	der, _ := x509.MarshalPKCS8PrivateKey(c.key)
	return string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))
}

var (
	root      = issue(nil, "Quarry Root", "", authority)
	otherRoot = issue(nil, "Quarry Root", "another key", authority)
)

func signer(under *cert, node string, options ...option) *cert {
	return issue(under, node+" signing CA", under.fingerprint(), append([]option{authority}, options...)...)
}

// leaf returns a controller's certificate with the usual SANs, unless options override them.
func leaf(issuer *cert, id string, options ...option) *cert {
	usual := []option{sans(id+".quarry.example", "localhost"), spiffe("spiffe://quarry.example/controller/" + id)}
	return issue(issuer, id, "", append(usual, options...)...)
}

func controllerConfig(name string) files {
	return files{name + ".yml": strings.ReplaceAll(`v: 3
cluster:
  dataDir: /srv/ziti/raft
identity:
  cert: pki/NAME-client.pem
  server_cert: pki/NAME-server.pem
  key: pki/NAME.key
  ca: pki/NAME-ca.pem
ctrl:
  listener: tls:0.0.0.0:6262
  options:
    advertiseAddress: tls:NAME.quarry.example:6262
edge:
  api:
    address: NAME.quarry.example:1280
web:
  - name: client
    bindPoints:
      - interface: 0.0.0.0:1280
        address: NAME.quarry.example:1280
    apis:
      - binding: edge-client
`, "NAME", name)}
}

// controllerUnder returns the configuration and certificates of a controller with its own intermediate CA.
func controllerUnder(anchor *cert, name string, options ...option) files {
	ca := signer(anchor, name)
	return controllerConfig(name).with(files{
		name + "-client.pem": leaf(ca, name, append([]option{sans()}, options...)...).chain(),
		name + "-server.pem": leaf(ca, name, options...).chain(),
		name + "-ca.pem":     anchor.pem(),
	})
}

func controller(name string, options ...option) files { return controllerUnder(root, name, options...) }

// server replaces a controller's server certificate.
func server(name string, options ...option) files {
	return files{name + "-server.pem": leaf(signer(root, name), name, options...).chain()}
}

var routerClient = issue(signer(root, "east"), "Rk4pW9", "")

func router() files {
	return files{
		"gate.yml": `v: 3
identity:
  cert: /srv/gate.cert
  server_cert: /srv/gate.server.cert
  key: /srv/gate.key
  ca: /srv/gate.cas
ctrl:
  endpoint: tls:east.quarry.example:6262
link:
  listeners:
    - binding: transport
      bind: tls:10.9.8.7:3022
listeners:
  - binding: edge
    options:
      advertise: gate.quarry.example:3022
`,
		"gate.cert":        routerClient.chain(),
		"gate.server.cert": issue(signer(root, "east"), "Rk4pW9", "", sans("gate.quarry.example")).chain(),
		"gate.cas":         root.pem(),
	}
}

// members returns a member table. Each row is an ID, followed by any of "leader", "nonvoter", "down" and a version.
func members(rows ...string) string {
	table := "╭──╮\n│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n├──┤\n"
	for _, row := range rows {
		id, _, _ := strings.Cut(row, " ")
		version := "v1.6.9"
		if _, rest, ok := strings.Cut(row, " v"); ok {
			version = "v" + rest
		}
		if strings.Contains(row, "down") {
			version = "<not connected>"
		}
		table += fmt.Sprintf("│ %s │ tls:%s.quarry.example:6262 │ %t │ %t │ %s │ %t │\n", id, id,
			!strings.Contains(row, "nonvoter"), strings.Contains(row, "leader"), version,
			!strings.Contains(row, "down"))
	}
	return table + "╰──╯\n"
}

func entityList(total int, rows ...string) string {
	return fmt.Sprintf("{\n\"data\": [\n%s\n],\n"+
		"\"meta\": {\"pagination\": {\"limit\": 10, \"offset\": 0, \"totalCount\": %d}}\n}\n",
		strings.Join(rows, ",\n"), total)
}

func terminator(service, router string) string {
	return fmt.Sprintf(`{"id": "t-%[1]s-%[2]s", "binding": "edge", "serviceId": "s-%[1]s", `+
		`"service": {"name": "%[1]s"}, "routerId": "r-%[2]s", "router": {"name": "%[2]s"}}`, service, router)
}

func edgeRouter(name string, online bool) string {
	return fmt.Sprintf(`{"id": "r-%[1]s", "name": "%[1]s", "isOnline": %t}`, name, online)
}

func enrolled(fields string) files {
	return files{"routers.json": entityList(2, `{"id": "Rk4pW9", "name": "gate", "isOnline": false, `+fields+`}`,
		edgeRouter("quay", true))}
}

func logLine(level, message, fields string) string {
	return fmt.Sprintf(`{"file":"x.go:1","func":"x","level":%q,"msg":%q,%s"time":%q}`+"\n",
		level, message, fields, logTime.Format("2006-01-02T15:04:05.000Z"))
}

// refusedJoin is the log of east, which failed to add west.
var refusedJoin = files{"east.log": logLine("error", "agent error performing cluster.add-peer: (unable to dial "+
	"tls:west.quarry.example:6262: local cluster id 1111 doesn't match peer cluster id 2222)", "")}

// rejectedCertificate is the log of east, whose certificate several clients reject.
func rejectedCertificate() files {
	var log string
	for i := range 24 {
		log += logLine("error", "handshake failed",
			fmt.Sprintf(`"error":"remote error: tls: bad certificate","remote":"10.0.0.%d:4100",`, i+1))
	}
	return files{"east.log": log}
}

// dated supplies the time at which certificates are judged.
var dated = files{"other.log": logLine("info", "tick", "")}
