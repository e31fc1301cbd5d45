package pack

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// A rehearsal is a broken container, and what following its plan must do to it.
type rehearsal struct {
	name         string
	installation string
	log          string
	down         bool
	directory    string   // the container's working directory
	files        []string // in its volume
	choose       string   // a pattern for the alternatives to follow
	want         string   // a pattern for its history
	restored     string   // a file that must end up with the content of the backup
}

// controllerError returns a controller's error line.
func controllerError(message, cause string) string {
	return `{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","level":"error","msg":"` + message +
		`","error":"` + cause + `","time":"2026-11-22T19:59:41.447Z","version":"v1.6.8"}`
}

func startupError(cause string) string {
	return controllerError("error starting ziti-controller", cause)
}

func rehearsals() []rehearsal {
	const (
		expiredToken = `{"level":"fatal","msg":"failed to parse JWT","cause":"token has invalid claims: token is expired",` +
			`"time":"2026-03-02T08:00:00.000Z"}`
		usedToken = "ERROR: failed to enroll with token from /ziti-edge-tunnel/ziti_id.jwt (1021B)"
		noLogin   = "[pod/ziti-controller1-5b5b968db9-mvhgf/cluster-init] ERROR: ziti admin login failed after timeout"
		noSPIFFE  = "panic: invalid SPIFFE id path: , should have /controller/ prefix"
		enroll    = "zlog rules show recipe-enroll-identity"
		enrolled  = `ran .*enroll.*down=false$`
	)
	identity := []string{"ziti-edge-tunnel/" + tunnelerBasename + ".json"}
	corrupt := func(path string) string {
		return startupError("unable to open controller database [" + path + "] (invalid database)")
	}

	return []rehearsal{
		{name: "router token", installation: "docker", log: expiredToken, down: true, directory: "ziti-router", want: enrolled},
		{name: "router token", installation: "kubernetes", log: expiredToken, down: true, directory: "etc/ziti/config", want: enrolled},
		{name: "tunneler identity", installation: "docker", log: enroll, directory: "ziti-edge-tunnel", files: identity, want: enrolled},
		{name: "tunneler identity", installation: "kubernetes", log: enroll, directory: "ziti-edge-tunnel", files: identity, want: enrolled},
		{name: "tunneler token", installation: "docker", log: usedToken, down: true, directory: "ziti-edge-tunnel", choose: "rejected", want: enrolled},
		{name: "tunneler token", installation: "kubernetes", log: usedToken, down: true, directory: "ziti-edge-tunnel", choose: "rejected", want: enrolled},
		{
			name: "restore", installation: "docker", log: corrupt("/ziti-controller/bbolt.db"), down: true, choose: "standalone controller$",
			files: []string{"ziti-controller/bbolt.db"}, restored: "ziti-controller/bbolt.db", want: "down=false",
		},
		{
			name: "restore", installation: "kubernetes", log: corrupt("/persistent/ctrl.db"), down: true, choose: "standalone controller$",
			files: []string{"persistent/ctrl.db"}, restored: "persistent/ctrl.db", want: "down=false",
		},
		{
			name: "SPIFFE ID", installation: "docker", log: noSPIFFE, down: true, choose: "otherwise",
			want: `ran ziti pki create server.*down=false`,
		},
		{
			name: "SPIFFE ID", installation: "kubernetes", log: noSPIFFE, down: true, choose: "otherwise|SPIFFE",
			want: `set cluster.trustDomain.*down=false`,
		},
		{
			name: "unwritable volume", installation: "docker", down: true, want: `ran .*/ziti-controller/raft.*down=false`,
			log: startupError("error starting raft (open /ziti-controller/raft/raft.db: permission denied)"),
		},
		{
			name: "full volume", installation: "kubernetes",
			log:  controllerError("failed to append to logs", "write /persistent/raft/raft.db: no space left on device"),
			want: `set persistence.size.*ran df .*read the old log.*started`,
		},
		{name: "release name", installation: "kubernetes", log: noLogin, choose: ".", want: `read the old log`},
	}
}

