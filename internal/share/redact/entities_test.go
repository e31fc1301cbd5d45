package redact

import (
	"strings"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestDeclareEntities(t *testing.T) {
	const text = "aB3dE9fGh1 cD4eF8gHi2 eF5gH7iJk3 gH6iJ6kLm4 payroll-eu"
	for mode, want := range map[Mode]string{
		Secrets:  text,
		Standard: "service-1 cD4eF8gHi2 eF5gH7iJk3 gH6iJ6kLm4 service-1",
		Strict:   "service-1 router-1 router-2 service-2 service-1",
	} {
		r, err := New(mode)
		if err != nil {
			t.Fatal(err)
		}
		r.DeclareEntities([]diagnosis.Entity{
			{Kind: "service", Name: "payroll-eu", IDs: []string{"aB3dE9fGh1"}, Paired: true},
			{Kind: "router", Name: "er-created-twice", IDs: []string{"cD4eF8gHi2", "eF5gH7iJk3"}},
			{Kind: "service", Name: "gH6iJ6kLm4"},
		})
		r.linkAliases()
		if got := r.RedactKnown(text); got != want {
			t.Errorf("%v: got %q, want %q", mode, got, want)
		}
	}
}

func TestWordNames_AreReplacedWhereALogMarksThem(t *testing.T) {
	got := redactLines(t, Standard, []string{
		failedRecord + `"serviceName":"storage"}`, "no storage left for x[storage] or /etc/storage.json",
		"registered DNS entry storage.ziti -> 127.0.0.1",
	})
	if want := "no storage left for x[service-1] or /etc/service-1.json"; got[1] != want {
		t.Errorf("got %s, want %s", got[1], want)
	}
	if strings.Contains(got[2], "storage") {
		t.Errorf("got %s", got[2])
	}
}
