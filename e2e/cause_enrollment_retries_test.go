package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/data/diagnosis"
)

// attemptsIn lists the problems in a log that are no consequence, in the order of the report.
func attemptsIn(t *testing.T, log string) string {
	t.Helper()
	var ids []string
	for _, d := range zlogtest.Diagnose(t, log).Diagnoses {
		switch {
		case d.Role == diagnosis.Consequence || !d.Alarming():
		case d.Status == diagnosis.Resolved:
			ids = append(ids, d.ID+" (resolved)")
		default:
			ids = append(ids, d.ID)
		}
	}
	return strings.Join(ids, ", ")
}

func TestEnrollment_RetryOfAdd(t *testing.T) {
	t.Parallel()
	const (
		failed = `{"Success":false,"Error":"enrollment failed","Code":500}`
		taken  = `{"Success":false,"Error":"identity exists with the same name","Code":500}`
		added  = `{"Success":true,"Code":0}`
		add    = "ops@%s:~$ ziti-edge-tunnel add %s\n%s\n"
	)
	for name, c := range map[string]struct{ reply, host, options, want string }{
		"a new token":                 {failed, "pc1", "-j B -i anna", "tunneler-command-failed (resolved)"},
		"another identity":            {failed, "pc1", "-j B -i lab", "tunneler-command-failed"},
		"a token that looks the same": {failed, "pc1", "-j A -i lab", "tunneler-command-failed"},
		"the path of the identity":    {failed, "pc1", "-j B -i /etc/ids/anna.json", "tunneler-command-failed (resolved)"},
		"a name with the same end":    {failed, "pc1", "-j B -i joanna", "tunneler-command-failed"},
		"a free name":                 {taken, "pc1", "-j A -i lab", "enroll-name-taken (resolved)"},
		"another name and token":      {taken, "pc1", "-j B -i lab", "enroll-name-taken"},
		"another host":                {taken, "pc2", "-j A -i lab", "enroll-name-taken"},
	} {
		session := fmt.Sprintf(add+add, "pc1", "--jwt A --identity anna", c.reply, c.host, c.options, added)

		if got := attemptsIn(t, session); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestEnrollment_LastAttemptLeads(t *testing.T) {
	t.Parallel()
	const (
		failure   = "(1)[TIME]   ERROR ziti-sdk:ziti_enroll.c:446 enroll_cb() failed to "
		dns       = failure + "fetch CA bundle CONTROLLER_UNAVAILABLE[unknown node or service] reason[]\n"
		truncated = failure + "verify JWT signature\n" +
			failure + "fetch CA bundle CONTROLLER_UNAVAILABLE[software caused connection abort] reason[]\n"
		used = failure + "enroll with controller: https://ctrl1.test:1280 " +
			"INVALID_ENROLLMENT_TOKEN[The supplied token is not valid] reason[]\n"
		unsaved = "(1)[TIME]   ERROR ziti-edge-tunnel:process_cmd.c:90 tunnel_enroll_cb() failed to write config file\n"

		typed  = "$ ziti-edge-tunnel enroll -j new.jwt -i NAME.json\n"
		logged = "(1)[TIME]    INFO ziti-edge-tunnel:process_cmd.c:416 enroll_ziti_async() " +
			"enrollment started. identity file will be written to: /etc/ids/NAME.json\n"

		dnsID, truncatedID = "enroll-controller-unreachable", "enroll-token-signature-wrong"
		usedID, resolved   = "enrol-token-not-known", " (resolved)"
	)
	for name, c := range map[string]struct{ start, first, second, identity, want string }{
		"another error":              {typed, truncated, used, "anna", usedID + ", " + truncatedID + resolved},
		"the error becomes an echo":  {typed, dns, truncated, "anna", truncatedID + ", " + dnsID + resolved},
		"an echo becomes the error":  {typed, truncated, dns, "anna", dnsID + ", " + truncatedID + resolved},
		"another identity":           {typed, dns, used, "lab", usedID + ", " + dnsID},
		"an interrupted retry":       {typed, used, "^C\n$\n", "anna", usedID},
		"a retry that never ran":     {typed, used, "sudo: ziti-edge-tunnel: command not found\n$\n", "anna", usedID},
		"a logged retry":             {logged, dns, used, "anna", usedID},
		"another logged identity":    {logged, dns, used, "lab", usedID + ", " + dnsID},
		"the first spends the token": {logged, unsaved, used, "anna", "client-enrollment-not-saved"},
	} {
		first := strings.NewReplacer("TIME", "2026-11-22T09:00:00.000Z", "NAME", "anna").Replace(c.start + c.first)
		second := strings.NewReplacer("TIME", "2026-11-22T09:02:00.000Z", "NAME", c.identity).Replace(c.start + c.second)

		if got := attemptsIn(t, first+second); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestEnrollment_RetryOfUnsavedRouter(t *testing.T) {
	t.Parallel()
	const (
		enroll = "root@%s:~# ziti router enroll config.yml --jwt router.jwt\n" +
			"[   0.021]    INFO ziti/router/env.(*EdgeConfig).loadCsr: loaded csr info from configuration file\n%s"
		failure  = "[   2.310]   FATAL ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter: enrollment failure: "
		unsaved  = failure + "(unable to write client cert to [/a/b.cert]: open /a/b.cert: no such file or directory)\n"
		complete = "[   2.204]    INFO ziti/router/enroll.(*RestEnroller).Enroll: registration complete\n"
		id       = "router-enrolled-but-files-not-written"

		unreachable = "[   0.024]   FATAL ziti/router/enroll.(*RestEnroller).Enroll: {cause=[could not retrieve token " +
			"URL certificate: could not contact remote server [https://ctrl1.test:1280]: dial tcp 192.0.2.1:1280: " +
			"connect: connection refused]} failed to parse JWT\n"
	)
	for name, c := range map[string]struct{ host, output, want string }{
		"it enrolls":             {"er3", complete, id + " (resolved)"},
		"another router enrolls": {"er4", complete, id},
		"the controller is down": {"er3", unreachable, id + ", enrol-controller-not-reached"},
		"its token is spent":     {"er3", failure + "(The supplied token is not valid)\n", id},
	} {
		session := fmt.Sprintf(enroll+enroll, "er3", unsaved, c.host, c.output)

		if got := attemptsIn(t, session); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestEnrollment_ConfigurationNamesTheRouter(t *testing.T) {
	t.Parallel()
	const (
		refused = "$ ziti router enroll a/config.yml --jwt a.jwt\n[   2.310]   FATAL ziti/ziti/enroll." +
			"(*enrollEdgeRouterAction).enrollEdgeRouter: enrollment failure: (The supplied token is not valid)\n"
		complete = "\n[   2.204]    INFO ziti/router/enroll.(*RestEnroller).Enroll: registration complete\n"
		id       = "enrol-token-not-known"
	)
	for name, c := range map[string]struct{ retry, want string }{
		"its absolute path": {"-j b.jwt /srv/a/config.yml" + complete, id + " (resolved)"},
		"another directory": {"b/config.yml -j b.jwt" + complete, id},
		"a variable":        {"${HOME}/a/config.yml -j b.jwt" + complete, id + " (resolved)"},
		"a subdirectory":    {"b/a/config.yml -j b.jwt" + complete, id},
		"another file":      {"a/other.yml -j b.jwt" + complete, id},
		"a mistyped flag":   {"a/config.yml --jtw b.jwt\nError: unknown flag: --jtw\n", id + ", cli-flag-unknown"},
	} {
		if got := attemptsIn(t, refused+"$ ziti router enroll "+c.retry); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
