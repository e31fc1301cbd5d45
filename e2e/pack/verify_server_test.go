package pack

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
)

// An issued is a certificate with its key.
type issued struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

// A certificateEdit changes a certificate before it is signed.
type certificateEdit func(*x509.Certificate)

func newYear(year int) time.Time { return time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC) }

// issue returns a CA or, for the name "localhost", a server certificate. Without a parent, it is self-signed.
func issue(t *testing.T, name string, parent *issued, edit certificateEdit) *issued {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	cert := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotBefore: newYear(2000), NotAfter: newYear(2200),
		BasicConstraintsValid: true, IsCA: name != "localhost",
	}
	if !cert.IsCA {
		cert.DNSNames = []string{name}
		cert.IPAddresses = []net.IP{net.IPv4(127, 0, 0, 1)}
	}
	if edit != nil {
		edit(cert)
	}

	parent = cmp.Or(parent, &issued{cert, key})
	der, err := x509.CreateCertificate(rand.Reader, cert, parent.cert, key.Public(), parent.key)
	if err != nil {
		t.Fatal(err)
	}
	if cert, err = x509.ParseCertificate(der); err != nil {
		t.Fatal(err)
	}
	return &issued{cert, key}
}

// save writes the certificate to a file, and returns its path.
func (c *issued) save(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "ca.pem")
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.cert.Raw})
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// serveControlPort listens on loopback as a controller does, for one protocol and with mutual TLS. It returns the port.
func serveControlPort(t *testing.T, chain tls.Certificate) string {
	t.Helper()
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{
		MinVersion: tls.VersionTLS12, ClientAuth: tls.RequireAnyClientCert,
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			if !slices.Contains(hello.SupportedProtos, "ziti-ctrl") {
				return nil, os.ErrNotExist
			}
			return &chain, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}

	var server sync.WaitGroup
	server.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_, _ = conn.Read(make([]byte, 1))
			_ = conn.Close()
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		server.Wait()
	})

	_, port, _ := net.SplitHostPort(listener.Addr().String())
	return port
}

const untrusted = "certificate signed by unknown authority"

// verificationOf returns the check in the plan for a router that rejects the certificate at host:6262.
func verificationOf(t *testing.T, host, cause string) string {
	t.Helper()
	line := zlogtest.GoLine("10:00:00", "error", "unable to connect controller", "endpoint", "tls:"+host+":6262",
		"error", "error connecting ctrl (x509: "+cause+")")

	result, _ := zlogtest.DiagnosePasted(t, line)
	return result.Diagnoses[0].Remediation[0].Command
}

func TestVerifyServer_NamesEachFault(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("openssl"); err != nil || runtime.GOOS != "linux" {
		t.Skip("the command needs OpenSSL")
	}

	expired := func(c *x509.Certificate) { c.NotAfter = newYear(2001) }
	named := func(names ...string) certificateEdit {
		return func(c *x509.Certificate) { c.DNSNames, c.IPAddresses = names, nil }
	}
	cases := map[string]struct {
		root, intermediate, leaf certificateEdit
		trustedRoot              string // the name of another root, which the client trusts instead
		omitsChain, hasOtherKey  bool
		want, wantByAddress      string
	}{
		"healthy":              {},
		"expired leaf":         {leaf: expired, want: `depth=0 .*\n.*has expired`},
		"expired intermediate": {intermediate: expired, want: `depth=1 .*\n.*has expired`},
		"expired root":         {root: expired, want: `depth=2 .*\n.*has expired`},
		"not yet valid":        {leaf: func(c *x509.Certificate) { c.NotBefore = newYear(2199) }, want: "not yet valid"},
		"missing chain":        {omitsChain: true, want: "unable to verify the first certificate"},
		"root with a new key":  {trustedRoot: "root", want: "unable to get local issuer"},
		"publicly trusted":     {trustedRoot: "private", want: "unable to get local issuer"},
		"wrong key":            {hasOtherKey: true, want: "bad signature"},
		"wrong name":           {leaf: named("other.test"), want: "ostname mismatch", wantByAddress: "address mismatch"},
		"address as DNS name":  {leaf: named("localhost", "127.0.0.1"), wantByAddress: "address mismatch"},
	}
	byName, byAddress := verificationOf(t, "localhost", untrusted), verificationOf(t, "127.0.0.1", untrusted)

	// For a date or a name, the check has no CA bundle. An expired CA then shows only as a leaf that is still valid.
	asPrinted := verificationOf(t, "127.0.0.1", "certificate is valid for other.test, not 127.0.0.1")
	wantWithoutBundle := map[string]string{
		"expired leaf": "notAfter=.* 2001", "wrong key": "bad signature",
		"wrong name": "mismatch", "address as DNS name": "mismatch",
	}

	for name, c := range testscope.SampleMap(t, cases, 3) {
		t.Run(name, func(t *testing.T) {
			root := issue(t, "root", nil, c.root)
			intermediate := issue(t, "intermediate", root, c.intermediate)
			leaf := issue(t, "localhost", intermediate, c.leaf)
			chain := tls.Certificate{Certificate: [][]byte{leaf.cert.Raw, intermediate.cert.Raw}, PrivateKey: leaf.key}
			trusted := root
			switch {
			case c.omitsChain:
				chain.Certificate = chain.Certificate[:1]
			case c.hasOtherKey:
				chain.PrivateKey = root.key
			case c.trustedRoot != "":
				trusted = issue(t, c.trustedRoot, nil, nil)
			}
			blanks := strings.NewReplacer("6262", serveControlPort(t, chain), "<ca-file>", trusted.save(t))

			for command, want := range map[string]string{byName: c.want, byAddress: cmp.Or(c.wantByAddress, c.want)} {
				sh := exec.Command("/bin/sh", "-c", blanks.Replace(command))
				sh.Env = append(os.Environ(), "SSL_CERT_FILE="+root.save(t)) // the system's trust must not count
				printed, _ := sh.CombinedOutput()

				out := string(printed)
				isFaulty := zlogtest.Matches("verify error|bad signature", out)
				lacksChain := strings.Contains(out, "the first certificate")
				hasResult := zlogtest.Matches(cmp.Or(want, "issuer=.*intermediate"), out)
				if !hasResult || isFaulty != (want != "") || lacksChain != c.omitsChain {
					t.Errorf("%s\nwant %q, got\n%s", command, want, out)
				}
			}

			printed, _ := exec.Command("/bin/sh", "-c", blanks.Replace(asPrinted)).CombinedOutput()
			want := cmp.Or(wantWithoutBundle[name], "notAfter=.* 2200")
			isMisnamed := strings.Contains(string(printed), "mismatch")
			if strings.Contains(asPrinted, "CAfile") || isMisnamed != (want == "mismatch") {
				t.Errorf("%s\ngot\n%s", asPrinted, printed)
			}
			zlogtest.CheckText(t, string(printed), want, "")
		})
	}
}

func TestVerifyServer_IPv6AddressHasBracketsOnlyBeforePort(t *testing.T) {
	t.Parallel()
	zlogtest.CheckText(t, verificationOf(t, "[::1]", untrusted), `-connect '\[::1\]':6262 .*-verify_ip ::1 `, "")
}
