package e2e

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

const listStandIn = "e2e/testdata/list-stand-in"

var comparedKinds = strings.Fields(`identities authenticators services edge-routers transit-routers terminators
	config-types configs service-policies edge-router-policies service-edge-router-policies posture-checks auth-policies
	cas ext-jwt-signers`)

// twoLogins is a working directory, and a stand-in for the ziti CLI that is logged in to ctrl1 and ctrl2.
type twoLogins struct {
	t                 *testing.T
	home, controllers string
	launcher          []string // a command that runs its further arguments
}

// newTwoLogins gives both controllers empty lists, and then the given files; see the stand-in.
func newTwoLogins(t *testing.T, files map[string]string) twoLogins {
	if runtime.GOOS == "windows" {
		t.Skip("the stand-in is a shell script")
	}
	l, all := twoLogins{t: t, home: t.TempDir(), controllers: t.TempDir()}, map[string]string{}
	for _, login := range []string{"ctrl1", "ctrl2"} {
		os.Mkdir(filepath.Join(l.controllers, login), 0o700)
		all[login+"/address"] = login + ".test:1280"
		for _, kind := range comparedKinds {
			all[login+"/"+kind] = ""
		}
	}
	maps.Copy(all, files)
	for name, content := range all {
		if err := os.WriteFile(filepath.Join(l.controllers, name), []byte(content+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return l
}

// compare runs zlog compare, and requires an exit status.
func (l twoLogins) compare(status int, args ...string) (out, errOut string) {
	l.t.Helper()
	standIn, _ := filepath.Abs(listStandIn)
	var stdout, stderr strings.Builder
	zlog, _ := exec.LookPath("zlog")
	words := slices.Concat(l.launcher, []string{zlog, "compare"}, args)
	c := exec.Command(words[0], words[1:]...)
	c.Dir, c.Stdout, c.Stderr = l.home, &stdout, &stderr
	c.Env = append(os.Environ(), "PATH="+standIn, "CONTROLLERS="+l.controllers)
	if err := c.Run(); c.ProcessState.ExitCode() != status {
		l.t.Fatalf("compare %v: %v, want status %d\n%s%s", args, err, status, &stdout, &stderr)
	}
	return stdout.String(), stderr.String()
}

// Two controllers that started from one database have the same names and IDs, whatever was edited since.
func TestCompareClusters_ShowsEdits(t *testing.T) {
	t.Parallel()
	got, _ := newTwoLogins(t, map[string]string{
		"ctrl1/identities": `{"id":"i1","name":"anna","disabled":false}
			{"id":"i2","name":"ben","updatedAt":"1","hasApiSession":true,"type":{"id":"Default","_links":{"self":"a"}}}
			{"id":"i3","name":"carl"}`,
		"ctrl2/identities": `{"name":"ben","id":"i2","updatedAt":"2","hasApiSession":false,"type":{"_links":{"self":"b"},"id":"Default"}}
			{"id":"i1","name":"anna","disabled":true}`,
		"ctrl1/authenticators":   `{"id":"a1","identityId":"i2","identity":{"name":"ben"},"fingerprint":"aa"}`,
		"ctrl2/authenticators":   `{"id":"a1","identityId":"i2","identity":{"name":"ben"},"fingerprint":"bb"}`,
		"ctrl1/edge-routers":     `{"id":"r1","name":"er1","enrollmentJwt":"hush"}`,
		"ctrl2/edge-routers":     `{"id":"r1","name":"er1","fingerprint":"cc"}` + "\n" + `{"id":"r2","name":"er 2","fingerprint":"dd"}`,
		"ctrl1/service-policies": `{"id":"p1","name":"wiki","identityRoles":["#all"]}`,
		"ctrl2/service-policies": `{"id":"p1","name":"wiki","identityRoles":["#all"],"postureCheckRoles":["#mfa"]}`,
		"ctrl2/terminators":      `{"id":"t1","identity":"","service":{"name":"wiki"}}`,
	}).compare(1, "ctrl1", "ctrl2")
	const want = `ctrl1 and ctrl2 have different data

Only on ctrl1
  identities: carl (i3)

Only on ctrl2
  edge-routers: er 2 (r2)
  terminators: wiki (t1)

On both, with different values
  authenticators: ben (a1), fingerprint
    ctrl1: "aa"
    ctrl2: "bb"
  edge-routers: er1 (r1), enrollmentPending
    ctrl1: true
    ctrl2: false
  edge-routers: er1 (r1), fingerprint
    ctrl1: null
    ctrl2: "cc"
  identities: anna (i1), disabled
    ctrl1: false
    ctrl2: true
  service-policies: wiki (p1), postureCheckRoles
    ctrl1: null
    ctrl2: ["#mfa"]

If you reset ctrl2, ctrl1 will not know these certificates
  Warning: skip any that still connect, or that you deleted on purpose.
  A router's new token invalidates its certificate immediately.
  Recreate router er 2 (r2), adding its attributes and options:
    ziti edge create edge-router -o router-1.jwt -i ctrl1 'er 2'
  Re-enroll router er1 (r1):
    ziti edge re-enroll edge-router -o router-2.jwt -i ctrl1 r1
  Re-enroll identity ben (i2):
    ziti edge create enrollment ott -o identity-1.jwt -i ctrl1 i2
  Enroll each with its token. For a router, see:
    zlog rules show recipe-use-router-token

If you reset ctrl1, ctrl2 will not know these certificates
  Warning: skip any that still connect, or that you deleted on purpose.
  A router's new token invalidates its certificate immediately.
  Re-enroll identity ben (i2):
    ziti edge create enrollment ott -o identity-1.jwt -i ctrl2 i2
  Enroll each with its token. For a router, see:
    zlog rules show recipe-use-router-token

Repeat the changes of the controller that you reset, or revoked access will
return. An entity that only one has may have been deleted on the other.
Not compared: passwords, MFA secrets, enrollment tokens, revocations (2.0),
identities' service config overrides, and services created with ziti fabric.
`
	if got != want {
		t.Errorf("got:\n%s", got)
	}
}

// Each member generates, dates and signs these values itself when it applies a write.
func TestCompareClusters_HealthyMembersAreEqual(t *testing.T) {
	t.Parallel()
	const router = `{"id":"r1","name":"er1","enrollmentJwt":"OWN","enrollmentToken":"OWN","enrollmentCreatedAt":"OWN","enrollmentExpiresAt":"OWN"}`
	files := map[string]string{}
	for kind, entity := range map[string]string{
		"identities":      `{"id":"i1","name":"anna","enrollment":{"ott":{"id":"e1","jwt":"OWN","expiresAt":"OWN"},"updb":{"id":"e2","jwt":"OWN"}}}`,
		"edge-routers":    router,
		"transit-routers": router,
		"cas":             `{"id":"c1","name":"corp","verificationToken":"OWN"}`,
	} {
		for _, login := range []string{"ctrl1", "ctrl2"} {
			files[login+"/"+kind] = strings.ReplaceAll(entity, "OWN", "of "+login)
		}
	}

	out, _ := newTwoLogins(t, files).compare(0, "ctrl1", "ctrl2")
	zlogtest.CheckText(t, out, `(?s)same entities.*Not compared: .*revocations.*overrides.*fabric`, "")

	files["ctrl2/identities"] = `{"id":"i1","name":"anna","enrollment":{}}`
	out, _ = newTwoLogins(t, files).compare(1, "ctrl1", "ctrl2")
	zlogtest.CheckText(t, out, `anna \(i1\), enrollmentPending\s+ctrl1: true\s+ctrl2: false`, "of ctrl")
}

// A controller rejects a name that is in use, and a second enrollment of one method.
func TestCompareClusters_CommandsFitTheKeptData(t *testing.T) {
	t.Parallel()
	out, _ := newTwoLogins(t, map[string]string{
		"ctrl1/identities": `{"id":"g1","name":"gateway"}
			{"id":"i1","name":"anna","enrollment":{"ott":{"id":"-e1"}}}
			{"id":"i2","name":"ben","enrollment":{"updb":{"id":"e2"}}}`,
		"ctrl1/edge-routers":    `{"id":"r1","name":"east"}`,
		"ctrl1/transit-routers": `{"id":"r2","name":"west"}`,
		"ctrl2/authenticators": `{"id":"a1","identityId":"i1","identity":{"name":"anna"},"fingerprint":"aa"}
			{"id":"a2","identityId":"i2","identity":{"name":"ben"},"fingerprint":"bb"}
			{"id":"a3","identityId":"g2","identity":{"name":"gateway"},"fingerprint":"cc"}
			{"id":"a4","identityId":"i4","identity":{"name":"west"},"fingerprint":"dd"}`,
		"ctrl2/edge-routers": `{"id":"r3","name":"east","fingerprint":"ee"}
			{"id":"r4","name":"west","fingerprint":"ff"}`,
	}).compare(1, "ctrl1", "ctrl2")

	const want = `
  The name of router east (r3) is taken on ctrl1.
  Recreate it under another name, adding its attributes and options:
    ziti edge create edge-router -o router-1.jwt -i ctrl1 east-r3
  The name of router west (r4) is taken on ctrl1.
  Recreate it under another name, adding its attributes and options:
    ziti edge create edge-router -o router-2.jwt -i ctrl1 west-r4
  Re-enroll identity anna (i1), replacing its pending enrollment:
    ziti edge delete enrollment -i ctrl1 -- '-e1' &&
    ziti edge create enrollment ott -o identity-1.jwt -i ctrl1 i1
  Re-enroll identity ben (i2):
    ziti edge create enrollment ott -o identity-2.jwt -i ctrl1 i2
  The name of identity gateway (g2) is taken on ctrl1.
  Recreate it under another name, adding its attributes and options:
    ziti edge create identity -o identity-3.jwt -i ctrl1 gateway-g2
  Recreate identity west (i4), adding its attributes and options:
    ziti edge create identity -o identity-4.jwt -i ctrl1 west
`
	if !strings.Contains(out, want) {
		t.Errorf("got:\n%s", out)
	}
}

func TestCompareClusters_ListsWholeOnlyIfPagesChange(t *testing.T) {
	t.Parallel()
	for _, controller := range []string{
		`[ "$limit" = 500 ] || { echo 'error: 503 TIMEOUT' >&2; exit 1; }`,
		`[ "$limit" = none ] || total=$((total + offset))`,
	} {
		l := newTwoLogins(t, map[string]string{"ctrl2/terminators": threeEntities, "ctrl2/terminators.sh": controller})
		out, _ := l.compare(1, "ctrl1", "ctrl2")
		zlogtest.CheckText(t, out, `terminators: last \(c\)`, "")
	}
}

func TestCompareClusters_FailedSaveLeavesNothing(t *testing.T) {
	t.Parallel()
	l := newTwoLogins(t, nil)
	l.launcher = []string{"sh", "-c", `ulimit -f 0 && exec "$@"`, "sh"} // no file can grow, as on a full disk

	_, errOut := l.compare(2, "ctrl1", "ctrl2")

	zlogtest.CheckText(t, errOut, "save the lists", "")
	if saved, _ := os.ReadDir(l.home); len(saved) > 0 {
		t.Errorf("left %v", saved)
	}
}

const threeEntities = `{"id":"a"}` + "\n" + `{"id":"b"}` + "\n" + `{"id":"c","name":"last"}`

func TestCompareClusters_SavesEveryPageOfEveryKind(t *testing.T) {
	t.Parallel()

	files := map[string]string{}
	for _, kind := range comparedKinds {
		files["ctrl2/"+kind] = threeEntities
	}
	l := newTwoLogins(t, files)
	os.Mkdir(filepath.Join(l.home, "ctrl1"), 0o700) // such as a directory of logs

	live, _ := l.compare(1, "ctrl1", "ctrl2", "--save", "lists")
	for _, kind := range comparedKinds {
		zlogtest.CheckText(t, live, " "+kind+`: last \(c\)`, "")
	}

	filepath.Walk(filepath.Join(l.home, "lists"), func(path string, info fs.FileInfo, err error) error {
		if err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s is not private (%v)", path, err)
		}
		return nil
	})
	l.compare(2, "ctrl1", "ctrl2", "--save", "lists") // the earlier lists may be the only record

	if saved, _ := l.compare(1, "lists/ctrl1", "lists/ctrl2"); strings.ReplaceAll(saved, "lists/", "") != live {
		t.Errorf("the saved lists give another answer:\n%s", saved)
	}
	l.compare(0, "lists/ctrl2", "ctrl2")
	l.compare(2, "lists/ctrl2", "./lists/ctrl2/")

	list := filepath.Join(l.home, "lists/ctrl2/services.json")
	pages, _ := os.ReadFile(list)
	os.Truncate(list, int64(strings.Index(string(pages), "\n{")))
	_, errOut := l.compare(2, "lists/ctrl1", "lists/ctrl2")
	zlogtest.CheckText(t, errOut, "services.json.* 2 of 3", "")

	os.Remove(list)
	l.compare(2, "lists/ctrl1", "lists/ctrl2")
}

func TestCompareClusters_FailedListNeverLooksEmpty(t *testing.T) {
	t.Parallel()
	for fault, want := range map[string]string{
		`echo 'error: 401 Unauthorized' >&2; exit 1`: "401 Unauthorized",
		`exit 0`:                              "empty",
		`echo '{"error":{},"meta":{}}'; exit`: "not a list",
		`echo '{"data":[{"id":'; exit`:        "invalid response",
		`total=4`:                             "3 of 4",
		`total=$((total + offset))`:           "changed",
		`data='{"id":"a"}'`:                   "changed",
		`data=null`:                           "no ID",
		`[ "$offset" = 0 ] || exit 1`:         "exit status 1",
	} {
		l := newTwoLogins(t, map[string]string{"ctrl2/cas": threeEntities, "ctrl2/cas.sh": fault})
		out, errOut := l.compare(2, "ctrl1", "ctrl2")
		zlogtest.CheckText(t, errOut, "cas of ctrl2.*"+want, "")
		if saved, _ := os.ReadDir(l.home); out != "" || len(saved) > 0 {
			t.Errorf("%s: saved %v and printed %q", fault, saved, out)
		}
	}
}

func TestCompareClusters_NeedsTwoControllers(t *testing.T) {
	t.Parallel()
	l := newTwoLogins(t, map[string]string{"ctrl1/address": "LB.test:443", "ctrl2/address": "lb.test"})
	for second, want := range map[string]string{"ctrl1": "both logged in", "ctrl2": "both logged in", "ctrl3": "neither a login"} {
		_, errOut := l.compare(2, "ctrl1", second)
		zlogtest.CheckText(t, errOut, want, "")
	}
}

func TestCompareClusters_NamesStayInert(t *testing.T) {
	t.Parallel()
	names := []string{"a; echo x", "$(echo x)", "it's", "--help", "a\n    ziti edge x", "\x1b[8mhidden", "a\u202eb", "a’; echo x"}
	var routers strings.Builder
	for i, name := range names {
		quoted, _ := json.Marshal(name)
		fmt.Fprintf(&routers, `{"id":"r%d","name":%s,"fingerprint":"f%[1]d"}`+"\n", i, quoted)
	}
	out, _ := newTwoLogins(t, map[string]string{"ctrl2/edge-routers": routers.String()}).compare(1, "ctrl1", "ctrl2")
	commands := slices.DeleteFunc(strings.Split(out, "\n"), func(line string) bool { return !strings.HasPrefix(line, "    ziti ") })
	if strings.ContainsAny(out, "\x1b\u202e") || len(commands) != len(names) {
		t.Fatalf("%q", out)
	}
	for _, command := range commands {
		calls := zlogtest.ShellCalls(t, command, zlogtest.AllSet)
		before, operand := calls[0][len(calls[0])-2], calls[0][len(calls[0])-1]
		isWhole := operand == "set" || slices.Contains(names, operand)
		if len(calls) != 1 || !isWhole || operand[0] == '-' && before != "--" {
			t.Errorf("%s calls %q", command, calls)
		}
	}
}
