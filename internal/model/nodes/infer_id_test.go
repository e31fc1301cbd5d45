package nodes_test

import (
	"slices"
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

// describeNodes returns the files and the ID of each node, as in "a=c1 b+c=c2 d=".
func describeNodes(log string) string {
	var all []string
	for _, n := range logtest.Build(log).Nodes {
		all = append(all, strings.ReplaceAll(strings.Join(n.Sources, "+"), ".log", "")+"="+n.ID+n.RouterID)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// Each row of the table has a case that only it decides, and near misses.
func TestInferIDs_Rows(t *testing.T) {
	const (
		missesC3 = "unreachable@a 0s 60s 10s peer=c3 address=tls:10.0.1.111:6262;"
		cutOff   = "started@x 0s id=c3; unreachable@x 5s 60s 10s peer=c1; unreachable@x 5s 60s 10s peer=c2;"
		leads    = "started@a 0s id=c1; replicating@a 1s peer=c2;"
		writes   = "noise@b 0s; applied@a 30s index=40 type=x; applied@b 30s index=40 type=x;"
		losesC2  = "peer-disconnected@a 50s peer=c2; noise@a 200s;"
	)
	for _, x := range []struct{ name, log, want string }{
		{"named-after-id", missesC3 + "noise@c3 1s", "a= c3=c3"},
		{"but another log states that ID", missesC3 + "noise@c3 1s; started@x 0s id=c3; noise@x 9s", "a= c3= x=c3"},

		{"own-address", missesC3 + "became-follower@b 1s self=tls:10.0.1.111:6262", "a= b=c3"},

		{"named-as-leader", "contact-missed@a 10s peer=c3; started@x 0s id=c3; lost-leader@x 14s leader=c1", "a=c1 x=c3"},
		{"but it missed another follower", "contact-missed@a 10s peer=c2; started@x 0s id=c3; lost-leader@x 14s leader=c1", "a= x=c3"},

		{"other-end", cutOff + "peer-disconnected@x 20s peer=c1; peer-disconnected@a 21.5s peer=c3", "a=c1 x=c3"},
		{"but that member then loses another", cutOff + "peer-disconnected@x 20s peer=c1; peer-disconnected@x 30s peer=c2; peer-disconnected@a 21.5s peer=c3", "a= x=c3"},

		{"shutdown-was-seen", leads + losesC2 + "stopping@b 50s", "a=c1 b=c2"},
		{"but two are lost", leads + losesC2 + "peer-disconnected@a 51s peer=c3; stopping@b 50s", "a=c1 b="},
		{"but the leader stops too", leads + "peer-disconnected@a 50s peer=c2; stopping@a 51s; stopping@b 50s", "a=c1 b="},
		{"but all stop, and one had restarted", "started@x 0s id=c3; stopping@x 20s; started@x 21s id=c3; peer-connected@x 22s peer=c1; peer-disconnected@x 50s peer=c2; stopping@x 50.1s; contact-missed@a 1s peer=c3; stopping@a 50s", "a= x=c3"},

		{"continued-elsewhere", leads + losesC2 + "applied@b 45s index=40 type=x; started@new 90s id=c2", "a=c1 b+new=c2"},
		{"but it ended long before the loss", leads + losesC2 + "applied@b 5s index=40 type=x; started@new 90s id=c2", "a=c1 b= new=c2"},
		{"but another is lost too", leads + losesC2 + "peer-disconnected@a 50.2s peer=c3; applied@b 45s index=40 type=x; started@new 90s id=c2", "a=c1 b= new=c2"},
		{"but it failed to start", leads + losesC2 + "start-failed@b 45s; started@new 90s id=c2", "a=c1 b= new=c2"},
		{"a name alone", leads + "noise@c2 45s; started@new 90s id=c2", "a=c1 c2= new=c2"},

		{"host-of-address", missesC3 + "noise@ip-10-0-1-111 1s", "a= ip-10-0-1-111=c3"},
		{"a longer address", missesC3 + "noise@ip-10-0-1-11 1s", "a= ip-10-0-1-11="},
		{"a host without its domain", "unreachable@a 0s peer=c3 address=tls:oak.corp.example:6262; noise@oak/ziti 1s; noise@a 9s", "a= oak/ziti=c3"},
		{"two members on that host", missesC3 + "unreachable@a 1s peer=c2 address=tls:10.0.1.111:6263; noise@ip-10-0-1-111 1s", "a= ip-10-0-1-111="},

		{"id-in-name", missesC3 + "applied@ziti-c3.corp.example 1s index=40 type=x", "a= ziti-c3.corp.example=c3"},
		{"but it applies entries while that member is away", missesC3 + "applied@a 30s index=40 type=x; applied@c3-outage 30s index=40 type=x", "a= c3-outage="},
		{"a numbered namesake", "unreachable@a 0s peer=ctrl; applied@ctrl-2 1s index=40 type=x", "a= ctrl-2="},

		{"elimination of an idle follower", cutOff + leads + writes, "a=c1 b=c2 x=c3"},
		{"a non-voter in place of a dead voter", cutOff + leads + writes + "unreachable@a 5s 60s 10s peer=c2", "a=c1 b= x=c3"},
		{"a non-voter in place of one that connects", cutOff + leads + writes + "noise@b 60s; peer-connected@a 40s peer=c2", "a=c1 b= x=c3"},
		{"five members", cutOff + "unreachable@x 5s peer=c4; unreachable@x 5s peer=c5; started@a 0s id=c1;" + writes, "a=c1 b= x=c3"},
		{"two assignments", cutOff + missesC3 + writes, "a= b= x=c3"},
	} {
		if got := describeNodes(x.log); got != x.want {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}
