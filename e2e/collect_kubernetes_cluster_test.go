//go:build unix

package e2e

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"
)

// The contexts of a kubeCluster's kubeconfig. The reader has no permissions until a test grants some.
const (
	adminContext  = "admin+ops@test"
	readerContext = "reader"
)

// kubeCluster is a real kube-apiserver and etcd on loopback, with one node whose kubelet is a mock.
type kubeCluster struct {
	t       *testing.T
	url     string
	client  *http.Client
	kubelet *mockKubelet
	env     []string // for a process that can run only kubectl, and reach only this cluster
}

// startKubeCluster starts a cluster that stops with the test, or skips the test if a program is missing.
func startKubeCluster(t *testing.T) *kubeCluster {
	programs := map[string]string{}
	for _, name := range []string{"etcd", "kube-apiserver", "kubectl"} {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Skipf("NOT RUN: %s is not installed", name)
		}
		programs[name] = path
	}
	dir := t.TempDir()
	ports := freePorts(t, 3)
	etcd, peer := "http://127.0.0.1:"+ports[0], "http://127.0.0.1:"+ports[1]
	certificate, key := issueCertificate(t, "test", "", nil)
	certFile, keyFile := putFile(t, dir+"/tls.crt", certificate), putFile(t, dir+"/tls.key", key)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(certificate))
	c := &kubeCluster{
		t: t, url: "https://127.0.0.1:" + ports[2], kubelet: &mockKubelet{containers: map[string]*mockContainer{}},
		client: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}},
		env:    []string{"PATH=" + dir + "/bin", "HOME=" + dir, "KUBECONFIG=" + dir + "/kubeconfig"},
	}
	t.Cleanup(c.client.CloseIdleConnections)
	if err := os.Mkdir(dir+"/bin", 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(programs["kubectl"], dir+"/bin/kubectl"); err != nil {
		t.Fatal(err)
	}
	putFile(t, dir+"/kubeconfig", fmt.Sprintf(`apiVersion: v1
kind: Config
current-context: %[1]q
clusters: [{name: test, cluster: {server: %[3]q, certificate-authority: %[4]q}}]
users: [{name: admin, user: {token: admin}}, {name: reader, user: {token: reader}}]
contexts:
- {name: %[1]q, context: {cluster: test, user: admin}}
- {name: %[2]q, context: {cluster: test, user: reader}}
`, adminContext, readerContext, c.url, certFile))

	kubelet := httptest.NewTLSServer(c.kubelet)
	t.Cleanup(kubelet.Close)
	exited := make(chan string, 2)
	startServer(t, exited, programs["etcd"], "--data-dir="+dir+"/etcd", "--unsafe-no-fsync",
		"--listen-client-urls="+etcd, "--advertise-client-urls="+etcd, "--listen-peer-urls="+peer,
		"--initial-advertise-peer-urls="+peer, "--initial-cluster=default="+peer)
	startServer(t, exited, programs["kube-apiserver"], "--etcd-servers="+etcd, "--bind-address=127.0.0.1",
		"--advertise-address=127.0.0.1", "--secure-port="+ports[2], "--endpoint-reconciler-type=none",
		"--tls-cert-file="+certFile, "--tls-private-key-file="+keyFile, "--service-account-key-file="+keyFile,
		"--service-account-signing-key-file="+keyFile, "--service-account-issuer="+c.url,
		"--token-auth-file="+putFile(t, dir+"/tokens.csv", "admin,admin,1,system:masters\nreader,reader,2\n"),
		"--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/24",
		"--disable-admission-plugins=ServiceAccount", "--kubelet-preferred-address-types=InternalIP",
		// The kubelet then receives exec requests as plain WebSockets instead of SPDY.
		"--feature-gates=TranslateStreamCloseWebsocketRequests=false")
	for c.request(http.MethodGet, "/readyz", nil) != nil {
		select {
		case output := <-exited:
			t.Fatal(output)
		case <-time.After(100 * time.Millisecond): // poll until it is ready; go test -timeout is the limit
		}
	}
	c.create("/api/v1/nodes", fmt.Sprintf(`{metadata: {name: node}, status: {
addresses: [{type: InternalIP, address: 127.0.0.1}], daemonEndpoints: {kubeletEndpoint: {Port: %d}}}}`,
		kubelet.Listener.Addr().(*net.TCPAddr).Port))
	return c
}

// freePorts returns n different loopback ports on which nothing listens.
func freePorts(t *testing.T, n int) []string {
	var ports []string
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()
		_, port, _ := net.SplitHostPort(listener.Addr().String())
		ports = append(ports, port)
	}
	return ports
}

// startServer runs a program until the test ends. When it exits, its output is sent to exited.
func startServer(t *testing.T, exited chan<- string, program string, args ...string) {
	var output bytes.Buffer
	server := exec.CommandContext(t.Context(), program, args...)
	server.Env, server.Stdout, server.Stderr = []string{}, &output, &output
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		err := server.Wait()
		exited <- fmt.Sprintf("%s exited: %v\n%s", filepath.Base(program), err, &output)
		close(done)
	}()
	t.Cleanup(func() { <-done }) // the test's context is canceled before cleanup
}

// request calls the API as the administrator.
func (c *kubeCluster) request(method, path string, body []byte) error {
	request, err := http.NewRequestWithContext(c.t.Context(), method, c.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer admin")
	if request.Header.Set("Content-Type", "application/json"); method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	response, err := c.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if answer, _ := io.ReadAll(response.Body); response.StatusCode >= 300 {
		return fmt.Errorf("%s %s: %s", method, path, answer)
	}
	return nil
}

// create adds an object, given as YAML, to the collection at path.
func (c *kubeCluster) create(path, object string) {
	c.t.Helper()
	if err := c.request(http.MethodPost, path, yamlToJSON(c.t, object)); err != nil {
		c.t.Fatal(err)
	}
}

// setPodStatus does what a kubelet would.
func (c *kubeCluster) setPodStatus(namespace, pod, status string) {
	c.t.Helper()
	path := "/api/v1/namespaces/" + namespace + "/pods/" + pod + "/status"
	if err := c.request(http.MethodPatch, path, yamlToJSON(c.t, "status: "+status)); err != nil {
		c.t.Fatal(err)
	}
}

func yamlToJSON(t *testing.T, text string) []byte {
	t.Helper()
	var value any
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	data, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// issueCertificate returns a certificate for loopback and its key, as PEM. Without an issuer, it is a root CA.
func issueCertificate(t *testing.T, name, spiffeID string, issuer *tls.Certificate) (certificate, key string) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name},
		NotAfter: time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC), IsCA: issuer == nil, BasicConstraintsValid: true,
		IPAddresses: []net.IP{{127, 0, 0, 1}, {127, 0, 2, 1}, {127, 0, 2, 2}, {127, 0, 2, 3}},
	}
	parent, signer := template, any(private)
	if issuer != nil {
		id, _ := url.Parse(spiffeID)
		template.URIs, parent, signer = []*url.URL{id}, issuer.Leaf, issuer.PrivateKey
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, private.Public(), signer)
	if err != nil {
		t.Fatal(err)
	}
	keyDER, err := x509.MarshalECPrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	return encodeCertificate(der), string(pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: keyDER}))
}

func encodeCertificate(der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
}

func newRoot(t *testing.T) *tls.Certificate {
	certificate, key := issueCertificate(t, "root", "", nil)
	root, err := tls.X509KeyPair([]byte(certificate), []byte(key))
	if err != nil {
		t.Fatal(err)
	}
	return &root
}
