package redact

import (
	"strings"
	"testing"
)

func TestSpelledAddresses_AreNeverKeptAsNames(t *testing.T) {
	for _, name := range []string{
		"ip-10-0-3-41", "IP-10-0-3-41", "ec2-3-15-2-9", "host-192-168-1-5", "10-0-3-41", "ctrl-1-10-0-3-41",
		"ip-10-0-3-41-router", "node_172_16_0_9", "dsl-084-056-001-020", "ip-0a000329", "ip-23-10-15-21",
		"fd00-10-20--5",
	} {
		r, err := New(Standard, mustLoadStatements(t))
		if err != nil {
			t.Fatal(err)
		}
		r.KeepNodeNames(name)
		for _, got := range []string{
			r.RedactFileName(name + ".log"),
			r.RedactText(`{"level":"info","msg":"starting","nodeId":"` + name + `"}`),
			r.RedactText("the log of " + name + " ends"),
		} {
			if strings.Contains(got, name) || !strings.Contains(got, "host-1") {
				t.Errorf("%s: got %s", name, got)
			}
		}
	}
}

func TestSpelledAddresses_OtherNumbersStay(t *testing.T) {
	checkUnchanged(t, Standard, "saved router-2026-11-12-10-15-30.log", "saved ziti-1-6-8-1", "saved test-10-20-300-4",
		"saved backup-26-11-22-14-30.db", "saved release-24-04-1-2")
}

func TestRestore_HostWithAndWithoutItsSuffix(t *testing.T) {
	entries := []Entry{{"host-1", Host, "db.zorvia.internal"}}
	const want = "db.zorvia.internal, db.zorvia.internal:53 and db.zorvia.internal.log"
	if got := Restore("host-1, host-1.internal:53 and host-1.log", entries).Text; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
