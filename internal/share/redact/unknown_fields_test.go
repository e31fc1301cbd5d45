package redact

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

const failedRecord = `{"level":"error","msg":"failed",`

func TestUnknownFields_LoseRandomValues(t *testing.T) {
	values := []string{
		"Xk92mQpL7vRt", "3f9c2a71-58be-4d06-a1c4-7e2b90d5f638", "74d4e7e076439ca0",
		strings.Repeat("9a1b7c33", 5), strings.Repeat("9a1b7c33", 8), "0x" + strings.Repeat("9a1b7c33", 8),
	}
	for _, form := range []string{
		failedRecord + `"bindPw":"VALUE"}`,
		failedRecord + `"data":["VALUE"]}`,
		failedRecord + `"keyName":"VALUE"}`,
		failedRecord + `"profile":"VALUE"}`,
		failedRecord + `"change":"old->VALUE"}`,
		failedRecord + `"bids":"VALUE"}`,
		failedRecord + `"config":"{Port:1 Key:VALUE}"}`,
		failedRecord + `"uri":"/hooks/VALUE"}`,
		failedRecord + `"url":"https://localhost/edge/v1/export?key=VALUE"}`,
		`time="2026-10-06T09:10:10Z" level=error msg=failed pw=VALUE`,
		`[   5.000]   ERROR app/db.open: {pw=[VALUE]} failed`,
	} {
		for _, value := range values {
			got := redactLines(t, Standard, []string{strings.Replace(form, "VALUE", value, 1)})[0]
			if strings.Contains(got, value[2:10]) {
				t.Errorf("%s stays in %s", value, got)
			}
		}
	}
	checkRedacted(t, Standard, map[string]string{
		failedRecord + `"open":{"Xk92mQpL7vRt":1}}`: failedRecord + `"open":{"word-1":1}}`,
	})
}

func TestUnknownFields_IDsStay(t *testing.T) {
	checkUnchanged(t, Standard,
		failedRecord+`"routerId":"3waMmq7w7","circuitIds":["Xk92mQpL7"],"container_id":"74d4e7e076439ca0"}`,
		failedRecord+`"dest":"3waMmq7w7","channel":"3waMmq7w7","conn":"l/Xk92mQpL7"}`,
		failedRecord+`"url":"https://localhost/edge/management/v1/services/Xk92mQpL7"}`,
	)

	r, err := New(Standard, mustLoadStatements(t))
	if err != nil {
		t.Fatal(err)
	}
	r.DeclareEntities([]diagnosis.Entity{{Kind: "service", Name: "5xTq8mTnZ"}})
	if line := failedRecord + `"related":"5xTq8mTnZ"}`; r.RedactText(line) != line {
		t.Errorf("a known ID became %s", r.RedactText(line))
	}
}

func TestUnknownFields_LaterLineShowsASecret(t *testing.T) {
	lines := []string{failedRecord + `"pw":"Xk92mQpL7vRt"}`, failedRecord + `"password":"Xk92mQpL7vRt"}`}
	if got := redactLines(t, Standard, lines); !strings.Contains(got[0], "secret-1") {
		t.Errorf("got %q, want an alias that is never restored", got)
	}
}
