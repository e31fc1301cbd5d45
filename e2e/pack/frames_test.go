package pack

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
	"zlog/internal/base/testscope"
	"zlog/rules"
)

// traceOf returns a stack trace with the frames of sig, as its program prints it. In a Go trace, major follows the
// first element of each frame, as in channel/v4.ReadV2.
func traceOf(sig *rules.Signature, major string) string {
	var b strings.Builder
	switch sig.Program {
	case "desktop-win":
		fmt.Fprintf(&b, "[2026-03-03T10:00:00.000Z] ERROR\tZitiDesktopEdge.App\tunhandled exception\t%s: failed\n",
			cmp.Or(sig.Panic, "System.Exception"))
		for _, f := range sig.Frames {
			fmt.Fprintf(&b, "   at %s(Object sender)\n", f)
		}
	case "edge-tunnel", "sdk-c":
		b.WriteString(tunnelerRecord + "Program received signal SIGSEGV, Segmentation fault.\n")
		for i, f := range slices.Concat(sig.Frames, []string{"uv_run"}) {
			fmt.Fprintf(&b, "#%d  0x000055d0c3c1a2b4 in %s () at library/ziti.c:310\n", i, f)
		}
	default:
		fmt.Fprintf(&b, "panic: %s\n\ngoroutine 71 [running]:\n", cmp.Or(sig.Panic, "runtime error"))
		for _, f := range sig.Frames {
			if i := strings.IndexAny(f, "./"); i > 0 && f[:i] != "main" {
				f = "github.com/openziti/" + f[:i] + major + f[i:]
			}
			fmt.Fprintf(&b, "%s(0xc0012a4000)\n\t/build/impl.go:210 +0x5c\n", strings.TrimSuffix(f, "("))
		}
	}
	return b.String()
}

func TestPack_FramesMatchInAnyModuleVersion(t *testing.T) {
	t.Parallel()
	testscope.SkipUnlessExhaustive(t)
	checked := 0
	for _, sig := range zlogtest.Rules(t).Signatures {
		if len(sig.Frames) == 0 {
			continue
		}
		checked++
		for _, trace := range slices.Compact([]string{traceOf(sig, ""), traceOf(sig, "/v4")}) {
			// Several bugs share their frames, so without a version the rule need not lead.
			if _, out, _ := zlogtest.Run(t, trace, "diagnose", "-o", "json"); !strings.Contains(out, `"id": "`+sig.ID+`"`) {
				t.Errorf("%s does not match\n%s", sig.ID, trace)
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d rules were checked", checked)
	}
}

func TestKnownCrash_PlanStartsTheProcess(t *testing.T) {
	t.Parallel()
	for id, unit := range map[string]string{"defect-ziti-2055": "ziti-controller", "defect-ziti-3444": "ziti-router"} {
		log := zlogtest.GoLine("08:00:00", "info", "serving") + traceOf(zlogtest.Rules(t).Signature(id), "")
		_, out, _ := zlogtest.Run(t, log, "diagnose")
		zlogtest.CheckText(t, out, `1\. If the process is still down.* systemctl start `+unit, "")
	}
}

func TestPanic_KnownValueResemblesNoBugByFramesAlone(t *testing.T) {
	t.Parallel()
	const corrupt = "panic: assertion failed: Page expected to be: 13, but self identifies as 7\n"
	_, stack, _ := strings.Cut(traceOf(zlogtest.Rules(t).Signature("defect-ziti-2682"), ""), "\n")
	_, out, _ := zlogtest.Run(t, corrupt+stack, "diagnose")
	zlogtest.CheckText(t, out, "database-corrupt", "ziti#2682")
}

func TestDump_NamesTheBugThatItResembles(t *testing.T) {
	t.Parallel()
	_, stack, _ := strings.Cut(traceOf(zlogtest.Rules(t).Signature("defect-ziti-3277"), ""), "\n")
	_, out, _ := zlogtest.Run(t, "SIGQUIT: quit\nPC=0x47a3c1 m=0 sigcode=0\n"+stack, "diagnose")
	zlogtest.CheckText(t, out, "openziti/ziti#3277", "")
}
