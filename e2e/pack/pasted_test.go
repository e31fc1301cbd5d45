package pack

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/rules"
)

const (
	tunnelerRecord = "[2026-03-03T10:00:00.000Z]   TRACE ziti-edge-tunnel:ipc_cmd.c:107 on_command_resp() " +
		`resp[1,len=152] = {"Success":true,"Data":{"Command":"RemoveIdentity","Data":{"Identifier":"/ids/a.json"}}}` + "\n"
	zrokAdvice = "; retrying will not change the answer; 'zrok2 agent' retries transient failures with backoff\n"
)

func zrokShareError(detail string) string { return "[ERROR]: unable to create share (" + detail + ")" }

// tproxyLog returns the lines of two services with one hostname. rule is the second service's, if it gets one.
func tproxyLog(rule string) string {
	const at = "[   0.%d]    INFO ziti/v2/tunnel/intercept/tproxy.(*interceptor).newTproxy: %s\n"
	const addRule = "Adding rule iptables -t mangle -A NF-INTERCEPT [-j TPROXY --on-port=%s]"
	log := fmt.Sprintf(at, 500, "tproxy listening on tcp:127.0.0.1:40001") +
		fmt.Sprintf(at, 501, fmt.Sprintf(addRule, "40001")) + fmt.Sprintf(at, 510, "tproxy listening on tcp:127.0.0.1:40002")
	if rule != "" {
		log += fmt.Sprintf(at, 511, fmt.Sprintf(addRule, rule))
	}
	return log + fmt.Sprintf(at, 515, "hostname app.test already assigned (100.64.0.9)")
}

