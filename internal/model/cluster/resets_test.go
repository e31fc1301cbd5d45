package cluster_test

import (
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestJoinedEmpty_NeedsEmptyStartAndLeadersEntries(t *testing.T) {
	const empty, applied = "started@ctrl2 0s id=ctrl2; blank@ctrl2 1s", "; applied@ctrl2 9s index=3 type=create"
	const rewound = "started@ctrl1 0s id=ctrl1; append-rejected@ctrl1 8s peer=ctrl2 next=1"
	for _, x := range []struct{ name, log, want string }{
		{"entries follow", empty + applied, "ctrl2"},
		{"a snapshot follows", empty + "; snapshot-received@ctrl2 9s", "ctrl2"},
		{"the startup is not logged", "log-short@ctrl2 8s last=0" + applied, "ctrl2"},
		{"nothing follows", empty + "; log-short@ctrl2 8s last=0", ""},
		{"it bootstraps again", empty + "; became-leader@ctrl2 8s" + applied, ""},
		{"it kept its data", "started@ctrl2 0s id=ctrl2; log-short@ctrl2 8s last=7" + applied, ""},
		{"the leader replicates from index 1", rewound + "; replicating@ctrl1 9s peer=ctrl2", "ctrl1"},
		{"the leader is stuck at index 1", rewound + "; append-rejected@ctrl1 18s peer=ctrl2 next=1", ""},
	} {
		if got := logtest.FactNodes(logtest.Build(x.log), "joined-empty"); got != x.want {
			t.Errorf("%s: on %q, want %q", x.name, got, x.want)
		}
	}
}