func TestPackPlans_RepairBrokenContainers(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("the commands need GNU tools")
	}

	for _, r := range rehearsals() {
		t.Run(r.name+" in "+r.installation, func(t *testing.T) {
			t.Parallel()
			volume := newSandbox(t, append([]string{filepath.Join(r.directory, ".keep")}, r.files...))
			volume.provide = r.files == nil && r.directory != "ziti-edge-tunnel"
			container := &fakeContainer{t: t, installation: r.installation, volume: volume, directory: r.directory, down: r.down}
			host := newSandbox(t, []string{"home/user/copy"})
			host.provide, host.container = true, container

			r.follow(t, host, r.plan(t))

			zlogtest.CheckText(t, container.history(), r.want, "")
			r.checkFiles(t, volume)
		})
	}
}

var recipePointer = regexp.MustCompile(`^zlog rules show (recipe-[a-z-]+)`)

// plan returns the steps of the first finding in the log, which may instead point to a recipe.
func (r *rehearsal) plan(t *testing.T) []diagnosis.Step {
	t.Helper()
	if recipePointer.MatchString(r.log) {
		return []diagnosis.Step{{Command: r.log}}
	}

	_, out, _ := zlogtest.Run(t, r.log+"\n", "-o", "json", "--installation", r.installation)
	var result diagnosis.Result
	if err := json.Unmarshal([]byte(out), &result); err != nil || len(result.Diagnoses) == 0 {
		t.Fatalf("no finding (%v): %s", err, out)
	}
	return result.Diagnoses[0].Remediation
}

var (
	deploymentBlank = regexp.MustCompile(`\$\{MY_DEPLOYMENT[^}]*\}|<deployment[\w-]*>`)
	otherBlank      = regexp.MustCompile(`<([a-z][\w-]*)>`)
)

// follow runs the steps in order, as an operator would.
func (r *rehearsal) follow(t *testing.T, host *sandbox, steps []diagnosis.Step) {
	t.Helper()
	for _, st := range steps {
		if strings.Contains(st.Do, "zlog has no ") {
			t.Errorf("withheld: %s", st.Do)
		}
		if !r.chooses(st) {
			continue
		}

		if m := recipePointer.FindStringSubmatch(st.Command); m != nil {
			r.follow(t, host, recipeBranch(t, m[1], "v1.6.8", r.installation))
			continue
		}

		command := otherBlank.ReplaceAllString(deploymentBlank.ReplaceAllString(st.Command, chartRelease), "$1")
		if err := host.run(command); err != nil {
			t.Errorf("%s: %v: %s%s", command, err, &host.output, &host.container.volume.output)
		}
	}
}

// chooses reports whether a step has no condition, or one that holds in the rehearsal.
func (r *rehearsal) chooses(st diagnosis.Step) bool {
	condition := st.Case
	if condition == "" && strings.HasPrefix(st.Do, "If ") {
		condition, _, _ = strings.Cut(st.Do, ",")
	}
	return condition == "" || r.choose != "" && zlogtest.Matches(r.choose, condition)
}

// checkFiles requires that the volume has lost nothing, and has the backup if that was to be restored.
func (r *rehearsal) checkFiles(t *testing.T, volume *sandbox) {
	t.Helper()
	var contents strings.Builder
	for _, content := range volume.files() {
		contents.WriteString(content)
	}
	for _, name := range r.files {
		if !strings.Contains(contents.String(), "content of "+name) {
			t.Errorf("%s is lost", name)
		}
	}

	if r.restored == "" {
		return
	}
	if got, _ := os.ReadFile(filepath.Join(volume.root, r.restored)); string(got) != "content of home/user/copy\n" {
		t.Errorf("%s has %q instead of the backup", r.restored, got)
	}
}
