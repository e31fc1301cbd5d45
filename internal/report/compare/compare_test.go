package compare

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysistest"
)

// A row is some later logs, and what they show. fates lists those of the earlier findings, and then of the others with
// a "+". says is part of the title, the label of the line or the advice that goes with them.
type row struct{ name, logs, fates, says string }

func check(t *testing.T, before string, rows ...row) {
	t.Helper()
	earlier := analysistest.Analyze(t, before).Result
	for _, r := range rows {
		f := FollowUp(analysistest.Rules(t), earlier, analysistest.Analyze(t, r.logs))
		var fates, texts []string
		for i, x := range append(f.Findings, f.New...) {
			fates, texts = append(fates, string(x.Status)), append(texts, x.ID, x.Title, x.Wait, x.Basis)
			if i >= len(f.Findings) {
				fates[i] = "+" + fates[i]
			}
			if x.Line != nil {
				texts = append(texts, x.Line.Last.Format("15:04 ")+x.Line.Label)
			}
		}
		if got, text := strings.Join(fates, " "), strings.Join(texts, " "); got != r.fates || !strings.Contains(text, r.says) {
			t.Errorf("%s: got %s (%s), want %s (%s)", r.name, got, text, r.fates, r.says)
		}
	}
}

const (
	backendDown = "db1: 07:00 tunneler-starts db1 er1, 09:00..09:10/20s backend-fails wiki connection_refused"
	routerCut   = "er1: 07:00 router-starts er1, 09:00..09:15/20s control-fails ctrl1 i/o_timeout"
	dials       = "db1: 09:12..09:20/10s dial-arrives wiki"
)

func TestFollowUp_Service(t *testing.T) {
	check(t, backendDown,
		row{"it is dialed", dials, "mended", "09:12 A dial to wiki succeeded"},
		row{"the logs overlap", backendDown + "; " + dials, "mended", "A dial to wiki succeeded"},
		row{"they are the same logs", backendDown, "too-early", "Export the current logs"},
		row{"another service is dialed", "db1: 09:12..10:50 dial-arrives crm", "too-early", "a successful dial to wiki. Dial it,"},
		row{"one more dial fails", "db1: 09:12 backend-fails wiki connection_refused", "still-there", "09:12"},
		row{"that was an hour ago", "db1: 09:12 backend-fails wiki connection_refused, 09:13..10:20 tunneler-runs", "too-early", ""},
		row{"it fails in another way", "anna: 09:12..09:20/20s no-terminator wiki", "still-there", "no terminators"},
		row{"its host only gets a terminator", "ctrl1: 09:12 circuit-fails wiki, 09:12:05 terminator-created er1 wiki, 09:13 controller-runs", "still-there", "A dial to wiki failed"},
		row{"the host's log is missing", "er1: 09:12 router-starts er1; er2: 09:12 router-starts er2", "too-early", "Include the log from db1"},
		row{"another service fails now", dials + ", 09:13..09:20/20s backend-fails crm connection_refused", "mended +new", "crm"},
	)
	const unhosted = "ctrl1: 07:00 controller-starts ctrl1, 07:01 terminator-created er1 wiki, 09:00..09:10/20s circuit-fails wiki"
	check(t, unhosted,
		row{"it gets a terminator", "ctrl1: 09:12 terminator-created er1 wiki, 09:12..09:20/10s controller-runs", "mended", "got a terminator"},
		row{"another service does", "ctrl1: 09:12 terminator-created er1 crm, 09:12..09:20/10s controller-runs", "too-early", "dial to wiki"},
	)
}

func TestFollowUp_Connection(t *testing.T) {
	check(t, "ctrl1: 07:00 controller-starts ctrl1, 07:01 router-accepted er1, 07:01 router-accepted er2, 09:00 router-disconnected er1, 09:30 controller-runs",
		row{"the router connects", "ctrl1: 09:40 router-accepted er1, 09:40..09:50/10s controller-runs", "mended", "er1 connected to ctrl1"},
		row{"another router connects", "ctrl1: 09:40 router-accepted er2, 11:00 controller-runs", "too-early", "a connection from er1 to ctrl1"},
	)
	const bothCut = routerCut + ", 09:00..09:15/20s control-fails ctrl2 i/o_timeout"
	check(t, bothCut,
		row{"both channels are back", bothCut + ", 09:16 control-back ctrl1, 09:16 control-back ctrl2, 09:16..09:30/10s router-runs", "mended", ""},
		row{"one still fails", "er1: 09:16 control-back ctrl1, 09:17 control-fails ctrl2 i/o_timeout, 09:16..09:18/2s router-runs", "still-there", "ctrl2"},
	)
	check(t, "anna: 07:00 tunneler-starts anna er1, 09:00..09:20/20s api-fails -111(connection_refused)",
		row{"steady retries stop", "anna: 09:21..10:30 tunneler-runs", "mended", "repeated steadily"},
		row{"they only pause", "anna: 09:21..09:24 tunneler-runs", "too-early", "No line shows"},
		row{"the log skips that hour", "anna: 10:27..10:30 tunneler-runs", "too-early", "No line shows"},
		row{"the last line is one more", "anna: 09:21..10:30 tunneler-runs, 10:30 api-fails -111(connection_refused)", "still-there", "10:30"},
		row{"that one was ten minutes ago", "anna: 09:21..10:30 tunneler-runs, 10:20 api-fails -111(connection_refused)", "too-early", ""},
	)
}

