package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// dockerLogLine returns a line of docker logs --timestamps.
func dockerLogLine(clock, msg string) string {
	return fmt.Sprintf(`2027-01-04T%[1]s.000000000Z {"file":"github.com/openziti/ziti/controller/controller.go:1",`+
		`"level":"info","msg":%[2]q,"time":"2027-01-04T%[1]s.000Z"}`+"\n", clock, msg)
}

// lastControllerRun returns the log of a healthy controller, which ends before 20:40.
func lastControllerRun(t *testing.T) string {
	t.Helper()
	log := platformFixture(t, "docker-oom-loop/ziti-ziti-controller1-1.log")
	log = strings.ReplaceAll(log, "ziti-controller1-1  | ", "")
	return log[strings.LastIndex(log[:strings.LastIndex(log, "starting ziti-controller")], "\n")+1:]
}

func dockerStatus(clock, state string, oom bool, code int) string {
	return fmt.Sprintf("2027-01-04T%s.5Z container has status %s (oomKilled=%t exitCode=%d restarts=4)\n",
		clock, state, oom, code)
}

func TestContainerState_BelongsToItsFile(t *testing.T) {
	t.Parallel()
	log := lastControllerRun(t)
	for name, c := range map[string]struct{ file, status, want, not string }{
		"an earlier exit": {"router.log", dockerStatus("09:00:00", "exited", false, 1), "^✘", "ctrl3 is not"},
		"a later kill": {
			"router.log", dockerStatus("20:40:00", "exited", true, 137), "^✘", "ziti-controller|ctrl3 was",
		},
		"a similar name": {"ctrl-2.log", dockerStatus("09:00:00", "exited", false, 1), "^✘", "ctrl3 is not"},
		"the log's status": {
			"ctrl-status.log", dockerStatus("20:40:00", "exited", false, 1), "^✘ Controller ctrl3", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": log, c.file: c.status}), c.want, c.not)
		})
	}
}

func TestContainerState_AppendedToLog(t *testing.T) {
	t.Parallel()
	log := lastControllerRun(t)
	for name, c := range map[string]struct{ status, want, not string }{
		"restarting after code 0": {dockerStatus("20:40:00", "restarting", false, 0), "^✘", "docker start"},
		"dead":                    {dockerStatus("20:40:00", "dead", false, 1), "^✘.*create it again", "docker start"},
		"dead after a kill":       {dockerStatus("20:40:00", "dead", true, 137), "^✘.*create it again", "docker start"},
		"an old exit":             {dockerStatus("09:00:00", "running", false, 0), "^✔", "set back"},
		"an old kill":             {dockerStatus("09:00:00", "running", true, 0), "^● ", "09:00:00 to 20:|set back"},
	} {
		t.Run(name, func(t *testing.T) {
			zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": log + c.status}), c.want, c.not)
		})
	}
}

func TestContainerState_StopOutlastsGracePeriod(t *testing.T) {
	t.Parallel()
	router := `{"level":"info","msg":"starting ziti router","routerId":"er1","time":"2027-01-04T20:00:00.000Z"}` + "\n" +
		`{"level":"info","msg":"successfully connected to controller","time":"2027-01-04T20:00:01.000Z"}` + "\n"
	for program, log := range map[string]string{"ziti-controller": lastControllerRun(t), "ziti router": router} {
		stop := `{"level":"info","msg":"shutting down ` + program + `","time":"2027-01-04T20:39:00.000Z"}` + "\n"
		answer := answerToFiles(t, map[string]string{"ziti.log": log + stop + dockerStatus("20:40:00", "exited", false, 137)})
		zlogtest.CheckText(t, answer, "^✔.* shut down at 20:39:00", "")
	}
}

// killedPod is the format of a description, given a pod's name and the start and end of its last run.
const killedPod = `Name:             %s
Namespace:        ziti
Containers:
  main:
    Container ID:   containerd://86d3c3d18782
    State:          Running
      Started:      Mon, 04 Jan 2027 %[3]s:00 +0000
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Started:      Mon, 04 Jan 2027 %[2]s:00 +0000
      Finished:     Mon, 04 Jan 2027 %[3]s:00 +0000
    Ready:          True
    Restart Count:  40
Conditions:
  Ready             True
Events:          <none>
`

func TestContainerState_DescribedKills(t *testing.T) {
	t.Parallel()
	const pod = "ziti-controller1-0"
	log := dockerLogLine("12:30:00", "starting edge")
	for name, c := range map[string]struct{ pod, started, killed, log, want, not string }{
		"slow kills":      {pod, "11:35", "12:00", log, "^✘.*restart count is 40.*helm", ""},
		"up for longer":   {pod, "09:35", "10:00", log, "^● .*the next kill.*helm", "No repair|Nothing is left"},
		"hours apart":     {pod, "01:00", "12:00", log, "^✘.*restart count is 40.*helm", ""},
		"an expired loop": {pod, "11:58", "12:00", "", "^● ", "assumed"},
		"another pod":     {"postgres-0", "11:58", "12:00", log, "^✔", ""},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"status.log": fmt.Sprintf(killedPod, c.pod, c.started, c.killed)}
			if c.log != "" {
				files["ctrl.log"] = c.log
			}
			zlogtest.CheckText(t, answerToFiles(t, files), c.want, c.not)
		})
	}
}
