//go:build unix

package collect

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/gzip"
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"time"

	"zlog/internal/base/textutil"

	"github.com/tidwall/gjson"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/pipeline/builtin"
	"zlog/parser"
)

var builtinPack = builtin.Shared(os.DirFS("../../.."))

// systemPath is the PATH before any test replaced it.
var systemPath = os.Getenv("PATH")

// require returns the path of a program, and skips the test if it is not installed.
func require(t *testing.T, program string) string {
	t.Helper()
	for _, dir := range append(filepath.SplitList(systemPath), "/usr/sbin", "/lib/systemd") {
		if path, err := exec.LookPath(filepath.Join(dir, program)); err == nil {
			return path
		}
	}
	t.Skipf("NOT TESTED: %s is not installed; .ci/run lists the Debian packages", program)
	return ""
}

// machine is a directory that stands for a host. Only the programs in its bin directory can be run, so a test never
// reaches a real container engine, cluster or journal.
type machine struct {
	t    *testing.T
	root string
}

func newMachine(t *testing.T) *machine {
	m := &machine{t, t.TempDir()}
	m.program("true", "")
	m.program("cat", `echo "$2" >>"$ROOT/opened"; exec `+require(t, "cat")+` -- "$ROOT$2"`)
	m.program("sed", `echo "$3" >>"$ROOT/opened"; exec `+require(t, "sed")+` "$1" "$2" "$ROOT$3"`)
	m.program("tail", `exec `+require(t, "tail")+` "$1" "$2" -- "$ROOT$4"`)
	return m
}

// local makes the machine the local host.
func (m *machine) local() *machine {
	m.t.Setenv("PATH", m.path("bin"))
	return m
}

func (m *machine) path(name string) string { return filepath.Join(m.root, name) }

func (m *machine) write(name, content string) {
	m.t.Helper()
	if err := os.MkdirAll(filepath.Dir(m.path(name)), 0o700); err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(m.path(name), []byte(content), 0o700); err != nil {
		m.t.Fatal(err)
	}
}

func (m *machine) read(name string) string {
	data, _ := os.ReadFile(m.path(name))
	return string(data)
}

// program installs a shell script. It can use $ROOT, and "show FILE" to print one of the machine's files.
func (m *machine) program(name, script string) {
	m.write("bin/"+name, fmt.Sprintf("#!/bin/sh\nROOT=%s\nshow() { %s \"$ROOT/$1\"; }\n%s\n",
		quote([]string{m.root}), require(m.t, "cat"), script))
}

// journal stores a controller's log in a real journal file, and has the real journalctl read it.
func (m *machine) journal(hostname, log string) {
	var export strings.Builder
	at := time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
	for i, line := range strings.Split("outside the time window\n"+strings.TrimSpace(log), "\n") {
		if logged := gjson.Get(line, "time").Time(); logged.After(at) {
			at = logged
		}
		fmt.Fprintf(&export, "__REALTIME_TIMESTAMP=%d\n__MONOTONIC_TIMESTAMP=%d\n_BOOT_ID=%032d\n_HOSTNAME=%s\n"+
			"_SYSTEMD_UNIT=ziti-controller.service\nSYSLOG_IDENTIFIER=ziti\n_PID=77\nMESSAGE=%s\n\n",
			at.UnixMicro(), i+1, 1, hostname, line)
	}
	m.write("journal/export", export.String())
	convert := exec.Command(require(m.t, "systemd-journal-remote"), "--output="+m.path("journal/system.journal"),
		m.path("journal/export"))
	if out, err := convert.CombinedOutput(); err != nil {
		m.t.Fatalf("%v\n%s", err, out)
	}
	m.program("journalctl", "exec "+require(m.t, "journalctl")+` --directory="$ROOT/journal" "$@"`)
}

const memberTable = "│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n" +
	"│ NAME │ tls:NAME.example:6262 │ true │ true │ v1.1.9 │ true │\n"

