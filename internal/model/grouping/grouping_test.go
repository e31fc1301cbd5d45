package grouping_test

import (
	"strings"
	"testing"

	"zlog/internal/pipeline/logtest"
)

// Each case expects the clusters with their nodes. Nodes in parentheses belong to no cluster.
func TestPartition(t *testing.T) {
	bootstrapped := func(dir, id, cluster string, at string) []string {
		log := dir + "/" + id
		return []string{"started@" + log + " " + at + "s id=" + id + " address=tls:10.0.0." + id[len(id)-1:] + ":6262", "founded@" + log + " " + at + ".1s", "cluster-id@" + log + " " + at + ".2s cluster=" + cluster}
	}
	joined := func(lists ...[]string) []string {
		var out []string
		for _, l := range lists {
			out = append(out, l...)
		}
		return out
	}
	leader := func(log, network string) []string {
		return []string{"unreachable@" + log + " 0s 90s 10s why=timeout peer=" + log + "3 address=tls:" + network + ".3:6262"}
	}
	cutOff := func(log, network, why string) []string {
		return []string{"became-candidate@" + log + " 0s 90s 10s", "unreachable@" + log + " 5s 90s 10s why=" + why + " peer=" + log + "1 address=tls:" + network + ".1:6262"}
	}
	for _, x := range []struct {
		name, want string
		lines      []string
	}{
		{"two bootstraps, never connected", "a: ctrl1 | b: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"))},
		{"two in one directory", "ctrl1: ctrl1 | ctrl2: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("a", "ctrl2", "y", "3"))},
		{"two bootstraps, connected", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"),
			[]string{"peer-connected@a/ctrl1 9s peer=ctrl2 address=tls:10.0.0.2:6262", "peer-connected@b/ctrl2 9.2s peer=ctrl1 address=tls:10.0.0.1:6262"})},
		{"one rejects the other's cluster ID", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"),
			[]string{"refused-cluster@a/ctrl1 9s ours=x theirs=y"})},
		{"controllers with the same name and address", "a: ctrl1 (a) | b: ctrl1 (b)", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl1", "y", "300"))},
		{"reset and bootstrapped again in one file", ": ctrl1", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("a", "ctrl1", "y", "300"))},
		{"the sides of a partition that began earlier", ": a b", joined(leader("a", "10.0.0"), cutOff("b", "10.0.0", "timeout"))},
		{"a lost quorum beside another cluster's lost member", "a: a | b: b", joined(leader("a", "10.0.0"), cutOff("b", "10.0.0", "refused"))},
		{"partitions in two networks", "a: a | b: b", joined(leader("a", "10.0.0"), cutOff("b", "10.200.7", "timeout"))},
		{"a side with two counterparts", "a: a | b: b | c: c", joined(leader("a", "10.0.0"), cutOff("b", "10.0.0", "timeout"), strings.Split(strings.ReplaceAll(leader("c", "10.0.0")[0], ".3:", ".7:"), ";"))},
		{"a controller that waits", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), []string{"started@b/ctrl2 1s id=ctrl2", "blank@b/ctrl2 2s", "waiting@b/ctrl2 3s"})},
		{"one that waits, and was dialed by a member without a log", ": ctrl1 ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"),
			[]string{"started@a/ctrl2 1s id=ctrl2", "waiting@a/ctrl2 3s", "peer-connected@a/ctrl2 5s peer=ctrl9 address=tls:10.0.0.9:6262"})},
		{"a router and one cluster", ": ctrl1 edge", joined(bootstrapped("a", "ctrl1", "x", "0"), []string{"router-trouble@r/edge 5s"})},
		{"a router in one cluster's directory", "a: ctrl1 edge | b: ctrl2", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"router-trouble@a/routers/edge 5s"})},
		{"a router that dials one of two", "a: ctrl1 | b: ctrl2 edge", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"router-trouble@r/edge 5s endpoint=tls:10.0.0.2:6262"})},
		{"a router unrelated to either cluster", "a: ctrl1 | b: ctrl2 | (edge)", joined(bootstrapped("a", "ctrl1", "x", "0"), bootstrapped("b", "ctrl2", "y", "3"), []string{"router-trouble@r/edge 5s"})},
		{"two archives, one with a failed startup", "kappa: ctrl1 | lambda: ctrl", joined(bootstrapped("kappa.tar.gz", "ctrl1", "x", "0"), []string{"start-failed@lambda.tar.gz/logs/ctrl 5s"})},
		{"a standalone controller with the ID of a member", "a: ctrl1 (a) | b: ctrl1 (b)", []string{"started@a/ctrl1 0s id=ctrl1", "router-up@a/ctrl1 1s connection-type=router remote=r1",
			"started@b/ctrl1 90000s id=ctrl1", "peer-connected@b/ctrl1 90001s peer=ctrl2 address=b:1", "peer-connected@b/ctrl1 90001s peer=ctrl3 address=c:1"}},
		{"a standalone controller that became a member", ": ctrl1", []string{"started@a/ctrl1 0s id=ctrl1", "router-up@a/ctrl1 1s connection-type=router remote=r1",
			"started@b/ctrl1 90000s id=ctrl1", "peer-connected@b/ctrl1 90001s peer=ctrl2 address=b:1", "peer-connected@b/ctrl1 90001s peer=ctrl3 address=c:1", "router-up@b/ctrl1 90002s connection-type=router remote=r1"}},
		{"two standalone controllers with their own routers", "a: ctrl1 | b: ctrl2", []string{"started@a/ctrl1 0s id=ctrl1", "router-up@a/ctrl1 1s connection-type=router remote=r1",
			"started@b/ctrl2 0s id=ctrl2", "router-up@b/ctrl2 1s connection-type=router remote=r2"}},
		{"the same members at other addresses, a day later", "a: ctrl3 | b: ctrl1", []string{"peer-connected@a/ctrl3 1s peer=ctrl1 address=a:1", "peer-connected@a/ctrl3 2s peer=ctrl2 address=b:1",
			"started@b/ctrl1 90000s id=ctrl1", "peer-connected@b/ctrl1 90001s peer=ctrl2 address=c:1", "peer-connected@b/ctrl1 90001s peer=ctrl3 address=d:1"}},
		{"two days of one cluster", ": ctrl1 ctrl2", []string{"started@mon/ctrl1 0s id=ctrl1", "peer-connected@mon/ctrl1 1s peer=ctrl2 address=b:1", "started@mon/ctrl2 0s id=ctrl2", "peer-connected@mon/ctrl2 1s peer=ctrl1 address=a:1",
			"started@tue/ctrl1 90000s id=ctrl1", "peer-connected@tue/ctrl1 90001s peer=ctrl2 address=b:1", "started@tue/ctrl2 90000s id=ctrl2", "peer-connected@tue/ctrl2 90001s peer=ctrl1 address=a:1"}},
	} {
		var out []string
		for _, p := range logtest.Build(x.lines...).Parts() {
			var names []string
			for _, n := range p.Nodes {
				names = append(names, n.Name)
			}
			switch part := strings.Join(names, " "); {
			case p.Name == "" && len(out) > 0:
				out = append(out, "("+part+")")
			default:
				out = append(out, p.Name+": "+part)
			}
		}
		if got := strings.Join(out, " | "); got != x.want {
			t.Errorf("%s: %q, want %q", x.name, got, x.want)
		}
	}
}
