package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// An outagePlan is the course of a generated outage. Its times count from midnight.
type outagePlan struct {
	from, until time.Duration
	restart     time.Duration // of the affected tunneler; 0 if there is none
	isRepaired  bool          // at until; otherwise the logs end then
	seed        uint64        // of the backoff
}

const restartTakes = 4 * time.Second

func clockTime(d time.Duration) string { return time.Time{}.Add(d).Format(time.TimeOnly) }

// at returns one entry, and every returns one that repeats, in the notation of testdata/rows.
func (outagePlan) at(when time.Duration, message string) string {
	return ", " + clockTime(when) + " " + message
}

func (p outagePlan) every(from, until time.Duration, message string) string {
	return ", " + clockTime(from) + ".." + clockTime(until) + "/20s " + message
}

// failing returns the failures of the outage, which are before until the restart and after from then on.
func (p outagePlan) failing(before, after string) string {
	if p.restart == 0 {
		return p.every(p.from, p.until, before)
	}
	return p.every(p.from, p.restart, before) + p.every(p.restart+restartTakes+time.Second, p.until, after)
}

// backingOff returns failures at the pace of the C SDK, whose backoff begins again with each process.
func (p outagePlan) backingOff(message string) (entries string) {
	random := rand.New(rand.NewPCG(p.seed, 0))
	for at, attempt := p.from, 1; at <= p.until; attempt++ {
		entries += p.at(at, message)
		next := at + time.Duration(3+random.IntN(5<<min(attempt, 5)-3))*time.Second
		if at <= p.restart && next > p.restart {
			next, attempt = p.restart+restartTakes+time.Second, 0
		}
		at = next
	}
	return entries + p.at(p.until, message)
}

// restarting returns the restart, if there is one, with the messages of the new process.
func (p outagePlan) restarting(messages ...string) (entries string) {
	if p.restart == 0 {
		return ""
	}

	entries = p.at(p.restart+time.Second, "tunneler-stops")
	for _, message := range messages {
		entries += p.at(p.restart+restartTakes, message)
	}
	return entries
}

// recovering returns the messages that follow the repair, if there is one. The last of them repeats.
func (p outagePlan) recovering(messages ...string) (entries string) {
	if !p.isRepaired {
		return ""
	}

	for _, message := range messages {
		entries += p.at(p.until+10*time.Second, message)
	}
	return entries + p.every(p.until+30*time.Second, p.until+20*time.Minute, messages[len(messages)-1])
}

const (
	workingClient = "anna: 08:00 tunneler-starts anna er1, 08:00:01 intercepts wiki, 08:30..08:59/20s name-resolved wiki"
	workingHost   = "gw: 08:00 tunneler-starts gw er1, 08:00:01 hosts wiki, 08:30..08:59/20s dial-arrives wiki"

	rejectedByHost = "dial-fails wiki failed_to_establish_connection_with_terminator_(rejected_by_application)"
	lookupFails    = "api-fails -3008(unknown_node_or_service)"
)

var generatedOutages = map[string]func(outagePlan) string{
	"logins are rejected": func(p outagePlan) string {
		return workingClient + p.backingOff("login-refused") + p.restarting("tunneler-launches") +
			p.recovering("file-connected anna", "name-resolved wiki")
	},
	"the API cannot be reached": func(p outagePlan) string {
		return workingClient + p.backingOff("api-fails -111(connection_refused)") + p.restarting("tunneler-launches") +
			p.recovering("file-connected anna", "name-resolved wiki")
	},
	"a backend refuses connections": func(p outagePlan) string {
		const refused = "backend-fails wiki connection_refused"
		return workingHost + p.failing(refused, refused) + p.restarting("tunneler-starts gw er1", "hosts wiki") +
			p.recovering("dial-arrives wiki") + "; " +
			workingClient + p.failing(rejectedByHost, rejectedByHost) + p.recovering("name-resolved wiki")
	},
	"a host loses its Bind policy": func(p outagePlan) string {
		return workingHost + p.at(p.from, "service-unavailable wiki") + p.at(p.from, "service-removed wiki") +
			p.restarting("tunneler-starts gw er1") +
			p.recovering("hosts wiki", "service-added wiki", "dial-arrives wiki") + "; " +
			workingClient + p.failing("no-terminator wiki", "no-terminator wiki") + p.recovering("name-resolved wiki")
	},
	"a host loses DNS": func(p outagePlan) string {
		served := p.until
		if p.restart > 0 {
			served = p.restart
		}
		return workingHost + p.failing(lookupFails, lookupFails) + p.at(p.from, "controller-unavailable gw") +
			p.every(p.from, served, "backend-fails wiki unknown_node_or_service") + p.restarting("tunneler-launches") +
			p.recovering("file-connected gw", "hosts wiki", "dial-arrives wiki") + "; " +
			workingClient + p.failing(rejectedByHost, "no-terminator wiki") + p.recovering("name-resolved wiki")
	},
}

