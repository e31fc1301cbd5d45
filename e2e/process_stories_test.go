package e2e

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// A seeded sample of the process stories in lab/checks/stories, which has more dimensions and needs Python.
func TestStories_EveryViewTellsHowAProcessEnds(t *testing.T) {
	t.Parallel()
	units := [][2]string{{"ziti-router", "OpenZiti Router"}, {"ziti-router@a", "OpenZiti Router"}, {"edge", "Edge node"}}
	bystanders := []string{"", unitJournal("ziti-backup", "Backup", "02:00 prepares, 02:20 killed gives-up")}
	endings := []struct {
		name, entries string
		once, loop    diagnosis.Status // after one exit, and after several
	}{
		{"stays down", "40:00 host-runs", diagnosis.Ongoing, diagnosis.Ongoing},
		{"ends with a start", "20:00 again starts boots", diagnosis.UnknownStatus, diagnosis.Ongoing},
		{"runs for minutes", "20:00 again starts boots, 25:00 host-runs", diagnosis.UnknownStatus, diagnosis.UnknownStatus},
		{"stays up in silence", "20:00 again starts boots, 50:00 host-runs", diagnosis.Resolved, diagnosis.Resolved},
		{"stays up", "20:00 again starts boots, 50:00 works", diagnosis.Resolved, diagnosis.Resolved},
	}

	random := rand.New(rand.NewPCG(1, 2))
	for i := range 30 {
		ending, unit, exits := endings[i%len(endings)], units[random.IntN(len(units))], []int{1, 4, 9}[random.IntN(3)]
		entries := ""
		for minute := 20 - exits; minute < 19; minute++ {
			entries += fmt.Sprintf("%d:50 killed, %d:00 again starts boots, ", minute, minute+1)
		}
		journal := unitJournal(unit[0], unit[1], "00:00 host-runs starts boots, "+entries+"19:50 killed, "+ending.entries)
		before, after, _ := strings.Cut(journal, "00.100Z\"}\n")
		journal = before + "00.100Z\"}\n" + bystanders[random.IntN(len(bystanders))] + after

		want := ending.once
		if exits > 1 {
			want = ending.loop
		}
		t.Run(fmt.Sprint(unit[0], " exits ", exits, " times and ", ending.name), func(t *testing.T) {
			r := zlogtest.Diagnose(t, journal)
			if len(r.Diagnoses) == 0 || r.Diagnoses[0].Status != want {
				t.Errorf("got %s, want the status %s", decisionsOn(t, journal), want)
			}
			if code, _, _ := zlogtest.Run(t, journal, "diagnose", "--ongoing"); (code == 0) != (want == diagnosis.Resolved) {
				t.Errorf("--ongoing exits with %d for the status %s", code, want)
			}
			if _, state, _ := zlogtest.Run(t, journal, "state"); want == diagnosis.Resolved {
				zlogtest.CheckText(t, state, "running", "crash loop")
			}
		})
	}
}

func TestState_TunnelerWithoutAnInterfaceIsDown(t *testing.T) {
	t.Parallel()
	const log = "(7)[        0.000]    INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-04-05T10:00:01.000)\n" +
		"(7)[        1.500]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:913 run_tunnel() failed to open network interface: failed to open tun device:Operation not permitted\n"
	_, state, _ := zlogtest.Run(t, log, "state")
	zlogtest.CheckText(t, state, "tunneler +down", "running")
}
