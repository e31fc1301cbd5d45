package e2e

import (
	"fmt"
	"testing"

	"zlog/internal/data/diagnosis"
)

func TestRestore_DatabaseAheadOfRaftLog(t *testing.T) {
	t.Parallel()
	record := func(second int, fields string) string {
		return fmt.Sprintf(`{"level":"info",%s,"time":"2026-04-02T08:00:%02d.000Z"}`+"\n", fields, second)
	}
	apply := func(second, index int, command string) string {
		return record(second, fmt.Sprintf(`"msg":"applying log","index":%d,"cmdType":"*command.%s"`, index, command))
	}
	start := func(second int) string {
		return record(second, `"msg":"starting ziti-controller","nodeId":"ctrl1","version":"v2.0.3"`)
	}
	restartAt := func(index int) string {
		return record(10, `"msg":"database restore requires controller restart. exiting..."`) + start(15) +
			record(16, fmt.Sprintf(`"msg":"initialized router data model from db","index":%d`, index))
	}
	for name, c := range map[string]struct {
		log  string
		want diagnosis.Status // "" for no finding
	}{
		"ahead":                   {restartAt(900), diagnosis.Ongoing},
		"the Raft log catches up": {restartAt(9) + apply(50, 10, "DeleteEntityCommand"), diagnosis.Resolved},
		"level":                   {restartAt(5), ""},
		"a write before the exit": {apply(7, 6, "DeleteEntityCommand") + restartAt(6), ""},
	} {
		var got diagnosis.Status
		for _, d := range resultOfInput(t, start(0)+apply(5, 5, "SyncSnapshotCommand")+c.log).Diagnoses {
			if d.ID == "restore-drops-writes" {
				got = d.Status
			}
		}
		if got != c.want {
			t.Errorf("%s: status %q, want %q", name, got, c.want)
		}
	}
}
