package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

// checkPaste checks why a paste beside a healthy log withholds the all-clear. want is "" if it should not.
func checkPaste(t *testing.T, in stockInstallation, paste string, want evidence.Reason) {
	t.Helper()
	r := diagnoseFiles(t, map[string]string{in.file: in.run(7, in.ids[0]), "zz.txt": paste})

	skipped := r.Sources[len(r.Sources)-1].Skipped
	if (r.Verdict == diagnosis.Healthy) != (want == "") || want != "" && !slices.Contains(skipped, want) {
		t.Errorf("got %s and %q, want %q, for %s and:\n%s", r.Verdict, skipped, want, in.file, paste)
	}
}

const (
	listPods      = "$ kubectl -n ziti get pods\nNAME   READY   STATUS   RESTARTS   AGE\n"
	controllerPod = "ziti-controller1-7c9d6b5f48-x2m4q   1/1   Running   0   6d\n"
	routerPod     = "edge1-6d8f7b9c55-k7w2n   "
)

func TestPaste_EveryOpenZitiPodMustBeHealthy(t *testing.T) {
	t.Parallel()
	for row, want := range map[string]evidence.Reason{
		routerPod + "2/2   Running   0   6d":                         "",
		routerPod + "1/1   Running   41 (3d ago)   9d":               "",
		routerPod + "1/1   Running   3 (2d4h ago)   6d":              "",
		routerPod + "1/1   Running   3 (41s ago)   6d":               evidence.ListedNotHealthy,
		routerPod + "1/1   Running   13 (26h ago)   412d":            "",
		routerPod + "1/1   Running   24 (12m ago)   143d":            evidence.ListedNotHealthy,
		routerPod + "1/1   Running   41 (3h ago)   9d":               evidence.ListedNotHealthy,
		routerPod + "1/2   Running   0   6d":                         evidence.ListedNotHealthy,
		routerPod + "0/1   Pending   0   42m":                        evidence.ListedNotHealthy,
		routerPod + "0/1   Init:0/1   0   42m":                       evidence.ListedNotHealthy,
		routerPod + "0/1   Completed   0   42m":                      evidence.ListedNotHealthy,
		"ziti-controller1-init-job-7xk2p   0/1   Completed   0   6d": "",
		"ziti-controller1-init-job-7xk2p   0/1   Error   0   6d":     evidence.ListedNotHealthy,
		"postgres-0   0/1   Pending   0   6d":                        "",
		routerPod + "Pending":                                        evidence.ListingUnread,
	} {
		checkPaste(t, stockInstallations["helm"], listPods+controllerPod+row+"\n", want)
	}
}

func TestPaste_EveryLoggedPodMustBeListed(t *testing.T) {
	t.Parallel()
	const router = routerPod + "1/1   Running   0   6d\n"
	for paste, want := range map[string]evidence.Reason{
		"$ kubectl get svc; kubectl get pods\nziti-controller1   ClusterIP\n" + router:               evidence.NotListed,
		"$ kubectl get pods && kubectl get svc\n" + controllerPod + "ziti-controller1   ClusterIP\n": "",
		listPods + router: evidence.NotListed,
		"$ kubectl -n ziti get pods\nNo resources found in ziti namespace.\n":                          evidence.NotListed,
		listPods + "ziti-controller1-5b6c7d8f9b-zz4qd   1/1   Running   0   6d\n":                      "",
		listPods + router + "$ kubectl -n net get pods\n" + controllerPod:                              "",
		"$ kubectl -n shop get pods\ncart-0   0/1   Pending   0   6d\n":                                "",
		"$ kubectl get po -A\nshop   cart-0   0/1   Pending   0   6d\nnet   " + controllerPod:          "",
		"$ kubectl get all\npod/" + controllerPod + "service/ziti-controller1   ClusterIP   443/TCP\n": "",
	} {
		checkPaste(t, stockInstallations["helm"], paste, want)
	}
}

