package e2e

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

func TestRejectedLink_ListenerSaysWhy(t *testing.T) {
	messages := readRowFile[string](t, "messages")
	for listener, want := range map[string]string{
		"09:00..09:20/30s link-misdirected er3 er2":    "link-dialled-to-wrong-router ongoing",
		"09:00..09:20/30s link-unverified":             "link-not-accepted ongoing",
		"09:00:15..09:20/30s link-misdirected er3 er4": "link-dial-fails ongoing", // those are another router's dials
	} {
		logs := rowFixture{Logs: map[string][]string{
			"er1": {"07:00 router-starts er1", "09:00..09:20/30s link-error er2 EOF"},
			"er3": {"07:00 router-starts er3", listener},
		}}
		got := strings.Join(listFindings(diagnoseFiles(t, logs.files(t, messages))), ", ")
		if !strings.HasPrefix(got, want) {
			t.Errorf("with %s: got %q, want %q first", listener, got, want)
		}
	}
}

func TestRejectedLink_ValuesComeFromEitherLine(t *testing.T) {
	t.Parallel()
	log := `{"routerId":"er3","dialedRouterId":"er2",` +
		zlogtest.GoLine("09:00:00", "error", "router id mismatch on incoming link dial, dropping link connection")[1:] +
		zlogtest.GoLine("09:00:00", "error", "received a link dial meant for a different router: 'er2', closing connection")
	if _, out, _ := zlogtest.Run(t, log); !strings.Contains(out, "dialed er2 but reached er3") {
		t.Errorf("want both routers in the summary:\n%s", out)
	}
}
