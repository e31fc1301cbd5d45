package pack

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// A pkiHost is a scratch directory with the PKI that a package or an image creates, under a root of its own.
type pkiHost struct {
	t    *testing.T
	home string // the operator's working directory
	data string // stands for /var/lib/ziti-controller, and for the container's volume
}

func newPKIHost(t *testing.T, name, version string) pkiHost {
	if runtime.GOOS != "linux" {
		t.Skip("the commands need GNU tools")
	}
	h := pkiHost{t, t.TempDir(), filepath.Join(t.TempDir(), "ziti-controller")}
	create, domain := `mkdir "$DATA"`, "spiffe://"+name+".test"
	if version < "v2" { // DynamicUser makes the directory a link, and the root has no trust domain
		create, domain = `mkdir "$DATA.private" && ln -s "$DATA.private" "$DATA"`, ""
	}
	h.mustRun(create+` && cd "$DATA" &&
		ziti pki create ca --pki-root pki --ca-file root --ca-name "$ID-root" --trust-domain "$DOMAIN" &&
		ziti pki create intermediate --pki-root pki --ca-name root &&
		ziti pki create server --pki-root pki --server-name "$ID" --dns "$ID.test" &&
		ziti pki create client --pki-root pki --client-name "$ID" --key-file server`, "ID="+name, "DOMAIN="+domain)
	return h
}

// run runs a command with the stand-ins for ziti, sudo, docker and systemctl.
func (h pkiHost) run(command string, env ...string) (string, error) {
	standIns, err := filepath.Abs(pkiStandIns)
	if err != nil {
		return "", err
	}
	sh := exec.Command("/bin/sh", "-c", strings.ReplaceAll(command, "/var/lib/ziti-controller", h.data))
	sh.Dir, sh.Env = h.home, append([]string{"PATH=" + standIns + ":" + os.Getenv("PATH"), "DATA=" + h.data}, env...)
	out, err := sh.CombinedOutput()
	return string(out), err
}

const pkiStandIns = "e2e/pack/testdata/pki-stand-ins"

func (h pkiHost) mustRun(command string, env ...string) {
	h.t.Helper()
	if _, err := os.Stat(pkiStandIns); err != nil { // the real programs must never run
		h.t.Fatal(err)
	}
	if out, err := h.run(command, env...); err != nil {
		h.t.Fatalf("%s: %v\n%s", command, err, out)
	}
}

// files returns the contents of the files below one of the controller's directories.
func (h pkiHost) files(dir string) map[string]string {
	all, fsys := map[string]string{}, os.DirFS(filepath.Join(h.data, dir))
	fs.WalkDir(fsys, ".", func(name string, _ fs.DirEntry, _ error) error {
		if content, err := fs.ReadFile(fsys, name); err == nil {
			all[name] = string(content)
		}
		return nil
	})
	return all
}

// checkLeaves requires that both live certificates are for the live key, come from the signer and match a pattern.
func (h pkiHost) checkLeaves(signer, pattern string) {
	h.t.Helper()
	files := h.files("pki/intermediate")
	for _, name := range []string{"certs/server.chain.pem", "certs/client.chain.pem"} {
		leaf, issuers, _ := strings.Cut(files[name], "\n")
		if !strings.HasPrefix(leaf, files["keys/server.key"]+" ") || issuers != signer || !zlogtest.Matches(pattern, leaf) {
			h.t.Errorf("%s does not match its key, its signer or %q:\n%s", name, pattern, files[name])
		}
	}
}

// forEachLayout runs a subtest with two separately bootstrapped controllers, and the steps of a recipe that change them.
func forEachLayout(t *testing.T, recipe string, test func(t *testing.T, healthy, faulty pkiHost, steps []diagnosis.Step)) {
	for _, layout := range [][2]string{{"v1.6.8", "package"}, {"v2.0.3", "package"}, {"v2.0.3", "docker"}} {
		t.Run(layout[0]+" "+layout[1], func(t *testing.T) {
			var steps []diagnosis.Step
			for _, st := range recipeBranch(t, recipe, layout[0], layout[1]) {
				onlyLooks := st.IsGuard() || strings.Contains(st.Command, "x509 -noout")
				if st.Command != "" && !strings.HasPrefix(st.Command, "zlog ") && !strings.HasPrefix(st.Do, "Confirm") && !onlyLooks {
					steps = append(steps, st)
				}
			}
			test(t, newPKIHost(t, "ctrl1", layout[0]), newPKIHost(t, "ctrl2", layout[0]), steps)
		})
	}
}

