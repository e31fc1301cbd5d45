package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
)

// views holds what each view shows for one fixture.
type views struct {
	*diagnosis.Result
	states []diagnosis.NodeState // when the logs end
	events []diagnosis.Moment
}

func loadViews(t *testing.T, dir string) *views {
	t.Helper()
	logs := zlogtest.LogsIn(t, dir)
	_, state := runJSON[struct{ Nodes []diagnosis.NodeState }](t, append([]string{"state"}, logs...)...)
	_, events := runJSON[[]diagnosis.Moment](t, append([]string{"timeline"}, logs...)...)
	return &views{zlogtest.Diagnose(t, "", logs...), state.Nodes, events}
}

func (v *views) lane(node string) diagnosis.Lane {
	for _, l := range v.Timeline.Lanes {
		if l.Node == node {
			return l
		}
	}
	return diagnosis.Lane{}
}

func (v *views) isOngoing(id diagnosis.FindingID) bool {
	return slices.ContainsFunc(v.Diagnoses, func(d diagnosis.Diagnosis) bool {
		return d.ID == string(id) && d.Status == diagnosis.Ongoing
	})
}

func (v *views) isStopped(node string) bool {
	return slices.ContainsFunc(v.states, func(s diagnosis.NodeState) bool {
		return s.Node == node && (s.Role == "stopped" || s.Role == "gone")
	})
}

// checkDownAtEnd checks that only an ongoing incident or a stopped process leaves a connection down when the logs end.
func (v *views) checkDownAtEnd(t *testing.T) {
	for _, s := range v.states {
		for _, l := range s.Links {
			if l.Up == "no" && !v.isOngoing(l.Incident) && !v.isStopped(s.Node) && !v.isStopped(l.Peer) {
				t.Errorf("state of %s: %+v", s.Node, l)
			}
		}
	}
	for _, lane := range v.Timeline.Lanes {
		end := v.Timeline.To
		if last := lane.Spans[len(lane.Spans)-1]; last.Why == "log ends" {
			end = last.From
		}
		for _, k := range lane.Links {
			restoredByLastLine := slices.ContainsFunc(v.events, func(m diagnosis.Moment) bool {
				return m.Time.Equal(k.To.Time) && (strings.HasSuffix(m.What, " up") || m.What == "authenticated")
			})
			if !k.To.Before(end.Time) && !restoredByLastLine && !k.Unknown && !v.isOngoing(k.Incident) &&
				!v.isStopped(lane.Node) && !v.isStopped(k.Peer) {
				t.Errorf("lane of %s: %+v", lane.Node, k)
			}
		}
	}
}

// checkIncidents checks that the lanes and the timeline show the incidents of the answer, and no others.
func (v *views) checkIncidents(t *testing.T) {
	outages := 0
	for _, d := range slices.Concat(v.Incidents()) {
		if outages += len(d.Occurrences); d.From.IsZero() {
			continue
		}
		involved := slices.Concat(d.Nodes, d.Place)
		if d.Impact != nil {
			involved = append(involved, d.Impact.Clients...)
		}
		for _, node := range involved {
			if !slices.ContainsFunc(v.lane(node).Incidents, func(in diagnosis.IncidentSpan) bool {
				return string(in.Finding) == d.ID && (in.Status != diagnosis.Ongoing || !in.To.Before(v.Timeline.To.Time))
			}) {
				t.Errorf("the lane of %s does not show %s", node, d.ID)
			}
		}
	}
	for _, m := range v.events {
		if m.Kind == diagnosis.IncidentStarted {
			outages--
		}
	}
	if outages != 0 {
		t.Errorf("the answer has %d more outages than the timeline", outages)
	}
}

func TestViews_AgreeWithAnswer(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	for _, dir := range testscope.Sample(t, fixtureDirs(t), 4) {
		t.Run(filepath.ToSlash(dir), func(t *testing.T) {
			v := loadViews(t, dir)
			v.checkDownAtEnd(t)
			v.checkIncidents(t)
		})
	}
}

