package nodes_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestVersionChanges_LogBeginsMidway(t *testing.T) {
	const upgraded = "applied@c1 0s index=40 type=x; stopping@c1 100s; started@c1 110s id=c1 version=v1.6.8; started@c2 50s id=c2 version=v1.6.8;"
	for _, x := range []struct{ name, log, want string }{
		{"a peer logs its former version", upgraded + "read-only@c2 55s peer=c1 version=v1.6.7", "v1.6.7"},
		{"it differed from the only other version", upgraded + "read-only@c1 55s peer=c2 version=v1.6.8; read-only@c2 55s peer=c3 version=v1.6.7", "v1.6.7"},
		{"the line is about its next process", upgraded + "read-only@c2 115s peer=c1 version=v1.6.7", ""},
		{"another member's version is unknown", upgraded + "read-only@c2 55s peer=c1 version=v1.6.7; applied@c3 0s index=40 type=x", ""},
		{"no line has it", upgraded + "noise@c2 55s", ""},
	} {
		got := ""
		if change := logtest.Build(x.log).Node("c1").LastVersionChange(); change != nil {
			got = change.From
		}
		if got != x.want {
			t.Errorf("%s: upgraded from %q, want %q", x.name, got, x.want)
		}
	}
}