func TestPaste_EveryLoggedContainerMustBeListed(t *testing.T) {
	t.Parallel()
	row := func(service, image, state string) string {
		return fmt.Sprintf("net-%s-1   %s   %[1]s   6 days ago   %[3]s\n", service, image, state)
	}
	router := "$ docker compose ps -a\nNAME   IMAGE   SERVICE   CREATED   STATUS\n" +
		row("ziti-router", "openziti/ziti-router", "Up 6 days")
	controller := row("ziti-controller", "openziti/ziti-controller", "Up 6 days (healthy)")
	named := stockInstallation{file: "net-ziti-controller-1.log", ids: [2]string{firstRun}}
	stamped := stockInstallation{file: "ctrl.log", prefix: "2026-11-22T07:00:00.123456789Z ", ids: named.ids}

	for _, in := range []stockInstallation{stockInstallations["compose"], named, stamped} {
		checkPaste(t, in, router, evidence.NotListed)
		checkPaste(t, in, router+controller+row("chown-controller", "busybox", "Exited (0) 6 days ago"), "")
		checkPaste(t, in, router+strings.Replace(controller, "Up 6 days (healthy)", "Exited (0) 1 hour ago", 1),
			evidence.ListedNotHealthy)
	}
	checkPaste(t, stockInstallations["compose"], router+row("ziti-controller2", "openziti/ziti-controller", "Up 6 days"),
		evidence.NotListed)
	checkPaste(t, stockInstallations["package"], router, "")
	checkPaste(t, stockInstallation{file: "ziti-ziti-controller-1.log", ids: named.ids},
		"$ docker compose ps\nNAME   IMAGE   STATUS\nziti-controller   openziti/ziti-controller   Up 6 days\n", "")
	for _, row := range []string{"openziti/ziti-controller   Up 6 days   1280/tcp   net-ziti-controller-1", "net-ziti-controller-1   Up 6 days"} {
		checkPaste(t, stockInstallations["compose"], "$ docker ps\n4f0c2a1b9d3e   "+row+"\n", "")
	}
}

func TestPaste_OnlyCurrentPodsOfOpenZitiCount(t *testing.T) {
	t.Parallel()
	const (
		running  = routerPod + "1/1   Running   0   6d\n"
		pending  = routerPod + "0/1   Pending   0   6d\n"
		previous = "edge1-6d8f7b9c55-zzzzz   0/1   "
		all      = "$ kubectl get pods -A\nnet   " + controllerPod
		aligned  = "NAME                                READY   STATUS    RESTARTS   AGE\n" +
			"ziti-controller1-7c9d6b5f48-x2m4q   1/1     Running   0          42m\n" +
			"edge1-6d8f7b9c55-k7w2n              1/1     Running   0          42m\n"
	)
	for paste, want := range map[string]evidence.Reason{
		listPods + controllerPod + pending + running:                                              "",
		listPods + controllerPod + running + pending:                                              evidence.ListedNotHealthy,
		listPods + pending + listPods + controllerPod + running:                                   "",
		listPods + pending + "$ kubectl --context b -n ziti get pods\n" + controllerPod + running: evidence.ListedNotHealthy,
		listPods + controllerPod + running + previous + "Completed   0   9d\n":                    "",
		listPods + controllerPod + running + previous + "Pending   0   9d\n":                      evidence.ListedNotHealthy,
		all + "ci   runner-controller-0   0/1   Pending   0   6d\n":                               "",
		all + "net   second-controller-0   0/1   Pending   0   6d\n":                              evidence.ListedNotHealthy,
		"$ kubectl -n ziti get pods -l app=edge1\n" + running:                                     "",
		"$ kubectl -n ziti get pods -l app=edge1\n" + pending:                                     evidence.ListedNotHealthy,
		"$ kubectl -n ziti get pods -l app=ctrl\nNo resources found\n":                            evidence.NotListed,
		"$ kubectl -n ziti get pods\n" + aligned + "ops@laptop:~$ exit\n":                         "",
	} {
		checkPaste(t, stockInstallations["helm"], paste, want)
	}
}

const controllerContainer = "net-ziti-controller-1   openziti/ziti-controller   6 days ago   Up 6 days\n"

func TestPaste_UnknownLineOrContainerIsNotHealthy(t *testing.T) {
	t.Parallel()
	const (
		list     = "$ docker compose ps\n" + controllerContainer
		chain    = "$ docker compose ps && systemctl is-active ziti-router\n" + controllerContainer
		restarts = "   6 days ago   Restarting (1) 5 seconds ago\n"
	)
	for paste, want := range map[string]evidence.Reason{
		chain + "active\n": "",
		chain + "failed\n": evidence.ListingUnread,
		"$ docker compose ps && ziti edge list edge-routers\n" + controllerContainer + "it broke\n": evidence.ListingUnread,
		list + "net-gw-1   registry.test/edge:1" + restarts:                                         evidence.ListedNotHealthy,
		list + "postgres-tunnel   registry.test/zet:1" + restarts:                                   evidence.ListedNotHealthy,
		list + "net-db-1   postgres:17" + restarts:                                                  "",
	} {
		checkPaste(t, stockInstallations["compose"], paste, want)
	}
}