func TestViews_ShowOnlyAffectedNodes(t *testing.T) {
	t.Parallel()
	zlogtest.SkipIfShort(t)
	for name, want := range map[string]struct {
		involved  string
		part      diagnosis.Involvement
		untouched []string
	}{
		"partial-upgrade":     {"turku-app01", diagnosis.AffectedHost, []string{"er-ams", "er-syd", "er-turku"}},
		"site-uplink-down":    {"er-bergen", diagnosis.AtFault, []string{"er-ams", "er-sin", "er-syd"}},
		"router-machine-dead": {"edge-malmo-01", diagnosis.AtFault, []string{"edge-iad-01", "edge-syd-01"}},
	} {
		t.Run(name, func(t *testing.T) {
			v := &views{Result: zlogtest.Diagnose(t, "", filepath.Join("testdata", "networks", name))}
			if in := v.lane(want.involved).Incidents; len(in) != 1 || in[0].Part != want.part {
				t.Errorf("%s has incidents %+v, want one as %s", want.involved, in, want.part)
			}
			for _, node := range want.untouched {
				if l := v.lane(node); l.Node == "" || len(l.Links)+len(l.Incidents) > 0 {
					t.Errorf("%s is shown as affected: %+v", node, l)
				}
			}
		})
	}
}

func TestViews_ConnectionThatOneEndHasLostIsNotUp(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	_, out, _ := zlogtest.Run(t, "", "state", "--at", "2026-08-31 10:40", "testdata/networks/site-uplink-down")
	if strings.Count(zlogtest.Unwrap(out), "but not yet noticed here") != 3 {
		t.Error(out)
	}
}

func TestViews_LogsDoNotEndWithTheTimeRange(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	args := []string{"--until", "2026-08-31 11:00", "testdata/networks/site-uplink-down"}
	for _, command := range [][]string{{"timeline"}, {"diagnose", "-v"}} {
		if _, out, _ := zlogtest.Run(t, "", append(command, args...)...); strings.Contains(zlogtest.Unwrap(out), "log ends") {
			t.Errorf("%s:\n%s", command[0], out)
		}
	}
}

func TestViews_TimelineOfOneNodeHasItsOwnLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	_, events := runJSON[[]diagnosis.Moment](t, "timeline", "--node", "ctrl1", "testdata/networks/site-uplink-down")
	i := slices.IndexFunc(events,
		func(m diagnosis.Moment) bool { return m.What == "control channel to er-bergen down" })
	if i < 0 || filepath.Base(events[i].Source) != "ctrl1.log.gz" {
		t.Errorf("got %+v", events)
	}
}

func TestViews_HostingIsDoubtedDuringAnIncident(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	_, out, _ := zlogtest.Run(t, "", "timeline", "testdata/networks/partial-upgrade")
	if !strings.Contains(zlogtest.Unwrap(out), "configured to host pacs, but it is unavailable") {
		t.Error(out)
	}
	if _, out, _ = zlogtest.Run(t, "", "-v", "testdata/networks/partial-upgrade"); strings.Contains(zlogtest.Unwrap(out), "during startup") {
		t.Errorf("turku-app01 had connected when its log ends:\n%s", out)
	}
}

func TestViews_SymptomsAreNotListedAsHarmless(t *testing.T) {
	t.Parallel()
	inIncident := map[string]bool{"link-heartbeat-missing": true, "tls-handshake-failed": false}
	for _, name := range []string{"site-uplink-down", "partial-upgrade"} {
		r := zlogtest.Diagnose(t, "", "testdata/networks/"+name)
		other := r.OtherMessages()
		for _, s := range other {
			if strings.HasPrefix(s.Title, "Resembles a known bug") || s.Title == "Controller rejected a router request" {
				t.Errorf("%s: a finding accounts for the lines of %s", name, s.ID)
			}
			if want, known := inIncident[s.ID]; known && s.InIncident != want {
				t.Errorf("%s: %+v", name, s)
			}
		}
		if len(other) == 0 {
			t.Errorf("%s: no other messages", name)
		}
	}
}

