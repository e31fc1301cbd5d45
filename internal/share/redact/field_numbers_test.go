package redact

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestFieldNumbers_StrictReplacesThem(t *testing.T) {
	for _, line := range []string{
		failedRecord + `"imei":356938035}`,
		failedRecord + `"size":1234567890,"e164":356938035}`,
		failedRecord + `"timeTrackingAccount":356938035,"value":356938035}`,
		failedRecord + `"discount":356938035}`,
		failedRecord + `"lat":-48.356938,"lon":"11.356938"}`,
		failedRecord + `"where":{"points":[[1.5,2],[48.356938, 11.356938]]}}`,
		failedRecord + `"tags":["port:443",356938035]}`,
		failedRecord + `"number":3.56938e+14,"other":0.356938}`,
		`{"severity":"error","card":356938035}`,
		toJSON(map[string]string{"log": failedRecord + `"imei":356938035}`}),
		`    "latitude": 48.356938,`,
		`time="2026-10-06T09:10:10Z" level=error msg=failed lat=48.356938`,
		`[   5.000]   ERROR app/db.open: {lat=[48.356938]} failed`,
	} {
		got := redactLines(t, Strict, []string{line})[0]
		if strings.Contains(got, "56938") || json.Valid([]byte(line)) && !json.Valid([]byte(got)) {
			t.Errorf("%s became %s", line, got)
		}
	}
}

func TestFieldNumbers_MeasuresStay(t *testing.T) {
	checkUnchanged(t, Standard, failedRecord+`"lat":48.356938}`)
	checkUnchanged(t, Strict,
		failedRecord+`"retryDelay":3290465362,"index":356938035,"connId":2147484028}`,
		failedRecord+`"timeSinceLastResponse":31004518227,"establishmentAge":41230087712,"sinceStart":3290465362}`,
		`{"namespace":"metrics","event_src_id":"","metrics":{"std_dev":1234.56789,"value":356938035}}`,
		failedRecord+`"m1_rate":0.356938,"p99":1234.56789,"load":0.35,"other":35693803}`,
		failedRecord+`"date":1795376110.401234,"silence":9401000000,"setting":5000000000}`,
		failedRecord+`"time":"2026-10-06T09:10:10.356938035+02:00","took":"1.356938ms"}`,
	)
}
