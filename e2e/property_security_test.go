package e2e

import (
	"go/parser"
	"go/token"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
)

// restrictedImports maps each sensitive package to the directories that may import it, with the reason. See
// docs/security.md.
var restrictedImports = map[string]map[string]string{
	"os/exec":   {"cmd": "--store-command and the pager, without a shell", "internal/watch/follow": "--on-finding, without a shell", "internal/input/collect": "the fixed read-only commands of zlog collect", "internal/input/datamodel": "the fixed read-only commands of zlog compare"},
	"syscall":   {"cmd": "signals and error numbers", "internal/watch/follow": "process groups", "internal/input/fileio": "inode numbers and file owners", "internal/input/collect": "stops the commands that it started"},
	"unsafe":    {"parser": "borrows a record's text from the read buffer", "internal/share/redact": "borrows a line from the read buffer"},
	"net/url":   {"internal/share/redact": "parsing only", "internal/report": "parsing only", "internal/watch/logstore": "store URLs"},
	"net":       {"internal/watch/logstore": "dials the store that --from names"},
	"net/http":  {"internal/watch/logstore": "queries the store that --from names"},
	"net/netip": {"cmd": "recognizes loopback addresses", "internal/share/redact": "parsing only", "internal/share/bundle": "parsing only", "internal/input/evidence": "compares IP SANs", "internal/input/inventory": "parsing only", "internal/model/cluster": "parsing only", "internal/model/dial": "parsing only", "internal/model/status": "parsing only", "internal/pipeline/decide/describe": "recognizes loopback addresses"},
}

// Networking, process execution, plugins, cgo and unsafe may be imported only where restrictedImports allows it.
func TestSecurity_RestrictedImports(t *testing.T) {
	t.Parallel()
	for _, file := range goFiles(t) {
		if !isInProduct(file) {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range f.Imports {
			name := unquote(t, spec.Path.Value)
			switch first, _, _ := strings.Cut(name, "/"); {
			case first != "net" && name != "os/exec" && name != "syscall" && name != "plugin" && name != "unsafe" && name != "C" &&
				!strings.HasPrefix(name, "golang.org/x/net"):
			case restrictedImports[name][path.Dir(file)] == "":
				t.Errorf("%s imports %s; remove it, or add the reason to restrictedImports and docs/security.md", file, name)
			}
		}
	}
}

// Only the code that handles --from may create an HTTP client.
func TestSecurity_StoreIsOpenedInOnePlace(t *testing.T) {
	t.Parallel()
	opened := map[string]int{}
	for _, file := range goFiles(t) {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, call := range []string{"store.Open(", "newClient("} {
			opened[file+" "+call] += strings.Count(strings.ReplaceAll(string(data), "func "+call, ""), call)
		}
		if path.Dir(file) != "internal/watch/logstore" && strings.Contains(string(data), "http.") && strings.Contains(string(data), `"net/http"`) {
			t.Errorf("%s uses HTTP", file)
		}
	}
	for where, n := range opened {
		if want := map[string]int{"cmd/store.go store.Open(": 1, "internal/watch/logstore/store.go newClient(": 1}[where]; n != want {
			t.Errorf("%s: %d times, want %d", where, n, want)
		}
	}
}

// The test detects requests with a proxy, which net/http uses for every remote host.
func TestSecurity_NoConnectionWithoutFrom(t *testing.T) {
	dialed := make(chan string, 100)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dialed <- r.Host
		http.Error(w, "no", http.StatusForbidden)
	}))
	defer proxy.Close()
	for _, name := range []string{"HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"} {
		t.Setenv(name, proxy.URL)
	}
	t.Setenv("NO_PROXY", "")
	t.Setenv("no_proxy", "")

	run := func(args ...string) int { // net/http reads the proxy settings only once per process
		c := exec.CommandContext(t.Context(), "zlog", args...)
		if err := c.Run(); c.ProcessState == nil {
			t.Fatal(err)
		}
		return c.ProcessState.ExitCode()
	}

	logs := filepath.Join("testdata", "logs", "two-bootstrapped-join")
	for _, args := range [][]string{{"diagnose", logs}, {"timeline", logs}, {"state", logs}, {"preflight", "--joiner", "ctrl2", logs}, {"report", "-o", "html=-", logs},
		{"bundle", "-o", filepath.Join(t.TempDir(), "t.tar.gz"), logs}, {"version"}, {"rules", "list"}} {
		if code := run(args...); code > 1 {
			t.Errorf("%v: exit status %d", args, code)
		}
	}

	select {
	case host := <-dialed:
		t.Errorf("%s was contacted without --from", host)
	default:
	}

	// Check that the proxy does see a request when --from is given.
	run("diagnose", "--from", "victorialogs+http://logs.invalid:9428", "--store-patience", "1ns")
	select {
	case <-dialed:
	default:
		t.Error("the proxy saw no request with --from, so it cannot detect connections")
	}
}

// The linker keeps only reachable code, so the symbol table shows that neither zlog nor its dependencies can accept
// connections.
func TestSecurity_BinaryCannotListen(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	if runtime.GOOS != "linux" {
		t.Skip("NOT TESTED: needs Linux symbol names")
	}
	bin := filepath.Join(t.TempDir(), "zlog")
	build := exec.Command("go", "build", "-trimpath", "-o", bin, ".") // as a release is built
	build.Env = append(build.Environ(), "CGO_ENABLED=0", "GOGC=400")  // GOGC speeds up the compiler
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	out, err := exec.Command("go", "tool", "nm", bin).Output()
	if err != nil {
		t.Fatal(err)
	}
	names := string(out)
	if !strings.Contains(names, " main.main") || !strings.Contains(names, " net/http.(*Client)") {
		t.Fatal("the binary has no symbols")
	}
	listens := regexp.MustCompile(`(?m) (net\.Listen\S*|net/http\.\(\*Server\)\.\S*|net/http\.(ListenAndServe|Serve)\S*|net/rpc\.\S*|os/exec\.\(\*Cmd\)\.Shell|golang\.org/x/net/\S+\.Listen\S*)$`)
	for _, m := range listens.FindAllStringSubmatch(names, 10) {
		t.Errorf("the binary contains %s", m[1])
	}
}