// restartsAt returns the entries of a tunneler's restart at the start of a minute.
func restartsAt(minute string) string {
	return ", " + minute + " tunneler-stops, " + minute + ":01 tunneler-launches"
}

// listCauses returns the status, the start and the cause of each incident in some logs.
func listCauses(t *testing.T, logs string) (all []string) {
	t.Helper()
	current, earlier := diagnoseFiles(t, analysistest.Files(t, logs)).Incidents()
	for _, d := range slices.Concat(current, earlier) {
		cause := d.ID
		if d.Fault != "" {
			cause = d.Fault
		}
		all = append(all, fmt.Sprintf("%s %s %s", d.Status, d.From.Format("15:04"), cause))
	}
	return all
}

func TestFutileRestart_ChangesNeitherCauseNorStartNorCount(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for name, generate := range generatedOutages {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(8) {
				random := rand.New(rand.NewPCG(seed, 1))
				seconds := 420 + random.IntN(1200)
				p := outagePlan{from: 9 * time.Hour, isRepaired: seed%2 == 0, seed: seed}
				p.until = p.from + time.Duration(seconds)*time.Second
				want := listCauses(t, generate(p))

				p.restart = p.from + time.Duration(90+random.IntN(seconds-150))*time.Second
				got := listCauses(t, generate(p))

				if len(want) != 1 || !slices.Equal(got, want) {
					t.Errorf("got %q with the restart and %q without it, want one and the same incident in\n%s",
						got, want, generate(p))
				}
			}
		})
	}
}

