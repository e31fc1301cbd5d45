package cmd

import (
	"strings"
	"testing"
)

func TestTies_ExitYieldsToAnotherRouter(t *testing.T) {
	t.Parallel()
	lost := controllerLoses(600, "a")
	for name, c := range map[string]struct{ file, controller, want string }{
		"the name of another router": {"er-b", lost, "er-b"},
		"a name like a router's":     {"er-east", lost, "er-east"},
		"another deployment":         {"er-east-6c9f7d5b8-4xk2p", lost, "er-east-6c9f7d5b8-4xk2p"},
		"only a role":                {"ziti-router-6c9f7d5b8-4xk2p", lost, "er-a"},
		"its own name":               {"router-a-today", lost, "er-a"},
		"another router was away":    {"x", controllerLoses(300, "b") + lost, "x"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := logFiles{"c.log": controllerLog(c.controller), c.file + ".log": routerIdles(10) + routerStops(600)}
			if got := routerNames(files.diagnose(t)); got != c.want {
				t.Errorf("routers %q, want %q", got, c.want)
			}
		})
	}
}

func TestTies_ExitDoesNotTieARouterThatWasCutOff(t *testing.T) {
	t.Parallel()
	_, attempts, _ := strings.Cut(routerRetries(0, "AbCd"), "\n") // the log begins after the loss
	files := logFiles{"c.log": controllerLog(controllerLoses(600, "a")), "x.log": attempts + routerStops(600)}
	if got := routerNames(files.diagnose(t)); got != "x" {
		t.Errorf("routers %q, want x", got)
	}
}

func TestTies_GlobMatchesFileName(t *testing.T) {
	t.Parallel()
	dir := logFiles{
		"today.log": controllerLog(controllerLoses(600, "a")), "before.txt": routerIdles(10) + routerStops(600),
	}.write(t)
	if out, errs, _ := zlog(t, "", "search", "node=bef*", dir); !strings.Contains(out, "shutting down") {
		t.Errorf("the glob finds nothing:\n%s%s", out, errs)
	}
	if out, errs, _ := zlog(t, "", "search", "node=zz*", dir); !strings.Contains(out+errs, "er-a, today.log") {
		t.Errorf("the nodes lack their display names:\n%s%s", out, errs)
	}
}
