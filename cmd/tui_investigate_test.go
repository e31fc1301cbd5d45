package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/search/query"
	"zlog/tui"
)

const backendStopped = "../testdata/networks/backend-stopped"

func TestTUI_AnswersFollowUpQuestions(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)

	_, l, last := loadTUI(t, false, nil, backendStopped)
	questions := []struct {
		name string
		keys []string
		want string
	}{
		{"why", []string{"R"}, `observed +\w`},
		{"a reason's line", []string{"R", "enter"}, `▌17:\d\d:\d\d`},
		{"back to the reasons", []string{"R", "enter", "esc"}, `── Reasoning`},
		{"a time", []string{"t", "12 Sep 17:43:10", "enter"}, `▌17:43:10`},
		{"a time before the end", []string{"t", "1h ago", "enter"}, `at 13 Sep 17:`},
		{"a bad time", []string{"t", "teatime", "enter"}, `want a time such as`},
		{"what preceded it", []string{"t", "12 Sep 17:44", "enter", "C"}, `17:43:10 new +2 .*refused`},
		{"the lines of a new message", []string{"t", "12 Sep 17:44", "enter", "C", "refused", "enter"}, `▌17:43:10.*refused`},
		{"the whole day", []string{"C", "right", "right"}, `What changed, 13 Sep 00:00:00`},
		{"the picker", []string{"a", "jnk"}, `service +jenkins`},
		{"a service", []string{"a", "jenkins", "enter"}, `Incident: Tunneler srv-brno cannot connect`},
		{"a service's errors", []string{"f", "jenkins error", "enter", "g"}, `er-brno .*\(rejected by application`},
		{"a router", []string{"a", "er-brno", "enter"}, `── router er-brno`},
		{"a brief failure", []string{"a", "dalia", "enter", "12 Sep 17:43"}, `(?s)1 dial failed: .*refused`},
		{"a user without a log", []string{"a", "user-035", "enter"}, `18:08:38 ✘ .*: jenkins`},
		{"a circuit", []string{"f", "node=er-brno jenkins error", "enter", "g", "A", "g"}, `filter about=\w{20}`},
	}

	for _, size := range [][2]int{{80, 24}, {160, 45}} {
		var screens strings.Builder
		for _, q := range questions {
			s := newTUIDriver(t, l, last, tui.Options{})
			s.resize(size[0], size[1])
			s.text()

			s.press(q.keys...)
			screen := regexp.MustCompile(`(?m) +$`).ReplaceAllString(s.text(), "")

			if !regexp.MustCompile(q.want).MatchString(screen) {
				t.Errorf("%s: no %s in\n%s", q.name, q.want, screen)
			}
			if q.name != "the lines of a new message" { // how far it has scrolled depends on the batches of the scan
				fmt.Fprintf(&screens, "== %s ==\n%s\n", q.name, screen)
			}
		}

		checkGolden(t, fmt.Sprintf("testdata/screens/investigate-%dx%d.txt", size[0], size[1]), screens.String())
	}
}

func TestTUI_NameAndIDSelectTheSameLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	s, l, last := loadTUI(t, false, nil, backendStopped)
	const id = "LcNSEjToDlUf7ld5WkBW38" // of jenkins
	count := func(filter string) (n int) {
		f, err := query.Parse(filter, query.NamesIn(last.Result, last.Subjects, last.Rules))
		if err == nil {
			err = l.Log().Scan(t.Context(), f.Scan(l.Log(), last.NodeOf), func(ids []uint32, _, _ int64) { n += len(ids) })
		}
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	if want := count("/jenkins|" + id + "/"); count("jenkins") != want || count(id) != want || count(`"jenkins"`) >= want {
		t.Errorf("%d lines by name and %d by ID, want %d", count("jenkins"), count(id), want)
	}
	if n := count("er-brno"); n <= count("node=er-brno") || n+count("!er-brno") != l.Log().Len() {
		t.Errorf("%d lines by or about er-brno, and %d others", n, count("!er-brno"))
	}
	s.resize(190, 45)
	if s.press("f", `"`+id+`" sending`, "enter", "L"); !strings.Contains(s.text(), "serviceId=jenkins") {
		t.Errorf("the rows lack the name:\n%s", s.text())
	}
	if s.press("enter"); !regexp.MustCompile(`serviceId +` + id).MatchString(s.text()) {
		t.Errorf("the details lack the ID:\n%s", s.text())
	}
}