// controller installs a configuration, certificates and a stand-in for the ziti CLI. Every secret contains "hush".
func (m *machine) controller(config, name string) {
	dir := filepath.Dir(config)
	m.write(config, strings.ReplaceAll(`v: 3
raft: {dataDir: raft, minClusterSize: 3}
identity:
  cert: .pki/combined.pem
  server_cert: "pki/it's $(touch injected); server.pem"
  ca: ../`+filepath.Base(dir)+`/pki/a b;.pem
  key: pki/both.pem
  server_key: "pem:-----BEGIN PRIVATE KEY-----\nhush1"
  alt_server_certs: [{server_cert: pki/both.pem}]
ctrl:
  listener: tls:0.0.0.0:6262
  options: {advertiseAddress: "tls:NAME.example:6262"}
events: {q: {handler: {url: "amqp://user:hush2@broker"}}} # hush3
`, "NAME", name))
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name},
		NotAfter: time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC),
		URIs:     []*url.URL{{Scheme: "spiffe", Host: "example", Path: "/controller/" + name}},
	}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	if err != nil {
		m.t.Fatal(err)
	}
	certificate := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	const secretKey = "-----BEGIN PRIVATE KEY-----\nhush4\n-----END PRIVATE KEY-----\n"
	m.write(dir+"/.pki/combined.pem", secretKey+certificate)
	m.write(dir+"/pki/both.pem", secretKey+certificate)
	m.write(dir+"/pki/a b;.pem", certificate)
	m.write("/opt/openziti/etc/controller/bootstrap.env", "ZITI_PWD=hush5\n")
	m.write("members", strings.ReplaceAll(memberTable, "NAME", name))
	m.write("advice", adviceRow)
	m.program("ziti", `case "$*" in
--version) echo v1.1.9 ;;
"agent cluster list"*) show members ;;
"edge list terminators -j limit none") echo '{"data": [], "meta": {"pagination": {"totalCount": 0}}}' ;;
"edge list edge-routers -j limit none") echo '{"data": [{"id": "r", "isOnline": true, "enrollmentJwt": "hush6"}]}' ;;
"fabric list links -j limit none") echo '{"data": [{"id": "l", "sourceRouter": {"name": "a"}, "destRouter": {"name": "b"}, "state": "Connected", "tags": "hush7"}]}' ;;
"edge policy-advisor services -q") show advice ;;
*) exit 1 ;;
esac`)
}

const adviceRow = "OKAY : laptop (1) -> wiki (1) Common Routers: (1/1) Dial: Y Bind: N \n\n"