func TestPasted_OutputWithoutLogPrefix(t *testing.T) {
	zrokLoop := ""
	for i := range 4 {
		zrokLoop += fmt.Sprintf("Mar 03 10:00:%d1 pi zrok2[7%d]: %s\n", i, i,
			zrokShareError("the zrok service is busy, retry in 9 seconds"))
	}
	for name, c := range map[string]struct{ text, want string }{
		"zrok name is held": {
			zrokShareError("name 'shop' in namespace 'public' is already in use by another share") + zrokAdvice,
			"zrok-name-in-use"},
		"zrok name was not created": {
			zrokShareError("name 'shop' not found in namespace 'public'") + zrokAdvice, "zrok-name-unusable"},
		"zrok token is refused": {
			zrokShareError("the zrok controller answered '401 unauthorized'; check the account token") + zrokAdvice,
			"zrok-service-refused"},
		"zrok refuses in new words": {zrokShareError("gears are stuck") + zrokAdvice, "zrok-service-refused"},
		"zrok is unreachable": {
			zrokShareError("unable to reach the zrok controller: dial tcp: lookup api.test: no such host") + "\n",
			"zrok-controller-unreachable"},
		"zrok fails locally":        {zrokShareError("gears are stuck") + "\n", "zrok-command-failed"},
		"zrok is in a restart loop": {zrokLoop, "zrok-service-busy"},
		"zrok enable is refused before a share": {
			"$ zrok enable x\nthe zrok service returned an error: [POST /enable][401] enableUnauthorized\n" +
				"$ zrok share public 80\n[ERROR]: unable to load environment; did you 'zrok enable'?\n",
			"zrok-enable-refused-before-use"},
		"OpenSSL aborts": {tunnelerRecord + "ssl/ssl_lib.c:99: OpenSSL internal error: refcount error\n", "native-abort"},
		"glibc aborts":   {tunnelerRecord + "free(): double free detected in tcache 2\n", "native-abort"},
		"assertion fails": {
			tunnelerRecord + "app: src/unix/core.c:178: uv_close: Assertion `!closing' failed.\n", "native-abort"},
		"another program aborts": {
			"Mar 03 10:00:00 pi ziti-edge-tunnel[7]: " + tunnelerRecord + "Mar 03 10:00:01 pi cupsd[8]: free(): invalid pointer\n",
			""},
		"Android app crashes": {
			"03-02 08:00:01.250  4100  4122 F libc    : Fatal signal 11 (SIGSEGV), code 1 (SEGV_MAPERR), " +
				"fault addr 0x10 in tid 4122 (worker), pid 4100 (openziti.mobile)\n",
			"android-app-crashed"},
		"tunneler replies after the command line": {
			"$ ziti-edge-tunnel ext-jwt-login -i a.json\n{\n  \"Success\":false,\n  \"Error\":\"ziti context not found\",\n" +
				"  \"Code\":500\n}\n",
			"tunneler-command-identity-unknown"},
		"tunneler replies in new words": {
			`{"Success":false,"Error":"gears are stuck","Code":500}` + "\n", "tunneler-command-failed"},
		"CLI fails behind a Compose prefix": {
			"init-1  | error: failed writing bundle ca within CA ca to the local filesystem: " +
				"mkdir /srv/pki: read-only file system\ninit-1 exited with code 1\n",
			"pki-not-saved"},
		"command succeeds after a warning": {
			"$ ziti login\nWARNING: the cached certificate authority at /c/a no longer trusts the server at https://a:1280\n" +
				"Saving identity 'default' to /c/cli.json\n",
			"cli-login-old-authority-saved(resolved)"},
		"error of the identity library alone": {
			"identity is not valid for provided host: [edge.test]. is valid for: [localhost]\n",
			"address-not-in-own-certificate"},
		"second service gets no rule": {tproxyLog(""), "shared-hostname-not-intercepted"},
		"second service gets a rule":  {tproxyLog("40002"), ""},
	} {
		if _, got := zlogtest.DiagnosePasted(t, c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPasted_TenMinutesOfFailedDialsAreNotBrief(t *testing.T) {
	var log strings.Builder
	for i := range 600 {
		fmt.Fprintf(&log, `{"error":"service a1 has no terminators","file":"github.com/openziti/ziti/controller/`+
			`handler_edge_ctrl/common.go:82","level":"error","msg":"responded with error","operation":"create.circuit",`+
			`"time":"2026-03-03T10:%02d:%02d.000Z"}`+"\n", i/60, i%60)
	}
	if r, _ := zlogtest.DiagnosePasted(t, log.String()); len(r.Diagnoses) == 0 || r.Diagnoses[0].Caveat != "" {
		t.Errorf("%+v", r.Diagnoses)
	}
}

func TestPack_HarmlessRuleNeverTakesLastErrorOfCommand(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	pack, checked := zlogtest.Rules(t), 0
	for _, sig := range pack.Signatures {
		canBeOutput := slices.Contains([]string{"cli", "zrok", "controller", "sdk", "common"}, sig.Program)
		if !canBeOutput || !pack.CanBeHarmless(sig.ID) {
			continue
		}
		for _, text := range sig.Texts {
			line := "error: " + zlogtest.ExampleOf(text)
			if strings.Contains(line, "\n") || len(pack.Match(&event.Event{Msg: line, Text: line, Loose: true})) == 0 {
				continue
			}
			checked++
			r, _ := zlogtest.DiagnosePasted(t, line+"\n")
			if r.Verdict != diagnosis.Problem {
				t.Errorf("%s: verdict %s for %s", sig.ID, r.Verdict, line)
			}
			break
		}
	}
	if checked < 100 {
		t.Errorf("only %d rules were checked", checked)
	}
}

func TestPack_RecoveredPanicIsNoFatalBug(t *testing.T) {
	pack, checked := zlogtest.Rules(t), 0
	for _, sig := range pack.Signatures {
		if sig.Bug == nil || len(sig.Frames) == 0 || sig.Severity != diagnosis.Critical {
			continue
		}
		stack := strings.Join(sig.Frames, "()\n") + "()\n"
		matches := func(text string) bool {
			e := &event.Event{Msg: text, Text: text, Level: event.LevelError}
			return slices.ContainsFunc(pack.Match(e), func(m *event.Match) bool { return m.Signature == sig.ID })
		}
		if matches("panic: " + sig.Panic + "\ngoroutine 1 [running]:\n" + stack) {
			checked++
		}
		if matches("recovered from " + sig.Panic + "\ngoroutine 1 [running]:\nruntime/debug.Stack()\n" + stack) {
			t.Errorf("%s matches a recovered panic", sig.ID)
		}
	}
	if checked < 50 {
		t.Errorf("only %d crashes were checked", checked)
	}
}

func TestPack_UnprovenBugSuppliesNoHeadline(t *testing.T) {
	pack := zlogtest.Rules(t)
	for _, sig := range pack.Signatures {
		if sig.Bug == nil || sig.Bug.IsConclusive() || len(sig.Frames) > 0 {
			continue
		}
		for _, text := range sig.Texts {
			if m := describeLine(pack, sig, zlogtest.ExampleOf(text)); strings.HasPrefix(m.Title, sig.Title) {
				t.Errorf("%s: %q does not show %q", sig.ID, text.Text, m.Title)
			}
		}
	}
}

var (
	linuxWords = regexp.MustCompile(`(?i)systemd|systemctl|journalctl|container|docker|kubernetes|selinux|apparmor|` +
		`inotify|dmesg|\[Service\]|\[Unit\]|/proc/`)
	serverWords = regexp.MustCompile(`(?i)\braft\b|quorum|leader|cluster|\bvoter|database|ziti-controller`)
)

// A reason that only another program or platform can log is exempt: there, the line itself shows that it applies.
var (
	reasonsOfOnePlatform = []string{"user-unknown", "file-watch-limit", "socket-forbidden"}
	reasonsOfServers     = regexp.MustCompile(`(?i)raft|cluster|database|leader|controller|snapshot`)
)

// adviceFor returns every sentence and command that a reason gives for one of its errors.
func adviceFor(pack *rules.Set, r *rules.Reason, program string, at rules.LineContext) (all []string) {
	m := pack.Describe(&rules.Signature{Program: program}, r, at, func(string) string { return "" })
	all = append(all, m.Summary)
	for _, c := range m.Causes {
		all = append(all, c.Cause, c.Check)
	}
	home, _ := pack.InstallationDetector().ByID(at.Installation)
	for _, st := range m.Steps {
		if st, needed := home.AdaptStep(st, ""); needed {
			all = append(all, st.Do, st.Danger, st.Machine, st.Command)
		}
	}
	return all
}

func TestPack_ReasonsFitProgramAndPlatform(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	pack, reported := zlogtest.Rules(t), map[string]bool{}
	kinds := map[string]diagnosis.Kind{
		"controller": diagnosis.Controller, "router": diagnosis.Router, "edge-tunnel": diagnosis.Tunneler,
		"tunnel": diagnosis.Tunneler, "sdk-c": diagnosis.Client, "sdk": diagnosis.Client, "zrok": diagnosis.Client,
	}
	for _, r := range pack.Reasons() {
		for program, kind := range kinds {
			for _, platform := range []string{"", "package", "docker", "kubernetes", "windows", "macos"} {
				var unfit []*regexp.Regexp
				if (platform == "windows" || platform == "macos") && !slices.Contains(reasonsOfOnePlatform, r.ID) {
					unfit = append(unfit, linuxWords)
				}
				isClient := kind == diagnosis.Tunneler || kind == diagnosis.Client
				if isClient && !reasonsOfServers.MatchString(r.Summary) {
					unfit = append(unfit, serverWords)
				}
				at := rules.LineContext{Text: zlogtest.ExampleOf(r.Texts[0]), Kind: kind, Installation: platform}
				for _, said := range adviceFor(pack, r, program, at) {
					for _, words := range unfit {
						if word := words.FindString(said); word != "" && !reported[said] {
							reported[said] = true
							t.Errorf("%s for %s on %q mentions %s: %s", r.ID, program, platform, word, said)
						}
					}
				}
			}
		}
	}
}