func TestOutage_KeepsItsCause(t *testing.T) {
	t.Parallel()

	const (
		timesOut = "api-fails -110(connection_timed_out)"
		refused  = "backend-fails wiki connection_refused"
		goesOn   = ", 09:25..09:40/20s name-resolved wiki"
		resolved = string(diagnosis.Resolved) + " 09:00 "
	)
	tests := map[string]struct{ logs, want string }{
		"a long backoff follows short ones": {workingClient + ", 09:00..09:02/20s " + timesOut +
			", 09:04:35..09:06/20s " + timesOut + ", 09:06:10 file-connected anna" + goesOn, resolved},
		"a laptop sleeps between brief failures": {workingClient + ", 09:00..09:02/20s " + timesOut +
			", 09:22..09:24/20s " + timesOut + ", 09:24:10 file-connected anna" + goesOn, ""},
		"the tunneler is stopped for minutes": {workingClient + ", 09:00..09:03/20s " + timesOut +
			", 09:03:05 tunneler-stops, 09:07 tunneler-launches, 09:07:05..09:10/20s " + timesOut +
			", 09:10:10 file-connected anna" + goesOn, resolved},
		"the API fails between two planned restarts": {workingClient + ", 09:00:10..09:20/20s " + timesOut +
			", 09:20:15 file-connected anna" + goesOn + "; ctrl1: 08:00 controller-starts ctrl1, 09:00 controller-stops" +
			", 09:00:02 controller-starts ctrl1, 09:20 controller-stops, 09:20:02 controller-starts ctrl1" +
			", 09:21..09:40 controller-runs", resolved},
		"every start lacks the identity file": {"gw: 09:00..09:05/10s tunneler-launches, " +
			"09:00..09:05/10s identity-file-missing gw", "ongoing 09:00 identity-not-loaded"},
		"a backend has refused for long": {workingHost + ", 09:00..09:20/20s " + refused,
			"ongoing 09:00 host-server-unreachable"},
		"a host is restarted as soon as it loses a service": {generatedOutages["a host loses its Bind policy"](outagePlan{
			from: 9 * time.Hour, restart: 9*time.Hour + 30*time.Second, until: 9*time.Hour + 15*time.Minute, isRepaired: true,
		}), resolved + "service-withdrawn"},
		"an identity is off": {workingClient + ", 09:00 identity-off er1 wiki", "ongoing 09:00 identity-turned-off"},
		"an identity was off": {workingClient + ", 09:00 identity-off er1 wiki, 09:20 file-connected anna" +
			", 09:20 intercepts wiki" + goesOn, resolved + "identity-turned-off"},
		"an identity stays off through a restart": {workingClient + ", 09:00 identity-off er1 wiki" + restartsAt("09:04") +
			", 09:04:02 identity-is-off anna, 09:20 tunneler-runs", "ongoing 09:00 identity-turned-off"},
		"an identity was off through a restart": {workingClient + ", 09:00 identity-off er1 wiki" + restartsAt("09:04") +
			", 09:04:02 identity-is-off anna, 09:10 identity-works anna wiki" + goesOn, resolved + "identity-turned-off"},
		"logins fail after two restarts": {workingClient + restartsAt("09:00") + ", 09:00:05..09:04:50/20s login-refused" +
			restartsAt("09:04"), "ongoing 09:00 client-login-refused"},
		"logins fail from one restart to the next": {workingClient + restartsAt("09:00") +
			", 09:00:05..09:07/20s login-refused" + restartsAt("09:07") + ", 09:07:05 identity-works anna wiki" + goesOn,
			resolved + "client-login-refused"},
		"a login fails at each restart": {workingClient + restartsAt("09:00") + ", 09:00:05 login-refused" +
			", 09:00:10 identity-works anna wiki" + restartsAt("09:04") + ", 09:04:05 login-refused", ""},
		"an identity was off briefly": {workingClient + ", 09:00 identity-off er1 wiki, 09:02 file-connected anna" +
			", 09:02 intercepts wiki" + goesOn, ""},
		"the last router is removed": {workingClient + ", 09:00 edge-unlisted er1" + goesOn,
			"ongoing 09:00 all-edge-routers-removed"},
		"the last router is replaced": {workingClient + ", 09:00 edge-unlisted er1, 09:00:01 edge-back-named er2" +
			goesOn, ""},
		"the controller is intercepted": {workingClient + ", 09:00 host-registered ctrl1.test" +
			", 09:00:10..09:08/20s " + timesOut, "ongoing 09:00 intercept-captures-controller"},
		"a similar name is intercepted": {workingClient + ", 09:00 host-registered 1.test" +
			", 09:00:10..09:08/20s " + timesOut, "ongoing 09:00 c"},
	}

	for name, c := range tests {
		t.Run(name, func(t *testing.T) {
			got := listCauses(t, c.logs)
			if len(got) != min(len(c.want), 1) || !strings.HasPrefix(strings.Join(got, ""), c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestVerdict_NotesHostnameThatIsNoLongerIntercepted(t *testing.T) {
	t.Parallel()
	const released = workingClient + ", 09:00 host-released wiki.ziti"
	for logs, want := range map[string]bool{released: true, released + ", 09:00 host-registered wiki.ziti": false} {
		code, out, _ := zlogtest.Run(t, "", "diagnose", writeEntries(t, logs))
		if code != 0 || strings.Contains(out, "no longer intercepts wiki.ziti") != want {
			t.Errorf("exit status %d, want 0 and note=%v:\n%s", code, want, out)
		}
	}
}

func TestFutileRestart_NewTerminatorDoesNotRepairBackend(t *testing.T) {
	t.Parallel()
	logs := rowFixture{Logs: map[string][]string{
		"gw": {
			"08:50 tunneler-starts gw er1", "08:50:01 hosts wiki", "09:00..09:20/20s backend-fails wiki connection_timed_out",
			"09:20:10 tunneler-stops", "09:20:13 tunneler-starts gw er1", "09:20:14 hosts wiki",
		},
		"anna": {
			"08:50 tunneler-starts anna er1", "09:20:11 no-terminator wiki", "09:20:25 tunneler-runs",
			"09:00..09:20/20s dial-fails wiki failed_to_establish_connection_with_terminator_(rejected_by_application)",
		},
		"ctrl1": {"08:50 router-accepted er1", "09:20:11 circuit-fails wiki", "09:20:15 terminator-created er1 wiki"},
	}}
	got := listFaults(diagnoseFiles(t, logs.files(t, readRowFile[string](t, "messages"))))
	if len(got) != 1 || !strings.HasPrefix(got[0], "ongoing 09:00") {
		t.Errorf("got %q, want one ongoing incident", got)
	}
}

// The message of the host leads, unless the user has overridden the rule for the traced dials.
func TestYieldingRule_OverrideStillApplies(t *testing.T) {
	t.Parallel()
	logs := writeEntries(t, workingHost+", 09:00..09:20/20s backend-fails wiki connection_refused")

	override := filepath.Join(t.TempDir(), "rules.yaml")
	const rule = "version: 1\ndiagnoses:\n  - {id: dial-server-refuses, severity: critical}\n"
	if err := os.WriteFile(override, []byte(rule), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, out, _ := zlogtest.Run(t, "", "diagnose", "--rules", override, logs); !strings.Contains(out, "critical") {
		t.Errorf("the override was lost:\n%s", out)
	}
}
