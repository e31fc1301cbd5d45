package nodes_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestFindNode_SharedAddressIdentifiesNobody(t *testing.T) {
	const runs = "started@a 0s id=c1; started@b 0s id=c2; noise@b 200s; peer-connected@a 1s peer=c2 address=ADDRESS;"
	for _, x := range []struct{ name, address, log, want string }{
		{"one member has it", "tls:host:1", "", "c2"},
		{"it is a placeholder", "tls:x.x.x.x:1", "", ""},
		{"a list has it twice", "tls:host:1", "configured@a 2s servers={Suffrage:Voter~ID:c2~Address:ADDRESS}~{Suffrage:Voter~ID:c3~Address:ADDRESS}", ""},
		{"two peers are connected there", "tls:host:1", "peer-connected@a 5s peer=c3 address=ADDRESS", ""},
		{"the writer has it too", "tls:host:1", "became-follower@a 5s self=ADDRESS", ""},
		{"two running members state it", "tls:host:1", "named@b 1s address=ADDRESS; started@c 0s id=c3 address=ADDRESS; noise@c 200s; noise@b 201s", ""},
		{
			"dials alternate between two members", "tls:host:1",
			"unreachable@a 5s peer=c3 address=ADDRESS; unreachable@a 6s peer=c2 address=ADDRESS; unreachable@a 7s peer=c3 address=ADDRESS", "",
		},
		{
			"a replacement takes it over", "tls:host:1",
			"named@b 200s address=ADDRESS; peer-disconnected@a 200s peer=c2 address=ADDRESS; started@c 210s id=c3 address=ADDRESS;" +
				"peer-connected@a 211s peer=c3 address=ADDRESS; unreachable@a 212s peer=c2 address=ADDRESS; noise@c 400s", "c2",
		},
	} {
		log := strings.TrimSuffix(strings.ReplaceAll(runs+x.log, "ADDRESS", x.address), ";")
		if got := logtest.Build(log).Inventory.ControllerName(x.address); got != x.want {
			t.Errorf("%s: the address is that of %q, want %q", x.name, got, x.want)
		}
	}
}

func TestInferIDs_SharedAddressIsNobodysOwn(t *testing.T) {
	const log = "unreachable@a 0s peer=c3 address=tls:host:1; became-follower@b 1s self=tls:host:1;" +
		"peer-connected@a 1s peer=c4 address=tls:host:1; peer-connected@a 2s peer=c5 address=tls:host:1;" +
		"unreachable@b 5s peer=c4; unreachable@b 5s peer=c5; unreachable@b 5s peer=c1; unreachable@a 9s peer=c2"
	if got := describeNodes(log); strings.Contains(got, "b=c3") {
		t.Errorf("got %q", got)
	}
}
