package e2e

import (
	"fmt"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestContainerState_ExitAfterPlannedRestart(t *testing.T) {
	t.Parallel()
	stop := lastControllerRun(t) + dockerLogLine("20:39:52", "shutting down ziti-controller")
	start := dockerLogLine("20:39:53", "starting ziti-controller")
	exit := dockerStatus("20:40:00", "exited", false, 2)

	zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": stop + start + exit}), "^✘.*exit code 2", "")
	zlogtest.CheckText(t, answerToFiles(t, map[string]string{"ctrl.log": stop + exit}), "^✔", "")
}

func TestContainerState_StartDoesNotEndSeriesOfKills(t *testing.T) {
	t.Parallel()
	zlogtest.CheckText(t, answerToFiles(t, map[string]string{
		"status.log": fmt.Sprintf(killedPod, "ziti-controller1-0", "11:35", "12:00"),
		"ctrl.log": dockerLogLine("12:00:01", "starting ziti-controller") +
			dockerLogLine("12:30:00", "starting edge"),
	}), "^✘.*restart count is 40", "")
}