func TestFollowUp_Process(t *testing.T) {
	check(t, "er1: 07:00 router-starts er1, 09:00 fatal",
		row{"the next one stays up", "er1: 09:05 router-starts er1, 09:05..09:15/10s router-runs", "mended", "er1 worked again"},
		row{"it has only just started", "er1: 09:05 router-starts-alone er1 7", "too-early", "a start of er1"},
		row{"it crashes again", "er1: 09:05 router-starts er1, 09:08 fatal", "still-there", "09:08"},
	)
	check(t, "ctrl1: 09:00 controller-starts ctrl1, 09:00:01 controller-port-in-use",
		row{"a controller comes up", "ctrl1: 09:05 controller-starts ctrl1, 09:05:03 elected, 09:06..09:15/10s controller-runs", "mended", ""},
		row{"another one does", "ctrl2: 09:05 controller-starts ctrl2, 09:05:03 elected, 09:06..09:15/10s controller-runs", "too-early", "Include the log from ctrl1"},
	)
}

func TestFollowUp_ActivityEndsOnlyALossOfAvailability(t *testing.T) {
	const (
		started   = "ctrl1: 07:00 controller-starts ctrl1, 07:00:03 elected, 07:01 controller-runs, "
		restarted = "ctrl1: 09:20 controller-starts ctrl1, 09:20:03 elected, 09:21..11:00 controller-runs"
	)
	check(t, started+"09:00..09:10/20s leaderless",
		row{"a controller without a leader applies entries", restarted, "mended", "ctrl1 applied a Raft entry"},
		row{"it still has none", "ctrl1: 09:11..09:20/20s leaderless", "still-there", ""},
	)
	check(t, started+"09:00..09:10/20s other-cluster ctrl2",
		row{"a separate cluster applies its own", restarted, "too-early", "No line shows"},
		row{"it connects to another of its members", restarted + ", 09:25 peer-connected ctrl3", "too-early", "No line shows"},
		row{"it connects to the rejected controller", restarted + ", 09:25 peer-connected ctrl2", "mended", "09:25"},
		row{"it rejects that controller again", restarted + ", 11:00 other-cluster ctrl2", "still-there", "11:00"},
	)
	check(t, "ctrl1: 09:00 controller-runs, 09:05 peer-silent, 09:05:30 controller-runs",
		row{"the observer of a silent peer applies entries", "ctrl1: 09:06..09:10 controller-runs", "too-early", ""},
	)
}

func TestFollowUp_IncidentThatWasOver(t *testing.T) {
	const over = backendDown + "; " + dials
	check(t, over,
		row{"it stays over", over + ", 09:21..09:40 dial-arrives wiki", "was-over", ""},
		row{"the same logs are given", over, "was-over", ""},
		row{"it recurs and ends", "db1: 10:00..10:10/20s backend-fails wiki connection_refused, 10:11..10:20 dial-arrives wiki", "mended", ""},
		row{"its service fails for another cause", "db1: 10:00 tunneler-runs; anna: 10:00..10:10/20s no-terminator wiki", "was-over +new", ""},
	)
}

func TestFollowUp_IsNoGreenerThanTheDiagnosis(t *testing.T) {
	check(t, backendDown,
		row{"the backend now resets connections", dials + ", 09:19:40..09:20/10s backend-resets", "mended +new", "breaks connections"},
		row{"it reset one", dials + ", 09:13 backend-resets", "mended", ""},
	)
	const repaired = routerCut + ", 09:15:10 control-back ctrl1, 09:17 router-runs; db1: 07:00 tunneler-starts db1 er1, "
	check(t, routerCut,
		row{"dials now fail at the backend", repaired + "09:15:20..09:16/20s backend-fails wiki connection_refused", "mended +too-early", "The last dials to wiki failed"},
		row{"they succeed", repaired + "09:15:20..09:16/20s dial-arrives wiki", "mended", ""},
	)
}

func TestFollowUp_CarriesTheVerdict(t *testing.T) {
	earlier := analysistest.Analyze(t, backendDown).Result
	for reason, want := range map[diagnosis.Reason]struct{ undecided, inconclusive bool }{
		diagnosis.NothingFound: {}, diagnosis.TooShort: {inconclusive: true},
		diagnosis.EndsFailing: {undecided: true}, diagnosis.PoorlyParsed: {undecided: true},
	} {
		current := analysistest.Analyze(t, dials)
		r := current.Result
		r.Reason, r.Verdict, r.Inconclusive = reason, reason.Verdict(), earlier.Diagnoses[:1]
		f := FollowUp(analysistest.Rules(t), earlier, current)
		if isAllClear(f) == want.undecided || (f.Inconclusive == reason) != want.inconclusive {
			t.Errorf("%s: got %+v and %q, want %+v", reason, f.New, f.Inconclusive, want)
		}
	}
}

// A redacted report has aliases, so only its quoted lines and its times identify a node.
func TestFollowUp_ReportWithOtherNames(t *testing.T) {
	const bystander = "; er9: 07:00 router-starts er9"
	const reconnects = "er1: 09:15:10 control-back ctrl1, 09:16..09:30 router-runs"
	check(t, strings.ReplaceAll(routerCut, "er1", "alias1")+bystander,
		row{"the outage continues", routerCut + ", 09:16..09:20 control-fails ctrl1 i/o_timeout" + bystander, "still-there", "er1"},
		row{"it has ended", routerCut + "; " + reconnects + bystander, "mended", ""},
		row{"the logs lack the quoted lines", reconnects + bystander, "too-early", "Include the log from alias1"},
	)
}