func TestViews_ConsequenceNamesAllOfItsServices(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	r := zlogtest.Diagnose(t, "", "testdata/networks/partial-upgrade")
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "dial-nobody-hosts" })
	if d := r.Diagnoses[i]; d.Headline != "" || !strings.Contains(d.Summary, "billing-api, inventory and pacs") {
		t.Errorf("%s: %s", d.Headline, d.Summary)
	}
}

// The router is back at 12:22:53, and nobody dials its services for some time.
func TestViews_OutageEndsWithTheReconnect(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for until, want := range map[string]string{"12:20": "ongoing since", "12:28": "resolved · 31 Aug 10:32:21 to 12:2"} {
		_, out, _ := zlogtest.Run(t, "", "--until", "2026-08-31 "+until, "testdata/networks/site-uplink-down")
		if !strings.Contains(out, want) {
			t.Errorf("until %s: want %q in\n%s", until, want, out)
		}
	}
}

func TestViews_NodeFilterKeepsTheIncidentThatAffectsTheNode(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	for _, node := range []string{"ci-runner", "turku-app01"} {
		if code, out, _ := zlogtest.Run(t, "", "--node", node, "testdata/networks/partial-upgrade"); code != 1 ||
			!strings.Contains(out, "The cluster is read-only") {
			t.Errorf("%s: exit status %d\n%s", node, code, out)
		}
	}
}

func TestViews_ExitKeepsItsTimeAtTheEndOfTheRange(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "timeline", "--until", "2026-05-04 15:23:45", "testdata/networks/partial-upgrade")
	if !strings.Contains(out, "15:23:25.261  turku-app01: stopped cleanly") {
		t.Error(out)
	}
}

func TestViews_InformationalLineIsNoError(t *testing.T) {
	t.Parallel()
	for level, want := range map[event.Level]bool{event.LevelInfo: false, event.LevelError: true} {
		const text = "the frobnicator was closed"
		if m := zlogtest.Rules(t).Meaning(&event.Event{Level: level, Msg: text, Text: text}); (m != nil) != want {
			t.Errorf("at level %s: got %+v", level, m)
		}
	}
}

func TestViews_LinkOutageIsPartOfItsIncident(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	r := zlogtest.Diagnose(t, "", "testdata/networks/site-uplink-down")
	i := slices.IndexFunc(r.Diagnoses, func(d diagnosis.Diagnosis) bool { return d.ID == "link-was-down" })
	if i < 0 || r.Diagnoses[i].Role != diagnosis.Consequence || r.Diagnoses[i].ExplainedBy != r.Diagnoses[0].ID {
		t.Errorf("finding %d of %+v", i, r.Diagnoses)
	}
}

func TestViews_RouterRunsWhileItLogs(t *testing.T) {
	t.Parallel()
	line := func(at, msg, file string) string {
		return `{"file":"github.com/openziti/ziti/` + file + `","level":"info","msg":"` + msg +
			`","routerId":"r1","time":"2026-08-16T` + at + `:00.000Z","version":"v1.6.8"}` + "\n"
	}
	dial := func(at string) string {
		return line(at, "sending dial request to sdk", "router/xgress_edge/dialer.go:142")
	}
	log := dial("17:00") + dial("17:40") + line("18:00", "starting ziti router", "ziti/run/run_router.go:76")
	for at, want := range map[string]bool{"17:30": true, "17:50": false} {
		if _, out, _ := zlogtest.Run(t, log, "state", "-", "--at", at); strings.Contains(out, "running") != want {
			t.Errorf("at %s:\n%s", at, out)
		}
	}
}
