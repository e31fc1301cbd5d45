package parser

import (
	"strings"
	"testing"
)

func TestCutEvent_IsUnparsedAndNotEmitted(t *testing.T) {
	const whole = `{"namespace":"circuit","event_src_id":"ctrl1","timestamp":"2026-05-04T12:00:00.304000417Z",` +
		`"event_type":"failed","failure_cause":"ROUTER_ERR_CONN_REFUSED","link_count":1}`
	cause := strings.Index(whole, "ROUTER_ERR")
	var inputs []string
	for cut := 1; cut <= cause; cut++ {
		inputs = append(inputs, whole[cut:]+"\n"+whole+"\n"+whole)
	}
	for cut := cause; cut < len(whole); cut++ {
		inputs = append(inputs, whole+"\n"+whole[:cut]+"\n"+whole, whole+"\n"+whole+"\n"+whole[:cut])
	}
	for _, text := range inputs {
		events, summary := readText(t, text, Options{IncludeUnstructured: true})
		if len(events) != 2 || summary.Events != 2 || summary.Unparsed != 1 {
			t.Fatalf("%d events and summary %+v for:\n%s", len(events), summary, text)
		}
	}
}
