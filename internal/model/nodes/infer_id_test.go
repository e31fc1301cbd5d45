package nodes_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

func TestInferIDs(t *testing.T) {
	pair := []string{"peer-connected@a 0s peer=ctrl2", "peer-disconnected@a 60s peer=ctrl2", "peer-connected@b 0s peer=ctrl1", "peer-disconnected@b 60s peer=ctrl1"}
	elected := []string{"became-leader@a 10s term=7", "became-follower@b 10s leader=ctrl1", "unreachable@b 9s peer=ctrl3"}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"each names the other", "ctrl1 ctrl2", pair},
		{"only one shared event", "- -", []string{pair[0], pair[2]}},
		{"times do not match", "- -", []string{pair[0], pair[1], "peer-connected@b 30s peer=ctrl1", "peer-disconnected@b 60s peer=ctrl1"}},
		{"one logs an extra connection", "- -", append([]string{"peer-connected@b 40s peer=ctrl1"}, pair...)},
		{"third log from an unmentioned node", "- - -", append([]string{"waiting@c 30s"}, pair...)},
		{"third member without a log", "- -", append([]string{"unreachable@b 20s peer=ctrl3"}, pair...)},
		{"three logs name each other", "ctrl1 ctrl2 ctrl3", []string{"unreachable@a 1s peer=ctrl2", "unreachable@a 1s peer=ctrl3", "unreachable@b 1s peer=ctrl1", "unreachable@b 1s peer=ctrl3", "unreachable@c 1s peer=ctrl1", "unreachable@c 1s peer=ctrl2"}},
		{"others follow the new leader", "ctrl1 -", elected},
		{"they follow different ones", "- - -", append([]string{"became-follower@c 10s leader=ctrl3"}, elected...)},
		{"they followed long before", "- -", []string{"became-leader@a 10s term=7", "became-follower@b 1s leader=ctrl1", "unreachable@b 9s peer=ctrl3"}},
		{"the one that they follow is its peer", "- -", append([]string{"replicating@a 1s peer=ctrl1"}, elected...)},
		{"leader lists itself and its peers", "ctrl1", []string{"members-changed@a 1s servers=[" + logtest.ThreeVoters + "]", "replicating@a 2s peer=ctrl2", "contact-missed@a 3s peer=ctrl3"}},
		{"another listed member is not a peer and has a log", "- ctrl2", []string{"members-changed@a 1s servers=[" + logtest.ThreeVoters + "]", "replicating@a 2s peer=ctrl3", "started@b 0s id=ctrl2"}},
		{"a follower lists all", "-", []string{"configured@a 1s servers=[" + logtest.ThreeVoters + "]", "unreachable@a 2s peer=ctrl2", "peer-connected@a 3s peer=ctrl3"}},
		{"file named after another member", "ctrl3", []string{"members-changed@ctrl3 1s servers=[" + logtest.ThreeVoters + "]", "replicating@ctrl3 2s peer=ctrl2", "contact-missed@ctrl3 3s peer=ctrl9"}},
	} {
		var got []string
		for _, source := range []string{"a.log", "b.log", "c.log", "ctrl3.log"} {
			for _, n := range logtest.Build(x.lines...).Nodes {
				if n.Sources[0] == source {
					got = append(got, n.ID)
					if n.ID == "" {
						got[len(got)-1] = "-"
					}
				}
			}
		}
		if strings.Join(got, " ") != x.want {
			t.Errorf("%s: %s, want %s", x.name, got, x.want)
		}
	}
}
