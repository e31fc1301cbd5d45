package cmd

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

// killedPod returns the description of a controller's pod that ran out of memory, and the log of a router that lost it.
func killedPod(pod string) sharingFixture {
	const record = `{"_context":"u{reconnecting}->i{ctrl1/NUz8} @tls:%s.example.com:443","error":%q,` +
		`"file":"github.com/openziti/channel/v4@v4.2.28/reconnecting_dialer.go:1",` +
		`"func":"github.com/openziti/channel/v4.(*reconnectingDialer).Reconnect","level":%q,"msg":%q,` +
		`"time":"2026-10-13T10:%02d:%02d.000Z"}` + "\n"
	deployment := pod[:len(pod)-len("-7c9d6b8f54-x2lqw")]

	log := `{"file":"github.com/openziti/ziti/router/router.go:1","func":"github.com/openziti/ziti/router.run",` +
		`"level":"info","msg":"starting ziti router","time":"2026-10-13T10:30:00.000Z"}` + "\n"
	log += fmt.Sprintf(record, deployment, "EOF", "error", "rx error. closed peer and starting reconnection process", 43, 40)
	for n := range 8 {
		message := fmt.Sprintf("reconnection attempt [#%d] failed (dial tcp 203.0.113.10:443: connect: connection refused)", n+1)
		log += fmt.Sprintf(record, deployment, "", "error", message, 43+n, 40)
	}

	return sharingFixture{files: map[string]string{"er1.log": log, pod + "-status.txt": "Name:             " + pod + `
Namespace:        ziti
Containers:
  ziti-controller:
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Started:      Tue, 13 Oct 2026 10:41:26 +0000
      Finished:     Tue, 13 Oct 2026 10:43:40 +0000
`}}
}

func TestBundle_PodStillExplainsTheOutage(t *testing.T) {
	t.Parallel()
	for _, pod := range []string{"ziti-controller1-7c9d6b8f54-x2lqw", "quokka-ziti-controller-7c9d6b8f54-x2lqw"} {
		input := killedPod(pod).write(t)
		ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
		if _, errOut, code := zlog(t, "", "bundle", input, "-o", ticket); code != exitOK {
			t.Fatal(errOut)
		}

		for _, path := range []string{input, ticket} {
			out, _, _ := zlog(t, "", path)
			if !strings.HasPrefix(out, "✘ Pod was OOMKilled") || strings.Contains(out, "other problem") ||
				path == ticket && strings.Contains(out, "quokka") {
				t.Errorf("%s, %s:\n%s", pod, filepath.Base(path), out)
			}
		}
	}
}

// A pod's name may contain a host's, and that of its previous log is too long to be kept as a node's.
func TestBundle_PodLosesItsReleaseAndStaysOneNode(t *testing.T) {
	t.Parallel()
	const record = `{"endpoint":"tls:ziti-router.example.com:1280","error":"error connecting ctrl (dial tcp 203.0.113.10:1280: ` +
		`connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","level":"error",` +
		`"msg":"unable to connect controller","time":"2026-10-13T%d:%d:00.000Z"}` + "\n"
	logAt := func(hour int) (log string) {
		for minute := 10; minute < 20; minute++ {
			log += fmt.Sprintf(record, hour, minute)
		}
		return log
	}

	const hashes = "-7c9d6b8f54-x2lqw"
	for _, pod := range []string{
		"quokka-ziti-router" + hashes, "quokka-eastern-europe-ziti-router" + hashes, "quokka-edge" + hashes,
		"quokka-ziti-router-0", "quokka-ziti-router-1", "quokka-ziti-router-12", "quokka-ziti-router-x2lqw",
	} {
		input := sharingFixture{files: map[string]string{pod + "-previous.log": logAt(10), pod + ".log": logAt(11)}}.write(t)
		ticket := filepath.Join(t.TempDir(), "ticket.tar.gz")
		expectExit(t, exitOK, "bundle", input, "-o", ticket)

		shared := expectExit(t, exitFound, "-o", "json", ticket)
		var r diagnosis.Result
		must(t, json.Unmarshal([]byte(shared), &r))
		if len(r.Nodes) != 1 {
			t.Errorf("%s: the bundle has %d nodes", pod, len(r.Nodes))
		}

		report, _, _ := zlog(t, "", "report", input, "-o", "markdown=-")
		if !strings.Contains(report, "connection refused") || strings.Contains(shared+report, "quokka") {
			t.Errorf("%s:\n%s\n%s", pod, report, shared)
		}
	}
}

func TestReport_SaysThatALeftOutListHasAnUnhealthyPod(t *testing.T) {
	t.Parallel()
	input := sharingFixture{files: map[string]string{
		"ctrl1.log": `{"level":"info","msg":"starting ziti-controller","time":"2026-10-13T10:30:00.000Z"}` + "\n",
		"terminal.txt": "$ kubectl -n ziti get pods\nNAME   READY   STATUS   RESTARTS   AGE\n" +
			"quokka-6d8f7b9c55-k7w2n   0/1   Pending   0   3h\n",
	}}.write(t)

	out, _, _ := zlog(t, "", "report", input, "-o", "json")
	if !strings.Contains(out, "left out: it lists a container or pod that is not") || strings.Contains(out, "quokka") {
		t.Error(out)
	}
}
