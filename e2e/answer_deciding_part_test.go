package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestAnswer_ReadsTheDecidingPart(t *testing.T) {
	t.Parallel()
	const (
		tunneler = "(7)[2026-03-02T08:00:00.000Z]   ERROR ziti-edge-tunnel:process_cmd.c:417 run() "
		stack    = "\n\ngoroutine 1 [running]:\nmain.(*enableCommand).run(0xc0)\n\t/src/zrok/cmd/zrok/enable.go:60 +0x1a"
		zrok     = "[ERROR]: error enrolling agent ([POST /agent/enroll]"
	)
	for name, c := range map[string]struct{ log, want, not string }{
		"SDK code":             {tunneler + "cannot enroll: -4", "token is malformed", "controller rejected"},
		"SDK code after words": {tunneler + "enrollment failed: enroll failed(-9)", "--cert", "temporary"},
		"SDK code in words": {
			tunneler + "failed to create channel TLS context: error loading TLS key", "KEY_LOAD_FAILED", "was deleted",
		},
		"lwIP code":                 {tunneler + "pbuf_take failed: -1", "pbuf_take", "CONFIG_NOT_FOUND"},
		"zrok status":               {zrok + "[401] enrollUnauthorized)", "account token", "Correct the file"},
		"undeclared zrok status":    {zrok + " enroll (status 502): {})", "API is unavailable", "Correct the file"},
		"panic on a denial":         {"panic: mkdir /srv/.zrok: permission denied" + stack, "owner", "probably a bug"},
		"panic on a user":           {"panic: user: unknown userid 1200" + stack, "passwd 1200", "probably a bug"},
		"panic with a generic word": {"panic: send on closed channel" + stack, "probably a bug", "connection"},
		"zrok status with a known message": {
			`[POST /share/name][409] createShareNameConflict "names limit reached; cannot reserve additional names"`,
			"zrok-name-limit-reached", "already exists",
		},
		"last cause": {
			"java.lang.IllegalStateException: no context\n\tat org.openziti.Ziti.newContext(Ziti.kt:60)\n" +
				"Caused by: java.io.IOException: no store\n\t... 2 more\n" +
				"Caused by: java.security.KeyException: the gadget is locked\n\t... 3 more",
			"error: the gadget is locked", "error: no store",
		},
		"an error above an unrelated exception": {
			"Error: ziti widget broke badly\nhello\njava.lang.RuntimeException\n\tat com.shop.X.y(X.kt:1)\n" +
				"Caused by: java.io.IOException: metrics upload refused",
			"widget broke badly", "No log records",
		},
		"an application's own words": {
			"[   5.210]   FATAL main.run: {error=[no edge routers connected in time]} dial failed",
			"go-no-edge-router", "backend server",
		},
		"the same words in the tunneler": {
			"[   5.210]   ERROR ziti/tunnel.(*contextProvider).accept: {error=[i/o timeout]} dial failed",
			"backend server", "unrecognized",
		},
		"missing loader": {"$ ./ziti\nbash: ./ziti: cannot execute: required file not found", "loader", "bootstrap"},
		"missing identity file": {
			"(7)[        0.007]   ERROR ziti-sdk:config.c:37 load_config_file() /a/gw.json - no such file or directory",
			"/a/gw.json does not exist", "unrecognized",
		},
		"zrok's invalid session": {
			"[   5.210]   ERROR zrok/endpoints/proxy.dial: {error=[invalid session]} error dialing", "session", "4125",
		},
		"failed renewal": {
			zlogtest.GoLine("08:10:02", "error", "could not reload extended certificates, please manually restart the router") +
				zlogtest.GoLine("08:10:02", "info", "enrollment extension done"),
			"router-new-certificate-not-in-use", "renewed as the failures",
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, out, _ := zlogtest.Run(t, c.log+"\n", "diagnose", "--verbose")
			if flat := zlogtest.Unwrap(out); !strings.Contains(flat, c.want) || strings.Contains(flat, c.not) {
				t.Errorf("want %q and not %q in:\n%s", c.want, c.not, out)
			}
		})
	}
}

func TestAnswer_QuotesTheErrorOfItsHeadline(t *testing.T) {
	t.Parallel()
	_, out, _ := zlogtest.Run(t, "", "testdata/checks/host-killed")
	_, evidence, _ := strings.Cut(zlogtest.Unwrap(out), "Evidence")
	evidence, _, _ = strings.Cut(evidence, "Next steps")
	if !strings.Contains(evidence, "has no terminators") || strings.Contains(evidence, "connection is closed") {
		t.Errorf("want the error and not its echo in:\n%s", out)
	}
}