func TestTUI_SmallScreenHoldsSixteenLines(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	s, _, _ := loadTUI(t, false, nil, backendStopped)
	s.resize(80, 24)
	for _, keys := range [][]string{{"2", "g"}, {"f", "jenkins", "enter", "g"}} {
		s.press(keys...)
		if rows := regexp.MustCompile(`(?m)^[ ▌]\d\d:\d\d:\d\d`).FindAllString(s.text(), -1); len(rows) < 16 {
			t.Errorf("%d rows in\n%s", len(rows), s.text())
		}
	}
}

func TestState_DownFromReportedExit(t *testing.T) {
	t.Parallel()
	const start = `ziti[7]: {"level":"info","msg":"starting ziti-controller","nodeId":"c1","version":"v1.6.8","time":"2026-03-02T%s.000Z"}`
	for _, how := range []string{"killed, status=9/KILL", "exited, status=2/INVALIDARGUMENT"} {
		log := "2026-03-02T10:00:00+0000 c1 " + fmt.Sprintf(start, "10:00:00") + `
2026-03-02T10:20:00+0000 c1 systemd[1]: ziti-controller.service: Main process exited, code=` + how + `
2026-03-02T10:20:09+0000 c1 systemd[1]: Started ziti-controller.service - OpenZiti Controller.
2026-03-02T10:20:09+0000 c1 ` + fmt.Sprintf(start, "10:20:09") + "\n"
		if out, _, _ := zlog(t, log, "state", "--at", "10:20:00", "-q"); !strings.Contains(out, "down") {
			t.Errorf("%s: %s", how, out)
		}
	}
}

func TestNodeFlag_ClientWithoutLog(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	if out := expectExit(t, 1, "--node", "user-035", backendStopped); !strings.Contains(out, "backend server of jenkins") {
		t.Error(out)
	}
	if out := expectExit(t, 1, "dial", "--node", "user-035", backendStopped); !strings.Contains(out, "fileshare  4 dials") {
		t.Error(out)
	}
	if _, errOut, code := zlog(t, "", "dial", "--node", "nobody", backendStopped); code != 2 || !strings.Contains(errOut, "no such node or client") {
		t.Errorf("exit %d: %s", code, errOut)
	}
}

func TestDial_ClientsAreToldApart(t *testing.T) {
	t.Parallel()
	const arrival = "(1)[2026-03-02T%s.000Z]    INFO tunnel-cbs:ziti_hosting.c:640 on_hosted_client_connect() hosted_service[%s] client[anna] dst_addr[tcp:10.0.0.5:80]: incoming connection\n"
	dir := t.TempDir()
	for name, text := range map[string]string{
		"router.log": `{"level":"warning","func":"github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect","msg":"failed to dial fabric","_context":"ch{edge}->u{classic}->i{ziti-sdk-c[0]@ANNA/Xk2p}","error":"service wiki has no terminators","time":"2026-03-02T10:00:00.000Z"}` + "\n",
		"wiki.log":   fmt.Sprintf(arrival, "10:05:00", "wiki"),
		"mail.log": fmt.Sprintf(arrival, "10:06:00", "mail") +
			"(1)[2026-03-02T10:07:00.000Z]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[/etc/mail.json] failed to connect to controller due to failed to authenticate\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if out, _, _ := zlog(t, "", "dial", "wiki", dir); strings.Contains(out, "not authenticated") {
		t.Errorf("the host of another service is taken for the client:\n%s", out)
	}
	_, _, last := loadTUI(t, false, nil, dir)
	if runs := last.Dials(&diagnosis.Subject{Name: "anna"}); len(runs) != 2 || !runs[0].Failed {
		t.Errorf("the host ANNA and the identity anna are not one client: %+v", runs)
	}
}
