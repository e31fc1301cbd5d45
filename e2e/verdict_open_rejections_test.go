package e2e

import (
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestVerdict_NewSeriesOfRejectedCertificates(t *testing.T) {
	t.Parallel()
	const rejected = "remote error: tls: unknown certificate authority"
	for name, tc := range map[string]struct {
		err      string
		from, to int
		healthy  bool
	}{
		"up to the end":  {rejected, 90, 120, false},
		"from the start": {rejected, 0, 120, true},
		"long over":      {rejected, 50, 80, true},
		"a health check": {"EOF", 90, 120, true},
	} {
		log := ""
		for minute := range 121 {
			log += recordAtMinute(minute, "ziti/router/env", `"level":"info","msg":"subscribed to new controller"`)
			if minute >= tc.from && minute <= tc.to && minute%2 == 0 {
				log += recordAtMinute(minute, "transport/v2/tls",
					`"level":"error","msg":"handshake failed","remote":"192.0.2.7:4000","error":"`+tc.err+`"`)
			}
		}
		if r := resultOfInput(t, log); (r.Verdict == diagnosis.Healthy) != tc.healthy {
			t.Errorf("%s: verdict %s", name, r.Verdict)
		}
	}
}