func TestPaste_SecondStandaloneControllerIsOfAnotherProject(t *testing.T) {
	t.Parallel()
	in := stockInstallations["compose"]
	other := stockInstallation{prefix: "ctrl-b-1  | "}

	r := diagnoseFiles(t, map[string]string{
		in.file: in.run(7, firstRun), "b.log": other.run(7, secondRun), "ps.txt": "$ docker compose ps\n" + controllerContainer,
	})

	if len(r.Nodes) != 2 || r.Verdict != diagnosis.Healthy {
		t.Errorf("got %s for %+v", r.Verdict, r.Nodes)
	}
}

func TestPaste_OutputMustBeKnownToBeHealthy(t *testing.T) {
	t.Parallel()
	const (
		members = "$ ziti agent cluster list\n╭───╮\n│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n├───┤\n" +
			"│ a │ tls:a.test:6262 │ true │ true │ v1.6.8 │ true │\n╰───╯\n"
		curl = "$ curl -sk https://ctrl.test:1280/version\n"
		unit = "$ systemctl status ziti-router\n● ziti-router.service - Router\n     Active: "
	)
	in := stockInstallations["package"]
	log := in.run(7, in.ids[0])

	for paste, command := range map[string]string{ // the command that the answer names, if it is not healthy
		"$ kubectl -n ziti get deploy\nNAME   READY\nedge1   0/1   1   0   3h\n":                            "kubectl get deploy",
		"$ kubectl -n ziti get deploy\nNAME   READY\nedge1   2/2   2   2   3h\n":                            "",
		"$ kubectl get all\npod/" + controllerPod + "service/edge1   LoadBalancer   10.0.0.4   <pending>\n": "kubectl get all",
		"$ kubectl get pvc\nedge1   Pending   standard   3h\n":                                              "kubectl get pvc",
		"$ kubectl logs edge1\nError from server (NotFound): pods \"edge1\" not found\n":                    "kubectl logs",
		"$ helm status edge1\nNAME: edge1\nSTATUS: failed\n":                                                "helm status",
		"$ helm status edge1\nNAME: edge1\nSTATUS: deployed\n":                                              "",
		curl + "curl: (7) Failed to connect to ctrl.test port 1280\n":                                       "curl",
		curl + `{"data":{"revision":"abc","version":"v1.6.8"},"meta":{}}` + "\n":                            "",
		"$ df -h\n/dev/sda1   20G   20G   0   100% /\n":                                                     "df",
		"$ df -h\n/dev/sda1   20G   2G   18G   10% /\n":                                                     "",
		unit + "inactive (dead)\n":                                                                          "systemctl status",
		unit + "active (running)\n":                                                                         "",
		"$ ./check-edge secret\nnot good\n":                                                                 "check-edge",
		"$ kubectl get pods | grep -v Running\nNAME   READY   STATUS\n":                                     "",
		"$ for h in a b; do dig $h; done\nno answer\n":                                                      "dig",
		"$ cd /var/log\n$ exit\n":                                                                           "",
	} {
		for place, files := range map[string]map[string]string{
			"beside the log":  {in.file: log, "zz.txt": paste},
			"below it":        {in.file: log + paste},
			"above it":        {in.file: paste + log},
			"before its tail": {in.file: paste + "$ tail -100 ziti.log\n" + log},
			"below a list":    {in.file: log, "zz.txt": members + paste},
		} {
			r := diagnoseFiles(t, files)
			notice := r.Sources[len(r.Sources)-1].Notice
			if (r.Verdict == diagnosis.Healthy) != (command == "") || command != "" && !strings.Contains(notice, "`"+command+"`") {
				t.Errorf("%s: got %s and %q for:\n%s", place, r.Verdict, notice, paste)
			}
		}
	}
}