const signerChain = "intermediate/certs/intermediate.chain.pem"

func TestChangeCA_ReplacesOnlyTheFaultyPKI(t *testing.T) {
	t.Parallel()

	env := []string{"MY_ID=ctrl2", "DNS_NAMES=ctrl2.test", "TRUST_DOMAIN=ctrl1.test", "MY_COMPOSE=a", "MY_COMPOSE_B=b"}
	forEachLayout(t, "recipe-change-ca", func(t *testing.T, healthy, faulty pkiHost, steps []diagnosis.Step) {
		cluster, old := healthy.files("pki"), faulty.files("pki")

		for _, st := range steps {
			if strings.Contains(st.Machine, "healthy") {
				healthy.mustRun(st.Command, env...)
				healthy.mustRun(`test "$(stat -c %a root-ca.tar)" = 600 && mv root-ca.tar "$TO"`, "TO="+faulty.home)
				continue
			}
			faulty.mustRun(st.Command, env...)
			faulty.run(st.Command, env...) // a repeated step may fail, but must lose nothing
		}

		if !maps.Equal(cluster, healthy.files("pki")) || !maps.Equal(old, faulty.files("pki.old")) {
			t.Error("the healthy member's files or the old PKI changed")
		}

		now, root := faulty.files("pki"), cluster["root/certs/root.cert"]
		if now["root/certs/root.cert"] != root || now[signerChain] != now["intermediate/certs/intermediate.cert"]+root {
			t.Errorf("the signer or the CA bundle is not under the cluster's root: %q", now)
		}
		faulty.checkLeaves(now[signerChain], `cn=ctrl2 .*uri=spiffe://ctrl1.test/controller/ctrl2$`)
		for name, content := range now {
			if strings.HasSuffix(name, ".key") && content == cluster[name] {
				t.Errorf("%s is the healthy member's key", name)
			}
		}
		faulty.mustRun("test ! -e root-ca.tar")
	})
}

func TestReissue_KeepsTheFilesOfTheCAHost(t *testing.T) {
	t.Parallel()

	forEachLayout(t, "recipe-controller-certificate", func(t *testing.T, healthy, faulty pkiHost, steps []diagnosis.Step) {
		before, old := healthy.files("pki"), faulty.files("pki")

		for _, ca := range []pkiHost{faulty, healthy} {
			issuer, live := ca.data+"/pki/intermediate/", faulty.data+"/pki/intermediate/"
			ca.mustRun(`cp "$FROM" "$TO"`, "FROM="+live+"keys/server.key", "TO="+issuer+"keys/ctrl2.key")
			for _, st := range steps {
				host := faulty
				if strings.Contains(st.Machine, "holds the CA") {
					host = ca
				}
				host.mustRun(st.Command, "MY_ID=ctrl2", "DNS_NAMES=new.test", "MY_COMPOSE=a", "MY_COMPOSE_B=b",
					"PKI_ROOT="+ca.data+"/pki", "CA_NAME=intermediate", "KEY_NAME=ctrl2", "CLIENT_KEY_NAME=ctrl2",
					"NEW_NAME=new", "NEW_CERT="+issuer+"certs/new-server.chain.pem", "CERT="+live+"certs/server.chain.pem",
					"NEW_CLIENT_CERT="+issuer+"certs/new-client.chain.pem", "CLIENT_CERT="+live+"certs/client.chain.pem")
			}
			faulty.checkLeaves(ca.files("pki")[signerChain], `cn=ctrl2 dns=(new.test)? `)
		}

		after := healthy.files("pki")
		for name, content := range before {
			if after[name] != content && filepath.Base(name) != "index.txt" {
				t.Errorf("the healthy member's %s changed", name)
			}
		}
		const server = "intermediate/certs/server.chain.pem"
		if faulty.files("pki")[server+".~1~"] != old[server] {
			t.Error("the original certificate was not kept")
		}
	})
}