// sampleLog returns a log from the run in which two bootstrapped clusters were joined.
func sampleLog(t *testing.T, node string) string {
	data, err := os.ReadFile("../../../testdata/logs/two-bootstrapped-join/" + node + ".log")
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// freePort returns a loopback port on which nothing listens.
func freePort(t *testing.T) int {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}

// startSSH runs a real sshd on loopback for each machine, and returns an SSH configuration with an alias for each. A
// nil machine refuses connections.
func startSSH(t *testing.T, machines map[string]*machine) (config string) {
	sshd, keygen, ssh := require(t, "sshd"), require(t, "ssh-keygen"), require(t, "ssh")
	client := newMachine(t).local()
	client.program("ssh", "exec "+ssh+` "$@"`)
	key := client.path("key")
	if out, err := exec.Command(keygen, "-q", "-t", "ed25519", "-N", "", "-f", key).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if os.Geteuid() == 0 {
		_ = os.MkdirAll("/run/sshd", 0o755) // normally created by the service manager
	}
	var text strings.Builder
	for alias, m := range machines {
		port := freePort(t)
		fmt.Fprintf(&text, "Host %s\n  Port %d\n", alias, port)
		if m == nil {
			continue
		}
		m.program("login", `cd "$ROOT"; PATH="$ROOT/bin"; set -- $SSH_CLIENT; echo "$2" >>connections
eval "$SSH_ORIGINAL_COMMAND"`)
		m.write("banner", "Unauthorized access is not permitted.\n")
		m.write("sshd_config", fmt.Sprintf("ListenAddress 127.0.0.1:%d\nHostKey %s\n"+
			"AuthorizedKeysFile %[2]s.pub\nStrictModes no\n"+
			"PasswordAuthentication no\nKbdInteractiveAuthentication no\nPidFile none\nForceCommand %s\nBanner %s\n",
			port, key, m.path("bin/login"), m.path("banner")))
		server := exec.Command(sshd, "-D", "-e", "-f", m.path("sshd_config"))
		stderr, _ := server.StderrPipe()
		if err := server.Start(); err != nil {
			t.Fatal(err)
		}
		log, drained := bufio.NewReader(stderr), make(chan struct{})
		line, _ := log.ReadString('\n')
		go func() {
			_, _ = io.Copy(io.Discard, log)
			close(drained)
		}()
		t.Cleanup(func() {
			_ = server.Process.Kill()
			_ = server.Wait()
			<-drained
		})
		if !strings.Contains(line, "listening") {
			t.Fatalf("sshd did not start: %s", line)
		}
	}
	client.write("config", fmt.Sprintf("%sHost *\n  HostName 127.0.0.1\n"+
		"  IdentityFile %s\n  IdentitiesOnly yes\n  IdentityAgent none\n"+
		"  HostKeyAlias test\n  UserKnownHostsFile %s\n", &text, key, client.path("known_hosts")))
	client.write("known_hosts", "test "+client.read("key.pub"))
	return client.path("config")
}

// collected is the outcome of a Run.
type collected struct {
	*Result
	archive []byte
	members map[string]string
}

func withDefaults(opt Options) Options {
	opt.Since, opt.Time = 20*365*24*time.Hour, time.Date(2026, 11, 22, 20, 0, 0, 0, time.UTC)
	if opt.Timeout == 0 {
		opt.Timeout = time.Hour
	}
	if opt.MaxLogBytes == 0 {
		opt.MaxLogBytes = 1 << 30
	}
	return opt
}

func collect(t *testing.T, opt Options) *collected {
	t.Helper()
	result, err := Run(t.Context(), withDefaults(opt))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(result.Close)
	var archive bytes.Buffer
	if err := result.WriteArchive(t.Context(), &archive); err != nil {
		t.Fatal(err)
	}
	c := &collected{result, archive.Bytes(), map[string]string{}}
	unzipped, err := gzip.NewReader(bytes.NewReader(c.archive))
	if err != nil {
		t.Fatal(err)
	}
	members := tar.NewReader(unzipped)
	for header, err := members.Next(); err == nil; header, err = members.Next() {
		content, _ := io.ReadAll(members)
		c.members[header.Name] = string(content)
		if bytes.Contains(content, []byte("hush")) || !filepath.IsLocal(header.Name) {
			t.Errorf("%s has a secret or an unsafe name:\n%s", header.Name, content)
		}
	}
	return c
}

// file returns the content of the member whose name ends in suffix.
func (c *collected) file(t *testing.T, suffix string) string {
	t.Helper()
	for name, content := range c.members {
		if strings.HasSuffix(name, suffix) {
			return content
		}
	}
	t.Errorf("the archive has no %s; manifest: %s", suffix, c.members["collection.json"])
	return ""
}

// wantMissed checks that the manifest explains a missing item.
func (c *collected) wantMissed(t *testing.T, what, reason string, required bool) {
	t.Helper()
	for _, m := range c.Manifest.Missed {
		if strings.Contains(m.What, what) && strings.Contains(m.Reason, reason) && m.Required == required {
			return
		}
	}
	t.Errorf("missed %+v, want %q because %q", c.Manifest.Missed, what, reason)
}

func (c *collected) diagnose(t *testing.T) *diagnosis.Result {
	t.Helper()
	set, err := builtin.Load(builtinPack, nil)
	if err != nil {
		t.Fatal(err)
	}
	sources, _ := parser.Expand([]string{"-"}, bytes.NewReader(c.archive), parser.DefaultLimits())
	outcome, err := (&analysis.Analyzer{Rules: set}).Analyze(t.Context(), sources, nil)
	if err != nil || outcome.ReadFailed {
		t.Fatalf("%v: %+v", err, outcome)
	}
	if got, want := len(outcome.Result.Sources), len(c.members); got != want {
		t.Errorf("read %d of the archive's %d files: %+v", got, want, outcome.Result.Sources)
	}
	return outcome.Result
}

func quote(args []string) string {
	line, err := textutil.ShellJoin(args)
	if err != nil {
		panic(err)
	}
	return line
}