func TestPaste_TextWithoutACommandCountsOnlyAsAFinalError(t *testing.T) {
	t.Parallel()
	const failure = "curl: (7) Failed to connect to ctrl.test port 1280\n"
	in := stockInstallations["package"]
	log := in.run(7, in.ids[0])

	for text, want := range map[string]diagnosis.Verdict{
		log + failure: diagnosis.NotAssessable,
		failure + log: diagnosis.Healthy,
		log + "$ df -h\n/dev/sda1   20G   2G   18G   10% /\n\nIs this fine? Thanks!\n": diagnosis.Healthy,
	} {
		if r := diagnoseFiles(t, map[string]string{in.file: text}); r.Verdict != want {
			t.Errorf("got %s, want %s, for:\n%s", r.Verdict, want, text)
		}
	}
}

func TestPaste_FilteredListNeedNotHaveEveryContainer(t *testing.T) {
	t.Parallel()
	const router = "\nnet-ziti-router-1   openziti/ziti-router   6 days ago   Up 6 days\n"
	for command, want := range map[string]evidence.Reason{
		"$ docker ps | grep router":         "",
		"$ docker ps --filter name=router":  "",
		"$ docker compose ps ziti-router":   "",
		"$ docker ps | grep -E ziti- | cat": evidence.NotListed,
		"$ docker ps | grep ziti":           evidence.NotListed,
		"$ docker ps -f status=running":     evidence.NotListed,
	} {
		checkPaste(t, stockInstallations["compose"], command+router, want)
	}
}

func TestPaste_AnswerNamesThePod(t *testing.T) {
	t.Parallel()
	in := stockInstallations["helm"]
	paste := writeLog(t, "pods.txt", listPods+controllerPod+routerPod+"0/1   Pending   0   42m\n")

	_, out, _ := zlogtest.Run(t, "", writeLog(t, in.file, in.run(7, chartID)), paste)

	checkAnswer(t, out, "a container or pod may be down", "edge1-6d8f7b9c55-k7w2n: 0/1 Pending", "!no known fault")
}

func TestPaste_MemberListMustHaveBeenRead(t *testing.T) {
	t.Parallel()
	list := func(prefix, leader string, members ...string) string {
		lines := []string{"│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │"}
		for _, id := range members {
			lines = append(lines, fmt.Sprintf("│ %s │ tls:%[1]s.test:6262 │ %t │ %[2]t │ v1.6.8 │ true │", id, id == leader))
		}
		for i := range lines {
			lines[i] = strings.ReplaceAll(prefix, "N", fmt.Sprint(i+1)) + lines[i] + "\n"
		}
		return strings.Join(lines, "")
	}

	for second, want := range map[string]diagnosis.Verdict{
		list("", "a", "a", "b"):            diagnosis.Healthy,
		list("  N\t", "a", "a", "b"):       diagnosis.Healthy,
		list("  N\t", "b", "a", "b"):       diagnosis.Problem,
		list("N:", "b", "a", "b"):          diagnosis.Problem,
		list("[09:00:0N] ", "b", "a", "b"): diagnosis.NotAssessable,
		list("", ""):                       diagnosis.NotAssessable,
	} {
		files := []string{writeLog(t, "a.txt", list("", "a", "a", "b")), writeLog(t, "b.txt", second)}
		if _, out, _ := zlogtest.Run(t, "", append(files, "-o", "json")...); gjson.Get(out, "verdict").String() != string(want) {
			t.Errorf("got %s, want %s, for:\n%s", gjson.Get(out, "verdict"), want, second)
		}
	}

	_, rows, _ := strings.Cut(list("", "", "a", "b"), "\n")
	checkPaste(t, stockInstallations["package"], "$ ziti agent cluster list | grep tls\n"+rows, evidence.InsideLog)
}

func TestPaste_OtherProgramsJSONDoesNotFailTheRun(t *testing.T) {
	t.Parallel()
	var in stockInstallation
	own := writeLog(t, "ctrl.log", in.run(7, firstRun))
	plain := strings.Repeat(`{"level":"info","message":"GET /","timestamp":"2026-11-22T07:00:00.000Z"}`+"\n", 20)

	for _, text := range []string{plain, plain + `{"level":"warn","message":"slow","timestamp":"2026-11-22T07:00:01.000Z"}` + "\n"} {
		other := writeLog(t, "app.log", text)
		if code, out, _ := zlogtest.Run(t, "", own, other); code != 0 || !strings.HasPrefix(out, "?") {
			t.Errorf("status %d:\n%s", code, out)
		}
		if code, out, _ := zlogtest.Run(t, "", other); code != 2 {
			t.Errorf("alone, status %d:\n%s", code, out)
		}
	}
}
