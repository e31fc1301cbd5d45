package redact

import (
	"strconv"
	"strings"
	"testing"
)

func TestEnvelopes_LoseTheNamesOfAPlainLog(t *testing.T) {
	const header = "(812)[     5030.000]    INFO tunnel-cbs:ziti_hosting.c:751 on_connect() "
	labels := strings.Repeat("label ", 50) // more than a collector's prefix has
	envelopes := map[string]func(string) string{
		"Docker": func(s string) string { return toJSON(map[string]string{"log": s + "\n"}) },
		"Splunk": func(s string) string { return `{"result": {"_raw": ` + toJSON(s) + `, "host": "gw1"}}` },
		"Loki":   func(s string) string { return `{"values":[["1795376110401000000",` + toJSON(s) + `]]}` },
		"nested": func(s string) string { return `{"payload":` + toJSON(`{"message":`+toJSON(s)+`}`) + `}` },
		"record": func(s string) string { return `{"level":"info","msg":` + toJSON(s) + `}` },
		"logfmt": func(s string) string { return `job=ziti line=` + strconv.Quote(s) + ` host=gw1` },
		"Python": func(s string) string { return `{'labels': '` + labels + `', 'message': '` + s + `'}` },
		"XML":    func(s string) string { return `<Event><System>` + labels + `</System><Data>` + s + `</Data></Event>` },
	}

	for message, name := range map[string]string{
		"hosted_service[wiki] client[backup] cannot use proxy for udp. dropping connection":                         "backup",
		"ziti_write stalled: dropping UDP packets until buffers are released service=a, client=build-server, ret=1": "build-server",
		"identity for router with id front-office not found":                                                        "front-office",
	} {
		for form, enclose := range envelopes {
			got := redactLines(t, Standard, []string{enclose(header + message)})[0]
			if strings.Contains(got, name) || !strings.Contains(got, message[:10]) {
				t.Errorf("%s: got %s, want the message without %s", form, got, name)
			}
		}
	}
}

func TestEnvelopes_MessageWithoutHeader(t *testing.T) {
	got := redactLines(t, Standard, []string{`{"message":"hosted_service[a] client[backup]: bind failed: no"}`})[0]
	if !strings.Contains(got, "client[identity-1]") {
		t.Errorf("got %s", got)
	}
}
